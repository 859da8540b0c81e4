// `ssh.runAs`: every shell of a session runs as the service account, through sudo.
import { AppError } from '../../errors/app-error.js';
import { quoteShellArg, shellQuote } from '../../errors/shell-quote.js';
import type { HostName } from '../../model/cluster.js';
import type { HostSession, RunScriptOptions } from '../../model/session.js';
import { formatList } from '../../util/text.js';
import { sanitizeToSingleLine } from '../ssh/login/server-text.js';
import { requireScriptSuccess } from './scripts.js';
import { START_SHELL_COMMAND } from './shell-text.js';

export interface RunAs {
  readonly login: string;
  readonly account: string;
}

/** sudo keeps the caller's directory and umask, and may keep these variables. The result must not depend on who has logged in. */
const RESET = [
  'cd 2>/dev/null',
  'umask 022',
  'unset JAVA_HOME XDG_RUNTIME_DIR XDG_CONFIG_HOME DBUS_SESSION_BUS_ADDRESS',
  'export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
].join('; ');

/** Works in any login shell, like the command that it wraps. `env` makes sudo's messages English. */
export const sudoShellCommand = (account: string): string =>
  `cd /; exec env LC_ALL=C sudo -n -H -u ${quoteShellArg(account)} -- /bin/sh -c ${shellQuote(`${RESET}; ${START_SHELL_COMMAND}`)}`;

/** The cause of an error for a host on which sudo did not start a shell. The message is sudo's. */
class SudoFailure extends Error {
  readonly runAs: RunAs;

  constructor(message: string, runAs: RunAs) {
    super(message);
    this.runAs = runAs;
  }
}

/** With `log_subcmds` or `intercept`, sudo traces the shell, and a process that outlives sudo can no longer run commands. */
const PRINT_TRACER = `[ ! -r /proc/$$/status ] || while read -r key value; do [ "$key" != TracerPid: ] || echo "$value"; done </proc/$$/status`;
const TRACED = 'sudo traces the commands, so services and maintenance would fail once it has ended';

/** @throws AppError HOST_LOGIN_REFUSED unless sudo starts a shell whose children can outlive it */
export async function requireSudo(session: HostSession, runAs: RunAs, options: RunScriptOptions): Promise<void> {
  const outcome = await session.run(PRINT_TRACER, [], options);
  if (outcome.kind === 'refused' && outcome.startupOutput !== undefined)
    throw sudoError([session.host], new SudoFailure(sanitizeToSingleLine(outcome.startupOutput), runAs));
  if (outcome.kind === 'exit' && outcome.code !== 0)
    throw sudoError([session.host], new SudoFailure(sanitizeToSingleLine(outcome.stderr), runAs));
  const { stdout } = requireScriptSuccess(session, outcome, `start a shell as ${runAs.account} through sudo`);
  if (Number(stdout) > 0) throw sudoError([session.host], new SudoFailure(TRACED, runAs));
}

/** One error for all hosts if each of them needs the same change to sudo; otherwise null. */
export function commonSudoError(failures: readonly (readonly [HostName, AppError])[]): AppError | null {
  const cause = failures[0]?.[1].cause;
  if (!(cause instanceof SudoFailure)) return null;
  const isAlike = (error: AppError): boolean => error.cause instanceof SudoFailure && remedyOf(error.cause) === remedyOf(cause);
  const hosts = failures.map(([host]) => host);
  return failures.every(([, error]) => isAlike(error)) ? sudoError(hosts, cause) : null;
}

function sudoError(hosts: readonly HostName[], cause: SudoFailure): AppError {
  const problem = `${cause.runAs.login} cannot run commands as ${cause.runAs.account} (ssh.runAs)`;
  const [host, ...others] = hosts;
  return new AppError('HOST_LOGIN_REFUSED', `${problem} on ${formatList(hosts)}: "${cause.message}"`, {
    where: host !== undefined && others.length === 0 ? { host } : {},
    todo: [remedyOf(cause)],
    loginReason: `${problem}: "${cause.message}"`,
    cause,
  });
}

function remedyOf({ message, runAs: { login, account } }: SudoFailure): string {
  // The last matching rule wins, so the file must sort after one that asks the same user for a password.
  const add = (line: string): string => `run "visudo -f /etc/sudoers.d/zz-fams-ops" and add the line "${line}".`;
  const addRule = add(`${login} ALL=(${account}) NOPASSWD: /bin/sh`);
  if (/unknown user|user '.*' not found/.test(message))
    return `Correct ssh.runAs, or create the account as root: "useradd --create-home --shell /usr/sbin/nologin ${account}".`;
  if (message === TRACED) return `As root, ${add(`Defaults:${login} !log_subcmds, !intercept`)}`;
  if (message.includes('must have a tty')) return `As root, ${add(`Defaults:${login} !requiretty`)}`;
  if (message.includes('/bin/sh: Permission denied')) return `As root, ${add(`Defaults:${login} !noexec`)}`;
  return /env: .*sudo.*No such file/.test(message) ? `As root, install sudo, then ${addRule}` : `As root, ${addRule}`;
}
