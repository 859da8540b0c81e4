// Only terminal.ts may write to stdout and stderr.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SOURCES = fileURLToPath(new URL('../../../../src/', import.meta.url));
const WRITER = 'views/terminal/terminal.ts';
/** Patterns for every way to access stdout or stderr. */
const ACCESS_PATTERNS = [
  /\bprocess\s*(\?\.|\.)\s*(stdout|stderr|_rawDebug)\b/,
  /\bprocess\s*\[\s*['"`]/,
  /\{[^{}]*\b(stdout|stderr)\b[^{}]*\}\s*=\s*(globalThis\.)?process\b/,
  /(?<![\w.-])console\s*\.\s*(log|info|warn|error|debug|table|dir|trace)\b/,
  /\bwrite(v|Sync)?\(\s*[12]\s*,/,
  /\/dev\/(tty|stdout|stderr|fd\/[12])\b/,
  /['"]node:(process|console|tty)['"]/,
  /\b(this|ux)\.(log|warn|stdout|stderr)\(/,
  /\bemitWarning\(/,
];

const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.ts'));

it('only terminal.ts accesses the output streams', () => {
  const texts = files.map((path) => [path, readFileSync(join(SOURCES, path), 'utf8')] as const);
  const writers = texts.filter(([, text]) => ACCESS_PATTERNS.some((access) => access.test(text))).map(([path]) => path);
  expect(writers).toEqual([WRITER]);
});

it('the patterns detect every kind of access', () => {
  for (const access of [
    'process.stdout.write(x)',
    'process?.stderr',
    "process['stdout']",
    'const { stdout } = process;',
    'const { pid, stderr: e } = globalThis.process',
    'console.log(x)',
    'fs.writeSync(1, x)',
    "open('/dev/tty')",
    "from 'node:process'",
    'this.log(x)',
  ])
    expect(
      ACCESS_PATTERNS.some((one) => one.test(access)),
      access,
    ).toBe(true);
});
