// An independent client: kcat on the operator side, connecting directly to the brokers.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Bed } from '../bed/bed.js';
import { DEFAULT_GENERATION } from '../bed/streaming-generations.js';
import { waitUntil } from '../runner/wait-until.js';

/** How long a failed query is retried; long enough for a broker restart. */
const READ_MS = 60_000;
/** Between the runs of a background client. Each run opens new connections, and unpaced TLS handshakes would saturate the brokers. */
const PACE_MS = 300;

export interface KcatTopic {
  readonly topic: string;
  readonly partitions: readonly {
    readonly partition: number;
    readonly leader: number;
    readonly replicas: readonly { readonly id: number }[];
    readonly isrs: readonly { readonly id: number }[];
  }[];
}

export interface KcatRecord {
  readonly partition: number;
  readonly offset: number;
  readonly ts: number;
  readonly key: string | null;
  readonly payload: string | null;
  /** Alternating keys and values. */
  readonly headers?: readonly (string | null)[];
}

export class Kcat {
  private readonly bed: Bed;
  private readonly brokers: string;

  private readonly flags: readonly string[];

  /** @param flags connection flags; the default suits Kafka 0.8.2.1 */
  constructor(bed: Bed, hosts: readonly number[], port = 9092, flags: readonly string[] = DEFAULT_GENERATION.kcat) {
    this.bed = bed;
    this.flags = flags;
    this.brokers = hosts.map((host) => `${bed.address(host)}:${port}`).join(',');
  }

  async metadata(): Promise<{
    readonly brokers: readonly { readonly id: number; readonly name: string }[];
    readonly topics: readonly KcatTopic[];
  }> {
    return JSON.parse(await this.ask(['-L', '-J'])) as Awaited<ReturnType<Kcat['metadata']>>;
  }

  /**
   * Produces one record per line with acks=-1; rejects unless all are acknowledged.
   * @param transaction transactional id; omit it to produce without a transaction
   */
  async produce(topic: string, lines: readonly string[], codec = 'none', transaction?: string): Promise<void> {
    // Otherwise kcat fills one partition at a time.
    const settings = ['-X', 'topic.request.required.acks=-1', '-X', 'sticky.partitioning.linger.ms=0'];
    if (transaction !== undefined) settings.push('-X', `transactional.id=${transaction}`);
    await this.run(['-P', '-t', topic, '-z', codec, ...settings], lines.map((line) => `${line}\n`).join(''));
  }

  /** Produces `KEY:VALUE` lines with acks=-1. An empty key or value is null. */
  async produceKeyed(topic: string, lines: readonly string[], ...flags: readonly string[]): Promise<void> {
    const settings = ['-X', 'topic.request.required.acks=-1', '-X', 'topic.partitioner=murmur2_random'];
    await this.run(['-P', '-t', topic, '-K', ':', '-Z', ...settings, ...flags], lines.map((line) => `${line}\n`).join(''));
  }

  /** The committed records without their offsets, ordered by partition and offset. A null key or value has the length -1. */
  async dump(topic: string, withTimes = true): Promise<readonly string[]> {
    const format = `%p ${withTimes ? '%T' : '-'} %K:%k %S:%s [%h]\n`;
    const lines = (await this.ask(['-C', '-t', topic, '-o', 'beginning', '-e', '-q', '-f', format])).split('\n');
    return lines.filter((line) => line !== '').toSorted((a, b) => parseInt(a) - parseInt(b));
  }

  /** Produces one record with the content of a file on the operator side. */
  async produceFile(topic: string, key: string, file: string, ...flags: readonly string[]): Promise<void> {
    await this.run(['-P', '-t', topic, '-k', key, '-X', 'topic.request.required.acks=-1', ...flags, file]);
  }

  async consume(topic: string): Promise<readonly string[]> {
    return (await this.ask(['-C', '-t', topic, '-o', 'beginning', '-e', '-q'])).split('\n').filter((line) => line !== '');
  }

  /** The records that a read_committed consumer gets. */
  async records(topic: string): Promise<readonly KcatRecord[]> {
    const lines = (await this.ask(['-C', '-t', topic, '-o', 'beginning', '-e', '-q', '-J'])).split('\n');
    return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as KcatRecord);
  }

  /**
   * All current records, indexed by partition and offset; deleted records leave gaps. Reads a fixed count, because a consumer never reaches
   * the end while a producer is running.
   */
  async log(topic: string, partitions: number, field = '%s'): Promise<readonly (readonly string[])[]> {
    const [begins, ends] = [await this.begins(topic, partitions), await this.ends(topic, partitions)];
    const read = async (partition: number): Promise<readonly string[]> => {
      const [begin, end] = [begins[partition] ?? 0, ends[partition] ?? 0];
      const records: string[] = [];
      if (end <= begin) return records;
      const place = ['-p', String(partition), '-o', String(begin), '-c', String(end - begin)];
      for (const line of (await this.ask(['-C', '-t', topic, ...place, '-q', '-f', `%o ${field}\n`])).split('\n')) {
        const [, offset, text] = /^(\d+) (.*)$/s.exec(line) ?? [];
        if (offset !== undefined && text !== undefined) records[Number(offset)] = text;
      }
      return records;
    };
    return Promise.all(Array.from({ length: partitions }, (_, partition) => read(partition)));
  }

  /** Up to `count` last records of a single-partition topic. With more partitions, any `count` of the last records of each. */
  async tail(topic: string, count: number): Promise<readonly string[]> {
    return (await this.ask(['-C', '-t', topic, '-o', `-${count}`, '-c', String(count), '-e', '-q']))
      .split('\n')
      .filter((line) => line !== '');
  }

  /** Log end offsets. */
  ends(topic: string, partitions: number): Promise<readonly number[]> {
    return this.bounds(topic, partitions, -1);
  }

  /** Log start offsets. */
  begins(topic: string, partitions: number): Promise<readonly number[]> {
    return this.bounds(topic, partitions, -2);
  }

  /** kcat waits only 5 s for the coordinator, whose topic the first transaction creates. An empty transaction can be repeated. */
  async awaitCoordinator(topic: string, transaction: string): Promise<void> {
    await this.ask(['-P', '-t', topic, '-X', `transactional.id=${transaction}`]);
  }

  private async bounds(topic: string, partitions: number, time: -1 | -2): Promise<readonly number[]> {
    const wanted = Array.from({ length: partitions }, (_, i) => ['-t', `${topic}:${i}:${time}`]).flat();
    const lines = (await this.ask(['-Q', ...wanted])).split('\n').filter((line) => line !== '');
    const offsets = new Map(lines.map((line) => [Number(/\[(\d+)\]/.exec(line)?.[1]), Number(/offset (\d+)/.exec(line)?.[1])]));
    return Array.from({ length: partitions }, (_, i) => offsets.get(i) ?? NaN);
  }

  /** Polls the broker count; `stop` returns the minimum. */
  watchBrokers(): { stop(): Promise<number> } {
    const over = new AbortController();
    const watching = (async (): Promise<number> => {
      let minimum = Infinity;
      while (!over.signal.aborted) {
        minimum = Math.min(minimum, (await this.metadata()).brokers.length);
        await sleep(PACE_MS);
      }
      return minimum;
    })();
    return stoppable(over, watching);
  }

  /** Produces unique records until stopped, and tracks those that the whole ISR acknowledged. */
  write(topic: string, name: string): { readonly acknowledged: readonly string[]; stop(): Promise<void> } {
    const over = new AbortController();
    const acknowledged: string[] = [];
    const writing = (async (): Promise<void> => {
      for (let batch = 0; !over.signal.aborted; batch++) {
        const lines = Array.from({ length: 20 }, (_, i) => `${name}-${batch}-${i}`);
        // A batch that was not fully acknowledged is not counted; its records may or may not be in the topic.
        await this.produce(topic, lines).then(
          () => acknowledged.push(...lines),
          () => undefined,
        );
        await sleep(PACE_MS);
      }
    })();
    return { acknowledged, ...stoppable(over, writing) };
  }

  /** Produces records until stopped; `stop` returns how many the whole ISR acknowledged. */
  load(topic: string): { stop(): Promise<number> } {
    const over = new AbortController();
    const sending = (async (): Promise<number> => {
      let sent = 0;
      while (!over.signal.aborted) {
        const lines = Array.from({ length: 50 }, (_, i) => `page${i}|${sent}|0.5|1`);
        await this.produce(topic, lines);
        sent += lines.length;
      }
      return sent;
    })();
    return stoppable(over, sending);
  }

  /** Runs a query with retries: kcat gives up if its broker goes down mid-request, and tests restart brokers all the time. */
  private async ask(args: readonly string[]): Promise<string> {
    let answer = '';
    await waitUntil(`a response to kcat ${args.join(' ')}`, READ_MS, async () => {
      answer = await this.run(args);
      return true;
    });
    return answer;
  }

  private async run(args: readonly string[], input = ''): Promise<string> {
    const { code, stdout, stderr } = await this.bed.operator(['kcat', '-b', this.brokers, ...this.flags, ...args], {
      input,
      timeoutMs: 120_000,
    });
    if (code !== 0) throw new Error(`kcat ${args.join(' ')}: exit ${code}: ${stderr}`);
    return stdout;
  }
}

function stoppable<Result>(over: AbortController, work: Promise<Result>): { stop(): Promise<Result> } {
  // A failure is reported by `stop`; until then it must not be an unhandled rejection.
  work.catch(() => undefined);
  return {
    stop: () => {
      over.abort();
      return work;
    },
  };
}
