// The static scan of Python import statements.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { importsIn } from '../../../../src/features/applications/live/software/python-imports.js';
import { fuzzTextParser } from '../../../support/fuzz/fuzz-text.js';

const namesIn = (source: string): readonly string[] => importsIn(source).map(({ level, parts }) => '.'.repeat(level) + parts.join('.'));

it.each([
  ['import a.b as c, d', ['a.b', 'd']],
  ['from a import (b as x,  # import no\n  c,\n)', ['a', 'a.b', 'a.c']],
  ['from a import *', ['a']],
  ['from . import a\r\nfrom ..b.c import d', ['.a', '..b.c', '..b.c.d']],
  ['from.a import b', ['.a', '.a.b']],
  ['\uFEFFimport größe', ['größe']],
  ['try: import a\nexcept ImportError: import b; import c', ['a', 'b', 'c']],
  ['import a, \\\n  b', ['a', 'b']],
  ['x = f"{d["("]}"\nimport a', ['a']],
  ['raise A from b\nyield from c\nimportant = 1', []],
])('reads %j', (source, expected) => {
  expect(namesIn(source)).toEqual(expected);
});

it('finds exactly the imports of generated programs, whatever their strings and comments contain', async () => {
  const dotted = fc.array(fc.stringMatching(/^m[a-z0-9_]{0,5}$/), { minLength: 1, maxLength: 3 }).map((parts) => parts.join('.'));
  const text = (...pieces: readonly string[]): fc.Arbitrary<string> =>
    fc.array(fc.constantFrom('import no', ' ', '#', ';', ':', '(', ']', '\\\\', ...pieces)).map((parts) => parts.join(''));
  const noise = fc.oneof(
    text("'", '\\"', '\\\n').map((content) => `x = "${content}"`),
    text('"""', '\n', "\\'", '\nfrom no import no\n').map((content) => `x = r'''${content}'''`),
    text('"', "'''", '\\').map((content) => `pass # ${content}`),
    fc.constantFrom('x = {1: [2,\n 3]}', 'f = lambda a: a[1:]', ''),
  );
  const statement = fc.oneof(
    noise.map((code) => ({ code, names: [] })),
    fc.tuple(dotted, dotted).map(([a, b]) => ({ code: `import ${a} as x, \\\n ${b}`, names: [a, b] })),
    fc.tuple(fc.constantFrom('', '.', '...'), dotted).map(([dots, a]) => ({
      code: `from ${dots}${a} import (\n  b, # )\n)`,
      names: [`${dots}${a}`, `${dots}${a}.b`],
    })),
  );
  const line = fc.tuple(fc.constantFrom('', '    ', 'if x: ', 'y = 1; '), statement);
  const property = fc.property(fc.array(line), fc.constantFrom('\n', '\r\n'), (lines, end) => {
    const source = lines.map(([start, { code }]) => `${start}${code}\n`).join('');
    expect(namesIn(source.replaceAll('\n', end))).toEqual(lines.flatMap(([, { names }]) => names));
  });
  await fc.assert(property, { seed: 20_150_311, numRuns: 500 });
});

it('accepts any text', () => fuzzTextParser(['import a.b as c\nfrom . import (d, e)\nx = """f"""\n'], importsIn));
