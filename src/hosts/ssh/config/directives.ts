// Parses ssh_config files into directives, using OpenSSH's quoting rules, and expands Include globs.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { AppError, errorMessageOf, hasErrorCode } from '../../../errors/app-error.js';

export interface SshDirective {
  /** The ssh_config keyword, in lowercase. */
  readonly keyword: string;
  readonly args: readonly string[];
  /** Unparsed text after the keyword, for directives that take a command. */
  readonly rest: string;
  readonly file: string;
  readonly line: number;
  /** True if the directive comes from the system-wide configuration rather than the user's. */
  readonly system: boolean;
}

interface ReadOptions {
  readonly system: boolean;
  /** Require that only the owner can write the file. OpenSSH checks this for every file except the main system-wide one. */
  readonly checkPermissions: boolean;
}

/** @throws AppError if the file is unreadable or invalid; a missing file yields no directives */
export function readSshDirectives(file: string, options: ReadOptions): readonly SshDirective[] {
  return parseSshDirectives(readConfigFile(file, options), file, options.system);
}

export function parseSshDirectives(text: string, file: string, system: boolean): readonly SshDirective[] {
  return text.split(/\r?\n/).flatMap((line, index) => parseLine(line, { file, line: index + 1, system }));
}

function parseLine(text: string, at: Pick<SshDirective, 'file' | 'line' | 'system'>): readonly SshDirective[] {
  const [, keyword = '', rest = ''] = /^\s*"?([^\s=#"]+)"?(?:\s*=\s*|\s+|$)(.*)$/s.exec(text.trimEnd()) ?? [];
  if (keyword === '') return [];
  const words = splitArguments(rest);
  if (words === null) throw sshConfigError(at.file, at.line, 'unterminated quote');
  return [{ keyword: keyword.toLowerCase(), args: words, rest, ...at }];
}

/** Like OpenSSH, rejects a file that other users can write, because ssh_config can run commands. */
function readConfigFile(file: string, { checkPermissions }: ReadOptions): string {
  try {
    const { mode, uid } = statSync(file);
    const hasTrustedOwner = uid === 0 || uid === process.getuid?.();
    if (checkPermissions && (!hasTrustedOwner || (mode & 0o022) !== 0)) {
      const actual = `mode ${(mode & 0o777).toString(8)}, owner ${uid}`;
      throw sshConfigError(file, null, `bad owner or permissions (${actual}): other users can write the file; chmod 600 it`);
    }
    return readFileSync(file, 'utf8');
  } catch (cause) {
    if (cause instanceof AppError) throw cause;
    if (hasErrorCode(cause, 'ENOENT', 'ENOTDIR')) return '';
    throw sshConfigError(file, null, errorMessageOf(cause), cause);
  }
}

/** Returns null for an unterminated quote. An argument that starts with # begins a comment. */
function splitArguments(text: string): readonly string[] | null {
  const words: string[] = [];
  let word: string | null = null;
  let quote = '';
  for (let i = 0; i < text.length; i++) {
    const char = text.charAt(i);
    const next = text.charAt(i + 1);
    if (char === '\\' && next !== '' && `'"\\${quote === '' ? ' ' : ''}`.includes(next)) {
      word = `${word ?? ''}${next}`;
      i += 1;
    } else if (quote !== '') {
      if (char === quote) quote = '';
      else word = `${word ?? ''}${char}`;
    } else if (char === '"' || char === "'") {
      quote = char;
      word ??= '';
    } else if (/\s/.test(char)) {
      if (word !== null) words.push(word);
      word = null;
    } else if (char === '#' && word === null) {
      return words;
    } else {
      word = `${word ?? ''}${char}`;
    }
  }
  if (quote !== '') return null;
  return word === null ? words : [...words, word];
}

/** Expands an Include glob. Wildcards may appear in any path segment; matches are sorted by name. */
export function expandIncludeGlob(pattern: string, base: string): readonly string[] {
  const path = isAbsolute(pattern) ? pattern : join(base, pattern);
  if (!/[*?[]/.test(path)) return [path];
  const parts = resolve(path).split('/').slice(1);
  return parts.reduce<readonly string[]>((dirs, part) => dirs.flatMap((dir) => matchingEntries(dir, part)), ['/']).filter(isFile);
}

function matchingEntries(dir: string, pattern: string): readonly string[] {
  if (!/[*?[]/.test(pattern)) return [join(dir, pattern)];
  // Shell glob syntax, including bracket expressions. The pattern comes from the user's own configuration, so a regex is safe.
  const source = pattern
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.')
    .replaceAll('[!', '[^');
  try {
    const regex = new RegExp(`^${source}$`, 's');
    return readdirSync(dir)
      .filter((name) => (pattern.startsWith('.') || !name.startsWith('.')) && regex.test(name))
      .sort()
      .map((name) => join(dir, name));
  } catch {
    return [];
  }
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

export function sshConfigError(file: string, line: number | null, reason: string, cause?: unknown): AppError {
  return new AppError('HOST_UNREACHABLE', `Cannot use the SSH configuration: ${reason}`, {
    where: { file, ...(line !== null && { line }) },
    todo: ['Fix the file, or set host, port, user and identityFile explicitly under ssh: in the inventory.'],
    ...(cause !== undefined && { cause }),
  });
}
