// The checksums of Kafka's log formats: CRC-32C for record batches, and CRC-32 for the older message sets.
import { createRequire } from 'node:module';

const CRC32C_POLYNOMIAL = 0x82f63b78;
const CRC32_POLYNOMIAL = 0xedb88320;

/** `count` tables with 256 entries each, to process that many bytes per step. */
function buildTables(polynomial: number, count: number): Int32Array {
  const tables = new Int32Array(count * 256);
  for (let byte = 0; byte < 256; byte += 1) {
    let value = byte;
    for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? polynomial : 0);
    tables[byte] = value;
  }
  for (let i = 256; i < tables.length; i += 1) {
    const previous = tables[i - 256] ?? 0;
    tables[i] = (previous >>> 8) ^ (tables[previous & 0xff] ?? 0);
  }
  return tables;
}

const CRC32C_TABLE = buildTables(CRC32C_POLYNOMIAL, 1);
const CRC32_TABLES = buildTables(CRC32_POLYNOMIAL, 16);

export const viewOf = (bytes: Buffer): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

function portableCrc32c(bytes: Buffer): number {
  let crc = -1;
  for (const byte of bytes) crc = (crc >>> 8) ^ (CRC32C_TABLE[(crc ^ byte) & 0xff] ?? 0);
  return ~crc >>> 0;
}

const requireAddon: (name: '@node-rs/crc32') => { crc32c(bytes: Buffer): number } = createRequire(import.meta.url);

/** The addon is an optional dependency, because it is not built for every platform. */
function loadCrc32c(): typeof portableCrc32c {
  try {
    const addon = requireAddon('@node-rs/crc32');
    return (bytes) => addon.crc32c(bytes);
  } catch {
    return portableCrc32c;
  }
}

/** Shorter inputs use JavaScript, so most commands never load the native addon. */
const MIN_ADDON_BYTES = 256;
let bulkCrc32c: typeof portableCrc32c | undefined;

export const crc32c = (bytes: Buffer): number => (bytes.length < MIN_ADDON_BYTES ? portableCrc32c : (bulkCrc32c ??= loadCrc32c()))(bytes);

const lookUp = (word: number, table: number): number =>
  (CRC32_TABLES[table + 768 + (word & 0xff)] ?? 0) ^
  (CRC32_TABLES[table + 512 + ((word >>> 8) & 0xff)] ?? 0) ^
  (CRC32_TABLES[table + 256 + ((word >>> 16) & 0xff)] ?? 0) ^
  (CRC32_TABLES[table + (word >>> 24)] ?? 0);

/** CRC-32 as a signed integer. For a short message, this takes less than half the time of a call to zlib. */
export function messageCrc(view: DataView, from: number, to: number): number {
  let crc = -1;
  let at = from;
  for (; at + 16 <= to; at += 16)
    crc =
      lookUp(view.getInt32(at + 12, true), 0) ^
      lookUp(view.getInt32(at + 8, true), 1024) ^
      lookUp(view.getInt32(at + 4, true), 2048) ^
      lookUp(view.getInt32(at, true) ^ crc, 3072);
  for (; at < to; at += 1) crc = (crc >>> 8) ^ (CRC32_TABLES[(crc ^ view.getUint8(at)) & 0xff] ?? 0);
  return ~crc;
}

/** Multiplies two polynomials modulo the CRC polynomial. The highest bit is the constant term. */
function multiply(a: number, b: number): number {
  let product = 0;
  for (let rest = a, term = b; rest !== 0; rest <<= 1, term = (term >>> 1) ^ (term & 1 ? CRC32C_POLYNOMIAL : 0))
    if (rest < 0) product ^= term;
  return product;
}

/** If two inputs of equal length have CRCs that differ by `difference` (XOR), returns how they differ after the same `bytes` more bytes. */
export function shiftCrc32c(difference: number, bytes: number): number {
  let result = difference | 0;
  // The factor starts as x^8, which shifts by one byte.
  for (let rest = bytes, factor = 1 << 23; rest > 0; rest >>>= 1, factor = multiply(factor, factor))
    if (rest & 1) result = multiply(result, factor);
  return result;
}
