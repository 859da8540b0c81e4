// topics trim: frees full disks by deleting the oldest closed segments of one topic, and starts the services again.
import { AppError } from '../../errors/app-error.js';
import type { ActionReport, Risk, RiskName } from '../../model/plan/action.js';
import { deletedOffsetsOf, describeOffsets, oldestSegmentsCuts, type Cut, type DeletedOffsets } from '../../plan/disks/cuts.js';
import type { DiskIncident } from '../../plan/disks/incident.js';
import { protectionsOf, type KnownTopics, type Protection } from '../../plan/disks/protected-topics.js';
import { planTopicRepair } from '../../plan/disks/topic-repair.js';
import { SKIP_UNREACHABLE } from '../../run/connections.js';
import { readDiskIncident, readKnownTopics } from '../../run/disk-incident.js';
import { requireClusterMetadata, requireTopic } from '../../run/kafka-context.js';
import type { ObservationWithReadCache } from '../../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../run/options.js';
import { awaitStartingBrokers } from '../../run/reconcile/await-brokers.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../../run/run.js';
import { formatList } from '../../util/text.js';

export interface TopicTrimOptions extends FlowOptions {
  readonly topic: string;
  readonly allow: readonly RiskName[];
}

export interface TopicTrimResult {
  readonly topic: string;
  readonly deleted: readonly DeletedOffsets[];
  readonly changes: number;
  readonly actions: readonly ActionReport[];
}

/** @throws AppError RISK_REFUSED without --allow data-loss, DATA_REFUSED for a topic that cannot be trimmed */
export function trimTopic(options: TopicTrimOptions): Promise<Outcome<TopicTrimResult>> {
  const { topic, allow } = options;
  const announced = new Set<string>();
  let deleted: readonly DeletedOffsets[] = [];
  const decide = async (observed: ObservationWithReadCache, run: Run): Promise<ReconcileDecision> => {
    const incident = await readDiskIncident(observed, run, topic);
    const cuts = incident === null ? [] : chooseTrimCuts(topic, incident, await readKnownTopics(observed, run));
    deleted = deletedOffsetsOf(cuts);
    if (incident === null) {
      requireTopic(topic, requireClusterMetadata(await awaitStartingBrokers(run, observed)));
      return { stages: [], notes: [], refusals: [] };
    }
    const ranges = deleted.map((offsets) => describeOffsets(topic, offsets));
    // The plan under the lock may differ from the first one.
    for (const range of ranges.filter((one) => !announced.has(one))) {
      announced.add(range);
      run.options.sink({ kind: 'note', text: `To be deleted: ${range}` });
    }
    const risk: Risk = {
      name: 'data-loss',
      detail: `this permanently deletes ${formatList(ranges, 5)}`,
      lasting: true,
      remedy: 'To keep these records, enlarge the disk or delete other files, then run "fams-ops provision".',
    };
    return { ...planTopicRepair(incident, { cuts, risks: [risk] }), notes: [] };
  };
  const finish = ({ actions }: ApplyResult, { cluster }: Run): Outcome<TopicTrimResult> =>
    successOutcome(cluster.name, { topic, deleted, changes: actions.filter(({ outcome }) => outcome === 'changed').length, actions });
  return withCommandRun({ command: 'topics trim', subject: [topic], installs: null, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    reconcile(run, { decide, finish }, { allow, planOnly: false }),
  );
}

const CHOOSE_ANOTHER = 'Choose another topic from "fams-ops topics --sort size".';

const REASONS: Readonly<Record<Protection, string>> = {
  internal: 'it is an internal topic',
  compacted: 'it is compacted, so its oldest segments may hold the only value of a key',
  restoring: 'it is being restored',
  unknown: 'it may be compacted, because neither the inventory nor the last run knows it',
};

export function chooseTrimCuts(topic: string, incident: DiskIncident, known: KnownTopics): readonly Cut[] {
  const refuse = (why: string, ...todo: readonly string[]): AppError =>
    new AppError('DATA_REFUSED', `Cannot trim topic ${topic}: ${why}. Nothing was changed.`, { todo: [...todo, CHOOSE_ANOTHER] });
  const disks = incident.disks.map((disk) => ({ ...disk, replicas: disk.replicas.filter((replica) => replica.topic === topic) }));
  if (disks.every(({ replicas }) => replicas.length === 0)) throw refuse('no topic of that name has a replica on a full disk');
  const protection = protectionsOf(incident, known)(topic);
  if (protection === 'unknown') throw refuse(REASONS.unknown, 'If it is not, add it to the inventory and run the same command again.');
  if (protection !== null) throw refuse(REASONS[protection]);
  const cuts = disks.flatMap((disk) => oldestSegmentsCuts(incident.observed.resolved.cluster, disk, disk.replicas));
  if (cuts.length > 0 || incident.isResumed) return cuts;
  throw refuse(
    'it has no closed segment on a full disk',
    `Lower its retention.ms in the inventory and run "fams-ops provision", or delete it with "fams-ops topics delete ${topic}".`,
  );
}
