import {
  DEFAULT_OPEN_SECONDS,
  describeBlockingTransaction,
  isOverdue,
  formatSecondsOrMinutes,
  transactionName,
  transactionTarget,
  type TransactionSummary,
} from '../../../model/queries/transactions.js';
import { escapeInvisibleChars, pluralize, formatList } from '../../../util/text.js';
import { check, CLUSTER_FINDING_TARGET, ok, unknown, warn, remedy } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { abortHangingTransactionCommand, terminateTransactionCommand } from '../tool-commands.js';
import { openTransactionsSource } from '../../live/sources.js';

const SEE_LEADERS = 'See the kafka.leader and kafka.metadata checks.';

export const kafkaTransactions = check({
  id: 'kafka.transactions',
  title: 'No transaction stays open',
  needs: { transactions: openTransactionsSource },
  of: 'kafka',
  subject: 'applications',
  limits: { warnSeconds: DEFAULT_OPEN_SECONDS },
  explain:
    'A consumer with isolation.level=read_committed cannot read past the first record of an open transaction, whoever wrote the records ' +
    "after it. A transaction that has been open for more than warnSeconds is a warning; the default is Kafka's default " +
    'transaction.timeout.ms. Raise it if an application commits less often, as Flink does with long checkpoint intervals. A hanging ' +
    'transaction, which no coordinator knows and which therefore never times out, is a warning at any age. Aborting a transaction ' +
    'discards its records.',
  judge: ({ transactions: { open, unread } }, resolved, brokers, limits) => {
    const findings = open
      .filter((transaction) => isOverdue(transaction, limits.warnSeconds))
      .flatMap((transaction) => judgeTransaction(transaction, resolved, brokers));
    const [first] = unread;
    if (first !== undefined) {
      const partitions = `${pluralize(unread.length, 'partition')} (${formatList(unread.map(partitionName), 3)})`;
      return [
        ...findings,
        unknown(CLUSTER_FINDING_TARGET, `could not check ${partitions} for open transactions: ${first.reason}`, SEE_LEADERS),
      ];
    }
    if (findings.length > 0) return findings;
    const longest = open.reduce((max, { openMs }) => Math.max(max, openMs ?? 0), 0);
    const message =
      open.length === 0
        ? 'no transaction is open'
        : `${pluralize(open.length, 'transaction')} open, for at most ${formatSecondsOrMinutes(longest)}`;
    return [ok(CLUSTER_FINDING_TARGET, Math.floor(longest / 1000), message)];
  },
});

function judgeTransaction(
  transaction: TransactionSummary,
  resolved: ResolvedCluster,
  brokers: readonly PlacedInstance[],
): readonly Finding[] {
  const { state, transactionalId, openMs, timeoutMs, partitions } = transaction;
  const target = transactionName(transaction);
  const message = describeBlockingTransaction(transaction);
  const seconds = openMs === null ? null : Math.floor(openMs / 1000);
  if (state === 'hanging')
    return partitions.map((start) => {
      const fix = remedy`It will never time out. An abort discards its uncommitted records in this partition, and no others. Abort it ${abortHangingTransactionCommand(resolved, brokers, start)}.`;
      return warn(
        transactionTarget(transaction, start),
        null,
        `the ${target} ${describeBlockingTransaction({ ...transaction, partitions: [start] })}`,
        fix,
      );
    });
  if (transactionalId === null) return [unknown(target, `${message}; its coordinator did not respond`, SEE_LEADERS)];
  if (state === 'completing') return [warn(target, seconds, `${message}; it has ended, but its markers are not written yet`, SEE_LEADERS)];
  const timeout = timeoutMs === null ? '' : `; it times out after ${formatSecondsOrMinutes(timeoutMs)}`;
  const fix =
    escapeInvisibleChars(transactionalId) === transactionalId
      ? remedy`If its producer is gone and its records may be discarded, abort it ${terminateTransactionCommand(resolved, brokers, transactionalId)}.`
      : 'Its id cannot be passed on a command line. Restart its producer to abort the transaction, or wait for the timeout.';
  return [warn(target, seconds, `${message}${timeout}`, fix)];
}
