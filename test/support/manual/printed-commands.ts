// Runs the commands of a remedy as a user with FAMS_OPS_INVENTORY set would.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Remedy } from '../../../src/model/check.js';
import { commandLine } from '../../../src/model/checks/remedy.js';
import type { FaultContext } from '../faults/fault-table.js';

const PROGRAM = fileURLToPath(new URL('../../../bin/run.js', import.meta.url));
const DEADLINE_MS = 300_000;

/** The commands of a remedy that start with `program`, as they are printed. */
export const printedCommands = ({ commands }: Pick<Remedy, 'commands'>, program: string): readonly string[] =>
  commands.filter(({ argv }) => argv[0] === program).map(commandLine);

/** @returns each command with its exit code; the caller checks the health of the cluster afterwards */
export async function runPrinted({ bed, fams }: FaultContext, commands: readonly string[]): Promise<readonly string[]> {
  const bin = join(bed.home, 'bin');
  await mkdir(bin, { recursive: true });
  await writeFile(join(bin, 'fams-ops'), `#!/bin/sh\nexec '${process.execPath}' '${PROGRAM}' "$@"\n`, { mode: 0o755 });
  const env = { PATH: `${bin}:${process.env['PATH'] ?? ''}`, FAMS_OPS_INVENTORY: fams.inventory, NO_COLOR: '1' };
  const ended: string[] = [];
  for (const command of commands) {
    const { code, stderr } = await bed.operator(['sh', '-c', command], { env, timeoutMs: DEADLINE_MS });
    // Exit codes 1 and 3 mean that the command did its work but the final checks found problems.
    if (![0, 1, 3].includes(code)) throw new Error(`${command}: exit ${code}: ${stderr.slice(-2000)}`);
    ended.push(`${command} (${code})`);
  }
  return ended;
}
