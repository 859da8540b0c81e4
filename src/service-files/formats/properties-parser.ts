// Parses Java properties like java.util.Properties. The encoder is in properties.ts.

const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

/** If a key is repeated, the last value wins. */
export function readProperties(text: string): ReadonlyMap<string, string> {
  return new Map(
    logicalLines(text).flatMap((line) => {
      // The key ends at the first unescaped whitespace, `=` or `:`. Whitespace around the separator is dropped.
      const [, key, value] = /^((?:\\.|[^\\\s=:])+)(?:\s*[=:]\s*|\s+|$)(.*)$/s.exec(line) ?? [];
      return key === undefined || value === undefined ? [] : [[unescaped(key), unescaped(value)] as const];
    }),
  );
}

/** Drops comments and blank lines, and joins a line that ends in an odd number of backslashes with the next one. */
function logicalLines(text: string): readonly string[] {
  const lines: string[] = [];
  let pending: string | null = null;
  for (const rawLine of text.split(/\r\n|\n|\r/)) {
    const line = rawLine.replace(/^[ \t\f]+/, '');
    if (pending === null && (line === '' || /^[#!]/.test(line))) continue;
    // Without the lookbehind, the search would restart at every backslash of a run and take quadratic time.
    const continues = (/(?<!\\)\\+$/.exec(line)?.[0].length ?? 0) % 2 === 1;
    const joined: string = (pending ?? '') + (continues ? line.slice(0, -1) : line);
    if (!continues) lines.push(joined);
    pending = continues ? joined : null;
  }
  return pending === null ? lines : [...lines, pending];
}

const unescaped = (text: string): string =>
  text.replace(/\\(?:u([0-9a-fA-F]{4})|(.)|$)/gs, (_, unit: string | undefined, letter: string | undefined) =>
    unit === undefined ? (ESCAPES[letter ?? ''] ?? letter ?? '') : String.fromCharCode(parseInt(unit, 16)),
  );

export const splitList = (list: string | undefined): readonly string[] =>
  (list ?? '')
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
