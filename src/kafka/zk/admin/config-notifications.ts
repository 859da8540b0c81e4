// Spaces out changes of topic configs. A Kafka 0.8.2 broker reads the new notifications in hash order, and skips each one whose id is below
// that of one it has processed. Only its log shows that it has processed one.
import { loadRemoteScript } from '../../../hosts/session/scripts.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../../model/queries/instances.js';
import { indexByName, registeredBrokerIds } from '../../../model/queries/topics.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { systemClock } from '../../../util/clock.js';
import { poll } from '../../../util/poll.js';
import type { Hosts } from '../../live/replica-comparison/listing.js';

const PROCESSED_MS = 5000;
const POLL_MS = 50;
/** For a broker whose log tells nothing, as on a full disk, and for a topic that is not in the metadata yet. An idle one needs less than 50 ms. */
const UNCONFIRMED_MS = 500;

/**
 * @param alter resolves to the id of its notification, to null if it has written none, or to its error
 * @returns the error of each change, or null
 */
export async function alterOneAtATime(
  changes: readonly TopicAlteration[],
  hosts: Hosts,
  metadata: ClusterMetadata,
  alter: (change: TopicAlteration) => Promise<number | null | Error>,
): Promise<readonly (Error | null)[]> {
  const waitUntilProcessed = notificationWaiterOf(hosts, metadata);
  const errors: (Error | null)[] = [];
  for (const change of changes) {
    const result = await alter(change);
    errors.push(result instanceof Error ? result : null);
    if (typeof result === 'number' && errors.length < changes.length) await waitUntilProcessed(change.name, result);
  }
  return errors;
}

/** @returns a function that waits until the brokers with a replica of the topic have processed its notification */
function notificationWaiterOf({ resolved, live }: Hosts, metadata: ClusterMetadata): (topic: string, id: number) => Promise<void> {
  const { signal } = live;
  const topics = indexByName(metadata.topics);
  const registered = registeredBrokerIds(metadata);
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter((broker) => registered.has(runningBrokerId(broker)));
  const silent = new Set(brokers.filter(({ instance }) => !live.isReachable(instance.host.name)));

  async function hasProcessed({ instance, layout }: PlacedInstance, id: number): Promise<boolean> {
    const args = [layout.service.logs[0] ?? '', String(id)];
    const outcome = await live
      .session(instance.host.name)
      .run(loadRemoteScript('config-notification'), args, { deadlineMs: PROCESSED_MS, signal });
    return outcome.kind === 'exit' && outcome.stdout !== '';
  }

  return async (topic, id) => {
    const holders = new Set(topics.get(topic)?.partitions.flatMap(({ replicas }) => replicas));
    if (holders.size === 0) return systemClock.sleep(UNCONFIRMED_MS, signal);
    const waits = brokers
      .filter((broker) => holders.has(runningBrokerId(broker)))
      .map(async (broker) => {
        if (silent.has(broker)) return systemClock.sleep(UNCONFIRMED_MS, signal);
        const options = { timeoutMs: PROCESSED_MS, intervalMs: POLL_MS, signal };
        if (!(await poll(() => hasProcessed(broker, id).catch(() => false), Boolean, options))) silent.add(broker);
      });
    await Promise.all(waits);
  };
}
