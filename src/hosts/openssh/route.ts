// Pure: what the inventory's ssh keys mean for a host and its jump hosts. They follow the rules of the built-in client.
import type { SshAccess } from '../../model/cluster.js';
import { parseJump } from '../ssh/jumps.js';
import { defaultLoginUserOf } from '../ssh/route.js';
import type { HopRequest, OpenSshHop, ResolvedDestination } from './hop.js';
import { escapeSshTokens, pathOption } from './options.js';

export function hostRequestOf(ssh: SshAccess): HopRequest {
  return {
    host: ssh.host,
    user: ssh.given.includes('user') ? ssh.user : null,
    port: ssh.given.includes('port') ? ssh.port : null,
    defaultUser: defaultLoginUserOf(ssh),
    jump: ssh.jump?.replaceAll(/\s/g, '') ?? null,
  };
}

/** The last jump host before `hop`; null if there is none. `defaultUser` is null unless the inventory names the jump hosts. */
export function jumpRequestOf(host: string, hop: ResolvedDestination, defaultUser: string | null): HopRequest | null {
  const tokens: Readonly<Record<string, string>> = { h: hop.host, n: hop.name, p: String(hop.port), r: hop.user, '%': '%' };
  const chain = hop.config.get('proxyjump')?.[0]?.replaceAll(/%(.)/g, (text, token: string) => tokens[token] ?? text);
  const jumps = chain?.split(',') ?? [];
  const last = jumps.pop();
  return last === undefined ? null : { ...parseJump(host, last), defaultUser, jump: jumps.length === 0 ? null : jumps.join(',') };
}

interface HostKeyTrust {
  readonly acceptNew: boolean;
  readonly mayReplaceHostKey: boolean;
}

export function hostHopOf(resolved: ResolvedDestination, ssh: SshAccess, { acceptNew, mayReplaceHostKey }: HostKeyTrust): OpenSshHop {
  const policy = (ssh.given.includes('knownHosts') ? null : configuredPolicyOf(resolved)) ?? ssh.knownHosts;
  return {
    ...resolved,
    isJump: false,
    options: [...identityOptionsOf(ssh), ...knownHostsOptionsOf(ssh)],
    passwordEnv: ssh.passwordEnv,
    passphraseEnv: ssh.passphraseEnv,
    acceptsNewHostKey: acceptNew || policy === 'accept-new',
    mayReplaceHostKey,
  };
}

/** A jump host's own ssh_config comes first. @param lender the host whose keys it falls back to, if the inventory names it */
export function jumpHopOf(resolved: ResolvedDestination, ssh: SshAccess, lender: OpenSshHop | null, acceptNew: boolean): OpenSshHop {
  const hasDefaultKnownHosts = resolved.config.get('userknownhostsfile')?.[0]?.endsWith('/.ssh/known_hosts2') === true;
  const policy = configuredPolicyOf(resolved);
  const acceptsByDefault = lender?.acceptsNewHostKey ?? ssh.knownHosts === 'accept-new';
  const borrowsKeys = lender !== null && configuredKeysOf(resolved).length === 0;
  return {
    ...resolved,
    isJump: true,
    options: [
      ...(borrowsKeys ? [...identityOptionsOf(ssh), ...configuredKeysOf(lender)] : []),
      ...(hasDefaultKnownHosts ? knownHostsOptionsOf(ssh) : []),
    ],
    passwordEnv: null,
    passphraseEnv: ssh.passphraseEnv,
    acceptsNewHostKey: acceptNew || (policy === null ? acceptsByDefault : policy === 'accept-new'),
    mayReplaceHostKey: false,
  };
}

const identityOptionsOf = ({ identityFile }: SshAccess): readonly string[] =>
  identityFile === null ? [] : [pathOption('IdentityFile', escapeSshTokens(identityFile))];

const knownHostsOptionsOf = ({ given, knownHostsFile }: SshAccess): readonly string[] =>
  given.includes('knownHostsFile') ? [pathOption('UserKnownHostsFile', escapeSshTokens(knownHostsFile))] : [];

/** The keys and certificates that ssh_config names, as options. Without any, `ssh -G` prints its default key files. */
function configuredKeysOf({ config }: ResolvedDestination): readonly string[] {
  const keys = config.get('identityfile') ?? [];
  const areDefaults = ['id_rsa', 'id_ecdsa', 'id_ed25519'].every((name) => keys.includes(`~/.ssh/${name}`));
  return [
    ...(areDefaults ? [] : keys.map((file) => pathOption('IdentityFile', file))),
    ...(config.get('certificatefile') ?? []).map((file) => pathOption('CertificateFile', file)),
  ];
}

/** From StrictHostKeyChecking; null for its default. */
function configuredPolicyOf({ config }: ResolvedDestination): SshAccess['knownHosts'] | null {
  const [value = 'ask'] = config.get('stricthostkeychecking') ?? [];
  if (value === 'ask') return null;
  return value === 'true' ? 'strict' : 'accept-new';
}
