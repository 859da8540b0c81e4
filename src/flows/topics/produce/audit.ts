// Checks that acknowledged records are still stored. A broker accepts further batches even after it has lost all earlier ones.
import { partitionName } from '../../../model/plan/replicas.js';
import { forEachInParallel } from '../../../run/transfer.js';
import type { PartitionWriter } from './partition.js';
import type { ProduceContext } from './find-records.js';

/** The audit interval limits the checkpoints in memory, and the time until a loss of records is noticed. */
const AUDIT_INTERVAL_MS = 10_000;
const PARALLEL_CHECKS = 8;

export class TopicDeletedError extends Error {}

interface TopicVersion {
  readonly id: string | undefined;
  readonly epochs: ReadonlyMap<string, number>;
  readonly readAt: number;
}

export class TopicAudit {
  private readonly context: ProduceContext;
  private version: TopicVersion;

  private constructor(context: ProduceContext, version: TopicVersion) {
    this.context = context;
    this.version = version;
  }

  static async begin(context: ProduceContext): Promise<TopicAudit> {
    return new TopicAudit(context, await readVersion(context));
  }

  get isDue(): boolean {
    return this.context.clock.now() - this.version.readAt >= AUDIT_INTERVAL_MS;
  }

  /** Reads back only partitions with a new leader epoch. Errors are kept in `failures`, so that one partition does not hide another. */
  async run(writers: readonly PartitionWriter[], failures: unknown[]): Promise<void> {
    try {
      const [before, now] = [this.version, await readVersion(this.context)];
      if (now.id !== before.id) throw new TopicDeletedError(now.id === undefined ? 'was deleted' : 'was deleted and created again');
      const confirm = async (writer: PartitionWriter): Promise<void> => {
        const epoch = now.epochs.get(partitionName(writer.id));
        const mayBeTruncated = epoch === undefined || epoch !== before.epochs.get(partitionName(writer.id));
        await writer.confirm(mayBeTruncated).catch((error: unknown) => failures.push(error));
      };
      await forEachInParallel(writers, confirm, PARALLEL_CHECKS);
      this.version = now;
    } catch (error) {
      failures.push(error);
    }
  }
}

async function readVersion({ admin, retrier, clock, topic }: ProduceContext): Promise<TopicVersion> {
  const [{ topics }, epochs] = await retrier.run(() => Promise.all([admin.log.ids(), admin.log.leaderEpochs()]));
  return { id: topics.get(topic.name), epochs, readAt: clock.now() };
}
