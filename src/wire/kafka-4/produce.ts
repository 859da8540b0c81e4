// The Produce request.
import type { ReadResult } from '../../model/observed.js';
import { encodeRecordBatch } from './batch-builder.js';
import type { BrokerClient } from './broker.js';
import { defineKafkaApiCall } from './call.js';
import { protocolErrorName } from './errors.js';
import { bytesField, nullableField, numberField, stringField, structArray } from './shape.js';

/** Produce v13+ requires topic ids. */
const LAST_VERSION_WITH_NAMES = 12;
const ACKS_ALL = -1;

const produce = defineKafkaApiCall(
  'Produce',
  {
    acks: numberField,
    timeoutMs: numberField,
    topicData: structArray({ name: stringField, partitionData: structArray({ index: numberField, records: bytesField }) }),
  },
  {
    responses: structArray({
      partitionResponses: structArray({
        errorCode: numberField,
        baseOffset: numberField,
        errorMessage: nullableField(stringField),
        recordErrors: structArray({ batchIndexErrorMessage: nullableField(stringField) }),
      }),
    }),
  },
  LAST_VERSION_WITH_NAMES,
);

export interface ProduceResult {
  readonly errorCode: number;
  readonly errorMessage: string | null;
  /** With an error, -1 unless the leader had already appended the batch. */
  readonly baseOffset: number;
}

/** Produces an encoded record batch with acks=all. */
export async function produceRecords(broker: BrokerClient, topic: string, partition: number, records: Buffer): Promise<ProduceResult> {
  const topicData = [{ name: topic, partitionData: [{ index: partition, records }] }];
  const { responses } = await broker.send(produce, { acks: ACKS_ALL, timeoutMs: broker.remainingMs(), topicData });
  const response = responses[0]?.partitionResponses[0];
  if (response === undefined) return { errorCode: -1, errorMessage: null, baseOffset: -1 };
  const { errorCode, errorMessage, recordErrors, baseOffset } = response;
  // If records were rejected, the partition's message only summarizes their errors.
  return { errorCode, errorMessage: recordErrors[0]?.batchIndexErrorMessage ?? errorMessage, baseOffset };
}

/** Produces one record with acks=all. @returns its offset */
export async function produceRecord(broker: BrokerClient, topic: string, partition: number, value: string): Promise<ReadResult<number>> {
  const batch = encodeRecordBatch([{ key: null, value: Buffer.from(value) }], Date.now());
  const { errorCode, baseOffset } = await produceRecords(broker, topic, partition, batch);
  return errorCode === 0 ? { ok: true, value: baseOffset } : { ok: false, reason: protocolErrorName(errorCode) };
}
