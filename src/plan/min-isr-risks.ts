// Finds the partitions that a change of min.insync.replicas would make reject writes, or keep offline.
import type { ClusterMetadata, TopicState } from '../model/observed.js';
import type { Action, Risk } from '../model/plan/action.js';
import { partitionName } from '../model/plan/replicas.js';
import { MIN_ISR_KEY, minIsr, activeTopics, partitionStatesOf } from '../model/queries/topics.js';
import { formatList, pluralize } from '../util/text.js';

export interface MinIsrOutlook {
  readonly metadata: ClusterMetadata;
  /** The earlier actions of the plan. The replicas that they add are in sync when they end. */
  readonly earlier: readonly Action[];
  /** The brokers that the plan starts or restarts, and so waits for. */
  readonly recovering: readonly number[];
  readonly effectiveMinIsr: (configured: number, replicas: number) => number;
}

/** @param actions the changes of cluster settings and topics */
export function withMinIsrRisks(actions: readonly Action[], outlook: MinIsrOutlook): readonly Action[] {
  const newDefault = actions.find((action) => action.kind === 'cluster-setting' && action.key === MIN_ISR_KEY);
  const inherited = newDefault?.kind === 'cluster-setting' ? newDefault.value : outlook.metadata.settings?.[MIN_ISR_KEY];
  const topics = activeTopics(outlook.metadata);
  return actions.map((action) => {
    let blocked: readonly string[] = [];
    // A new default clears the eligible leader replicas of all topics.
    let cleared = action === newDefault ? topics : [];
    // The default changes first, so it also applies to a topic that gets its own value afterwards.
    if (action === newDefault)
      blocked = topics.flatMap((topic) => (MIN_ISR_KEY in topic.config ? [] : blockedPartitions(topic, inherited, outlook)));
    if (action.kind === 'topic-alter' && (MIN_ISR_KEY in action.change.set || action.change.unset.includes(MIN_ISR_KEY))) {
      const topic = topics.find(({ name }) => name === action.topic.name);
      blocked = topic === undefined ? [] : blockedPartitions(topic, action.change.set[MIN_ISR_KEY] ?? inherited, outlook);
      cleared = topic === undefined ? [] : [topic];
    }
    const stranded = strandedRisk(cleared, outlook);
    if (stranded !== null) return { ...action, risks: [stranded] };
    if (blocked.length === 0) return action;
    const detail = `${pluralize(blocked.length, 'partition')} (${formatList(blocked, 3)}) would have too few in-sync replicas to accept writes with acks=all`;
    const remedy = 'Bring the other brokers back, and wait until "fams-ops verify --only kafka.isr" exits with 0.';
    return { ...action, risks: [{ name: 'min-isr', detail, lasting: true, remedy }] };
  });
}

/** Each change of min.insync.replicas makes Kafka forget which replicas have every record, so a partition without an ISR finds no leader. */
function strandedRisk(topics: readonly TopicState[], { recovering }: MinIsrOutlook): Risk | null {
  const offline = partitionStatesOf(topics).filter(
    ({ isr, eligibleLeaders = [] }) =>
      isr.length === 0 && eligibleLeaders.length > 0 && !eligibleLeaders.some((id) => recovering.includes(id)),
  );
  if (offline.length === 0) return null;
  const detail = `${pluralize(offline.length, 'partition')} (${formatList(offline.map(partitionName), 3)}) would stay offline when the brokers return, until an unclean leader election`;
  const remedy = 'Change min.insync.replicas once "fams-ops verify --only kafka.leader" exits with 0.';
  return { name: 'data-loss', detail, lasting: true, remedy };
}

const blockedPartitions = (
  topic: TopicState,
  value: string | undefined,
  { earlier, recovering, effectiveMinIsr }: MinIsrOutlook,
): readonly string[] =>
  topic.partitions.flatMap((state) => {
    const id = { topic: topic.name, partition: state.partition };
    if (Number(value ?? 1) <= minIsr(topic, state)) return [];
    const added = earlier.flatMap((one) => (one.kind === 'reassign' && partitionName(one.move) === partitionName(id) ? one.move.to : []));
    const replicas = [...new Set([...(state.target ?? state.replicas), ...added])];
    const inSync = replicas.filter(
      (broker) => state.isr.includes(broker) || recovering.includes(broker) || !state.replicas.includes(broker),
    );
    const [before, after] = [effectiveMinIsr(minIsr(topic, state), replicas.length), effectiveMinIsr(Number(value), replicas.length)];
    return before <= inSync.length && inSync.length < after ? [partitionName(id)] : [];
  });
