// The checksums of Kafka's log formats: CRC-32C for record batches, and CRC-32 for the older message sets.
const CRC32C_POLYNOMIAL = 0x82f63b78;
const CRC32_POLYNOMIAL = 0xedb88320;

/** Two sets of 16 tables with 256 entries each, to process 16 bytes per step. */
const SET_SIZE = 16 * 256;
const TABLES = new Int32Array(2 * SET_SIZE);
for (const [set, polynomial] of [CRC32C_POLYNOMIAL, CRC32_POLYNOMIAL].entries()) {
  const tables = TABLES.subarray(set * SET_SIZE);
  for (let byte = 0; byte < 256; byte += 1) {
    let value = byte;
    for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? polynomial : 0);
    tables[byte] = value;
  }
  for (let i = 256; i < SET_SIZE; i += 1) {
    const previous = tables[i - 256] ?? 0;
    tables[i] = (previous >>> 8) ^ (tables[previous & 0xff] ?? 0);
  }
}

const lookUp = (word: number, table: number): number =>
  (TABLES[table + 768 + (word & 0xff)] ?? 0) ^
  (TABLES[table + 512 + ((word >>> 8) & 0xff)] ?? 0) ^
  (TABLES[table + 256 + ((word >>> 16) & 0xff)] ?? 0) ^
  (TABLES[table + (word >>> 24)] ?? 0);

function checksum(set: number, view: DataView, from: number, to: number): number {
  let crc = -1;
  let at = from;
  for (; at + 16 <= to; at += 16)
    crc =
      lookUp(view.getInt32(at + 12, true), set) ^
      lookUp(view.getInt32(at + 8, true), set + 1024) ^
      lookUp(view.getInt32(at + 4, true), set + 2048) ^
      lookUp(view.getInt32(at, true) ^ crc, set + 3072);
  for (; at < to; at += 1) crc = (crc >>> 8) ^ (TABLES[set + ((crc ^ view.getUint8(at)) & 0xff)] ?? 0);
  return ~crc;
}

export const viewOf = (bytes: Buffer): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

export const crc32c = (bytes: Buffer): number => checksum(0, viewOf(bytes), 0, bytes.length) >>> 0;

/** As a signed integer. For a short message, this takes less than half the time of a call to zlib. */
export const messageCrc = (view: DataView, from: number, to: number): number => checksum(SET_SIZE, view, from, to);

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
