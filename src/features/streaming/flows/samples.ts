// Asks before the producer's samples and real events get into one topic or one hot list.
import { AppError } from '../../../errors/app-error.js';
import type { LiveCluster } from '../../../model/live.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../../../model/queries/jobs.js';
import type { ClusterObservation } from '../../../run/observe.js';
import type { FlowOptions } from '../../../run/options.js';
import type { ProvisionParticipant } from '../../../run/participants.js';
import type { ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import { dropStaleHotLists, parseHotList } from '../hot-list/document.js';
import { fetchHotListRecords } from '../hot-list/live/topic.js';
import { readNewestEvents } from '../live/newest-events.js';
import { isRealEvent, isSample, isSendingSamples, sampleHostsOf } from '../producer/samples.js';
import { READ_WINDOW, REQUEST_TIMEOUT_MS } from './hot/reader.js';

export interface SampleConflict {
  readonly problem: string;
  readonly remedy: string;
}

/** A producer that is only stopped counts too, because the next `launch` starts it. */
export async function findSampleConflict(observation: ClusterObservation, live: LiveCluster): Promise<SampleConflict | null> {
  const { resolved, facts } = observation;
  const problem = "The producer's samples go to the same topic.";
  const relaunch = 'run "fams-ops launch" and "fams-ops hot reset".';
  if (resolved.cluster.streaming.producer.messages[1] > 0)
    return { problem, remedy: `To turn them off, set streaming.producer.samples to false, then ${relaunch}` };
  if (isSendingSamples(resolved, facts)) return { problem, remedy: `To turn them off, ${relaunch}` };
  return (await mayCountSamples(observation, live))
    ? { problem: "Today's hot list still counts the producer's samples.", remedy: 'To remove them, run "fams-ops hot reset".' }
    : null;
}

/** The samples are off here, so a partition that cannot be read must not hold up the events for the others. */
async function mayCountSamples(observation: ClusterObservation, live: LiveCluster): Promise<boolean> {
  const { resolved } = observation;
  const { producer, calculator } = resolved.cluster.streaming;
  const readsSamples = calculator.topic === producer.topic && (calculator.rules?.formats.includes('article') ?? true);
  if (!readsSamples || placedInstancesOf(resolved, HOT_LIST_JOB).length === 0) return false;
  const events = await readNewestEvents(observation, live);
  const samples = events.ok ? events.value.filter(({ text }) => isSample(text)) : [];
  if (samples.length === 0) return false;
  const { records } = await fetchHotListRecords(resolved, live, 0, READ_WINDOW, REQUEST_TIMEOUT_MS);
  const lists = records.flatMap(({ value }) => parseHotList(value?.toString('utf8') ?? '') ?? []);
  const list = dropStaleHotLists(lists, null).at(-1);
  return list !== undefined && samples.some(({ partition, offset }) => offset >= (list.offsets[partition]?.from ?? 0));
}

/** Whether the samples are off, and no real event is among the newest records of the calculator's topic. */
export async function endsWithOldSamples(observation: ClusterObservation, live: LiveCluster): Promise<boolean> {
  const { producer, calculator } = observation.resolved.cluster.streaming;
  if (producer.messages[1] > 0 || calculator.topic !== producer.topic) return false;
  const events = await readNewestEvents(observation, live);
  return events.ok && events.value.some(({ text }) => isSample(text)) && !events.value.some(({ text }) => isRealEvent(text));
}

/** @throws AppError QUESTION_UNANSWERED unless the user confirms or passes --yes */
export async function confirmFeed({ problem, remedy }: SampleConflict, { questions }: FlowOptions): Promise<void> {
  if (await questions.confirm(`${problem} Mix your events with them?`)) return;
  throw new AppError('QUESTION_UNANSWERED', `${problem} Nothing was sent.`, {
    todo: [remedy, 'To mix your events with the samples, pass --yes.'],
  });
}

type Question = Pick<ReconcileDecision, 'confirmation' | 'warnings'>;

const questionOf = (topic: string, found: string): Question => ({
  warnings: [
    `topic ${topic} ${found}, and the producer would add its samples. To keep them out, set streaming.producer.samples to false, and run "fams-ops launch"`,
  ],
  confirmation: `Send samples to ${topic}?`,
});

/** For a `launch` that would start the samples in a topic with real events. */
export async function sampleStartQuestionOf(observation: ClusterObservation, live: LiveCluster): Promise<Question> {
  const { resolved, facts } = observation;
  const { messages, topic } = resolved.cluster.streaming.producer;
  if (messages[1] === 0 || placedInstancesOf(resolved, PRODUCER_JOB).length === 0 || isSendingSamples(resolved, facts)) return {};
  const events = await readNewestEvents(observation, live);
  if (!events.ok) return questionOf(topic, `may have real events (${events.reason})`);
  return events.value.some(({ text }) => isRealEvent(text)) ? questionOf(topic, 'has real events') : {};
}

/** Asks the same for `start`, unless the topic cannot be read: that is the usual state of a cluster that needs `start`. */
export const samplesParticipant: ProvisionParticipant = {
  executors: {},
  plan: (decision) => Promise.resolve(decision),
  planStart: async (decision, observation, { connections, options }) => {
    const { resolved, facts } = observation;
    const hosts = sampleHostsOf(resolved, facts);
    const starts = decision.stages.some(({ actions }) =>
      actions.some(({ component, host }) => component === PRODUCER_JOB && hosts.includes(host)),
    );
    if (!starts || isSendingSamples(resolved, facts)) return decision;
    const events = await readNewestEvents(observation, { ...connections.live, signal: options.signal });
    if (!events.ok || !events.value.some(({ text }) => isRealEvent(text))) return decision;
    return { ...decision, ...questionOf(resolved.cluster.streaming.producer.topic, 'has real events') };
  },
};
