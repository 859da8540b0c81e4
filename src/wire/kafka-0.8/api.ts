// API keys and request header of the Kafka 0.8 protocol.
//
// Request => api_key api_version correlation_id client_id body
//   api_key, api_version => INT16   correlation_id => INT32   client_id => NULLABLE_STRING
// Response => correlation_id body
import { ByteWriter, type ByteReader } from '../bytes.js';

export const KAFKA_API_KEYS = {
  produce: 0,
  fetch: 1,
  listOffsets: 2,
  metadata: 3,
  offsetCommit: 8,
  offsetFetch: 9,
  consumerMetadata: 10,
} as const;

const MIB = 1 << 20;
/** Maximum response size by API key. A larger response means that the peer is not a broker or is trying to exhaust memory. */
const MAX_RESPONSE_BYTES: Readonly<Record<number, number>> = {
  // 100,000 partitions with three replicas take about 5 MB.
  [KAFKA_API_KEYS.metadata]: 16 * MIB,
  // Enough for a ListOffsets response with 100,000 partitions.
  [KAFKA_API_KEYS.listOffsets]: 4 * MIB,
};

export const maxResponseBytesOf = (api: number): number => MAX_RESPONSE_BYTES[api] ?? MIB;

export interface KafkaRequest<T> {
  readonly name: string;
  readonly api: number;
  /** API version; defaults to 0. */
  readonly version?: number;
  /** Overrides the API's maximum response size. */
  readonly maxResponseBytes?: number;
  write(writer: ByteWriter): void;
  read(reader: ByteReader): T;
}

const CLIENT_ID = 'fams-ops';

/** @returns the request with its size prefix */
export function encodeKafkaRequest(correlationId: number, request: KafkaRequest<unknown>): readonly Buffer[] {
  const { api, version = 0 } = request;
  const writer = new ByteWriter().i16(api).i16(version).i32(correlationId).string16(CLIENT_ID);
  request.write(writer);
  return writer.toFramePieces();
}
