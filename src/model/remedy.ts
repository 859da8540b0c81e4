// The remedy of a finding. Views choose commands from `commands`, never from the text.
import type { HostName } from './cluster.js';

/** The most that a command may do. */
export type CommandEffect = 'reads' | 'changes' | 'restarts' | 'destroys';

export interface RemedyCommand {
  /** A line that needs a shell is `['sh', '-c', LINE]`. */
  readonly argv: readonly string[];
  /** Where to run it; null for the operator's machine. */
  readonly host: HostName | null;
  readonly effect: CommandEffect;
  /** Whether it needs something first: a condition or decision in the text, a manual step, root, or a value for a placeholder. */
  readonly conditional: boolean;
}

export interface Remedy {
  /** The text, with each command in double quotes. Empty for a passing check, unless it carries a recommendation. */
  readonly fix: string;
  readonly commands: readonly RemedyCommand[];
}

/** A plain string is a remedy without commands. */
export type RemedyOrText = Remedy | string;
