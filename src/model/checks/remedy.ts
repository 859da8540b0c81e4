// Builds remedies: remedy`Run ${on(host, changes('chmod 600', path))}. If it persists, run ${conditional(ops.provision)}.`
import { quoteShellArg } from '../../errors/shell-quote.js';
import type { CommandEffect, Remedy, RemedyCommand, RemedyOrText } from '../check.js';
import type { ComponentName, HostName } from '../cluster.js';

export const NO_REMEDY: Remedy = { fix: '', commands: [] };

export const toRemedy = (from: RemedyOrText): Remedy => remedy`${from}`;

/** Joins text and other remedies. An interpolated string stays text, even if it looks like a command. */
export const remedy = (texts: TemplateStringsArray, ...values: readonly (RemedyOrText | number)[]): Remedy => ({
  fix: String.raw({ raw: texts }, ...values.map((value) => (typeof value === 'object' ? value.fix : value))),
  commands: values.flatMap((value) => (typeof value === 'object' ? value.commands : [])),
});

/** The command as it is typed into a shell. */
export const commandLine = ({ argv }: Pick<RemedyCommand, 'argv'>): string =>
  argv[0] === 'sh' && argv[1] === '-c' ? (argv[2] ?? '') : argv.map(quoteShellArg).join(' ');

const quoted = (command: RemedyCommand): Remedy => ({ fix: `"${commandLine(command)}"`, commands: [command] });

/** A pipe needs a shell. So does kill, which is only a shell builtin on hosts without procps. */
const NEEDS_SHELL = /\||^kill /;

/** `words` is a literal, which may contain a pipe. Each of `args` is one argument, whatever characters it has. */
const commandThat =
  (effect: CommandEffect) =>
  (words: string, ...args: readonly string[]): Remedy => {
    const argv = NEEDS_SHELL.test(words) ? ['sh', '-c', [words, ...args.map(quoteShellArg)].join(' ')] : [...words.split(' '), ...args];
    return quoted({ argv, host: null, effect, conditional: false });
  };

export const reads = commandThat('reads');
export const changes = commandThat('changes');
export const restarts = commandThat('restarts');
export const destroys = commandThat('destroys');

/** Several commands on one shell line. */
export function inSequence(effect: CommandEffect, ...steps: readonly RemedyCommand['argv'][]): Remedy {
  return quoted({ argv: ['sh', '-c', steps.map((argv) => commandLine({ argv })).join('; ')], host: null, effect, conditional: false });
}

const withCommands = ({ fix, commands }: Remedy, change: Partial<RemedyCommand>): Remedy => ({
  fix,
  commands: commands.map((command) => ({ ...command, ...change })),
});

/** Marks a command that must not be run as it stands: see `RemedyCommand.conditional`. */
export const conditional = (step: Remedy): Remedy => withCommands(step, { conditional: true });
/** Sets the host of a command, where the text around it names that host. */
export const forHost = (host: HostName, step: Remedy): Remedy => withCommands(step, { host });
/** `"COMMAND" on HOST` */
export const on = (host: HostName, step: Remedy): Remedy => remedy`${forHost(host, step)} on ${host}`;

const limit = (hosts: readonly HostName[]): readonly string[] => (hosts.length === 0 ? [] : ['--limit', hosts.join(',')]);

/** The fams-ops commands that many remedies suggest. */
export const ops = {
  status: reads('fams-ops status'),
  plan: reads('fams-ops plan'),
  provision: restarts('fams-ops provision'),
  launch: restarts('fams-ops launch'),
  rebalance: changes('fams-ops rebalance'),
  logs: (component: ComponentName, ...hosts: readonly HostName[]): Remedy => reads('fams-ops logs', component, ...limit(hosts)),
  start: (component: ComponentName, ...hosts: readonly HostName[]): Remedy => changes('fams-ops start', component, ...limit(hosts)),
  restart: (component: ComponentName, ...hosts: readonly HostName[]): Remedy => restarts('fams-ops restart', component, ...limit(hosts)),
} as const;

/** The only command of a remedy that may be offered on its own, as `Next:` or with a copy button. */
export const firstSafeStep = ({ commands }: Pick<Remedy, 'commands'>): RemedyCommand | undefined =>
  commands.find((command) => !command.conditional && command.effect !== 'destroys');
