// The help of the CLI and of each command.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { CliSandbox } from './cli-process.js';

/** A plain command, one with arguments, one with subcommands, and a subcommand. */
const SAMPLE = ['provision', 'exec', 'topics', 'groups:reset'];

let sandbox: CliSandbox;
beforeAll(() => {
  sandbox = new CliSandbox();
});
afterAll(() => {
  sandbox.remove();
});

describe('help', () => {
  interface Manifest {
    readonly commands: Readonly<Record<string, { readonly summary: string; readonly examples?: readonly unknown[] }>>;
  }
  const { commands } = JSON.parse(readFileSync(fileURLToPath(new URL('../../oclif.manifest.json', import.meta.url)), 'utf8')) as Manifest;

  it('lists every command once', async () => {
    const { code, stdout } = await sandbox.run('--help');
    expect(code).toBe(0);
    const listed = stdout.split('\n').flatMap((line) => /^ {2}([a-z-]+) {2,}\S/.exec(line)?.slice(1) ?? []);
    expect(listed).toEqual(expect.arrayContaining(Object.keys(commands).filter((name) => !name.includes(':'))));
    expect(listed).toEqual([...new Set(listed)]);
  });

  it.each([
    ['restart', true],
    ['failover', false],
  ])('lists --limit for %s: %s', async (name, isListed) => {
    expect((await sandbox.run(name, '--help')).stdout.includes('--limit=')).toBe(isListed);
  });

  it('has a summary and an example for every command', () => {
    const incomplete = Object.entries(commands).filter(([, { summary, examples = [] }]) => !summary || examples.length === 0);
    expect(incomplete).toEqual([]);
  });

  const rendered = Object.entries(commands).filter(([name]) => IS_FULL_RUN || SAMPLE.includes(name));

  it.each(rendered)('for %s has a summary and an example', async (name, { summary }) => {
    const words = name.split(':');
    const { code, stdout, stderr } = await sandbox.run(...words, '--help');
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout.startsWith(summary)).toBe(true);
    expect(stdout).toMatch(new RegExp(`^EXAMPLES\\n[^]*\\$ fams-ops ${words.join(' ')}`, 'm'));
    expect(stdout).toContain('--inventory=FILE');
    // Every flag value is named, the summary appears once, and the global flags come last.
    expect(stdout).not.toMatch(/<(?:value|option)>/);
    expect(stdout.split(summary)).toHaveLength(2);
    expect(
      stdout
        .split('\n')
        .filter((line) => /^[A-Z ]+$/.test(line) && line !== 'COMMANDS')
        .at(-1),
    ).toBe('GLOBAL FLAGS');
  });

  it('gives a hint for a command known from other tools', async () => {
    const { code, stderr } = await sandbox.run('upgrade');
    expect([code, stderr]).toEqual([2, expect.stringContaining('do: To upgrade Kafka 4, change kafka.version')]);
  });
});
