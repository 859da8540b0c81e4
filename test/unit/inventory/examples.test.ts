// Validates the example inventories, and those in the manual. An excerpt must not look like a whole inventory.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { loadInventory } from '../../../src/inventory/load.js';
import { review } from '../../support/connect/connect-inventory.js';
import { manualBlocks } from '../../support/manual/manual-page.js';
import { parse } from './read.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

const filesIn = (dir: string, extension: string): readonly string[] =>
  readdirSync(join(ROOT, dir), { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith(extension));

// `init` writes fams.yaml into the same directory, and git ignores it.
it.each(filesIn('inventory', '.yaml').filter((name) => name !== 'fams.yaml'))('inventory/%s is valid and has no warnings', async (name) => {
  const { cluster, warnings } = await loadInventory(join(ROOT, 'inventory', name));
  expect({ warnings, ...review(cluster) }).toEqual({ warnings: [], refusals: [], notes: [] });
});

describe('the YAML in the manual', () => {
  const blocks = ['../README.md', '../README.zh.md', ...filesIn('docs', '.md')].flatMap((page) =>
    manualBlocks(page, 'yaml').map((text) => ({ page, text, isWhole: /^cluster:/m.test(text) })),
  );

  it.each(blocks.filter(({ isWhole }) => isWhole))('is a valid inventory in $page', ({ text }) => {
    expect(parse(text).warnings).toEqual([]);
  });

  it('starts with "# ..." if it is an excerpt of an inventory', () => {
    const excerpts = blocks.filter(({ text, isWhole }) => !isWhole && !/^(?:on|groups):/.test(text));
    expect(excerpts).not.toEqual([]);
    expect(excerpts.filter(({ text }) => !text.startsWith('# ...'))).toEqual([]);
  });
});
