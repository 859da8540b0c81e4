// Decodes the keys and values that Confluent's serializers write. The schema's id is a prefix of the data, or in a header.
import { errorMessageOf } from '../../errors/app-error.js';
import type { DecodedData, FetchedRecord } from '../../model/kafka-admin.js';
import { tryParseJson } from '../../util/json.js';
import { readSchema, RegistryUnavailableError, type RegisteredSchema, type RegistryAccess } from './registry.js';

type SchemaId = DecodedData['schemaId'];
type Decode = (bytes: Buffer) => string;

/** Other binary data can start with a zero byte too, and each such record would cost a request. Keys and values count separately. */
const MAX_FAILED_SCHEMAS = 100;
const RETRY_MS = 30_000;

function splitSchemaId(bytes: Buffer): { readonly id: SchemaId; readonly rest: Buffer } | null {
  if (bytes[0] === 0 && bytes.length >= 5 && bytes.readInt32BE(1) > 0) return { id: bytes.readInt32BE(1), rest: bytes.subarray(5) };
  if (bytes[0] !== 1 || bytes.length < 17) return null;
  return { id: bytes.toString('hex', 1, 17).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'), rest: bytes.subarray(17) };
}

/** Keeps the text, because parsing would round a 64-bit integer. In valid JSON, a line break is only white space. */
function decodeJson(bytes: Buffer): string {
  const text = bytes.toString();
  if (tryParseJson(text) === undefined) throw new Error('the bytes are not JSON');
  return text.replace(/[\n\r\t]/g, ' ').trim();
}

async function decoderFor(schema: RegisteredSchema): Promise<Decode> {
  if (schema.type === 'AVRO') return (await import('./avro.js')).avroDecoder(schema);
  if (schema.type === 'PROTOBUF') return (await import('./protobuf.js')).protobufDecoder(schema);
  if (schema.type === 'JSON') return decodeJson;
  throw new Error('the schema has an unknown type');
}

export class RecordDecoder {
  private readonly decoders = new Map<SchemaId, Decode>();
  private readonly failures = { key: new Map<SchemaId, unknown>(), value: new Map<SchemaId, unknown>() };
  private outage: { readonly error: Error; readonly until: number } | null = null;
  private readonly access: RegistryAccess;
  private readonly onOutage: (reason: string) => void;

  constructor(access: RegistryAccess, onOutage: (reason: string) => void) {
    this.access = access;
    this.onOutage = onOutage;
  }

  /** Never throws for a record that cannot be decoded; the reason is in the result. */
  async decode(record: FetchedRecord): Promise<FetchedRecord> {
    const key = await this.decodePart(record, 'key');
    const value = await this.decodePart(record, 'value');
    return { ...record, decoded: { key, value } };
  }

  private async decodePart(record: FetchedRecord, part: 'key' | 'value'): Promise<DecodedData | null> {
    const bytes = record[part];
    if (bytes === null) return null;
    const header = record.headers?.findLast(({ key }) => key === `__${part}_schema_id`)?.value ?? null;
    const framed = header === null ? (bytes[0] === 0 ? splitSchemaId(bytes) : null) : splitSchemaId(header);
    if (framed === null) return null;
    try {
      const decode = await this.decoderOf(framed.id, this.failures[part]);
      return { schemaId: framed.id, json: decode(header === null ? framed.rest : Buffer.concat([framed.rest, bytes])) };
    } catch (error) {
      const reason = error instanceof RegistryUnavailableError ? 'the registry is unavailable' : errorMessageOf(error).slice(0, 200);
      return { schemaId: framed.id, reason };
    }
  }

  private async decoderOf(id: SchemaId, failures: Map<SchemaId, unknown>): Promise<Decode> {
    const known = this.decoders.get(id);
    if (known !== undefined) return known;
    if (failures.has(id)) throw failures.get(id);
    if (this.outage !== null && performance.now() < this.outage.until) throw this.outage.error;
    if (failures.size >= MAX_FAILED_SCHEMAS) throw new Error(`not looked up, because ${MAX_FAILED_SCHEMAS} other schemas have failed`);
    try {
      const decode = await decoderFor(await readSchema(this.access, id));
      this.decoders.set(id, decode);
      return decode;
    } catch (error) {
      if (error instanceof RegistryUnavailableError) {
        if (this.outage?.error.message !== error.message && !this.access.signal.aborted) this.onOutage(error.message);
        this.outage = { error, until: performance.now() + RETRY_MS };
      } else failures.set(id, error);
      throw error;
    }
  }
}
