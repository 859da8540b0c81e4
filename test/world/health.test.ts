// "Healthy" accounts for everything that was launched, after every command; see health.ts.
import { existsSync, readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { OPERATIONS } from './operations.js';
import { runTrial } from './trial.js';

const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 200 : 8 }, (_, i) => i);

it('has a row for every command', () => {
  const commands = readdirSync(new URL('../../src/commands', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => file.replace(/(\/index)?\.ts$/, '').replace('/', ' '));
  expect(Object.keys(OPERATIONS).toSorted()).toEqual(commands.toSorted());
  const files = Object.values(OPERATIONS).flatMap((row) => (typeof row === 'object' && 'testedIn' in row ? row.testedIn : []));
  expect(files.filter((file) => !existsSync(new URL(`../${file}.test.ts`, import.meta.url)))).toEqual([]);
});

it.each(SEEDS)('never passes while a launched service is down (seed %i)', async (seed) => {
  const { failure, story } = await runTrial(seed, { chapters: ['health'] });
  expect(failure, story.slice(-30).join('\n')).toBeNull();
});
