import { AppError } from '../../../errors/app-error.js';
import { sshArgs, describeSshHop, loginReason } from '../host-keys/host-key-failure.js';
import type { SshHop } from '../hop.js';
import type { SshLoginProgress } from './progress.js';
import type { AuthAttempt } from '../keys/login-context.js';
import { sanitizeToSingleLine } from './server-text.js';
import { sshDirectiveWorkarounds, USE_OPENSSH } from '../config/unsupported.js';

export function sshAuthRejectedError(host: string, hop: SshHop, progress: SshLoginProgress): AppError {
  const { tried, allowed, errors, acceptedKey, serverText } = progress;
  const first = errors[0];
  const reason = first === undefined || isGenericAuthFailure(first) ? '' : ` (${sanitizeToSingleLine(first.message)})`;
  const allowedText = allowed === null ? '' : `; the server allows ${allowed.map(sanitizeToSingleLine).join(', ') || 'no other methods'}`;
  const text = serverText.summary === '' ? '' : ` Server message: "${serverText.summary}"`;
  const file = tried.map((attempt) => ('file' in attempt ? attempt.file : undefined)).find((name) => name !== undefined);
  const what = isDeniedAfterKey(progress)
    ? `accepted ${String(acceptedKey)} but denied access to user ${hop.user}${reason}.${text}`
    : acceptedKey !== null
      ? `accepted ${acceptedKey} but also requires ${allowed?.map(sanitizeToSingleLine).join(' or ') ?? ''}${reason}.${text}`
      : `denied access to user ${hop.user}${reason}: ${describeAttempts(tried)}${allowedText}.${text}`;
  const todo = isDeniedAfterKey(progress)
    ? accountRemedies(hop, serverText.summary)
    : [...openSshRemedies(progress), ...remedies(hop, progress, first)];
  return new AppError('HOST_LOGIN_REFUSED', `${describeSshHop(host, hop)} ${what}`, {
    loginReason: loginReason(hop, `it ${what}`),
    where: { host, ...(file !== undefined && { file }) },
    todo: [...new Set([...sshDirectiveWorkarounds(hop, 'login'), ...todo])],
    ...(first !== undefined && { cause: first }),
  });
}

/** True if the key was accepted but the account state, an access rule or a second factor blocked the login. */
const isDeniedAfterKey = ({ acceptedKey, allowed }: SshLoginProgress): boolean => acceptedKey !== null && allowed === null;

function accountRemedies(hop: SshHop, text: string): readonly string[] {
  const account =
    text === '' ? 'The account may be locked or expired, or logins may be disabled' : 'Fix the problem that the server reports';
  return [
    `${account}. On the host, check chage -l ${hop.user}, passwd -S ${hop.user}, /etc/nologin, /run/nologin, AllowUsers and pam_access; the sshd log has the reason (journalctl -u ssh).`,
  ];
}

const isGenericAuthFailure = (error: Error): boolean => error.message.includes('All configured authentication methods failed');

function describeAttempts(tried: readonly AuthAttempt[]): string {
  if (tried.length === 0) return 'no credentials are available (no key in ~/.ssh, no ssh-agent, no password)';
  return `tried ${tried.map(describeAttempt).join('; ')}`;
}

function describeAttempt(method: AuthAttempt): string {
  switch (method.kind) {
    case 'key':
      return `key ${method.file} (${method.fingerprint})`;
    case 'key-unusable':
    case 'key-locked':
      return `key ${method.file}, which ${method.why}`;
    case 'certificate':
      return `certificate ${method.file} (skipped: not supported by the built-in SSH client)`;
    case 'agent': {
      const { offered, failure } = method.agent;
      if (failure !== undefined) return `ssh-agent at ${method.path}, which did not respond (${failure})`;
      return `ssh-agent at ${method.path} with ${offered.length === 0 ? 'no keys' : offered.join(', ')}`;
    }
    case 'password':
      return `the password ${method.from}`;
    case 'password-missing':
      return `password authentication, but $${method.variable} is not set`;
  }
}

/** Names the ways to log in that ssh may have here and the built-in client lacks. */
function openSshRemedies({ tried, allowed, acceptedKey }: SshLoginProgress): readonly string[] {
  const methods: readonly string[] = allowed ?? [];
  const missing = tried.flatMap((attempt) => (attempt.kind === 'certificate' ? [`certificates such as ${attempt.file}`] : []));
  // ssh2 leaves these out when it lists the agent's keys, so it is unknown whether there are any.
  if (acceptedKey === null && tried.some(({ kind }) => kind === 'agent')) missing.push('certificates and security keys in ssh-agent');
  if (acceptedKey !== null) missing.push('a connection that is shared after a second factor (ControlMaster)');
  if (methods.some((method) => method.startsWith('gssapi-'))) missing.push('Kerberos (GSSAPI)');
  if (methods.includes('hostbased')) missing.push('host-based authentication');
  return missing.length === 0 ? [] : [`The built-in SSH client does not support ${missing.join(', or ')}.`, USE_OPENSSH];
}

function remedies(hop: SshHop, { tried, acceptedKey }: SshLoginProgress, first: Error | undefined): readonly string[] {
  const attemptOf = (kind: AuthAttempt['kind']): AuthAttempt | undefined => tried.find((method) => method.kind === kind);
  const locked = attemptOf('key-locked');
  const missing = attemptOf('password-missing');
  const todo: string[] = [];
  if (first !== undefined && /too many authentication failures/i.test(first.message))
    todo.push(
      "Other keys used up the server's MaxAuthTries. Set ssh.identityFile to the correct key, and set IdentitiesOnly yes in ~/.ssh/config.",
    );
  if (locked?.kind === 'key-locked')
    todo.push(
      `Add the key to ssh-agent (ssh-add ${locked.file}), or set ssh.passphraseEnv to a variable that holds the correct passphrase.`,
    );
  if (missing?.kind === 'password-missing') todo.push(`Set $${missing.variable}, or fix ssh.passwordEnv.`);
  if (acceptedKey !== null && attemptOf('password') === undefined)
    todo.push('Set ssh.passwordEnv to a variable that holds the password, or run fams-ops in a terminal to be prompted for it.');
  if (acceptedKey === null && (attemptOf('key') !== undefined || attemptOf('agent') !== undefined))
    todo.push(`Add the public key to ~${hop.user}/.ssh/authorized_keys on the host: "ssh-copy-id ${sshArgs(hop)}".`);
  if (acceptedKey === null && hop.isJump)
    todo.push(
      `If the jump host needs a different user or key, set User and IdentityFile under "Host ${hop.name}" in ~/.ssh/config, as you would for ssh.`,
    );
  if (attemptOf('password') !== undefined) todo.push('Check that the user name and password are correct.');
  if (attemptOf('key-unusable') !== undefined) todo.push('Fix ssh.identityFile or the key file that it points to.');
  if (tried.length === 0)
    todo.push('Set ssh.identityFile, add a key to ssh-agent (ssh-add), or set ssh.passwordEnv to a variable that holds the password.');
  return todo;
}
