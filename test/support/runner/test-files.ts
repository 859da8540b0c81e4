import { readdirSync } from 'node:fs';

/** Every test file, by its path from the repository's root. */
export const TEST_FILES: readonly string[] = readdirSync(new URL('../..', import.meta.url), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => `test/${name}`);
