// Pure: turns the log of a failed ssh into an error with the same code as for the built-in client.
import { AppError } from '../../errors/app-error.js';
import type { ErrorCode } from '../../errors/codes.js';
import { quoteShellArg } from '../../errors/shell-quote.js';
import { formatSshHopAddress } from '../ssh/hop.js';
import { changedHostKeyRemedies, REVOKED_HOST_KEY_REMEDY, UNKNOWN_HOST_KEY_REMEDIES } from '../ssh/host-keys/host-key-failure.js';
import { PENALTY, PENALTY_NOTICE } from '../ssh/login/penalty.js';
import { sanitizeToSingleLine } from '../ssh/login/server-text.js';
import { supportsPrompts, type OpenSshHop } from './hop.js';
import { knownHostsNameOf, refusedHostKeyOf, type RefusedHostKey } from './host-key.js';
import type { LoginFailure, LoginOptions } from './login.js';
import { sshOptions } from './options.js';
import { quoteSsh } from './output.js';

interface Diagnosis {
  readonly code: ErrorCode;
  readonly what: string;
  readonly todo: readonly string[];
  readonly isHostUp?: true;
}

const CERTIFICATE_REMEDY = 'Check that your SSH certificate has not expired and names this user (ssh-keygen -L -f FILE).';

type FailureContext = Pick<LoginOptions, 'secrets' | 'questions' | 'jump'>;

/** Whether the server dropped the connection before its identification, as it does at MaxStartups or during a restart. */
export const isDroppedEarly = ({ log }: Pick<LoginFailure, 'log'>): boolean =>
  log.some((line) => /^(kex_exchange_identification|banner exchange|ssh): .*(Connection (closed|reset)|Broken pipe)/.test(line)) ||
  // If the reset comes before ssh has sent its own identification, it names no step.
  (log.some((line) => /^Connection (closed|reset) by /.test(line)) && !log.some((line) => line.includes('Remote protocol version')));

export function openSshLoginError(host: string, hop: OpenSshHop, failure: LoginFailure, context: FailureContext): AppError {
  const key = refusedHostKeyOf(failure.log);
  const { code, what, ...details } = key === null ? diagnose(hop, failure, context) : diagnoseHostKey(hop, key, failure);
  const address = formatSshHopAddress(hop);
  if (hop.isJump) return new AppError(code, `the jump host ${address} ${what}`, { where: { ...key?.entry }, ...details });
  return new AppError(code, `${host} (${address}) ${what}`, { where: { host, ...key?.entry }, ...details, loginReason: `it ${what}` });
}

function diagnoseHostKey(hop: OpenSshHop, { kind, type, fingerprint, entry }: RefusedHostKey, { log }: LoginFailure): Diagnosis {
  const key = `${type} ${fingerprint}. ssh: "${quoteSsh(log.filter((line) => /^(Host key|No \S+ host key|Certificate invalid)/.test(line)))}"`;
  switch (kind) {
    case 'unknown':
      return { code: 'HOST_KEY_UNKNOWN', what: `presented a host key that is not in known_hosts: ${key}`, todo: UNKNOWN_HOST_KEY_REMEDIES };
    case 'revoked':
      return { code: 'HOST_KEY_CHANGED', what: `presented a revoked host key: ${key}`, todo: [REVOKED_HOST_KEY_REMEDY] };
    case 'changed':
      return {
        code: 'HOST_KEY_CHANGED',
        what: `presented a host key that does not match known_hosts: ${key}`,
        todo: changedHostKeyRemedies(knownHostsNameOf(hop), entry === null ? null : quoteShellArg(entry.file)),
      };
  }
}

function diagnose(hop: OpenSshHop, { log, unanswered, timedOutMs }: LoginFailure, context: FailureContext): Diagnosis {
  const printed = quoteSsh(log);
  const quote = printed === '' ? '' : ` ssh: "${printed}"`;
  const jumps = (hop.config.get('proxyjump') ?? []).flatMap((jump) => ['-J', jump]);
  const command = ['ssh', '-v', ...jumps, ...sshOptions(...hop.options), ...hop.destination.filter((arg) => arg !== '--')];
  const byHand = `Find the cause with "${command.map(quoteShellArg).join(' ')}".`;
  const unreachable = (what: string): Diagnosis => ({ code: 'HOST_UNREACHABLE', what, todo: [byHand] });
  if (timedOutMs !== null) return unreachable(`did not complete the login within ${timedOutMs / 1000} s.${quote}`);
  if (unanswered !== null || log.some((line) => line.includes('SSH2_MSG_SERVICE_ACCEPT received'))) {
    const prompt = unanswered === null ? '' : ` There was no valid answer to "${sanitizeToSingleLine(unanswered)}".`;
    const hasCertificate = log.some((line) => /^debug1: Offering public key: .*-CERT /.test(line));
    const todo = [...(hasCertificate ? [CERTIFICATE_REMEDY] : []), ...credentialRemedies(hop, context), byHand];
    return { code: 'HOST_LOGIN_REFUSED', what: `denied access to user ${hop.user}.${prompt}${quote}`, todo };
  }
  if (log.some((line) => line.includes(PENALTY_NOTICE))) return { code: 'HOST_UNREACHABLE', ...PENALTY };
  const fromJump = context.jump?.forwardLog?.stdioFailureOf(hop.host, hop.port);
  return unreachable(
    fromJump === undefined
      ? `did not accept a connection.${quote}`
      : `did not accept a connection from the jump host: ${fromJump.message}.`,
  );
}

function credentialRemedies(hop: OpenSshHop, { secrets, questions }: FailureContext): readonly string[] {
  const variables = [hop.passwordEnv, hop.passphraseEnv].filter((name) => name !== null);
  const remedies = variables.map((name) => (secrets[name] === undefined ? `Set $${name}.` : `Check the value of $${name}.`));
  if (questions.interactive && supportsPrompts(hop)) return remedies;
  const limit = supportsPrompts(hop) ? 'Without a terminal, ssh cannot prompt' : 'Prompts need OpenSSH 8.5 or later on this machine';
  return [
    ...remedies,
    `${limit}. If the login needs a passphrase, a password or a second factor, use ssh-agent, or first open a connection with ControlMaster and ControlPath set in ~/.ssh/config.`,
  ];
}
