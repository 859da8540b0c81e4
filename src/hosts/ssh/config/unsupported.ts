// The ssh_config directives that the built-in client does not support, each with a workaround.
import { isIP } from 'node:net';
import { AppError } from '../../../errors/app-error.js';
import type { MatchedSshDirectives } from './match.js';
import type { SshDirective } from './directives.js';

/** The phase of an SSH connection that may fail because fams-ops ignores an ssh_config directive. */
type ConnectPhase = 'dial' | 'handshake' | 'host-key' | 'login';

export interface UnsupportedSshDirective {
  readonly stage: ConnectPhase;
  /** Display form, such as `PKCS11Provider /usr/lib/p11.so (~/.ssh/config:3)`. */
  readonly directive: string;
  readonly file: string;
  readonly line: number;
  readonly instead: string;
}

interface Rule {
  /** Keyword as spelled in ssh_config(5). */
  readonly name: string;
  readonly stage: ConnectPhase;
  /** Lowercase values that have no effect and are safe to ignore. */
  readonly harmless: readonly string[];
  readonly instead: string;
}

/** The remedy for everything that ssh can do and the built-in client cannot. */
export const USE_OPENSSH = 'If ssh can log in to the host, set "connection: openssh" in the inventory, so that fams-ops uses your ssh.';

const ALGORITHMS_WORKAROUND = 'It uses a fixed list of algorithms.';

/** A directive is reported only if the connection fails in the phase that it affects. */
const RULES: readonly Rule[] = [
  { name: 'BindInterface', stage: 'dial', harmless: ['none'], instead: 'Use BindAddress with an address of that interface instead.' },
  { name: 'KexAlgorithms', stage: 'handshake', harmless: [], instead: ALGORITHMS_WORKAROUND },
  { name: 'Ciphers', stage: 'handshake', harmless: [], instead: ALGORITHMS_WORKAROUND },
  { name: 'MACs', stage: 'handshake', harmless: [], instead: ALGORITHMS_WORKAROUND },
  {
    name: 'HostKeyAlgorithms',
    stage: 'host-key',
    harmless: [],
    instead: 'The key type in known_hosts takes priority; add the host key you want there.',
  },
  {
    name: 'KnownHostsCommand',
    stage: 'host-key',
    harmless: ['none'],
    instead: "Save the command's output to a file and set ssh.knownHostsFile or UserKnownHostsFile to that file.",
  },
  { name: 'VerifyHostKeyDNS', stage: 'host-key', harmless: ['no'], instead: 'Log in once with ssh to add the host key to known_hosts.' },
  {
    name: 'NoHostAuthenticationForLocalhost',
    stage: 'host-key',
    harmless: ['no'],
    instead: "Add this machine's host key to known_hosts, or use connection: local.",
  },
  { name: 'PKCS11Provider', stage: 'login', harmless: ['none'], instead: "Add the provider's keys to ssh-agent: ssh-add -s LIBRARY." },
  {
    name: 'SecurityKeyProvider',
    stage: 'login',
    harmless: ['internal'],
    instead: 'FIDO (sk-*) keys cannot be used; set ssh.identityFile to a key of another type.',
  },
  {
    name: 'CertificateFile',
    stage: 'login',
    harmless: ['none'],
    instead: 'Certificate authentication is not available; add the plain public key to authorized_keys on the host.',
  },
  {
    name: 'GSSAPIAuthentication',
    stage: 'login',
    harmless: ['no'],
    instead: 'Set ssh.identityFile to use a key, or ssh.passwordEnv to use a password.',
  },
  { name: 'HostbasedAuthentication', stage: 'login', harmless: ['no'], instead: 'Set ssh.identityFile to use a key.' },
  {
    name: 'ControlPath',
    stage: 'login',
    harmless: ['none'],
    instead: 'It opens its own connections and cannot reuse a ControlMaster; use a key that needs no second factor.',
  },
  {
    name: 'PreferredAuthentications',
    stage: 'login',
    harmless: [],
    instead: 'It always tries public keys first, then the password from ssh.passwordEnv.',
  },
  { name: 'PubkeyAcceptedAlgorithms', stage: 'login', harmless: [], instead: 'Set ssh.identityFile to the key you want to use.' },
];

/** Ignores algorithm and authentication settings in the system-wide file: they are distribution defaults, not specific to this host. */
export function findUnsupportedSshDirectives(
  values: MatchedSshDirectives,
  locationOf: (directive: SshDirective) => string,
): readonly UnsupportedSshDirective[] {
  return RULES.flatMap(({ name, stage, harmless, instead }) => {
    const directive = values.first(name.toLowerCase());
    if (directive === undefined || (directive.system && stage !== 'dial')) return [];
    const value = directive.args.join(' ');
    if (harmless.includes(value.toLowerCase())) return [];
    return [{ stage, directive: `${name} ${value} (${locationOf(directive)})`, file: directive.file, line: directive.line, instead }];
  });
}

/** Throws HOST_UNREACHABLE for a directive that is unsafe to ignore: ssh would connect to another host, or reject a key that we accept. */
export function rejectUnsafeSshDirectives(values: MatchedSshDirectives, locationOf: (directive: SshDirective) => string): void {
  const refuse = (directive: SshDirective, name: string, instead: string): never => {
    const setting = `${name} ${directive.args.join(' ')} (${locationOf(directive)})`;
    const problem = `${values.target.name}: the built-in SSH client does not support ${setting} and cannot safely ignore it.`;
    throw new AppError('HOST_UNREACHABLE', problem, {
      where: { file: directive.file, line: directive.line },
      todo: [instead, USE_OPENSSH],
    });
  };
  const { name } = values.target;
  const canonical = values.first('canonicalizehostname');
  const dots = Number(values.firstArg('canonicalizemaxdots') ?? 1);
  const mayChange = isIP(values.hostName) === 0 && values.hostName.split('.').length - 1 <= dots && !values.hostName.endsWith('.');
  const domains = values.first('canonicaldomains')?.args ?? [];
  if (canonical !== undefined && canonical.args[0]?.toLowerCase() !== 'no' && mayChange && domains.length > 0) {
    const fqdn = `${name}.${domains[0] ?? ''}`;
    const instead = `Use the fully qualified host name in the inventory: ssh: { host: ${fqdn} }, or the hostname that "ssh -G ${name}" prints.`;
    refuse(canonical, 'CanonicalizeHostname', instead);
  }
  const fdpass = values.first('proxyusefdpass');
  if (fdpass?.args[0]?.toLowerCase() === 'yes')
    refuse(fdpass, 'ProxyUseFdpass', 'Use a ProxyCommand that relays the data itself (nc without -F), or use ProxyJump.');
  const revoked = values.first('revokedhostkeys');
  if (revoked !== undefined && revoked.args[0]?.toLowerCase() !== 'none') {
    const instead = 'Add the revoked keys to known_hosts as "@revoked * TYPE KEY" lines, and set RevokedHostKeys none for these hosts.';
    refuse(revoked, 'RevokedHostKeys', instead);
  }
}

/** Returns a remedy for each unsupported directive that affects the failed connection phase. */
export function sshDirectiveWorkarounds(
  at: { readonly unsupported: readonly UnsupportedSshDirective[] },
  stage: ConnectPhase,
): readonly string[] {
  const relevant = at.unsupported.filter((entry) => entry.stage === stage);
  const workarounds = relevant.map(({ directive, instead }) => `The built-in SSH client does not support ${directive}. ${instead}`);
  return workarounds.length === 0 ? [] : [...workarounds, USE_OPENSSH];
}
