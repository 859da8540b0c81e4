// Recognizes the format of a file from its first bytes.

/** Matched in this order against the bytes decoded as Latin-1. UTF-16 and UTF-32 are those with a BOM. */
const SIGNATURES = [
  ['gzip', /^\x1f\x8b\x08/],
  ['zstd', /^\x28\xb5\x2f\xfd/],
  ['xz', /^\xfd7zXZ\0/],
  ['bzip2', /^BZh[1-9]1AY&SY/],
  ['zip', /^PK\x03\x04/],
  ['xls', /^\xd0\xcf\x11\xe0/],
  ['UTF-32', /^(\xff\xfe\0\0|\0\0\xfe\xff)/],
  ['UTF-16', /^(\xff\xfe|\xfe\xff)/],
  ['UTF-16LE', /^([\t\r -~]\0){4}/],
  ['UTF-16BE', /^(\0[\t\r -~]){4}/],
] as const;

export type FileFormat = (typeof SIGNATURES)[number][0];

/** Enough bytes to recognize every format. */
export const SIGNATURE_BYTES = 10;

export function fileFormatOf(head: Buffer): FileFormat | undefined {
  const start = head.toString('latin1', 0, SIGNATURE_BYTES);
  return SIGNATURES.find(([, signature]) => signature.test(start))?.[0];
}
