// Formats a remedy for the inventory that it applies to.
import type { Remedy, RemedyCommand } from '../check.js';
import { commandLine } from './remedy.js';

/** The command line, with -i for a fams-ops command. The flag goes before `--`, after which it would be an argument. */
export function withInventory(argv: RemedyCommand['argv'], inventory: string | null): string {
  if (inventory === null || argv[0] !== 'fams-ops') return commandLine({ argv });
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  // A remedy may name the inventory of another cluster.
  return commandLine({ argv: argv.slice(0, end).includes('-i') ? argv : argv.toSpliced(end, 0, '-i', inventory) });
}

/** Without -i, a pasted command would act on the cluster of the default inventory. */
export const remedyText = ({ fix, commands }: Remedy, inventory: string | null): string =>
  commands.reduce((text, { argv }) => text.replaceAll(`"${commandLine({ argv })}"`, () => `"${withInventory(argv, inventory)}"`), fix);
