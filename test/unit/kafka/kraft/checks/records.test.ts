// kafka.records, from the lines of a broker's log.
import { expect, it } from 'vitest';
import { kafkaRecords, parseDroppedRecords, droppedRecordsSource } from '../../../../../src/kafka/kraft/checks/records.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { evaluateChecks } from '../../../../../src/verify/judge.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';

const NO_KEY = "InvalidRecordException: One or more records have been rejected: [RecordError(batchIndex=0, message='no key')]";

const entries = (count: number, exception: string, { time = '00:09:00', partition = 'yK0I-uoOSHu2D5Yj6iXvSg:page-views-1' } = {}): string =>
  `2027-01-01 ${time},889 ERROR ReplicaManager [t] Error processing append operation on partition ${partition}\norg.apache.kafka.common.${exception}\n--\n`.repeat(
    count,
  );

const expiry = (timestamp: number): string =>
  `2027-01-01 00:02:52,023 INFO  UnifiedLog [t] [UnifiedLog partition=metrics-0, dir=/d] Deleting segment LogSegment(baseOffset=0, largestRecordTimestamp=${timestamp}) due to log retention time 604800000ms breach\n`;

function findingsOf(log: string): readonly string[] {
  const value = parseDroppedRecords(`2027-01-01 00:10:00\n${log}`);
  const evidence = buildCheckEvidence([perHostEvidenceEntry(droppedRecordsSource, new Map([['a', { ok: true, value }]]))]);
  const reports = evaluateChecks([kafkaRecords], { evidence, ms: {} }, clusterFor({ kafka: '4.4.0', access: 'closed', hosts: ['a'] }));
  return reports.filter(({ status }) => status !== 'ok').map(({ status, target, message }) => `${status} ${target}: ${message}`);
}

it.each([
  ['records without a key', entries(3, NO_KEY), [/^warn page-views: .* 3 batches .*: no key$/]],
  ['a partition without a topic id', entries(3, NO_KEY, { partition: 'orders-0' }), [/^warn orders: /]],
  ['timestamps out of range', entries(3, 'errors.InvalidTimestampException: too late'), [/: too late$/]],
  ['timestamps in seconds', expiry(1_799_413_369), [/^warn metrics: retention has deleted .* 1799413369,/]],
  ['an ordinary expiry', expiry(1_798_413_369_000), []],
  ['a few rejections', entries(2, NO_KEY), []],
  ['old rejections', entries(9, NO_KEY, { time: '00:07:00' }), []],
  ['too few replicas', entries(9, 'errors.NotEnoughReplicasException: 1'), []],
])('judges %s', (_, log, expected) => {
  expect(findingsOf(log)).toEqual(expected.map((pattern): unknown => expect.stringMatching(pattern)));
});
