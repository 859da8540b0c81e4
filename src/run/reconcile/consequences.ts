// Finds the consequences of a plan, and measures on the live cluster what it deletes. A plan that changes no limit costs no request.
import { errorReasonOf } from '../../errors/app-error.js';
import { largestReplicaBytes, readReplicaBytes } from '../../kafka/live.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ReadResult } from '../../model/observed.js';
import type { Stage } from '../../model/plan/action.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { partitionName } from '../../model/plan/replicas.js';
import { activeTopics, indexByName } from '../../model/queries/topics.js';
import { brokerDefaultsOf, type DefaultsChange } from '../../plan/consequences/broker-defaults.js';
import { flushCostWarnings, settingWarnings, uncleanElectionLosses, WARNED_KEYS } from '../../plan/consequences/client-effects.js';
import type { LogInspector } from '../../plan/consequences/count-dropped.js';
import { DROP_KEYS } from '../../plan/consequences/drop-rules.js';
import { effectsOf } from '../../plan/consequences/effects.js';
import { lowerOffsetsRetention, offsetLosses } from '../../plan/consequences/offset-loss.js';
import { readGroups, recordLosses } from '../../plan/consequences/record-loss.js';
import { lossesWhileStopped } from '../../plan/consequences/stopped-cluster.js';
import { mayTighten, topicTransitions } from '../../plan/consequences/topic-settings.js';
import { readBrokerConfigs } from '../kafka-context.js';
import type { ClusterObservation } from '../observe.js';
import type { Run } from '../run.js';
import { lockHostsOf } from './locked-run.js';
import { morePartitionsWarnings } from '../../plan/consequences/more-partitions.js';
import { newTopicWarnings } from '../../plan/consequences/new-topics.js';

/** Never throws for the cluster's sake: what cannot be read counts as a loss. */
export async function findConsequences(stages: readonly Stage[], observed: ClusterObservation, run: Run): Promise<readonly Consequence[]> {
  const { resolved, facts, metadata } = observed;
  const { alterations, brokerConfigs, ...effects } = effectsOf(
    stages.flatMap(({ actions }) => actions),
    observed,
  );
  const fromFiles = brokerDefaultsOf(observed, brokerConfigs);
  const consequences = [...effects.consequences, ...newTopicWarnings(effects.created, resolved), ...flushCostWarnings(fromFiles)];
  if (!metadata.ok) {
    const plansTopics = stages.some(({ id }) => id === 'topics');
    const snapshot = plansTopics ? await run.dependencies.lastSnapshot(lockHostsOf(run.cluster, run.connections).places) : null;
    return [...consequences, ...lossesWhileStopped(resolved, snapshot, fromFiles, metadata.reason)];
  }
  const topics = activeTopics(metadata.value);
  const byName = indexByName(topics);
  const altered = [...alterations.early, ...alterations.late];
  const mayMatter = altered.some(
    ({ name, change }) => change.partitions !== null || mayTighten(change, byName.get(name), [...DROP_KEYS, ...WARNED_KEYS]),
  );
  if (topics.length === 0 || !(mayMatter || fromFiles.some(changesDefaults))) return consequences;

  const live = { ...run.connections.live, signal: run.options.signal };
  const admin = run.dependencies.createAdmin(resolved, live, undefined, metadata.value);
  // Without the brokers' answers, the files give only the static defaults. A topic that loses its own value may get a dynamic one.
  const inheritsRetention = altered.some(({ change }) => DROP_KEYS.some((key) => change.unset.includes(key)));
  const reading = readBrokerConfigs(admin, resolved, facts);
  const running = await (inheritsRetention ? reading : reading.catch(() => undefined));
  const defaults = brokerDefaultsOf(observed, brokerConfigs, running);
  const transitions = topicTransitions(topics, alterations, defaults);
  const final = transitions.filter(({ isFinal }) => isFinal);
  const logs = inspectorOf(admin, observed, live);
  const offsetsRetention = lowerOffsetsRetention(defaults);
  const internal = new Set(resolved.cluster.topics.flatMap((topic) => (topic.internal ? [topic.name] : [])));
  const ofUsers = topics.filter(({ name }) => !internal.has(name));
  const [partitions, records, offsets] = await Promise.all([
    morePartitionsWarnings(altered, ofUsers, logs),
    recordLosses(transitions, logs),
    offsetsRetention === undefined ? [] : readGroups(logs).then((groups) => offsetLosses(offsetsRetention, groups, logs.now)),
  ]);
  run.options.signal.throwIfAborted();
  return [...consequences, ...partitions, ...settingWarnings(final), ...records, ...offsets, ...uncleanElectionLosses(final, topics)];
}

const changesDefaults = ({ before, after }: DefaultsChange): boolean => Object.keys(after).some((key) => before[key] !== after[key]);

function inspectorOf(admin: KafkaAdmin, { resolved, facts }: ClusterObservation, live: LiveCluster): LogInspector {
  let groups: ReturnType<KafkaAdmin['groups']> | undefined;
  return {
    now: medianHostTime(facts),
    offsets: (partitions, at) => admin.listOffsets(partitions, at),
    async offsetsForTime(partitions, time) {
      const bounds = [...(await admin.offsetsForTime(partitions, time))];
      return new Map(bounds.map(([name, read]) => [name, read.ok ? { ok: true, value: read.value.earliest } : read]));
    },
    async logBytes(partitions) {
      const sizes = await readReplicaBytes(resolved, live).then(largestReplicaBytes, errorReasonOf);
      const sizeOf = (name: string): ReadResult<number> => {
        if (typeof sizes === 'string') return { ok: false, reason: sizes };
        const value = sizes.get(name);
        return value === undefined ? { ok: false, reason: 'no reachable host has a replica' } : { ok: true, value };
      };
      return new Map(partitions.map(partitionName).map((name) => [name, sizeOf(name)]));
    },
    async fetch(partition, from, maxBytes) {
      const { records, unreadable, next, end } = await admin.fetch(partition, from, maxBytes);
      if (unreadable[0] !== undefined) throw new Error(`${partitionName(partition)}: ${unreadable[0].reason}`);
      const scanned = records.map(({ offset, key, value, time }) => ({
        offset,
        time,
        key: key?.toString('latin1') ?? null,
        isTombstone: value === null,
        bytes: (key?.length ?? 0) + (value?.length ?? 0),
      }));
      return { records: scanned, next, end };
    },
    async groups() {
      groups ??= admin.groups('all');
      const { groups: all, missing } = await groups;
      const [problem] = [
        ...missing,
        ...all.flatMap(({ partitions }) => partitions.flatMap(({ reason }) => (reason === '' ? [] : [reason]))),
      ];
      if (problem !== undefined) throw new Error(problem);
      return all;
    },
  };
}
