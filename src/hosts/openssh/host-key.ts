// Host keys that ssh has refused, and the replacement of a known key for `replace`.
import { execa } from 'execa';
import { AppError } from '../../errors/app-error.js';
import type { Prompter } from '../../model/prompter.js';
import { formatSshHopAddress, knownHostsAddress } from '../ssh/hop.js';
import { formatKnownHostsName } from '../ssh/host-keys/known-hosts.js';
import type { OpenSshHop } from './hop.js';

export interface RefusedHostKey {
  readonly kind: 'unknown' | 'changed' | 'revoked';
  readonly type: string;
  readonly fingerprint: string;
  /** The known_hosts entry that it conflicts with. */
  readonly entry: { readonly file: string; readonly line: number } | null;
}

const KEYGEN_MS = 10_000;

export function refusedHostKeyOf(log: readonly string[]): RefusedHostKey | null {
  const text = log.join('\n');
  const [, type, fingerprint] = /^debug1: Server host (?:key|certificate): (\S+) ([^\s,]+)/m.exec(text) ?? [];
  // After the key exchange, the same words could come from the server's banner.
  if (type === undefined || fingerprint === undefined || text.includes('SSH2_MSG_NEWKEYS received')) return null;
  if (!text.includes('Host key verification failed')) return null;
  const [, file, line] = /^Offending \S+ key in (.+):(\d+)$/m.exec(text) ?? [];
  if (file !== undefined) return { kind: 'changed', type, fingerprint, entry: { file, line: Number(line) } };
  return { kind: /REVOKED HOST KEY|revoked by file/.test(text) ? 'revoked' : 'unknown', type, fingerprint, entry: null };
}

export function knownHostsNameOf(hop: OpenSshHop): string {
  const { host, port } = knownHostsAddress({ ...hop, hostKeyAlias: hop.config.get('hostkeyalias')?.[0] ?? null });
  return formatKnownHostsName(host, port);
}

/** Removes the old key of a replaced host if the user accepts the new one. @returns whether it did */
export async function removeReplacedHostKey(
  hop: OpenSshHop,
  { type, fingerprint, entry }: RefusedHostKey,
  { questions, env }: { readonly questions: Prompter; readonly env: NodeJS.ProcessEnv },
): Promise<boolean> {
  const globalFiles = hop.config.get('globalknownhostsfile')?.[0]?.split(' ') ?? [];
  if (!hop.mayReplaceHostKey || entry === null || globalFiles.includes(entry.file)) return false;
  const question = `${formatSshHopAddress(hop)} has a new host key: ${type} ${fingerprint}\nType yes to trust it and replace the old key in ${entry.file}`;
  if (!hop.acceptsNewHostKey && !['yes', fingerprint].includes((await questions.text(question))?.trim() ?? '')) return false;
  const args = ['-R', knownHostsNameOf(hop), '-f', entry.file];
  const { failed, stderr } = await execa('ssh-keygen', args, { env, extendEnv: false, stdin: 'ignore', timeout: KEYGEN_MS, reject: false });
  if (!failed) return true;
  throw new AppError('HOST_KEY_CHANGED', `ssh-keygen could not remove the old host key: ${stderr}`, {
    where: entry,
    todo: ['Delete that line, then run the same command again.'],
  });
}
