// kafka.transactions, and the detection of trailing transaction markers.
import { describe, expect, it } from 'vitest';
import { summarizeTransaction } from '../../../../src/model/queries/transactions.js';
import { mergeOpenTransactions, type CoordinatorTransactions } from '../../../../src/kafka/kraft/admin/transactions.js';
import { kafkaTransactions } from '../../../../src/kafka/kraft/checks/transactions.js';
import { openTransactionsSource } from '../../../../src/kafka/live/sources.js';
import { findOffsetsWithTxnMarkerLag } from '../../../../src/kafka/live/transactions.js';
import { clusterEvidenceEntry, buildCheckEvidence } from '../../../../src/model/checks/evidence.js';
import type { CheckReport } from '../../../../src/model/check.js';
import type { GroupPartitionOffsets } from '../../../../src/model/observed.js';
import type { OpenTransactions } from '../../../../src/model/transactions.js';
import { evaluateChecks } from '../../../../src/verify/judge.js';
import { read } from '../../../support/fixtures/evidence-answers.js';
import { clusterFor } from '../../../support/fixtures/facts.js';

describe('kafka.transactions', () => {
  const resolved = clusterFor({ kafka: '4.4.0', hosts: ['a', 'b', 'c'] });
  const starts = [0, 1].map((partition) => ({ topic: 'pay', partition, offset: 17, producerId: 4 }));
  const coordinator = (partitions: readonly number[], transactionState = 'Ongoing'): CoordinatorTransactions => ({
    complete: true,
    transactions: [
      {
        producerId: 4,
        transactionalId: 'sink eu',
        transactionState,
        transactionStartTimeMs: 0,
        transactionTimeoutMs: 900_000,
        topics: [{ topic: 'pay', partitions }],
      },
    ],
  });
  const reports = (view: CoordinatorTransactions, now: number, unread: OpenTransactions['unread'] = []): readonly CheckReport[] => {
    const open = mergeOpenTransactions(starts, view).map((transaction) => summarizeTransaction(transaction, now));
    return evaluateChecks(
      [kafkaTransactions],
      { evidence: buildCheckEvidence([clusterEvidenceEntry(openTransactionsSource, read({ open, unread }))]), ms: {} },
      resolved,
    );
  };

  it('warns once per transaction past the limit, and aborts it through its coordinator', () => {
    expect(reports(coordinator([0, 1]), 60_000)).toMatchObject([{ status: 'ok', value: 60 }]);
    const found = reports(coordinator([0, 1]), 61_000);
    expect(found).toMatchObject([{ status: 'warn', target: 'transaction sink eu', value: 61 }]);
    expect(found[0]?.fix).toContain("forceTerminateTransaction '--transactionalId=sink eu'");
  });

  it('advises an abort by partition only for a transaction that no coordinator knows', () => {
    const found = reports(coordinator([0]), 1000);
    expect(found).toMatchObject([{ status: 'warn', target: 'pay/1' }]);
    expect(found[0]?.fix).toContain('abort --topic=pay --partition=1 --start-offset=17');
  });

  it('offers no abort while a coordinator is unresponsive or already committing', () => {
    const found = [...reports({ transactions: [], complete: false }, 0), ...reports(coordinator([0, 1], 'PrepareCommit'), 61_000)];
    expect(found.map(({ status, fix }) => [status, fix.includes('kafka-transactions.sh')])).toEqual([
      ['unknown', false],
      ['warn', false],
    ]);
  });

  it('is unknown if a partition could not be checked', () => {
    expect(reports(coordinator([0, 1]), 0, [{ topic: 't', partition: 0, reason: 'the partition has no leader' }])).toMatchObject([
      { status: 'unknown' },
    ]);
  });
});

describe('offsets with only markers left', () => {
  /** @param log `r` is a committed record, `a` an aborted one, `m` a marker, and `o` starts an open transaction */
  async function lowest(log: string, ...offsets: readonly number[]): Promise<number | undefined> {
    const unused = (): Promise<never> => Promise.reject(new Error('not needed'));
    const admin: Parameters<typeof findOffsetsWithTxnMarkerLag>[0] = {
      transactions: {
        open: unused,
        stableOffsets: unused,
        markersAt: ([at]) => Promise.resolve(new Map([['t/0', read(log[at?.offset ?? -1] === 'm')]])),
      },
      fetch: (_partition, from) => {
        const records = log[from] === 'r' ? [{ offset: from, key: null, value: null, time: null }] : [];
        return Promise.resolve({ records, unreadable: [], next: log[from] === 'o' ? from : from + 1, end: log.length });
      },
    };
    const groupPartition = {
      topic: 't',
      partition: 0,
      owner: null,
      committedAt: null,
      storage: null,
      reason: '',
      earliest: 0,
      latest: log.length,
    };
    return (
      await findOffsetsWithTxnMarkerLag(
        admin,
        offsets.map((committed): GroupPartitionOffsets => ({ ...groupPartition, committed })),
      )
    ).get('t/0');
  }

  it('start after the last committed record', async () => {
    expect(await lowest('rmrmaam', 0, 1, 3, 6)).toBe(3);
  });

  it('do not exist before a record or an open transaction', async () => {
    expect([await lowest('rmr', 1), await lowest('rmrm', 1), await lowest('rmoam', 1)]).toEqual([undefined, undefined, undefined]);
  });
});
