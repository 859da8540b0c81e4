// Keeps docs/reference/errors.md in sync with the error codes.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ERROR_CODES } from '../../../src/errors/codes.js';

interface Entry {
  readonly code: string;
  readonly exitCode: number;
  readonly meaning: string;
  readonly todo: string;
  readonly retriable: boolean;
}

const page = readFileSync(new URL('../../../docs/reference/errors.md', import.meta.url), 'utf8');

function entriesOf(text: string): readonly Entry[] {
  const rows = text.matchAll(/^\| `([A-Z_]+)` *\| (\d+) *\| (.*?) *\| (.*?) *\| (yes|no) +\|$/gm);
  return [...rows].map(([, code = '', exitCode, meaning = '', todo = '', retry]) => ({
    code,
    exitCode: Number(exitCode),
    meaning,
    todo,
    retriable: retry === 'yes',
  }));
}

describe('docs/reference/errors.md', () => {
  const entries = entriesOf(page);

  it('lists each error code once, with its exit code and whether it is retriable', () => {
    const documented = entries.map(({ code, exitCode, retriable }) => [code, { exitCode, retriable }] as const);
    const byName = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number => (a < b ? -1 : 1);
    expect(documented.toSorted(byName)).toEqual(Object.entries(ERROR_CODES).toSorted(byName));
  });

  it.each(entries)('gives a meaning and a remedy for $code', ({ meaning, todo }) => {
    expect([meaning.length, todo.length].every((length) => length > 10)).toBe(true);
  });

  it('explains every exit code that an error can have', () => {
    const [, section = ''] = page.split(/^## Exit codes$/m);
    const listed = [...(section.split(/^## /m)[0] ?? '').matchAll(/^\| (\d+) +\|/gm)].map(([, code]) => Number(code));
    for (const { exitCode } of Object.values(ERROR_CODES)) expect(listed).toContain(exitCode);
  });
});
