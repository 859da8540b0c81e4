// Deletes a topic and waits for its replicas to go. Polls the cluster metadata, since a client request could auto-create the topic.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../model/queries/instances.js';
import { formatList } from '../../util/text.js';
import { readBrokerReplicaBytes } from '../../kafka/live.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { GatePollResult } from '../../model/live.js';
import { waitUntil } from '../wait.js';
import { sequentialExecutor, type ClusterActionContext } from './executor.js';

/** The deletion counts as stalled if no further broker removes its replicas for this long. */
const STALL_MS = 60_000;

export const topicDeleteExecutor = sequentialExecutor<'topic-delete'>(async ({ topic }, { cluster }) => {
  const { topics, deleting } = await cluster.admin.metadata();
  if (!topics.some(({ name }) => name === topic) && !deleting.includes(topic)) return { result: 'ok' };
  const [error] = deleting.includes(topic) ? [null] : await cluster.admin.deleteTopics([topic]);
  if (error) throw error;
  await waitForDeletion(topic, cluster);
  return { result: 'changed' };
});

async function waitForDeletion(topic: string, context: ClusterActionContext): Promise<void> {
  const gone = { done: false };
  const detail = await waitUntil({
    ...context,
    waitsFor: `topic ${topic} to be deleted on all brokers`,
    deadlineMs: STALL_MS,
    todo: [
      'Kafka continues the deletion in the background. "fams-ops topics" shows when it is done, and "fams-ops verify" shows why a broker is slow.',
    ],
    poll: async () => {
      const status = await pollDeletion(topic, context);
      gone.done = status.done;
      return status;
    },
  });
  if (!gone.done)
    throw new AppError('NOT_READY', `Topic ${topic} is marked for deletion but still exists: ${detail}.`, {
      todo: ['Start that broker with "fams-ops start kafka"; it then deletes its replicas automatically.'],
    });
}

/** Checks both the metadata and the log directories of each broker. */
async function pollDeletion(topic: string, { admin, live, resolved }: ClusterActionContext): Promise<GatePollResult> {
  try {
    const { topics, brokers } = await admin.metadata();
    const state = topics.find(({ name }) => name === topic);
    const registered = new Set(brokers.map(({ id }) => id));
    // An offline broker deletes its replicas at its next start. If Kafka waits for that, the topic remains in the metadata.
    const running = placedInstancesOf(resolved, KAFKA_COMPONENT).filter((broker) => registered.has(runningBrokerId(broker)));
    const holders = (await Promise.all(running.map(async (broker) => ((await hasReplicas(broker)) ? [broker] : [])))).flat();
    const names = holders.map(({ instance }) => instance.host.name);
    if (state === undefined && names.length === 0) return { done: true, detail: 'deleted on all brokers' };
    const offline = (state?.partitions ?? []).flatMap(({ replicas }) => replicas).filter((id) => !registered.has(id));
    if (offline.length > 0) {
      const hosts = [...new Set(offline)].map((id) => hostOf(id) ?? `broker ${id}`);
      return { done: false, giveUp: true, detail: `the broker on ${formatList(hosts)} has a replica and is offline` };
    }
    const detail = names.length === 0 ? 'the controller has not finished' : `replicas remain on ${formatList(names)}`;
    return { done: false, detail, left: names.length };
  } catch (error) {
    return { done: false, detail: toAppError(error).message };
  }

  function hostOf(id: number): string | undefined {
    return placedInstancesOf(resolved, KAFKA_COMPONENT).find((broker) => runningBrokerId(broker) === id)?.instance.host.name;
  }

  async function hasReplicas(broker: PlacedInstance): Promise<boolean> {
    if (!live.isReachable(broker.instance.host.name)) return false;
    const bytes = await readBrokerReplicaBytes(broker, live);
    return [...bytes.keys()].some((name) => name.slice(0, name.lastIndexOf('/')) === topic);
  }
}
