// Yields authentication methods lazily, in this order: identity files (signed by ssh-agent if it holds the private key), the agent's other
// keys, identity files that need a passphrase prompt, passwords.
import type { AnyAuthMethod, ParsedKey } from 'ssh2';
import { abbreviateHomeDir } from '../../paths.js';
import { findCertificateFiles, identityFiles, loadSshIdentity, untriedSshAgentKeys } from './identities.js';
import { serverAllowsAuthMethod, type SshLoginContext } from './login-context.js';
import { passwordAuthMethods } from './password-auth.js';
import type { PrivateKeyLoadResult } from './private-keys.js';
import { watchSshKeyAcceptance, SshAgentClient } from './agent-client.js';

const PASSPHRASE_PROMPTS = 3;

export async function* sshAuthMethods(context: SshLoginContext): AsyncGenerator<AnyAuthMethod> {
  const { hop, credentials, tried } = context;
  const agent = agentOf(context);
  const locked: string[] = [];
  const offered: Buffer[] = [];
  for (const file of identityFiles(hop, credentials.home)) {
    const open = (path: string): Promise<PrivateKeyLoadResult> => openWithoutPrompt(context, path);
    const { opened, agentKey } = await loadSshIdentity(file, credentials.keys, agent?.agent ?? null, open);
    if (opened.kind === 'open') offered.push(opened.key.getPublicSSH());
    if (agentKey !== null && agent !== null) {
      offered.push(agentKey.getPublicSSH());
      yield* offerAgentKeys(context, agent, [agentKey]);
    } else if (opened.kind === 'locked') locked.push(file);
    else yield* offerKey(context, file, opened);
  }
  if (agent !== null && serverAllowsAuthMethod(context, 'publickey'))
    yield* offerAgentKeys(context, agent, await untriedSshAgentKeys(hop, agent.agent, offered));
  // Send "none" to get the server's method list, which ssh2 hides after agent authentication. This avoids prompting for a secret that the
  // server would not accept.
  if (context.allowed() === null) yield { type: 'none', username: hop.user };
  for (const file of locked)
    if (serverAllowsAuthMethod(context, 'publickey')) yield* offerKey(context, file, await openWithPrompt(context, file));
  for (const file of await findCertificateFiles(hop, credentials.home))
    tried.push({ kind: 'certificate', file: abbreviateHomeDir(file, credentials.home) });
  yield* passwordAuthMethods(context);
}

interface NamedAgent {
  readonly path: string;
  readonly agent: SshAgentClient;
}

function agentOf({ hop, credentials }: SshLoginContext): NamedAgent | null {
  const path = hop.agent ?? credentials.env['SSH_AUTH_SOCK'];
  if (path === undefined || path === '' || path === 'none') return null;
  return { path: abbreviateHomeDir(path, credentials.home), agent: new SshAgentClient(path) };
}

async function openWithoutPrompt({ hop, credentials: { keys, secrets } }: SshLoginContext, file: string): Promise<PrivateKeyLoadResult> {
  const opened = await keys.open(file);
  if (opened.kind !== 'locked' || hop.passphraseEnv === null) return opened;
  const passphrase = secrets[hop.passphraseEnv];
  return passphrase === undefined ? opened : keys.unlock(file, `$${hop.passphraseEnv}`, () => Promise.resolve(passphrase));
}

async function openWithPrompt(
  { credentials: { keys, questions, home }, withoutTimeout }: SshLoginContext,
  file: string,
): Promise<PrivateKeyLoadResult> {
  if (!questions.interactive) return { kind: 'locked' };
  for (let attempt = 1; ; attempt += 1) {
    const question = `${attempt === 1 ? '' : 'Bad passphrase, try again. '}Enter passphrase for ${abbreviateHomeDir(file, home)}`;
    const opened = await withoutTimeout(() => keys.unlock(file, `question ${attempt}`, () => questions.secret(question)));
    if (opened.kind !== 'wrong-passphrase' || attempt === PASSPHRASE_PROMPTS) return opened;
  }
}

function* offerKey(context: SshLoginContext, path: string, opened: PrivateKeyLoadResult): Generator<AnyAuthMethod> {
  const { hop, credentials, tried, onKeyAccepted } = context;
  const file = abbreviateHomeDir(path, credentials.home);
  const variable = hop.passphraseEnv;
  switch (opened.kind) {
    case 'open':
      if (!serverAllowsAuthMethod(context, 'publickey')) return;
      tried.push({ kind: 'key', file, fingerprint: opened.fingerprint });
      yield { type: 'publickey', username: hop.user, key: watchSshKeyAcceptance(opened.key, () => onKeyAccepted(`key ${file}`)) };
      return;
    case 'public':
      tried.push({ kind: 'key-unusable', file, why: 'contains only a public key, and ssh-agent does not have the private key' });
      return;
    case 'locked': {
      const unset = variable === null ? 'fams-ops cannot prompt for it' : `$${variable} is not set and fams-ops cannot prompt for it`;
      tried.push({ kind: 'key-locked', file, why: `needs a passphrase; ${unset}` });
      return;
    }
    case 'wrong-passphrase': {
      const from = variable !== null && credentials.secrets[variable] !== undefined ? `in $${variable}` : 'you entered';
      tried.push({ kind: 'key-locked', file, why: `could not be decrypted with the passphrase ${from}` });
      return;
    }
    case 'absent':
      // Do not report missing default identity files; most of them never exist.
      if (hop.identityFiles !== null) tried.push({ kind: 'key-unusable', file, why: 'does not exist' });
      return;
    case 'unusable':
      tried.push({ kind: 'key-unusable', file, why: `cannot be used: ${opened.why}` });
  }
}

function* offerAgentKeys(context: SshLoginContext, { path, agent }: NamedAgent, keys: readonly ParsedKey[]): Generator<AnyAuthMethod> {
  const { hop, tried, onKeyAccepted } = context;
  if (keys.length === 0 && hop.identitiesOnly && agent.failure === undefined) return;
  if (!tried.some((attempt) => attempt.kind === 'agent')) tried.push({ kind: 'agent', path, agent });
  if (keys.length === 0) return;
  yield { type: 'agent', username: hop.user, agent: agent.offer(keys, (keyFingerprint) => onKeyAccepted(`agent key ${keyFingerprint}`)) };
}
