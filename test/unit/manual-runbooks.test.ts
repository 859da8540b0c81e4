// Tests that a shell block of the manual is safe to paste: if one of its commands fails, no later command deletes anything.
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { manualBlocks } from '../support/manual/manual-page.js';

const DELETES =
  /^fams-ops (?:topics delete|groups delete|connectors reset|destroy)\b|--remove-(?:user|connector)|--allow \S*data-loss|--source-lost|^(?:sudo )?rm /;

/** The commands that delete something, and that run even if an earlier command of the block has failed. */
function unguardedDeletions(block: string): readonly string[] {
  const script = block.replace(/(?:^|\s)#.*/gm, '').replace(/(&&|\\)\s*\n/g, '$1 ');
  const chains = script.split(/[\n;]|\|\|/).filter((chain) => chain.trim() !== '');
  const laterCommands = chains.slice(1).flatMap((chain) => chain.split('&&'));
  return laterCommands.map((command) => command.trim()).filter((command) => DELETES.test(command));
}

describe('a shell block', () => {
  it.each([
    ['fams-ops backup a\nfams-ops topics delete a\n', ['fams-ops topics delete a']],
    ['fams-ops backup a; fams-ops topics delete a\n', ['fams-ops topics delete a']],
    ['fams-ops backup a\nfams-ops status && fams-ops destroy\n', ['fams-ops destroy']],
    ['fams-ops backup a &&    # saves it\n  fams-ops topics delete a\nfams-ops provision\n', []],
  ])('%j has the unguarded deletions %j', (block, expected) => {
    expect(unguardedDeletions(block)).toEqual(expected);
  });

  it('of the manual deletes nothing after a command that failed', () => {
    const names = readdirSync(new URL('../../docs', import.meta.url), { recursive: true, encoding: 'utf8' });
    // The generated command reference has one block for the unrelated examples of a command.
    const pages = ['../README.md', '../README.zh.md', ...names.filter((name) => name.endsWith('.md') && name !== 'reference/commands.md')];
    const blocks = pages.flatMap((page) => manualBlocks(page, 'sh').map((block) => ({ page, block })));
    expect(blocks.length).toBeGreaterThan(100);
    expect(blocks.flatMap(({ page, block }) => unguardedDeletions(block).map((command) => `${page}: ${command}`))).toEqual([]);
  });
});
