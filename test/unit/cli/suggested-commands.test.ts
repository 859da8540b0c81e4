// The CLI accepts every fams-ops command that a check, an error, a refusal or a note suggests.
import { describe, expect, it } from 'vitest';
import { errorMessageOf } from '../../../src/errors/app-error.js';
import { remediesIn, sourceFiles } from '../../support/faults/remedy-texts.js';
import { commandLinesIn, parseCommand } from '../../support/manual/suggested-commands.js';

const files = sourceFiles((name) => name !== 'model/checks/remedy.ts');

/** These name a flag rather than a whole command. */
const MENTIONS = ['fams-ops --help', 'fams-ops replace --with', 'fams-ops restore --allow data-loss'];

const rejection = (argv: readonly string[], mayBeName: boolean): Promise<readonly string[]> =>
  parseCommand(argv.slice(1), mayBeName).then(
    () => [],
    (error: unknown) => [`${argv.join(' ')}: ${errorMessageOf(error).split('\n')[0] ?? ''}`],
  );

describe('the CLI parser', () => {
  it('accepts the commands of every remedy', async () => {
    const commands = files.flatMap(remediesIn).flatMap((remedy) => remedy.commands.filter(({ argv }) => argv[0] === 'fams-ops'));
    expect(commands.length).toBeGreaterThan(100);
    expect((await Promise.all(commands.map(({ argv }) => rejection(argv, false)))).flat()).toEqual([]);
  });

  it('accepts the commands in every other message', async () => {
    const lines = files.flatMap((file) => commandLinesIn(file).map((line) => ({ file: file.fileName, line })));
    expect(lines.length).toBeGreaterThan(200);
    const rejected = lines
      .filter(({ line }) => !MENTIONS.includes(line))
      .map(async ({ file, line }) => (await rejection(line.split(' '), true)).map((why) => `${file}: ${why}`));
    expect((await Promise.all(rejected)).flat()).toEqual([]);
  });

  it.each([
    'fams-ops repair',
    'fams-ops provision --new-certificate',
    'fams-ops restart broker',
    'fams-ops restart kafka --allow outage',
    'fams-ops replace',
    'fams-ops groups delete a b',
    'fams-ops verify --only kafka.nothing',
  ])('rejects %s', async (line) => {
    expect(await rejection(line.split(' '), false)).toHaveLength(1);
  });
});
