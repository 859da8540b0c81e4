// kafka.records: a producer whose records Kafka rejects or deletes at once keeps running, and many do not even log an error.
import { check, CLUSTER_FINDING_TARGET, conditional, ok, ops, remedy, warn } from '../../../model/checks/check.js';
import { groupBy } from '../../../util/collections.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import { defineBrokerLogSource, msBetweenLogTimes } from '../../live/broker-log-lines.js';

export interface DroppedRecords {
  readonly kind: 'rejected' | 'expired';
  readonly topic: string;
  readonly ageMs: number;
  /** Why a batch was rejected, or the newest timestamp of an expired segment. */
  readonly detail: string;
}

/** Other exceptions after that line, such as too few replicas, are retried or have checks of their own. */
const REJECTION =
  /^(\S+ [\d:]+),.*? Error processing append operation on partition (?:[\w-]+:)?([\w.-]+)-\d+\n[\w.]+\.Invalid(?:Record|Timestamp)Exception: (.*)$/gm;
/** A timestamp of up to eleven digits is before 1974. */
const EARLY_EXPIRY = 'largestRecordTimestamp=([0-9]{1,11})\\) due to log retention time';
const EXPIRY = new RegExp(String.raw`^(\S+ [\d:]+),.*? partition=([\w.-]+)-\d+,.* ${EARLY_EXPIRY}`, 'gm');

export function parseDroppedRecords(output: string): readonly DroppedRecords[] {
  const [now = ''] = output.split('\n', 1);
  const find = (kind: DroppedRecords['kind'], line: RegExp): readonly DroppedRecords[] =>
    [...output.matchAll(line)].map(([, time = '', topic = '', text = '']) => ({
      kind,
      topic,
      ageMs: msBetweenLogTimes(time, now),
      detail: /message='([^']*)/.exec(text)?.[1] ?? text,
    }));
  return [...find('rejected', REJECTION), ...find('expired', EXPIRY)];
}

export const droppedRecordsSource = defineBrokerLogSource({
  id: 'droppedRecords',
  what: 'the rejected and expired records',
  grep: ['-A', '1', `Error processing append operation|${EARLY_EXPIRY}`],
  parse: parseDroppedRecords,
});

const REJECTED_FIX = remedy`Find the producer, and fix its records: a compacted topic needs keys, and timestamps must be in milliseconds. If the topic's config is wrong, correct it and run ${conditional(ops.provision)}. The rejected records are not in Kafka.`;
const EXPIRED_FIX = remedy`Make the producer set timestamps in milliseconds, or give the topic message.timestamp.type: LogAppendTime and run ${conditional(ops.provision)}. Then produce the records again.`;

export const kafkaRecords = check({
  id: 'kafka.records',
  title: "Brokers accept and keep the producers' records",
  needs: { dropped: droppedRecordsSource },
  of: 'kafka',
  subject: 'applications',
  needsExtraReads: true,
  limits: { warnBatches: 3, rejectedSeconds: 120, expiredSeconds: 3600 },
  impact: ({ status, value }) => (status !== 'warn' ? null : value === 'rejected' ? 'writes-rejected' : 'records-expire'),
  explain:
    'Warns if the brokers have rejected warnBatches of a topic as invalid within rejectedSeconds, as for records without a key in a ' +
    'compacted topic. Also warns if retention has deleted a segment within expiredSeconds whose timestamps were before 1974, as ' +
    'when a producer sets them in seconds. No broker logs a record that is too large; for an application, application.access finds ' +
    'that in its own log.',
  judge: ({ dropped }, _resolved, _placed, limits) => {
    const recent = (kind: DroppedRecords['kind'], seconds: number) => [
      ...groupBy(
        [...dropped.values()].flat().filter((one) => one.kind === kind && Math.abs(one.ageMs) <= seconds * 1000),
        ({ topic }) => topic,
      ),
    ];
    const rejected = recent('rejected', limits.rejectedSeconds)
      .filter(([, batches]) => batches.length >= limits.warnBatches)
      .map(([topic, batches]) => {
        const count = `at least ${batches.length} batches within ${limits.rejectedSeconds} s`;
        return warn(topic, 'rejected', `the brokers have rejected ${count}: ${escapeInvisibleChars(batches[0].detail)}`, REJECTED_FIX);
      });
    const expired = recent('expired', limits.expiredSeconds).map(([topic, [{ detail }]]) =>
      warn(
        topic,
        'expired',
        `retention has deleted new records, because their timestamps, such as ${detail}, are before 1974`,
        EXPIRED_FIX,
      ),
    );
    const findings = [...rejected, ...expired];
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'no producer keeps sending invalid records')];
  },
});
