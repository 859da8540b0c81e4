import { AppError } from '../../../errors/app-error.js';
import type { ConnectionFailure } from '../socket-failure.js';
import { hostKeyError, sshArgs, describeSshHop, loginReason } from '../host-keys/host-key-failure.js';
import type { SshHop } from '../hop.js';
import { hasSshIdentification, type SshLoginError, type SshLoginProgress } from './progress.js';
import { sshAuthRejectedError } from './refusal.js';
import { sanitizeToSingleLine } from './server-text.js';
import type { ConnectTimeouts } from '../../timing.js';
import { sshDirectiveWorkarounds, USE_OPENSSH } from '../config/unsupported.js';
import { PENALTY, PENALTY_NOTICE } from './penalty.js';

export interface SshFailureContext {
  readonly host: string;
  readonly hop: SshHop;
  /** The preceding jump host, if any. */
  readonly through: SshHop | null;
  readonly home: string;
  readonly timing: ConnectTimeouts;
}

interface Diagnosis {
  readonly what: string;
  readonly todo: readonly string[];
  readonly isHostUp?: true;
}

export function hostUnreachable(context: SshFailureContext, failure: ConnectionFailure): AppError {
  if (failure.kind === 'aborted') return interruptedWhileConnecting(context.host);
  const { what, todo } = diagnoseTcp(context, failure);
  const remedies = [...sshDirectiveWorkarounds(context.hop, 'dial'), ...todo];
  return hostError(context, { what: `cannot be reached: ${what}`, todo: remedies }, what, failure);
}

function diagnoseTcp({ hop, through, timing }: SshFailureContext, { kind, message }: ConnectionFailure): Diagnosis {
  const from = through === null ? 'from this machine' : `from jump host ${through.host}`;
  const seconds = timing.connectMs / 1000;
  const { port } = hop;
  switch (kind) {
    case 'unknown-name':
      return {
        what: `could not resolve hostname ${hop.host} ${from} (${message}).`,
        todo: ['Fix the hostname in the inventory (address or ssh.host), or add it to DNS or /etc/hosts.'],
      };
    case 'slow-name':
      return {
        what: `resolving hostname ${hop.host} timed out after ${seconds} s.`,
        todo: ['Check that the name servers in /etc/resolv.conf respond, or use the IP address.'],
      };
    case 'no-route':
      return {
        what: `no route to host ${from} (${message}).`,
        todo: ['Check that the address is correct and that the host is up and reachable from this network.'],
      };
    case 'refused':
      return {
        what: `connection refused; nothing is listening on ${hop.host} port ${port}.`,
        todo: ['Start the SSH server on the host (systemctl start ssh), or fix ssh.port in the inventory.'],
      };
    case 'silent':
      return {
        what: `the connection to ${hop.host} port ${port} timed out after ${seconds} s.`,
        todo: ['Check that the host is up and that no firewall drops connections to this port.'],
      };
    case 'forbidden':
      return {
        what: `jump host ${through?.host ?? ''} does not allow TCP forwarding (${message}).`,
        todo: ["Enable forwarding in the jump host's sshd_config (AllowTcpForwarding and PermitOpen), or use another jump host."],
      };
    case 'link-lost':
      return { what: `the connection to jump host ${through?.host ?? ''} was lost (${message}).`, todo: ['Run the same command again.'] };
    case 'reset':
    case 'busy':
    case 'client-failed':
    case 'aborted':
    case 'other':
      return { what: `${message}.`, todo: [`Try connecting manually: "ssh ${sshArgs(hop)}".`] };
  }
}

/** Builds the error for a login that failed after the TCP connection was established. */
export function explainSshLoginFailure(context: SshFailureContext, { progress }: SshLoginError): AppError {
  const { host, hop, home } = context;
  const { hostKey, errors } = progress;
  const appError = errors.find((error) => error instanceof AppError);
  if (appError !== undefined) return appError;
  if (hostKey !== undefined && hostKey.verdict.kind !== 'known') return hostKeyError(host, hop, hostKey, home);
  if (hostKey !== undefined && !progress.timedOut) return sshAuthRejectedError(host, hop, progress);
  const diagnosis = diagnoseHandshake(context, progress);
  const todo = [...sshDirectiveWorkarounds(hop, 'handshake'), ...diagnosis.todo];
  return hostError(context, { ...diagnosis, todo }, `it ${diagnosis.what}`, errors[0]);
}

/** The patterns match the messages of ssh2. */
const ALGORITHM_MISMATCHES = [
  {
    pattern: /no matching key exchange/i,
    kind: 'key exchange algorithm',
    example: ', as when it allows only post-quantum ones',
    addition: 'curve25519-sha256 to KexAlgorithms',
  },
  {
    pattern: /no matching host key/i,
    kind: 'host key type',
    example: ', as when it has only a host certificate',
    addition: 'ssh-ed25519 to HostKeyAlgorithms',
  },
  { pattern: /no matching .*cipher/i, kind: 'cipher', example: '', addition: 'aes256-gcm@openssh.com to Ciphers' },
  { pattern: /no matching .*MAC/, kind: 'MAC', example: '', addition: 'hmac-sha2-256-etm@openssh.com to MACs' },
];

function diagnoseHandshake({ hop, timing }: SshFailureContext, { head, hostKey, timedOut, errors }: SshLoginProgress): Diagnosis {
  const within = `within ${timing.loginMs / 1000} s`;
  const port = String(hop.port);
  if (head.startsWith(PENALTY_NOTICE)) return PENALTY;
  if (head !== '' && !hasSshIdentification(head)) {
    const line = JSON.stringify(head.split(/\r?\n/)[0]);
    return {
      what: `responded on port ${port}, but not as an SSH server: ${line}`,
      todo: ['Fix ssh.port in the inventory, or check the sshd log on the host to see why it refuses the connection.'],
    };
  }
  if (timedOut && head === '')
    return {
      what: `accepted the connection on port ${port} but sent no SSH banner ${within}.`,
      todo: ["The host may be frozen or overloaded, or another service may be using the port. Check the host's console."],
    };
  if (timedOut && hostKey === undefined)
    return { what: `did not complete the SSH handshake ${within}.`, todo: ['Check whether the host is overloaded.'] };
  if (timedOut)
    return {
      what: `did not complete authentication ${within}.`,
      todo: ['Check whether sshd is waiting for an unresponsive name server (set UseDNS no in sshd_config) or a slow PAM module.'],
    };
  const first = sanitizeToSingleLine(errors[0]?.message ?? 'no reason given');
  const mismatch = ALGORITHM_MISMATCHES.find(({ pattern }) => pattern.test(first));
  if (mismatch !== undefined)
    return {
      what: `offers no ${mismatch.kind} that the built-in SSH client supports${mismatch.example}.`,
      todo: [USE_OPENSSH, `Or add ${mismatch.addition} in the host's sshd_config.`],
      isHostUp: true,
    };
  const todo = `Check the sshd log (journalctl -u ssh) for MaxStartups, PerSourcePenalties, hosts.deny or fail2ban. Try connecting manually: "ssh -v ${sshArgs(hop)}".`;
  return { what: `aborted the SSH handshake: ${first}`, todo: [todo] };
}

export function interruptedWhileConnecting(host: string): AppError {
  const problem = `Interrupted while connecting to ${host}. Nothing was changed on that host.`;
  return new AppError('INTERRUPTED', problem, { where: { host }, todo: ['Run the same command again.'] });
}

/** Rewrites a jump host's error so that it names `host`, the destination that could not be reached through the jump host. */
export function attributeToHost(host: string, error: AppError): AppError {
  return new AppError(error.code, `${host}: ${error.message}`, { where: { ...error.where, host }, todo: error.todo, cause: error });
}

function hostError({ host, hop }: SshFailureContext, { what, todo, isHostUp }: Diagnosis, reason: string, cause: unknown): AppError {
  const details = { where: { host }, todo: [...new Set(todo)], cause, isHostUp, loginReason: loginReason(hop, reason) };
  return new AppError('HOST_UNREACHABLE', `${describeSshHop(host, hop)} ${what}`, details);
}
