// mirror.lag: the acknowledged records that the standby does not have yet.
import { formatList, pluralize, escapeInvisibleChars } from '../../../util/text.js';
import { check, CLUSTER_FINDING_TARGET as CLUSTER, conditional, crit, ok, ops, reads, remedy, warn } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import { groupBy, sumOf } from '../../../util/collections.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { describeSaturation, type PartitionLag } from '../model/lag.js';
import type { MirrorFlow, MirrorStatus } from './status.js';
import { COMMON, judgeFault, judgeFlow, PROVISION, standbyFileOf } from './source.js';
import { changes } from '../../../model/checks/remedy.js';
import { MIRROR_NAME, RECORDS_CONNECTOR } from '../model/names.js';
import { formatDecimalBytes } from '../../../util/units.js';

const LIMITS = { warnRecords: 100_000, warnSeconds: 60 };

const mirrorRemedy = (file: string) =>
  remedy`Check ${reads('fams-ops connectors -i', file)} and ${reads('fams-ops logs connect -i', file)}. The standby's workers must reach the primary's brokers.`;

/** Kafka's default send buffer allows each connection about 150 kB per round trip. */
const NETWORK_REMEDY = remedy`The mirror is receiving records. If the lag keeps growing, the network is too slow for what the applications write: add bandwidth, let the producers compress, or mirror fewer topics. If the network should be faster than that, set socket.send.buffer.bytes: -1 in kafka.config of both clusters.`;

/** A throttled consumer waits out its delay even after the quota is gone. */
function lagRemedy({ fetchQuota, saturatedRate }: MirrorFlow, file: string) {
  if (saturatedRate !== null)
    return remedy`${NETWORK_REMEDY} A slow network can hide a stalled partition: look for a failed task with ${reads('fams-ops connectors -i', file)}, and for "Not copying" in ${reads('fams-ops logs connect -i', file)}.`;
  const restart = conditional(changes('fams-ops connectors restart', RECORDS_CONNECTOR, '-i', file));
  if (fetchQuota === null) return remedy`${mirrorRemedy(file)} If they do and it stays stalled, run ${restart}.`;
  return remedy`A quota on the primary limits user ${MIRROR_NAME} to ${formatDecimalBytes(fetchQuota)}/s. If that is too little, give that user a higher consumer_byte_rate with kafka-configs.sh, then run ${restart}. ${mirrorRemedy(file)}`;
}

function judgeTopic(
  topic: string,
  partitions: readonly PartitionLag[],
  flow: MirrorFlow,
  status: MirrorStatus,
  limits: typeof LIMITS,
): Finding {
  const { at } = status;
  const records = sumOf(partitions, (one) => one.records);
  const seconds = Math.round(partitions.reduce((most, { time }) => Math.max(most, at - (time ?? at)), 0) / 1000);
  const target = `topic ${topic}`;
  const needsProvision = records > 0 && partitions.every((one) => one.records === 0 || flow.unlinked.has(partitionName(one)));
  const cause = flow.saturatedRate === null || records === 0 || needsProvision ? '' : `; ${describeSaturation(flow.saturatedRate)}`;
  const lag = `${pluralize(records, 'record')} and ${seconds} s behind${cause}`;
  const fix = needsProvision
    ? remedy`The mirror is not set up to copy these records. ${PROVISION}`
    : lagRemedy(flow, standbyFileOf(status));
  // One offset is usually a transaction marker.
  const deleted = sumOf(partitions, (one) => (one.deleted > 1 ? one.deleted : 0));
  if (deleted > 0 && records > 0)
    return crit(
      target,
      records,
      `the primary has deleted up to ${deleted} records before they were copied; ${lag}`,
      remedy`Raise the topic's retention. ${fix}`,
    );
  const stalled = partitions.map(partitionName).filter((name) => flow.stalled.has(name));
  const [obstacle] = stalled.flatMap((name) => [flow.stalled.get(name) ?? []].flat().map((text) => `in ${name}, ${text}`));
  if (obstacle !== undefined)
    return crit(
      target,
      records,
      `the mirror is stalled, ${lag}: ${obstacle}`,
      remedy`Change that config on the primary if need be, and run ${conditional(ops.provision)}.`,
    );
  if (stalled.length > 0) return crit(target, records, `the mirror is stalled, ${lag}`, fix);
  // The mirror passes a gap only with the next record.
  const expired = deleted + (flow.comparisons?.find(({ name }) => name === topic)?.expired ?? 0);
  if (expired > 0)
    return warn(
      target,
      records,
      `the standby lacks about ${expired} records that the primary deleted before they were copied; ${lag}`,
      remedy`Raise the topic's retention above the longest outage of the mirror. Once a later record is copied, this warning ends after a day, or after ${conditional(reads('fams-ops verify --compare', topic))}.`,
    );
  const transactions = partitions.flatMap(({ transaction }) => transaction ?? []);
  const isLate = records > limits.warnRecords || seconds > limits.warnSeconds || transactions.some(({ state }) => state === 'hanging');
  if (transactions.length === 0) return isLate ? warn(target, records, lag, fix) : ok(target, records, lag);
  const ids = new Set(transactions.map(({ transactionalId }) => escapeInvisibleChars(transactionalId ?? 'unknown id')));
  const message = `${lag}; the mirror waits for an open transaction (${formatList([...ids])})`;
  return isLate
    ? warn(target, records, message, 'Let its producer commit, or stop it. The kafka.transactions check of the primary has the details.')
    : ok(target, records, message);
}

export const mirrorLag = check({
  ...COMMON,
  id: 'mirror.lag',
  title: 'The standby keeps up with the primary',
  subject: 'applications',
  limits: LIMITS,
  disturbedBy: [...COMMON.disturbedBy, 'restart'],
  impact: { crit: 'standby-incomplete', warn: 'standby-behind', unknown: 'standby-unknown' },
  explain:
    'Reports for each topic what --source-lost would lose now: the acknowledged records that are not copied, also behind an open ' +
    'transaction, and the age of the oldest. More than warnRecords or warnSeconds is a warning. A partition that has lag and is not ' +
    'copied for 10 seconds is critical, unless a slow network is the cause, whose rate is then reported. ' +
    'Records that retention has deleted before they were copied are critical too, and a warning for ' +
    'a day once the mirror has passed them.',
  judge: ({ status }, _resolved, _placed, limits) =>
    judgeFlow(
      status,
      (flow, all) =>
        flow.lags === null
          ? [crit(CLUSTER, null, 'the mirror is not running, so its lag is unknown', mirrorRemedy(standbyFileOf(all)))]
          : [
              ...[...groupBy(flow.lags, ({ topic }) => topic)].map(([topic, partitions]) =>
                judgeTopic(topic, partitions, flow, all, limits),
              ),
              ...flow.faults.lag.map(judgeFault),
            ],
      'no topic is mirrored',
    ),
});
