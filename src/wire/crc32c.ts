// CRC-32C (Castagnoli), which record batches use. Node provides only CRC-32.
const REVERSED_POLYNOMIAL = 0x82f63b78;

/** Eight tables of 256 entries, to process eight bytes per step. */
const TABLES = new Int32Array(8 * 256);
for (let byte = 0; byte < 256; byte += 1) {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? REVERSED_POLYNOMIAL : 0);
  TABLES[byte] = value;
}
for (let i = 256; i < TABLES.length; i += 1) {
  const previous = TABLES[i - 256] ?? 0;
  TABLES[i] = (previous >>> 8) ^ (TABLES[previous & 0xff] ?? 0);
}

export function crc32c(bytes: Buffer): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let crc = -1;
  let at = 0;
  for (const last = bytes.length - 8; at <= last; at += 8) {
    const low = view.getInt32(at, true) ^ crc;
    const high = view.getInt32(at + 4, true);
    crc =
      (TABLES[1792 + (low & 0xff)] ?? 0) ^
      (TABLES[1536 + ((low >>> 8) & 0xff)] ?? 0) ^
      (TABLES[1280 + ((low >>> 16) & 0xff)] ?? 0) ^
      (TABLES[1024 + (low >>> 24)] ?? 0) ^
      (TABLES[768 + (high & 0xff)] ?? 0) ^
      (TABLES[512 + ((high >>> 8) & 0xff)] ?? 0) ^
      (TABLES[256 + ((high >>> 16) & 0xff)] ?? 0) ^
      (TABLES[high >>> 24] ?? 0);
  }
  for (; at < bytes.length; at += 1) crc = (crc >>> 8) ^ (TABLES[(crc ^ view.getUint8(at)) & 0xff] ?? 0);
  return ~crc >>> 0;
}

/** Multiplies two polynomials modulo the CRC polynomial. The highest bit is the constant term. */
function multiply(a: number, b: number): number {
  let product = 0;
  for (let rest = a, term = b; rest !== 0; rest <<= 1, term = (term >>> 1) ^ (term & 1 ? REVERSED_POLYNOMIAL : 0))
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
