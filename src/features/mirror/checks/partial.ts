// Lets the checks go on without the topics that cannot be read. `provision` and `failover` fail on the same errors.
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { PartitionFaults, type PairMember, type PartitionFault } from '../model/member.js';
import { whenAborted } from '../../../util/signals.js';

const faultsIn = (error: unknown): readonly PartitionFault[] =>
  error instanceof AppError && error.cause instanceof PartitionFaults ? error.cause.faults : [];

export class PartialReader {
  readonly #faults = new Map<string, PartitionFault>();
  readonly #deadline: AbortSignal;
  readonly #timedOut: Promise<null>;
  #hasGivenUp = false;

  /** @param deadline applies only to `inTime` and `attempt` */
  constructor(deadline: AbortSignal = new AbortController().signal) {
    this.#deadline = deadline;
    this.#timedOut = new Promise((resolve) => {
      whenAborted(deadline, () => {
        resolve(null);
      });
    });
  }

  /** One for each topic that was unreadable so far. */
  faults(): readonly PartitionFault[] {
    return [...this.#faults.values()];
  }

  readonly isReadable = (topic: string): boolean => !this.#faults.has(topic);

  /** Attributes a failed fetch to its partition, and ends the reads that `inTime` has given up. */
  watch(member: PairMember): PairMember {
    const fetch: PairMember['fetch'] = async (one, from, maxBytes) => {
      if (this.#hasGivenUp) this.#deadline.throwIfAborted();
      try {
        return await member.fetch(one, from, maxBytes);
      } catch (error) {
        if (faultsIn(error).length > 0 || (error instanceof AppError && error.code === 'INTERRUPTED')) throw error;
        const reason = `${member.name}: could not read ${partitionName(one)}: ${errorMessageOf(error)}`;
        const fault = { topic: one.topic, partition: one.partition, reason, file: member.cluster.file };
        throw new AppError('WIRE_FAILED', reason, { todo: [], cause: new PartitionFaults([fault]) });
      }
    };
    return { ...member, fetch };
  }

  /** Repeats `read`, which must select its topics with `isReadable`, until no further topic fails. */
  async withoutUnreadable<T>(read: () => Promise<T>): Promise<T> {
    for (;;) {
      const known = this.#faults.size;
      try {
        return await read();
      } catch (error) {
        this.#note(error);
        if (this.#faults.size === known) throw error;
      }
    }
  }

  /** @returns null at the deadline */
  async inTime<T extends object>(read: () => Promise<T>): Promise<T | null> {
    const result = this.#deadline.aborted ? null : await Promise.race([this.#timedOut, read()]);
    this.#hasGivenUp ||= result === null;
    return result;
  }

  /** For a read of one topic. @returns null at the deadline, or if the topic is unreadable */
  readonly attempt = <T extends object>(read: () => Promise<T>): Promise<T | null> =>
    this.inTime(read).catch((error: unknown) => {
      this.#note(error);
      return null;
    });

  #note(error: unknown): void {
    const faults = faultsIn(error);
    if (faults.length === 0) throw error;
    for (const fault of faults) if (this.isReadable(fault.topic)) this.#faults.set(fault.topic, fault);
  }
}
