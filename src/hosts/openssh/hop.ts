// One SSH server on the route to a host, as the operator's ssh resolves it (`ssh -G`).
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { AppError } from '../../errors/app-error.js';
import type { SshAccess } from '../../model/cluster.js';
import type { TcpConnectOptions } from '../session/transport.js';
import type { JumpAddress } from '../ssh/jumps.js';
import { outputOf, quoteSsh } from './output.js';
import type { SshProcesses } from './processes.js';

/** Values by lower-case keyword. */
export type EffectiveSshConfig = ReadonlyMap<string, readonly string[]>;

export interface HopRequest extends JumpAddress {
  /** The user if neither the request nor ssh_config names one; null for the local user. */
  readonly defaultUser: string | null;
  /** Jump hosts that override ssh_config. */
  readonly jump: string | null;
}

export interface ResolvedDestination {
  /** Name as given to ssh. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  /** The last arguments of ssh, which select the user, port and host. */
  readonly destination: readonly string[];
  readonly config: EffectiveSshConfig;
}

export interface OpenSshHop extends ResolvedDestination, Pick<SshAccess, 'passwordEnv' | 'passphraseEnv'> {
  readonly isJump: boolean;
  /** The files of the inventory, as options of ssh. */
  readonly options: readonly string[];
  readonly acceptsNewHostKey: boolean;
  readonly mayReplaceHostKey: boolean;
}

/** Before OpenSSH 8.5, which introduced this keyword, ssh may ignore SSH_ASKPASS, and does not name the server in its prompts. */
export const supportsPrompts = ({ config }: ResolvedDestination): boolean => config.has('pubkeyacceptedalgorithms');

interface ResolveContext extends TcpConnectOptions {
  readonly processes: SshProcesses;
  readonly localUser: string;
}

/** @throws AppError HOST_UNREACHABLE if ssh is missing or rejects its config */
export async function resolveDestination(request: HopRequest, context: ResolveContext): Promise<ResolvedDestination> {
  const { host: name, defaultUser, jump } = request;
  const destinationOf = (user: string | null): readonly string[] => [
    ...(user === null ? [] : ['-l', user]),
    ...(request.port === null ? [] : ['-p', String(request.port)]),
    ...['--', name],
  ];
  // The jump hosts are part of the hash in a ControlPath.
  const args = [...(jump === null ? [] : ['-J', jump]), ...destinationOf(request.user)];
  const first = await readConfig(args, context);
  const mayLackUser = request.user === null && first.config.get('user')?.[0] === context.localUser;
  const needsDefault = mayLackUser && defaultUser !== null && defaultUser !== context.localUser;
  const { config } = needsDefault ? await readWithDefaultUser(args, first.files, defaultUser, context) : first;
  const valueOf = (keyword: string): string => config.get(keyword)?.[0] ?? '';
  const user = valueOf('user');
  const destination = destinationOf(needsDefault ? user : request.user);
  return { name, host: valueOf('hostname'), port: Number(valueOf('port')), user, destination, config };
}

interface ConfigReading {
  readonly config: EffectiveSshConfig;
  readonly files: readonly string[];
}

/** ssh prints the local user both as its default and if its config names that user. A `User` line after all its files tells which. */
async function readWithDefaultUser(args: readonly string[], files: readonly string[], user: string, context: ResolveContext) {
  const topLevel = new Set(files.filter((file, i) => i === 0 || file.endsWith('/ssh_config')));
  const path = join(context.processes.dir, 'config');
  await writeFile(path, [...[...topLevel].map((file) => `Include "${file}"`), `User "${user}"`, ''].join('\n'), { mode: 0o600 });
  return readConfig(['-F', path, ...args], context);
}

async function readConfig(args: readonly string[], context: ResolveContext): Promise<ConfigReading> {
  const { exit, stdout, stderr } = await outputOf(context.processes.ssh(['-G', '-T', '-v', ...args]), context);
  if (exit instanceof Error)
    throw new AppError('HOST_UNREACHABLE', `connection: openssh needs the ssh command, which could not be started: ${exit.message}`, {
      todo: ['Install the OpenSSH client (Debian: apt-get install openssh-client), or set connection: ssh to use the built-in client.'],
    });
  if (exit !== 0) {
    const problem = exit === null ? `did not read its config within ${context.deadlineMs / 1000} s` : 'rejected its config';
    throw new AppError('HOST_UNREACHABLE', `ssh ${problem}: "${quoteSsh(stderr)}"`, {
      todo: [`Fix ~/.ssh/config, so that "ssh -G ${args.at(-1) ?? ''}" succeeds without a prompt.`],
    });
  }
  const config = new Map<string, readonly string[]>();
  for (const line of stdout) {
    const [, keyword, value] = /^(\w+) (.*)$/.exec(line) ?? [];
    if (keyword !== undefined && value !== undefined) config.set(keyword, [...(config.get(keyword) ?? []), value]);
  }
  const files = stderr.flatMap((line) => /^debug1: Reading configuration data (?!\/dev\/null)(.*)$/.exec(line)?.[1] ?? []);
  return { config, files };
}
