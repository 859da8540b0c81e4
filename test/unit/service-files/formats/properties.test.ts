// Rendered properties files are checked against a real java.util.Properties.
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  escapePropertyKey,
  formatPropertyLines,
  escapePropertyValue,
  renderProperties,
} from '../../../../src/service-files/formats/properties.js';

const READER = fileURLToPath(new URL('../../../support/java/ReadProperties.java', import.meta.url));

const units = (text: string): string =>
  [...Array(text.length).keys()].map((i) => text.charCodeAt(i).toString(16).padStart(4, '0')).join('');
const expectedOf = (entries: readonly (readonly [string, string])[]): string =>
  entries
    .map(([key, value]) => `${units(key)}=${units(value)}`)
    .toSorted()
    .join(' ');

/** Any UTF-16 text, including lone surrogates, biased towards the special characters of the format. */
const text = fc.oneof(
  fc.string({
    unit: fc.constantFrom('\\', ' ', '\t', '\n', '\r', '\f', ':', '=', '#', '!', 'u', 'a', '$', '{', '}', 'ü', '\u{1f600}', '\0'),
  }),
  fc.string({ unit: 'binary' }),
  fc.array(fc.integer({ min: 0, max: 0xffff })).map((codes) => String.fromCharCode(...codes)),
);

describe('against java.util.Properties', { tags: ['javac'] }, () => {
  let java: ChildProcessWithoutNullStreams;
  let answers: Interface;
  const read = (file: string): Promise<string> =>
    new Promise((resolve) => {
      answers.once('line', resolve);
      // Java reads Latin-1; the encoder emits only ASCII.
      java.stdin.write(`${Buffer.from(file, 'latin1').toString('hex')}\n`);
    });

  beforeAll(() => {
    java = spawn('java', [READER]);
    answers = createInterface({ input: java.stdout });
  });
  afterAll(() => {
    java.stdin.end();
  });

  it('reads every key and value back', async () => {
    const entries = fc.uniqueArray(fc.tuple(text, text), { selector: ([key]) => key, maxLength: 5 });
    await fc.assert(
      fc.property(entries, async (written) => {
        expect(await read(formatPropertyLines(written))).toBe(expectedOf(written));
      }),
      { numRuns: 2000 },
    );
  });

  it('lets no placeholder or inventory value inject another key', async () => {
    const template = '# hole\na=${a}\nb=2\n';
    const config = fc.dictionary(
      fc.oneof(text, fc.constant('b')).filter((key) => key !== 'a'),
      text,
    );
    await fc.assert(
      fc.property(text, config, async (a, given) => {
        const file = renderProperties({ template, values: { a }, config: given });
        expect(await read(file)).toBe(expectedOf(Object.entries({ b: '2', ...given, a })));
      }),
      { numRuns: 500 },
    );
  });
});

describe('encoding', () => {
  it('leaves plain text unchanged', () => {
    expect(
      formatPropertyLines([
        ['log.dirs', '/a/b,/c'],
        ['server.1', 'h:2888:3888'],
        ['empty', ''],
      ]),
    ).toBe('log.dirs=/a/b,/c\nserver.1=h:2888:3888\nempty=');
  });

  it('escapes special characters', () => {
    expect(escapePropertyValue(' a b\\\n#c=d:e')).toBe('\\ a b\\\\\\n#c=d:e');
    expect(escapePropertyKey('#a b=c:d!')).toBe('\\#a\\ b\\=c\\:d\\!');
    expect(escapePropertyValue('é\u{1f600}\u0000')).toBe('\\u00e9\\ud83d\\ude00\\u0000');
  });

  it('rejects duplicate keys', () => {
    expect(() =>
      formatPropertyLines([
        ['a', '1'],
        ['a', '2'],
      ]),
    ).toThrow('a is set twice');
    expect(() => renderProperties({ template: 'a=1\n${block}\n', values: {}, blocks: { block: 'a=2' } })).toThrow('a is set twice');
  });
});

describe('config keys from the inventory', () => {
  const template = '# why\na=1\nb=${b}\n';
  const render = (config: Readonly<Record<string, string>>): string => renderProperties({ template, values: { b: '2' }, config });

  it('are appended, and the lines that they override are commented out', () => {
    expect(render({ z: '26', a: '9' })).toBe(
      '# why\n# a=1 (overridden by the inventory, below)\nb=2\n\n# --- From the inventory\na=9\nz=26\n',
    );
  });

  it('change nothing if they match the template', () => {
    expect(render({ a: '1', b: '2' })).toBe('# why\na=1\nb=2\n');
    expect(render({})).toBe('# why\na=1\nb=2\n');
  });
});
