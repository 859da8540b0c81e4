// A record always prints as one line, and its JSON form is lossless.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { FetchedRecord } from '../../../../src/model/kafka-admin.js';
import { formatRecordAsJson, formatRecordAsLine } from '../../../../src/views/topics/record.js';

const record = (key: string | Buffer | null, value: string | Buffer | null): FetchedRecord => {
  const bytes = (part: string | Buffer | null): Buffer | null => (typeof part === 'string' ? Buffer.from(part) : part);
  return { offset: 7, key: bytes(key), value: bytes(value), time: null };
};

it.each([
  [record(null, 'page1,2'), '3/7  page1,2'],
  [record('page1', 'v'), '3/7  page1 => v'],
  [record('page1', null), '3/7  page1 => (no value)'],
  [record(null, 'a\r\nb\tc\u001b[31m\u0007'), String.raw`3/7  a\r\nb\tc\x1b[31m\x07`],
  [record(Buffer.of(0, 0, 0, 5), Buffer.from('ff00', 'hex')), '3/7  0x00000005 => 0xff00'],
  [record(null, 'x'.repeat(52_000)), `3/7  ${'x'.repeat(2000)}... (52 kB)`],
  // Each "é" is two bytes, so the limit falls inside a character.
  [record(null, `a${'é'.repeat(9000)}`), `3/7  a${'é'.repeat(1999)}... (18 kB)`],
  [record(null, Buffer.alloc(2_000_000)), `3/7  0x${'00'.repeat(64)}... (2.0 MB)`],
])('formats a record as text: %#', (given, line) => {
  expect(formatRecordAsLine(3, given)).toBe(line);
});

it('prints any bytes without control characters, and round-trips them through JSON', async () => {
  const bytes = fc.oneof(
    fc.string().map((text) => Buffer.from(`\u001b${text}\u0085é`)),
    fc.uint8Array().map((part) => Buffer.from(part)),
  );
  await fc.assert(
    fc.property(fc.option(bytes), fc.option(bytes), (key, value) => {
      expect(formatRecordAsLine(0, record(key, value))).not.toMatch(/[\p{Cc}]/u);
      const json = formatRecordAsJson(0, record(key, value));
      expect(json).not.toContain('\n');
      const parsed = JSON.parse(json) as Record<'key' | 'value', string | { readonly base64: string } | null>;
      const toHex = (part: string | { readonly base64: string } | null): string | undefined =>
        part === null ? undefined : (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part.base64, 'base64')).toString('hex');
      expect([toHex(parsed.key), toHex(parsed.value)]).toEqual([key?.toString('hex'), value?.toString('hex')]);
    }),
    { seed: 821 },
  );
});

it('shows headers in order, whether repeated, binary or null', () => {
  const headers = [
    { key: 'reason', value: Buffer.from('late') },
    { key: 'reason', value: Buffer.of(0, 255) },
    { key: 'a\nb', value: null },
  ];
  expect(formatRecordAsLine(3, { ...record(null, 'v'), headers })).toBe(String.raw`3/7  v  [reason=late, reason=0x00ff, a\nb=(no value)]`);
  expect(JSON.parse(formatRecordAsJson(3, { ...record(null, 'v'), headers }))).toMatchObject({
    headers: [
      { key: 'reason', value: 'late' },
      { key: 'reason', value: { base64: 'AP8=' } },
      { key: 'a\nb', value: null },
    ],
  });
});
