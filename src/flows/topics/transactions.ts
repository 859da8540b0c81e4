import { summarizeTransaction, type TransactionSummary } from '../../model/queries/transactions.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import { errorMessageOf } from '../../errors/app-error.js';
import { pluralize } from '../../util/text.js';
import type { EventSink } from '../../model/event.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import type { KafkaAdminContext } from '../../run/kafka-context.js';

/** Never rejects: a failure is printed as a note. Returns an empty list on Kafka versions without transactions. */
export async function listOpenTransactions(
  { admin, facts }: Pick<KafkaAdminContext, 'admin' | 'facts'>,
  partitions: readonly PartitionId[],
  sink: EventSink,
): Promise<readonly TransactionSummary[]> {
  if (admin.transactions === null) return [];
  const distinct = new Map(partitions.map(({ topic, partition }) => [partitionName({ topic, partition }), { topic, partition }]));
  try {
    const { open, unread } = await admin.transactions.open([...distinct.values()]);
    const [first] = unread;
    if (first !== undefined)
      sink({ kind: 'note', text: `Could not check ${pluralize(unread.length, 'partition')} for open transactions: ${first.reason}.` });
    const now = medianHostTime(facts);
    return open.map((transaction) => summarizeTransaction(transaction, now));
  } catch (error) {
    sink({ kind: 'note', text: `Could not check for open transactions: ${errorMessageOf(error)}` });
    return [];
  }
}
