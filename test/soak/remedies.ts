// Selects and runs the remedies that a failed command has printed.
import type { RemedyCommand } from '../../src/model/check.js';
import { isAboutApplication } from './application/inventory.js';
import { describeResult, type CommandResult } from './cli.js';
import type { Site } from './site.js';

/** An error gives its remedies only as text, in which these are the commands that repair a cluster. */
const QUOTED_REPAIR = /"(fams-ops (?:provision|start|restart|rebalance|unlock)\b[^"]*)"/g;
/** The soak accepts no risk, leaves no host out, stays with one inventory, and has no value for a placeholder. */
const NEEDS_DECISION = /^(--allow|--without|--finalize|-i|[A-Z]+)$/;

export function remediesOf({ error, findings }: CommandResult): readonly RemedyCommand[] {
  const quoted = [...(error?.todo.join('\n') ?? '').matchAll(QUOTED_REPAIR)].map(([, line = '']): RemedyCommand => ({
    argv: line.split(' '),
    host: null,
    effect: 'restarts',
    conditional: true,
  }));
  // A mirror and an application must resume by themselves.
  const ofCluster = findings.filter((finding) => !finding.id.startsWith('mirror.') && !isAboutApplication(finding));
  return [...ofCluster.flatMap(({ commands }) => commands), ...quoted].filter(
    ({ argv, host, effect }) =>
      (effect === 'changes' || effect === 'restarts') &&
      (host !== null || argv[0] === 'fams-ops') &&
      !argv.some((word) => NEEDS_DECISION.test(word)),
  );
}

/** @returns how it ended */
export async function runRemedy({ bed, cli, hostNumbers }: Site, { argv, host }: RemedyCommand): Promise<string> {
  if (host === null) return describeResult(await cli.run(...argv.slice(1)));
  const number = hostNumbers.find((one) => bed.address(one) === host);
  if (number === undefined) throw new Error(`a remedy names the unknown host ${host}`);
  const { code, stdout, stderr } = await bed.user(number, argv, { timeoutMs: 180_000 });
  cli.record(stdout + stderr);
  return `exit ${code}`;
}
