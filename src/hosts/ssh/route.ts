// Pure: resolves the route to a host, which is a single hop unless jump hosts are configured.
import { join } from 'node:path';
import type { Host, SshAccess } from '../../model/cluster.js';
import { expandHome } from '../paths.js';
import type { SshConfigLookup } from './config/config.js';
import type { SshHop } from './hop.js';
import { hopSettingsFromSshConfig, resolveJumpHosts, type JumpHostDefaults } from './jumps.js';

export interface LocalAccount {
  readonly home: string;
  readonly user: string;
}

/**
 * Returns the hops from first jump host to destination. Inventory settings override ~/.ssh/config, where the host name may be an alias.
 * @throws AppError for an invalid or circular jump host list
 */
export async function resolveSshRoute({ name, ssh }: Host, lookup: SshConfigLookup, account: LocalAccount): Promise<readonly SshHop[]> {
  const { home } = account;
  const explicit = new Set(ssh.given);
  const host = withoutBrackets(ssh.host);
  const defaultUser = defaultLoginUserOf(ssh) ?? account.user;
  const entry = await lookup(host, {
    user: explicit.has('user') ? ssh.user : null,
    port: explicit.has('port') ? ssh.port : null,
    otherwise: { user: defaultUser, port: ssh.port },
  });
  const jumpFromInventory = explicit.has('jump') || ssh.jump !== null;
  const jump = jumpFromInventory ? ssh.jump : entry.proxyJump;
  const knownHostsFiles = [expandHome(ssh.knownHostsFile, home)];
  if (!explicit.has('knownHostsFile')) knownHostsFiles.push(join(home, '.ssh', 'known_hosts2'));
  const hop: SshHop = {
    ...hopSettingsFromSshConfig(entry),
    isJump: false,
    name: host,
    host: entry.hostName ?? host,
    port: (explicit.has('port') ? null : entry.port) ?? ssh.port,
    user: (explicit.has('user') ? null : entry.user) ?? defaultUser,
    identityFiles: ssh.identityFile !== null && explicit.has('identityFile') ? [expandHome(ssh.identityFile, home)] : entry.identityFiles,
    agent: entry.identityAgent,
    passwordEnv: ssh.passwordEnv,
    passphraseEnv: ssh.passphraseEnv,
    knownHosts: (explicit.has('knownHosts') ? null : entry.knownHosts) ?? ssh.knownHosts,
    knownHostsFiles: (explicit.has('knownHostsFile') ? null : entry.knownHostsFiles) ?? knownHostsFiles,
    proxyCommand: jump === null ? entry.proxyCommand : null,
  };
  // Match OpenSSH, which starts a new ssh process for a jump host and passes on none of the destination's settings.
  const { passphraseEnv, knownHosts } = ssh;
  const sshDefaults: JumpHostDefaults = {
    user: account.user,
    identityFiles: null,
    agent: null,
    passphraseEnv,
    knownHosts,
    knownHostsFiles,
  };
  return [...(await resolveJumpHosts({ name, lookup, sshDefaults }, jump, jumpFromInventory ? hop : sshDefaults, 0)), hop];
}

/** The user to log in as unless ssh_config names one. Null stands for the local user: with `runAs`, people log in as themselves. */
export const defaultLoginUserOf = ({ user, runAs, given }: SshAccess): string | null =>
  runAs === undefined || given.includes('user') ? user : null;

const withoutBrackets = (host: string): string => /^\[(.*)\]$/.exec(host)?.[1] ?? host;
