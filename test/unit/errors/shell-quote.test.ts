// Quoting of shell arguments.
import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shellQuote } from '../../../src/errors/shell-quote.js';

it('passes any arguments through a real shell unchanged', async () => {
  const word = fc.string({ unit: 'grapheme' }).filter((s) => !s.includes('\0'));
  const nasty = fc.constantFrom('', "'", "'\\''", '$(id)', '`id`', '\\', '\n', '!', '~', '*', '-e', 'a\tb', '"');
  await fc.assert(
    fc.property(fc.array(fc.oneof(word, nasty), { minLength: 1, maxLength: 6 }), (words) => {
      const stdout = execFileSync('/bin/sh', ['-s'], { input: `printf '%s\\0' ${words.map(shellQuote).join(' ')}` }).toString();
      expect(stdout).toBe(words.map((one) => `${one}\0`).join(''));
    }),
    { numRuns: 40 },
  );
});

it('rejects a NUL character', () => {
  expect(() => shellQuote('a\0b')).toThrow(/NUL/);
});
