// Runs the built CLI with stdout and stderr on a pseudo-terminal created by python3.
import { CLI_PATH, type CliSandbox, type CliResult } from './cli-process.js';

const PTY = 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:], lambda fd: os.read(fd, 65536))))';

/** The result's `stdout` holds both streams, with each line feed converted to CR LF. */
export const onTerminal = (sandbox: CliSandbox, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<CliResult> =>
  sandbox.command(['python3', '-c', PTY, process.execPath, CLI_PATH, ...args], { TERM: 'xterm-256color', ...env }).ended;
