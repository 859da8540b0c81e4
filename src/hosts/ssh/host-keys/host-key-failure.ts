import { AppError } from '../../../errors/app-error.js';
import { formatSshHopAddress, knownHostsAddress, type SshHop } from '../hop.js';
import { sshKeyFingerprint, sshKeyType, formatKnownHostsName, type HostKeyVerdict, type KnownHostsEntry } from './known-hosts.js';
import { abbreviateHomeDir } from '../../paths.js';
import { sshDirectiveWorkarounds, USE_OPENSSH } from '../config/unsupported.js';

interface PresentedKey {
  readonly blob: Buffer;
  readonly verdict: HostKeyVerdict;
}

const formatKey = (blob: Buffer): string => `${sshKeyType(blob)} ${sshKeyFingerprint(blob)}`;

export const REVOKED_HOST_KEY_REMEDY = 'Do not log in to this host. Ask its administrator why the key was revoked and which key is valid.';

export const UNKNOWN_HOST_KEY_REMEDIES = [
  'Verify the fingerprint on the host itself (ssh-keygen -lf /etc/ssh/ssh_host_*_key.pub), then run the same command again in a terminal and type yes.',
  'Or, on a network where connections cannot be intercepted, add --accept-new-host-keys, or set knownHosts: accept-new under ssh: in the inventory.',
];

export const changedHostKeyRemedies = (name: string, file: string | null): readonly string[] => [
  'Find out why the key changed: either the host was reinstalled, or this is a man-in-the-middle attack.',
  `Only after verifying the new key: ssh-keygen -R '${name}'${file === null ? '' : ` -f ${file}`}, then run the same command again in a terminal and type yes.`,
];

export function hostKeyError(host: string, hop: SshHop, { blob, verdict }: PresentedKey, home: string): AppError {
  const locationOf = (key: KnownHostsEntry): string => `${abbreviateHomeDir(key.file, home)}:${key.line}`;
  const address = knownHostsAddress(hop);
  const subject = describeSshHop(host, hop);
  const [first] = verdict.lines;
  const at = { host, ...(first !== undefined && { file: first.file, line: first.line }) };
  if (verdict.kind === 'revoked') {
    const what = `presented a revoked host key: ${formatKey(blob)}`;
    return new AppError('HOST_KEY_CHANGED', `${subject} ${what}`, {
      where: at,
      loginReason: loginReason(hop, `it ${what}`),
      todo: [REVOKED_HOST_KEY_REMEDY],
    });
  }
  if (verdict.kind === 'changed') {
    const expected = verdict.lines.map((key) => `${formatKey(key.blob)} (${locationOf(key)})`).join(', ');
    const what = `presented a host key that does not match known_hosts. Expected: ${expected}. Received: ${formatKey(blob)}`;
    const knownIn = first === undefined ? null : abbreviateHomeDir(first.file, home);
    const todo = changedHostKeyRemedies(formatKnownHostsName(address.host, address.port), knownIn);
    return new AppError('HOST_KEY_CHANGED', `${subject} ${what}`, { where: at, todo, loginReason: loginReason(hop, `it ${what}`) });
  }
  const file = hop.knownHostsFiles[0] ?? '~/.ssh/known_hosts';
  const caRemedy =
    verdict.authority === undefined
      ? []
      : [
          `${locationOf(verdict.authority)} has a @cert-authority entry for this host, but the built-in SSH client cannot verify host certificates.`,
          USE_OPENSSH,
        ];
  return new AppError('HOST_KEY_UNKNOWN', `The host key of ${subject} is not in known_hosts: ${formatKey(blob)}`, {
    where: { host, file },
    todo: [
      ...sshDirectiveWorkarounds(hop, 'host-key'),
      ...(hop.proxyCommand === null
        ? []
        : [`The key is looked up as ${address.host}; to use another known_hosts entry, set HostKeyAlias next to the ProxyCommand.`]),
      ...caRemedy,
      ...UNKNOWN_HOST_KEY_REMEDIES,
    ],
  });
}

/** Returns the `ssh` arguments that log in to this hop, for use in remedies. */
export function sshArgs(hop: SshHop): string {
  return hop.port === 22 ? `${hop.user}@${hop.name}` : `-p ${hop.port} ${hop.user}@${hop.name}`;
}

/** The failure of a jump host has no short form, because only the full message names the jump host. */
export const loginReason = (hop: SshHop, reason: string): string | undefined => (hop.isJump ? undefined : reason);

/** Names the hop in messages: `web1 (fams@10.0.0.1:22)` or `the jump host fams@b:22`. */
export function describeSshHop(host: string, hop: SshHop): string {
  const label =
    hop.proxyCommand === null ? formatSshHopAddress(hop) : `${formatSshHopAddress(hop)} via the ProxyCommand at ${hop.proxyCommand.place}`;
  return hop.isJump ? `the jump host ${label}` : `${host} (${label})`;
}
