// Conversion of input files to the pipe-delimited lines that the producer reads.
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toPageViewLines } from '../../../../../src/features/streaming/flows/feed/events.js';
import { detectInputFormat } from '../../../../../src/features/streaming/flows/feed/format.js';
import { normalizeNewlines, chunkAtLineEnds } from '../../../../../src/features/streaming/flows/feed/lines.js';
import { decodeToUtf8 } from '../../../../../src/features/streaming/flows/feed/decode.js';

async function* inChunks(file: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.length; at += size) yield await Promise.resolve(file.subarray(at, at + size));
}

interface Converted {
  /** The lines sent to the host. */
  readonly lines: readonly string[];
  /** `LINE: REASON` */
  readonly refused: readonly string[];
}

async function read(file: string | Uint8Array, size = 1 << 16): Promise<Converted> {
  const refused: string[] = [];
  let text = '';
  const blocks = chunkAtLineEnds(normalizeNewlines(decodeToUtf8(inChunks(Buffer.from(file), size))));
  for await (const block of toPageViewLines(blocks, (line, fault) => refused.push(`${line}: ${fault}`)))
    text += Buffer.from(block).toString();
  return { lines: text.replace(/\n$/, '').split('\n'), refused };
}

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');

describe('reads the same page views', () => {
  const plain = 'news|3|1.5|1\n网页|0|0.25|-1\n';
  const sheet = 'page;clicks;minutes;like\r\nnews;3;1,5;1\r\n网页;0;0,25;-1\r\n';
  it.each([
    ['in the native format', plain],
    ['with a byte order mark', `\ufeff${plain}`],
    ['with CR line endings', plain.replaceAll('\n', '\r')],
    ['after the NUL bytes of a truncated log', `${'\0'.repeat(5000)}${plain}`],
    ['with NUL bytes between lines', plain.replace('\n', `\n${'\0'.repeat(5000)}`)],
    ['from a gzip file', gzipSync(plain)],
    ['from a multi-member gzip file', Buffer.concat([gzipSync(plain.slice(0, 13)), gzipSync(plain.slice(13))])],
    ['in UTF-16LE', utf16(plain)],
    ['in UTF-16BE', utf16(plain).swap16()],
    ['in UTF-16 without a byte order mark', utf16(plain).subarray(2)],
    ['in gzipped UTF-16', gzipSync(utf16(plain))],
  ])('%s', async (_, file) => {
    for (const size of [1, 7, 1 << 16]) expect(await read(file, size)).toEqual({ lines: plain.trimEnd().split('\n'), refused: [] });
  });

  it.each([
    ['semicolons', sheet],
    ['tabs, in UTF-16', utf16(sheet.replaceAll(';', '\t'))],
    ['commas and quotes', sheet.replaceAll(/(\d),(\d+)/g, '"$1,$2"').replaceAll(';', ',')],
    ['commas and decimal points', sheet.replaceAll(',', '.').replaceAll(';', ',')],
    ['spaces and quotes', sheet.replaceAll(/(\d),(\d+)/g, ' "$1,$2" ').replaceAll(';', ' , ')],
    ['a "sep=" line instead of a header', `sep=;\n${sheet.slice(26)}`],
    ['integers written as decimals', sheet.replaceAll(/;(-?\d)(?=[;\r])/g, ';$1,0')],
    ['pipes and a header', plain.replace(/^/, 'Page|Clicks|Minutes|Like\n')],
  ])('from a table with %s', async (_, file) => {
    for (const size of [1, 7, 1 << 16])
      expect(await read(file, size)).toEqual({ lines: ['', ...plain.trimEnd().split('\n')], refused: [] });
  });
});

describe('a table', () => {
  it.each(['Total', 'Grand Total', 'Gesamtergebnis', '合计'])(
    'skips the totals row %s of each export, but not a page of that name',
    async (name) => {
      const { lines, refused } = await read(`page,clicks,minutes,like\na,3,1,1\n${name},4,1,0\n${name},7,2,1\n`.repeat(2));
      expect(lines.filter((line) => line !== '')).toEqual(['a|3|1|1', `${name}|4|1|0`, 'a|3|1|1', `${name}|4|1|0`]);
      expect(refused).toEqual(['4: it is a totals row', '8: it is a totals row']);
    },
  );

  it('maps columns by name and ignores unknown ones', async () => {
    const file = 'Date,Like,Minutes,Page,Note,Clicks\n1 May,1,1.5,news,"two\nlines",3\n,,,,,\n2 May,0,2,"a, b",,4\n';
    expect(await read(file)).toEqual({ lines: ['', 'news|3|1.5|1', '', '', 'a, b|4|2|0'], refused: [] });
  });

  it('preserves line numbers and gives a reason for each rejected line', async () => {
    const file = 'page;clicks;minutes;like\na;1;1,5;1\nb;1\nc|d;1;1;1\ne;1;1.234;1\n"f\ng";1;1;1\n"h;1;1;1\ni;1;1;1\n';
    expect(await read(file)).toEqual({
      lines: ['', 'a|1|1.5|1', '', '', '', '', '', '', 'i|1|1|1'],
      refused: [
        '8: it has an unclosed quote',
        '3: it has 2 fields separated by semicolons, expected 4',
        '4: a field contains |, which is reserved as the delimiter',
        '5: the minutes value 1.234 is ambiguous (thousands or decimal separator): use either 1.5 or 1,5 in all lines',
        '6: a field contains a line break; check for an unclosed quote',
      ],
    });
  });

  it('yields one output line per input line, for any content', async () => {
    const cell = fc.constantFrom('a', '1', '0', '1,5', '', '"', '"x"', '"x\ny"', 'page', '|');
    const rows = fc.array(fc.array(cell, { minLength: 1, maxLength: 5 }), { maxLength: 12 });
    await fc.assert(
      fc.property(rows, fc.integer({ min: 1, max: 40 }), async (table, size) => {
        const text = `page;clicks;minutes;like\n${table.map((row) => `${row.join(';')}\n`).join('')}end;1;1;1\n`;
        const { lines } = await read(text, size);
        expect(lines).toHaveLength(text.split('\n').length - 1);
      }),
    );
  });

  it('is rejected if its header has unrecognized, missing or duplicate columns', async () => {
    await expect(read('Seite;Klicks;Minuten;Likes\nnews;3;1,5;1\n')).rejects.toThrow(
      'Unrecognized column names in the header above line 2',
    );
    await expect(read('page;clicks;minutes\nnews;3;1\n')).rejects.toThrow('The header on line 1 has no "like" column');
    await expect(read('page;clicks;minutes;like;page\nnews;3;1;1;x\n')).rejects.toThrow('more than one "page" column');
  });

  it('may have a title above the header', async () => {
    const titled = await read('Page views of May;;;\n\npage;clicks;minutes;like\nnews;3;1,5;1\n');
    expect(titled.lines.at(-1)).toBe('news|3|1.5|1');
    expect(titled.lines).toHaveLength(4);
  });

  it('does not take an inherited property name such as "constructor" for a column name', async () => {
    expect(detectInputFormat('constructor;likes;1;0', 1)).toBeNull();
    expect(await read('constructor;likes;1;0\nnews;3;1,5;1\n')).toEqual({ lines: ['constructor|likes|1|0', 'news|3|1.5|1'], refused: [] });
  });

  it('without a header is detected by its first valid page view', async () => {
    expect(await read('page5,1,1,5,0\npage6,1,2,0\n')).toEqual({
      lines: ['', 'page6|1|2|0'],
      refused: ['1: it has 5 fields separated by commas, expected 4: quote numbers that use a decimal comma'],
    });
  });

  it.each([
    ['"1,234"', ','],
    ['1.234', ';'],
    ['1,234', '\t'],
  ])('does not guess whether %s has a thousands separator when the delimiter is "%s"', async (minutes, delimiter) => {
    const row = (value: string): string => `${['news', '1', value, '1'].join(delimiter)}\n`;
    expect((await read(row(minutes))).refused).toEqual([expect.stringContaining('ambiguous (thousands or decimal separator)')]);
    const unambiguous = minutes.replace('234', '5');
    expect((await read(row(minutes) + row(unambiguous))).lines[0]).toBe('news|1|1.234|1');
  });
});

describe('pipe-delimited lines', () => {
  it('are passed through unchanged, even if malformed', async () => {
    const text = 'nothing\n{"page":"a","clicks":1,"minutes":1.5,"like":1}\na;b|1|1|1\n\n x |1|1,5|1\n"q"|1|1|0\npage;clicks;minutes;like';
    expect(await read(text)).toEqual({ lines: text.split('\n'), refused: [] });
  });

  it('are parsed as a table if the first one has quotes or a decimal comma', async () => {
    expect((await read('news|3|1,5|1\n')).lines).toEqual(['news|3|1.5|1']);
    expect((await read('"news"|"3"|"1.5"|"1"\n')).lines).toEqual(['news|3|1.5|1']);
  });
});

it.each([
  ['PK\u0003\u0004...........', 'a workbook (.xlsx, .ods) or a zip archive'],
  [Buffer.from('fd377a585a0000000000', 'hex'), 'compressed with xz'],
])('rejects binary input: %#', async (file, what) => {
  await expect(read(file)).rejects.toThrow(what);
});

it('fails on a truncated gzip file', async () => {
  await expect(read(gzipSync('a|1|1|1\n').subarray(0, 15))).rejects.toThrow('unexpected end of file');
});
