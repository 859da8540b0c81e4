// Every command in the oclif manifest is in the table that runs against both Kafka generations.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { GENERATIONS } from '../cluster/commands/generations.js';
import { rowsOf, WITHOUT_KAFKA } from '../cluster/commands/table.js';

const manifest = JSON.parse(readFileSync(new URL('../../oclif.manifest.json', import.meta.url), 'utf8')) as { readonly commands: object };
const commands = Object.keys(manifest.commands).map((id) => id.replaceAll(':', ' '));

it.each(GENERATIONS)('every command has a row for $id or is exempt', (generation) => {
  const covered = new Set(rowsOf(generation).map(({ command }) => command));
  expect([...covered, ...Object.keys(WITHOUT_KAFKA)].toSorted(), 'see test/cluster/commands/table.ts').toEqual(commands.toSorted());
});
