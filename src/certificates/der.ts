// Reads as much DER as a subject needs. The inventory's schema loads this, so it cannot wait for the X.509 library to load.

export interface DerValue {
  readonly tag: number;
  readonly content: Buffer;
  /** With the tag and the length. */
  readonly encoded: Buffer;
}

/** The values that follow each other in `bytes`, up to the first malformed one. */
export function derChildren(bytes: Buffer): readonly DerValue[] {
  const values: DerValue[] = [];
  for (let at = 0; at + 2 <= bytes.length;) {
    const first = bytes.readUInt8(at + 1);
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    const start = at + 2 + lengthBytes;
    if (lengthBytes > 4 || start > bytes.length) break;
    const end = start + (lengthBytes === 0 ? first : bytes.readUIntBE(at + 2, lengthBytes));
    if (end > bytes.length) break;
    values.push({ tag: bytes.readUInt8(at), content: bytes.subarray(start, end), encoded: bytes.subarray(at, end) });
    at = end;
  }
  return values;
}

/** Such as `2.5.4.3`. */
export function oidText({ content }: DerValue): string {
  const arcs: bigint[] = [];
  let arc = 0n;
  for (const byte of content) {
    arc = arc * 128n + BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    arcs.push(arc);
    arc = 0n;
  }
  const [first = 0n, ...rest] = arcs;
  const root = first < 80n ? first / 40n : 2n;
  return [root, first - root * 40n, ...rest].join('.');
}

const UTF8_STRING = 0x0c;
const BMP_STRING = 0x1e;
/** PrintableString, TeletexString and IA5String. */
const SINGLE_BYTE_STRINGS = [0x13, 0x14, 0x16];

/** Empty unless `encoded` is exactly one string. */
export function stringOf(encoded: Buffer): string {
  const [value] = derChildren(encoded);
  if (value?.encoded.length !== encoded.length) return '';
  const { tag, content } = value;
  if (tag === UTF8_STRING) return content.toString();
  if (tag === BMP_STRING && content.length % 2 === 0) return Buffer.from(content).swap16().toString('utf16le');
  return SINGLE_BYTE_STRINGS.includes(tag) ? content.toString('latin1') : '';
}
