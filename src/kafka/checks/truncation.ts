import type { Remedy } from '../../model/check.js';
import { changes, check, conditional, ok, CLUSTER_FINDING_TARGET, reads, remedy, warn } from '../../model/checks/check.js';
import { replicaName } from '../../model/corruption.js';
import { KAFKA_INTERNAL_TOPICS } from '../../model/queries/internal-topics.js';
import { sumOf } from '../../util/collections.js';
import { formatList } from '../../util/text.js';
import { findPartition } from '../live/corruption/replicas.js';
import { damageLogSource } from '../live/corruption/sources.js';
import { REPORTED_DAYS, unacceptedLosses, type Truncation } from '../live/corruption/truncations.js';
import { metadata } from '../live/sources.js';

const MAX_LISTED = 20;

export const kafkaTruncation = check({
  id: 'kafka.truncation',
  title: 'No replica has discarded committed records',
  needs: { metadata, logs: damageLogSource },
  of: 'kafka',
  needsExtraReads: true,
  limits: { acceptedUntil: 0 },
  explain:
    'After a power failure of all brokers or an unclean leader election, the new leader can lack committed records. The followers ' +
    `then truncate their logs to match, and the partition looks healthy. That is a warning for ${REPORTED_DAYS} days, unless it ` +
    'happened by acceptedUntil, a Unix time in seconds. Records that every replica has lost are not reported.',
  judge: ({ metadata, logs }, { cluster }) => {
    const logged = [...logs.values()].flatMap((log) => log?.truncations ?? []);
    const losses = unacceptedLosses(logged, cluster).filter((loss) => findPartition(metadata, loss) !== undefined);
    if (losses.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no new truncation below a high watermark has been logged')];
    return [
      warn(
        CLUSTER_FINDING_TARGET,
        sumOf(losses, ({ from, to }) => to - from),
        describeLosses(losses),
        lossRemedy(losses),
      ),
    ];
  },
});

const latestOf = (losses: readonly Truncation[]): number => Math.max(...losses.map(({ at }) => at));

export function describeLosses(losses: readonly Truncation[]): string {
  const ranges = losses
    .toSorted((a, b) => b.to - b.from - (a.to - a.from))
    .map((loss) => `${loss.from} to ${loss.to - 1} of ${replicaName(loss)}`);
  const time = new Date(latestOf(losses)).toISOString().replace('.000', '');
  return `committed records were lost at ${time}, when Kafka elected a leader that lacked them: at least offsets ${formatList(ranges, MAX_LISTED)}`;
}

export function lossRemedy(losses: readonly Truncation[]): Remedy {
  const topic = losses.find((loss) => !KAFKA_INTERNAL_TOPICS.has(loss.topic))?.topic;
  const recover =
    topic === undefined
      ? ''
      : remedy`Produce the records again, or get them from a backup, as with ${conditional(changes('fams-ops restore DIR --topics', topic, '--as', `${topic}-restored`))}. `;
  const accept = `kafka.truncation: { acceptedUntil: ${Math.ceil(latestOf(losses) / 1000)} }`;
  return remedy`${recover}New records reuse these offsets, so check the groups' positions with ${conditional(reads('fams-ops groups'))}. Then accept the loss under verify: in the inventory, with ${accept}.`;
}
