// Builds the stdin of a remote /bin/sh: a script and its arguments. The SSH command is constant, so any login shell works (csh, fish).
import { shellQuote } from '../../errors/shell-quote.js';
import { loadRemoteScript } from './scripts.js';

/** Printed on stdout after the login shell has run its startup files, just before it execs /bin/sh. */
export const SHELL_READY_MARKER = 'fams-ops-ready';
/** Printed on stderr after /bin/sh has read the whole script, just before running it. */
export const SCRIPT_BEGIN_MARKER = 'fams-ops-begin';
export const START_SHELL_COMMAND = `echo ${SHELL_READY_MARKER}; exec /bin/sh`;

export interface ScriptInvocation {
  readonly script: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** `none`: the script reads no input, and closing the shell's stdin stops it. `payload`: the script reads the data sent after it. */
  readonly input: 'none' | 'payload';
}

/**
 * Wraps the script in braces so that the shell parses all of it before running anything. That way a truncated script does nothing, no
 * command can read the rest of the script from stdin, and a shell that buffers stdin (dash) cannot consume data meant for the script.
 */
export function buildShellStdin({ script, args, env = {}, input }: ScriptInvocation): string {
  const exports = Object.entries({ LC_ALL: 'C', ...env }).map(([name, value]) => `export ${validVariableName(name)}=${shellQuote(value)}`);
  const begin = [...exports, ['set --', ...args.map(shellQuote)].join(' ')];
  const end = [`echo ${SCRIPT_BEGIN_MARKER} >&2`, script, 'exit'];
  if (input === 'payload') return ['{', ...begin, ...end, '}', ''].join('\n');
  return ['{', 'exec 3<&0 </dev/null', ...begin, loadRemoteScript('session-watch'), ...end, '}', ''].join('\n');
}

function validVariableName(name: string): string {
  if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(name)) return name;
  throw new Error(`invalid environment variable name: ${name}`);
}
