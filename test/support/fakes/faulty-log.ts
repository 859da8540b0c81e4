// An in-memory topic with the producer state of a broker, which injects one scripted fault per produce request.
import { metadataOf } from '../../../src/model/queries/topics.js';
import type { KafkaAdmin } from '../../../src/model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../src/model/plan/replicas.js';
import {
  BatchNotWrittenError,
  BatchTooLargeError,
  DuplicateBatchError,
  ProducerStateError,
  UnacknowledgedBatchError,
  type BatchRequest,
  type FetchedBatches,
} from '../../../src/model/record-log.js';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import { AT, hasValidCrc, rawRecordsOf, setProducer, decodeContent } from '../../../src/wire/kafka-4/raw-batch.js';

/** A rolling restart causes these, and a producer must get past them. */
export const TRANSIENT_FAULTS = ['none', 'not-leader', 'lost-request', 'lost-response', 'other-producer'] as const;
export const SEVERE_FAULTS = [
  'state-expires',
  'truncation',
  'recreation',
  'outage',
  'outage-after-append',
  'stall',
  'partial-append',
] as const;
export type Fault = (typeof TRANSIENT_FAULTS)[number] | (typeof SEVERE_FAULTS)[number];

export interface FaultyLogOptions {
  readonly partitions: number;
  readonly isIdempotent: boolean;
  /** Whether a leader without a producer's state rejects its later batches. Kafka 4 usually accepts them. */
  readonly requiresState: boolean;
  /** Whether a retry gets DUPLICATE_SEQUENCE_NUMBER instead of its offset. */
  readonly reportsDuplicates: boolean;
  readonly maxBatchBytes: number;
  readonly faults: readonly Fault[];
}

interface StoredBatch {
  readonly producerId: number;
  readonly sequence: number;
  readonly contents: readonly Buffer[];
  isExpired?: true;
}

export const TOPIC = 'orders';
const OTHER_VALUE = 'other';
const SEQUENCE_AT = AT.producer + 10;
const countOf = (batches: readonly StoredBatch[]): number => batches.reduce((sum, { contents }) => sum + contents.length, 0);

export class FaultyLog {
  readonly admin: Pick<KafkaAdmin, 'log' | 'metadata' | 'listOffsets'>;
  /** Called before each produce request. */
  onRequest = (): void => undefined;
  private readonly options: FaultyLogOptions;
  private readonly faults: Fault[];
  private logs: StoredBatch[][];
  /** Also serves as the id of the leader. */
  private epoch = 0;
  private topicId = 0;
  private lastProducerId = 0;
  private isDown = false;

  constructor(options: FaultyLogOptions) {
    this.options = options;
    this.faults = [...options.faults];
    this.logs = Array.from({ length: options.partitions }, () => []);
    const ids = this.logs.map((_, partition) => ({ topic: TOPIC, partition }));
    const respond = <T>(result: () => T): Promise<T> => Promise.resolve().then(result);
    const states = () => ids.map(({ partition }) => ({ partition, leader: this.epoch, replicas: [], isr: [] }));
    this.admin = {
      metadata: () => respond(() => metadataOf([], [{ name: TOPIC, config: {}, partitions: states() }])),
      listOffsets: (partitions, at) =>
        respond(
          () => new Map(partitions.map((id) => [partitionName(id), { ok: true, value: at === 'end' ? countOf(this.logOf(id)) : 0 }])),
        ),
      log: {
        ids: () => respond(() => ({ cluster: null, topics: new Map([[TOPIC, String(this.topicId)]]) })),
        leaderEpochs: () => respond(() => new Map(ids.map((id) => [partitionName(id), this.epoch]))),
        newProducerId: () => respond(() => (options.isIdempotent ? (this.lastProducerId += 1) : -1)),
        fetchBatches: (request) => respond(() => this.fetch(request)),
        produceBatch: (id, batch) => respond(() => this.produce(id, batch)),
      },
    };
  }

  /** By partition, without the records of the other producer. */
  values(): readonly (readonly string[])[] {
    return this.logs.map((log) => log.flatMap(({ contents }) => contents.map(valueOf)).filter((value) => value !== OTHER_VALUE));
  }

  repair(): void {
    this.faults.length = 0;
    this.isDown = false;
  }

  private logOf({ partition }: PartitionId): StoredBatch[] {
    return this.logs[partition] ?? [];
  }

  private fetch(request: BatchRequest): FetchedBatches {
    let end = 0;
    const batches = this.logOf(request).flatMap(({ contents, producerId, sequence }) => {
      const records = contents.map((content) => ({ offset: end++, time: 0, content })).filter(({ offset }) => offset >= request.from);
      if (records.length === 0) return [];
      const batch = setProducer(buildBatch(records), producerId, sequence);
      batch.writeBigInt64BE(BigInt(end - records.length));
      return [batch];
    });
    return { batches, next: Math.max(end, request.from), end };
  }

  private produce(id: PartitionId, batch: Buffer): number {
    this.onRequest();
    if (this.isDown) throw new BatchNotWrittenError('connection refused');
    if (batch.length > this.options.maxBatchBytes) throw new BatchTooLargeError('MESSAGE_TOO_LARGE');
    if (!hasValidCrc(batch)) throw new Error('CORRUPT_MESSAGE');
    const fault = this.faults.shift() ?? 'none';
    const noResponse = new UnacknowledgedBatchError('the connection was lost', this.epoch);
    this.injectBeforeAppend(fault, this.logOf(id), noResponse);
    const contents = rawRecordsOf(batch).map(({ content }) => content);
    const isPartial = fault === 'partial-append' && !this.options.isIdempotent;
    const offset = this.append(this.logOf(id), {
      producerId: Number(batch.readBigInt64BE(AT.producer)),
      sequence: batch.readInt32BE(SEQUENCE_AT),
      contents: isPartial ? contents.slice(0, 1) : contents,
    });
    if (!isPartial && fault !== 'lost-response' && fault !== 'outage-after-append') return offset;
    this.isDown = fault === 'outage-after-append';
    this.epoch += 1;
    throw noResponse;
  }

  private injectBeforeAppend(fault: Fault, log: StoredBatch[], noResponse: Error): void {
    if (['not-leader', 'lost-request', 'truncation'].includes(fault)) this.epoch += 1;
    if (fault === 'truncation') log.length = Math.floor(log.length / 2);
    if (fault === 'truncation' || fault === 'other-producer')
      log.push({ producerId: -1, sequence: -1, contents: Array.from({ length: 5 }, () => OTHER_CONTENT) });
    if (fault === 'state-expires') for (const stored of log) stored.isExpired = true;
    if (fault === 'recreation') [this.logs, this.topicId] = [this.logs.map(() => []), this.topicId + 1];
    this.isDown = fault === 'outage';
    if (fault === 'not-leader' || fault === 'outage') throw new BatchNotWrittenError('NOT_LEADER_OR_FOLLOWER');
    if (fault === 'lost-request' || fault === 'stall') throw noResponse;
  }

  private append(log: StoredBatch[], batch: StoredBatch): number {
    if (batch.producerId >= 0) {
      const last = log.findLast(({ producerId, isExpired }) => producerId === batch.producerId && isExpired !== true);
      if (last?.sequence === batch.sequence && last.contents.length === batch.contents.length) {
        if (this.options.reportsDuplicates) throw new DuplicateBatchError('DUPLICATE_SEQUENCE_NUMBER');
        return countOf(log.slice(0, log.indexOf(last)));
      }
      const expected = last === undefined ? 0 : last.sequence + last.contents.length;
      if (batch.sequence !== expected && (last !== undefined || this.options.requiresState))
        throw new ProducerStateError('OUT_OF_ORDER_SEQUENCE_NUMBER');
    }
    log.push(batch);
    return countOf(log) - batch.contents.length;
  }
}

const OTHER_CONTENT = encodeContent({ key: null, value: Buffer.from(OTHER_VALUE) });

function valueOf(content: Buffer): string {
  return String(decodeContent(content).value);
}
