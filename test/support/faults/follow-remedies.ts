// Repairs an incident as a user would who knows only what fams-ops prints: runs the remedy of the first finding until `verify` passes.
import { setTimeout as sleep } from 'node:timers/promises';
import type { CheckReport, RemedyCommand } from '../../../src/model/check.js';
import { commandLine } from '../../../src/model/checks/remedy.js';
import { describeRun, type Fams } from '../bed/fams.js';

export interface UserDecisions {
  /** The conditional and destructive commands that the user agrees to run. */
  readonly accept?: RegExp;
  /** Values for placeholders, such as TOPIC. */
  readonly values?: Readonly<Record<string, string>>;
  /** Does what the text of a remedy asks for before its commands, such as a change of the inventory. */
  readonly prepare?: (finding: CheckReport) => Promise<unknown>;
}

export interface Repair {
  /** The first finding of the first `verify`. */
  readonly cause: CheckReport;
  readonly commands: readonly string[];
}

/** How long a finding may outlast its remedy, or stay without one, while replicas catch up. */
const SETTLE_MS = 120_000;
const POLL_MS = 3000;

/** Rejects if `verify` passes from the start, or if the remedies go in a circle: no command runs twice for the same finding. */
export async function followRemedies(fams: Fams, decisions: UserDecisions = {}): Promise<Repair> {
  const tried = new Set<string>();
  const commands: string[] = [];
  const transcript: string[] = [];
  let cause: CheckReport | undefined;
  let deadline = Date.now() + SETTLE_MS;
  for (;;) {
    const verify = await fams.run('verify', '--fast');
    if (verify.code === 0 && cause !== undefined) return { cause, commands };
    const [first] = verify.result.checks;
    if (verify.code === 0 || first === undefined) throw new Error('verify reports no incident');
    cause ??= first;
    const steps = stepsOf(first, decisions);
    const attempt = JSON.stringify([first.id, first.target, steps]);
    if (tried.has(attempt)) {
      if (Date.now() > deadline) throw new Error(`the remedies go in a circle:\n${transcript.join('\n')}\n${describeRun(verify)}`);
      await sleep(POLL_MS);
      continue;
    }
    tried.add(attempt);
    await decisions.prepare?.(first);
    for (const step of steps) {
      const { argv, host } = step;
      const run = await (host === null ? fams.run(...argv.slice(1), '--yes') : fams.run('exec', '--limit', host, '--', ...argv));
      commands.push(commandLine(step));
      transcript.push(`${first.id} ${first.target}: ${commandLine(step)}: ${run.code === 0 ? 'ok' : describeRun(run)}`);
    }
    deadline = Date.now() + SETTLE_MS;
  }
}

function stepsOf({ commands }: CheckReport, { accept, values = {} }: UserDecisions): readonly RemedyCommand[] {
  const needsDecision = ({ conditional, effect }: RemedyCommand): boolean => conditional || effect === 'destroys';
  return commands
    .filter((command) => command.effect !== 'reads' && (!needsDecision(command) || accept?.test(commandLine(command)) === true))
    .map((command) => ({ ...command, argv: command.argv.map((word) => values[word] ?? word) }));
}
