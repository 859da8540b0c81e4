// Pure: resolves a ProxyJump list into hops.
import { AppError } from '../../errors/app-error.js';
import type { SshConfigLookup } from './config/config.js';
import type { SshConfigEntry } from './config/entry.js';
import type { SshHop } from './hop.js';

const GLOBAL_KNOWN_HOSTS_FILES = ['/etc/ssh/ssh_known_hosts', '/etc/ssh/ssh_known_hosts2'];

export const MAX_JUMPS = 8;

/** Settings for a jump host that neither its ProxyJump entry nor its own Host block provides. */
export type JumpHostDefaults = Pick<SshHop, 'user' | 'identityFiles' | 'agent' | 'passphraseEnv' | 'knownHosts' | 'knownHostsFiles'>;

export interface ProxyJumpContext {
  readonly name: string;
  readonly lookup: SshConfigLookup;
  /** Defaults for jump hosts that come from ssh_config rather than the inventory. */
  readonly sshDefaults: JumpHostDefaults;
}

type ConfigOnlyKey = 'identitiesOnly' | 'certificateFiles' | 'hostKeyAlias' | 'proxyCommand' | 'family' | 'bindAddress' | 'unsupported';

/** Returns the hop settings that can only come from the server's own ssh_config entry. */
export function hopSettingsFromSshConfig(entry: SshConfigEntry): Pick<SshHop, ConfigOnlyKey | 'globalKnownHostsFiles'> {
  const { identitiesOnly, certificateFiles, hostKeyAlias, proxyCommand, family, bindAddress, unsupported } = entry;
  const globalKnownHostsFiles = entry.globalKnownHostsFiles ?? GLOBAL_KNOWN_HOSTS_FILES;
  return { identitiesOnly, certificateFiles, globalKnownHostsFiles, hostKeyAlias, proxyCommand, family, bindAddress, unsupported };
}

/** @throws AppError for an invalid or circular ProxyJump list */
export async function resolveJumpHosts(
  context: ProxyJumpContext,
  chain: string | null,
  defaults: JumpHostDefaults,
  depth: number,
): Promise<readonly SshHop[]> {
  const { name, lookup, sshDefaults } = context;
  if (chain === null || chain.trim() === '') return [];
  const parts = chain.split(',').map((part) => parseJump(name, part.trim()));
  if (depth + parts.length > MAX_JUMPS)
    throw invalidJumpHost(name, `${chain} goes through more than ${MAX_JUMPS} jump hosts; check for a ProxyJump loop`);
  const hops: SshHop[] = [];
  for (const [index, part] of parts.entries()) {
    const entry = await lookup(part.host, { user: part.user, port: part.port, otherwise: { user: defaults.user, port: 22 } });
    const hop = jumpHop(part, entry, defaults);
    // Only the first jump host in a list may have its own ProxyJump or ProxyCommand.
    if (index === 0) hops.push(...(await resolveJumpHosts(context, entry.proxyJump, sshDefaults, depth + parts.length)), hop);
    else hops.push({ ...hop, proxyCommand: null });
  }
  return hops;
}

export interface JumpAddress {
  readonly user: string | null;
  readonly host: string;
  readonly port: number | null;
}

/** Never inherits the destination's password, which would disclose it to the jump host. */
function jumpHop(part: JumpAddress, entry: SshConfigEntry, defaults: JumpHostDefaults): SshHop {
  return {
    ...hopSettingsFromSshConfig(entry),
    isJump: true,
    name: part.host,
    host: entry.hostName ?? part.host,
    port: part.port ?? entry.port ?? 22,
    user: part.user ?? entry.user ?? defaults.user,
    identityFiles: entry.identityFiles ?? defaults.identityFiles,
    agent: entry.identityAgent ?? defaults.agent,
    passwordEnv: null,
    passphraseEnv: defaults.passphraseEnv,
    knownHosts: entry.knownHosts ?? defaults.knownHosts,
    knownHostsFiles: entry.knownHostsFiles ?? defaults.knownHostsFiles,
  };
}

export function parseJump(name: string, text: string): JumpAddress {
  const match = /^(?:ssh:\/\/)?(?:(.+)@)?(?:\[([^\]]+)\]|([^:@[\]]+))(?::(\d{1,5}))?$/.exec(text);
  const host = match?.[2] ?? match?.[3];
  const port = match?.[4] === undefined ? null : Number(match[4]);
  if (host === undefined || port === 0 || (port ?? 1) > 65_535)
    throw invalidJumpHost(name, `expected [user@]host[:port], got ${text === '' ? 'an empty name' : text}`);
  return { user: match?.[1] ?? null, host, port };
}

export function invalidJumpHost(host: string, problem: string): AppError {
  return new AppError('HOST_UNREACHABLE', `Invalid jump host for ${host}: ${problem}`, {
    where: { host },
    todo: ['Fix ssh.jump in the inventory, or ProxyJump in ~/.ssh/config.'],
  });
}
