// Host key verification: checks a server's key against known_hosts and decides whether to accept an unknown key.
import { statSync } from 'node:fs';
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { AppError, errorMessageOf, hasErrorCode } from '../../../errors/app-error.js';
import { writeFileAtomically } from '../../../util/atomic-write.js';
import type { Prompter } from '../../../model/prompter.js';
import { formatSshHopAddress, knownHostsAddress, type SshHop } from '../hop.js';
import {
  sshKeyFingerprint,
  checkHostKey,
  sshKeyType,
  knownHostsLine,
  knownHostKeyTypes,
  parseKnownHosts,
  type HostKeyVerdict,
  type KnownHostsEntry,
} from './known-hosts.js';

export class HostKeyVerifier {
  private readonly questions: Prompter;
  private readonly acceptNew: boolean;
  /** Serializes verification, so that if two hosts share an unknown key, the second finds it already in known_hosts. */
  private queue: Promise<unknown> = Promise.resolve();

  /** @param acceptNew add unknown host keys without prompting, regardless of the inventory */
  constructor(questions: Prompter, acceptNew: boolean) {
    this.questions = questions;
    this.acceptNew = acceptNew;
  }

  async knownKeyTypes(hop: SshHop): Promise<readonly string[]> {
    const { host, port } = knownHostsAddress(hop);
    return knownHostKeyTypes(await readKnownHosts(hop), host, port);
  }

  /** Checks a host key against known_hosts. The verdict is also `known` for a key that was just accepted and added. */
  verify(hop: SshHop, blob: Buffer): Promise<HostKeyVerdict> {
    const verdict = this.queue.then(() => this.verifyNow(hop, blob));
    this.queue = verdict.catch(() => undefined);
    return verdict;
  }

  private async verifyNow(hop: SshHop, blob: Buffer): Promise<HostKeyVerdict> {
    const { host, port } = knownHostsAddress(hop);
    const verdict = checkHostKey(await readKnownHosts(hop), host, port, blob);
    const replacesKey =
      verdict.kind === 'changed' && hop.mayReplaceHostKey === true && verdict.lines.every(({ file }) => hop.knownHostsFiles.includes(file));
    if (verdict.kind !== 'unknown' && !replacesKey) return verdict;
    if (!this.acceptNew && hop.knownHosts !== 'accept-new' && !(await this.confirmKey(hop, blob))) return verdict;
    if (replacesKey) await removeEntries(verdict.lines);
    const [file] = hop.knownHostsFiles;
    if (file !== undefined) await append(file, knownHostsLine(host, port, blob));
    return { ...verdict, kind: 'known' };
  }

  /** Requires typing `yes` in full, so that --yes cannot accept a host key that nobody has verified. */
  private async confirmKey(hop: SshHop, blob: Buffer): Promise<boolean> {
    if (!this.questions.interactive) return false;
    const keyFingerprint = sshKeyFingerprint(blob);
    let question = [
      `The host key of ${formatSshHopAddress(hop)} is not in known_hosts: ${sshKeyType(blob)} ${keyFingerprint}`,
      `Type yes to trust this key ${hop.knownHostsFiles[0] === undefined ? 'without saving it' : `and add it to ${hop.knownHostsFiles[0]}`}`,
    ].join('\n');
    for (;;) {
      const answer = firstWord((await this.questions.text(question)) ?? '');
      if (['', 'no'].includes(answer.toLowerCase())) return false;
      if (answer.toLowerCase() === 'yes' || answer === keyFingerprint) return true;
      question = "Please type 'yes', 'no' or the fingerprint";
    }
  }
}

/** Like ssh, ignores everything after the first word of the answer. */
const firstWord = (answer: string): string => answer.trim().split(/\s/)[0] ?? '';

async function readKnownHosts({ knownHostsFiles, globalKnownHostsFiles }: SshHop): Promise<readonly KnownHostsEntry[]> {
  return (await Promise.all([...knownHostsFiles, ...globalKnownHostsFiles].map(readCached))).flat();
}

const cache = new Map<string, { readonly version: string; readonly keys: readonly KnownHostsEntry[] }>();

/** Cached, because many hosts share the same few files. Reloads a file after fams-ops or ssh has changed it. */
async function readCached(file: string): Promise<readonly KnownHostsEntry[]> {
  const version = fileVersion(file);
  const cached = cache.get(file);
  if (cached?.version === version) return cached.keys;
  const keys = parseKnownHosts(await readOrEmpty(file), file);
  if (version !== null) cache.set(file, { version, keys });
  return keys;
}

/** Returns a value that changes whenever the file does, or null if stat fails. */
function fileVersion(file: string): string | null {
  try {
    const stat = statSync(file, { bigint: true, throwIfNoEntry: false });
    return stat === undefined ? 'absent' : [stat.dev, stat.ino, stat.size, stat.mtimeNs, stat.ctimeNs].join(' ');
  } catch {
    // Ignore the stat error: reading the file will report it.
    return null;
  }
}

async function readOrEmpty(file: string): Promise<string> {
  try {
    return await readFile(file, 'utf8');
  } catch (error) {
    if (hasErrorCode(error, 'ENOENT', 'ENOTDIR')) return '';
    throw knownHostsError(file, 'read', error);
  }
}

/** Removes the entries from their files and keeps a `.old` backup of each file, as ssh-keygen -R does. */
async function removeEntries(keys: readonly KnownHostsEntry[]): Promise<void> {
  for (const file of new Set(keys.map((key) => key.file))) {
    const removedLines = new Set(keys.filter((key) => key.file === file).map(({ line }) => line));
    const text = await readOrEmpty(file);
    const remaining = text.split('\n').filter((_, i) => !removedLines.has(i + 1));
    try {
      await writeFile(`${file}.old`, text, { mode: 0o600 });
      await writeFileAtomically(file, remaining.join('\n'), 0o600);
    } catch (error) {
      throw knownHostsError(file, 'written', error);
    }
  }
}

/** Appends in a single write, so that lines from concurrent runs do not interleave. */
async function append(file: string, line: string): Promise<void> {
  try {
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    const before = await readOrEmpty(file);
    await appendFile(file, `${before === '' || before.endsWith('\n') ? '' : '\n'}${line}\n`, { mode: 0o600 });
  } catch (error) {
    throw knownHostsError(file, 'written', error);
  }
}

function knownHostsError(file: string, how: string, cause: unknown): AppError {
  if (cause instanceof AppError) return cause;
  return new AppError('HOST_KEY_UNKNOWN', `The known_hosts file cannot be ${how}: ${errorMessageOf(cause)}`, {
    where: { file },
    todo: ['Fix the permissions of the file and its directory, or set ssh.knownHostsFile to another file.'],
    cause,
  });
}
