// A hop is one SSH server on the route to a host: a jump host or the destination itself.
import type { SshAccess } from '../../model/cluster.js';
import type { ProxyCommand } from './config/entry.js';
import type { UnsupportedSshDirective } from './config/unsupported.js';

export interface SshHop {
  readonly isJump: boolean;
  /** Name as given to `ssh` and matched in ~/.ssh/config. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  /** Null if neither the inventory nor ssh_config sets an identity file; the default ones are then tried. */
  readonly identityFiles: readonly string[] | null;
  readonly identitiesOnly: boolean;
  /** CertificateFile values. fams-ops does not use the certificates. */
  readonly certificateFiles: readonly string[];
  /** Agent socket that overrides SSH_AUTH_SOCK; `none` disables the agent. */
  readonly agent: string | null;
  readonly passwordEnv: string | null;
  readonly passphraseEnv: string | null;
  readonly knownHosts: SshAccess['knownHosts'];
  /** The host was replaced, so its new key may overwrite the known_hosts entry once the user accepts it. */
  readonly mayReplaceHostKey?: boolean;
  /** New host keys are added to the first file. */
  readonly knownHostsFiles: readonly string[];
  /** System-wide known_hosts files; read but never written. */
  readonly globalKnownHostsFiles: readonly string[];
  /** Name to look up in known_hosts instead of the host name (HostKeyAlias). */
  readonly hostKeyAlias: string | null;
  /** Replaces the direct TCP connection. Applies to the first hop only. */
  readonly proxyCommand: ProxyCommand | null;
  /** IP version (AddressFamily); 0 means any. */
  readonly family: 0 | 4 | 6;
  /** Local source address (BindAddress). */
  readonly bindAddress: string | null;
  readonly unsupported: readonly UnsupportedSshDirective[];
}

export const formatSshHopAddress = ({ user, host, port }: Pick<SshHop, 'user' | 'host' | 'port'>): string =>
  `${user}@${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Returns the host name and port under which the hop's key is stored in known_hosts. */
export const knownHostsAddress = (hop: Pick<SshHop, 'hostKeyAlias' | 'host' | 'port'>): { host: string; port: number } =>
  hop.hostKeyAlias === null ? { host: hop.host, port: hop.port } : { host: hop.hostKeyAlias, port: 22 };
