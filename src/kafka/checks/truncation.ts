import type { Remedy } from '../../model/check.js';
import { destroys, changes, check, conditional, ok, CLUSTER_FINDING_TARGET, reads, remedy, warn } from '../../model/checks/check.js';
import { replicaName } from '../../model/corruption.js';
import { OFFSETS_TOPIC, KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import type { GroupWithOffsets } from '../../model/observed.js';
import { sumOf } from '../../util/collections.js';
import { formatList } from '../../util/text.js';
import { findPartition } from '../live/corruption/replicas.js';
import { corruptionSource, damageLogSource } from '../live/corruption/sources.js';
import { REPORTED_DAYS, unacceptedLosses, type Truncation } from '../live/corruption/truncations.js';
import { metadata } from '../live/sources.js';
import { groupNameArgs } from '../live/consumer-groups.js';
import { joinRemedies } from './corruption-remedies.js';

const MAX_LISTED = 20;
const MAX_RESETS = 20;

export const kafkaTruncation = check({
  id: 'kafka.truncation',
  title: 'No replica has discarded committed records',
  needs: { metadata, logs: damageLogSource, corruption: corruptionSource },
  of: 'kafka',
  needsExtraReads: true,
  limits: { acceptedUntil: 0 },
  impact: { warn: 'records-lost' },
  explain:
    'After a power failure of all brokers or an unclean leader election, the new leader can lack committed records. The followers ' +
    `then truncate their logs to match, and the partition looks healthy. That is a warning for ${REPORTED_DAYS} days, unless it ` +
    'happened by acceptedUntil, a Unix time in seconds. Losses after the last checkpoint of the high watermarks are not seen.',
  judge: ({ metadata, logs, corruption }, { cluster }) => {
    const logged = [...logs.values()].flatMap((log) => log?.truncations ?? []);
    const losses = unacceptedLosses(logged, cluster).filter((loss) => findPartition(metadata, loss) !== undefined);
    if (losses.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no new truncation below a high watermark has been logged')];
    return [
      warn(
        CLUSTER_FINDING_TARGET,
        sumOf(losses, ({ from, to }) => to - from),
        describeLosses(losses),
        lossRemedy(losses, corruption.groups),
      ),
    ];
  },
});

const largestFirst = (a: Truncation, b: Truncation): number =>
  b.to - b.from - (a.to - a.from) || replicaName(a).localeCompare(replicaName(b));

const latestOf = (losses: readonly Truncation[]): number => Math.max(...losses.map(({ at }) => at));

export function describeLosses(losses: readonly Truncation[]): string {
  const ranges = losses.toSorted(largestFirst).map((loss) => `${loss.from} to ${loss.to - 1} of ${replicaName(loss)}`);
  const time = new Date(latestOf(losses)).toISOString().replace('.000', '');
  return `committed records were lost at ${time}, when Kafka elected a leader that lacked them: at least offsets ${formatList(ranges, MAX_LISTED)}`;
}

function restoreRemedies(losses: readonly Truncation[]): readonly Remedy[] {
  const topic = losses.toSorted(largestFirst).find((loss) => !KAFKA_INTERNAL_TOPICS.has(loss.topic))?.topic;
  if (topic === undefined) return [];
  // A backup after the loss starts a new copy of the topic, which is the one that restore takes by default.
  const restore = conditional(changes('fams-ops restore DIR --copy ID --as', `${topic}-restored`));
  return [
    remedy`Produce the records again, or restore each topic's copy from before the loss, as with ${restore}; ${conditional(reads('fams-ops backup DIR --check'))} lists the copies.`,
  ];
}

function rewindRemedies(losses: readonly Truncation[], groups: readonly GroupWithOffsets[]): readonly Remedy[] {
  const firstLost = new Map(losses.toSorted((a, b) => b.from - a.from).map((loss) => [replicaName(loss), loss.from]));
  const resets = groups.flatMap(({ name, partitions }) =>
    partitions.flatMap(({ topic, partition, committed }) => {
      const from = firstLost.get(replicaName({ topic, partition }));
      if (from === undefined || (committed ?? 0) <= from) return [];
      return [
        conditional(
          destroys(
            'fams-ops groups reset',
            '--topic',
            topic,
            '--partition',
            String(partition),
            '--to',
            String(from),
            ...groupNameArgs(name),
          ),
        ),
      ];
    }),
  );
  if (resets.length === 0) return [];
  const more =
    resets.length > MAX_RESETS ? `. Keep the consumers stopped and run verify again, for ${resets.length - MAX_RESETS} more` : '';
  return [
    remedy`New records reuse these offsets, so a group that had read them skips records. Unless you have reset it or recreated the topic since, stop its consumers and run ${joinRemedies(resets.slice(0, MAX_RESETS), ', ')}${more}.`,
  ];
}

const LOST_COMMITS = remedy`Offset commits were lost too: compare ${conditional(reads('fams-ops groups'))} with your applications. A group that is missing starts at its auto.offset.reset, which by default skips its backlog, so set its offsets first.`;

const UNREAD_GROUPS = remedy`The consumer groups could not be read, and some may skip the records that reuse these offsets. Run verify again once kafka.lag can read them.`;

/** @param groups null if they could not be read */
export function lossRemedy(losses: readonly Truncation[], groups: readonly GroupWithOffsets[] | null): Remedy {
  const accept = `kafka.truncation: { acceptedUntil: ${Math.ceil(latestOf(losses) / 1000)} }`;
  const steps = [
    ...restoreRemedies(losses),
    ...rewindRemedies(losses, groups ?? []),
    ...(losses.some(({ topic }) => topic === OFFSETS_TOPIC) ? [LOST_COMMITS] : []),
    groups === null ? UNREAD_GROUPS : remedy`To accept the loss, set ${accept} under verify: in the inventory.`,
  ];
  return joinRemedies(steps, ' ');
}
