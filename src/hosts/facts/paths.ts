import type {
  DirFacts,
  DiskFacts,
  FileFacts,
  HostFacts,
  HostFactsRequest,
  InstalledSoftwareFacts,
  SecretFileFacts,
} from '../../model/facts.js';
import { RESERVE_FILE } from '../../model/queries/disks.js';
import { parseUserNamesByUid } from './listeners.js';
import type { ParsedScriptOutput } from './records.js';
import { dataDirIdentityPath } from './file-contents.js';
import { sha256 } from '../../util/sha256.js';

export const UNREADABLE_FILE = { kind: 'other', what: 'a file that cannot be read' } as const;

type FileContents = ReadonlyMap<string, Buffer>;

export function parseFileFacts(
  records: ParsedScriptOutput,
  { files }: HostFactsRequest,
  texts: FileContents,
): Readonly<Record<string, FileFacts>> {
  const lines = records.numbered('file');
  const statOf = parseStats(records);
  const checksums = parseChecksums(records);
  return byPath(files, (path, i): FileFacts => {
    const { kind, rest } = splitKind(lines.get(i));
    if (kind === 'absent') return { kind: 'absent' };
    if (kind === 'other') return { kind: 'other', what: rest };
    if (kind !== 'file') return records.fail(`no entry for ${path}`);
    const status = statOf(path);
    const content = texts.get(path);
    const sum = content === undefined ? checksums.get(path) : sha256(content);
    // The file was deleted or became unreadable while the script ran.
    if (status === null || sum === undefined) return UNREADABLE_FILE;
    const head = { kind: 'file' as const, mode: status.mode, sha256: sum };
    // Take the size from the content if there is any, because the file may have changed since `stat` ran.
    return content === undefined
      ? { ...head, size: status.size, text: null }
      : { ...head, size: content.length, text: content.toString('utf8') };
  });
}

export function parseSecretFileFacts(
  records: ParsedScriptOutput,
  { secrets = [] }: HostFactsRequest,
): Readonly<Record<string, SecretFileFacts>> {
  const lines = records.numbered('secret');
  const checksums = parseChecksums(records);
  const statOf = parseStats(records);
  return byPath(secrets, (path, i): SecretFileFacts => {
    const { kind } = splitKind(lines.get(i));
    const status = statOf(path);
    if (kind !== 'absent' && kind !== 'there') return records.fail(`no entry for ${path}`);
    if (kind === 'absent' || status === null) return { kind: 'absent' };
    return { kind, mode: status.mode, owner: status.owner, sha256: checksums.get(path) ?? null, bytes: status.size };
  });
}

/** Maps path to checksum. `sha256sum` prefixes a line with a backslash if it escaped backslashes in the path. */
const parseChecksums = (records: ParsedScriptOutput): ReadonlyMap<string, string> =>
  new Map(
    (records.of('sums')[0]?.block?.toString('utf8') ?? '').split('\n').flatMap((line) => {
      const [, escaped, sum = '', path = ''] = /^(\\?)([0-9a-f]{64}) [ *](.+)$/.exec(line) ?? [];
      return sum === '' ? [] : [[escaped === '' ? path : path.replaceAll('\\\\', '\\'), sum] as const];
    }),
  );

interface FileStat {
  readonly owner: string;
  readonly mode: number;
  readonly size: number;
}

/**
 * Returns a lookup into the `stat` output (per line: uid, mode, size, path), which yields null for a path that has disappeared. The last
 * line must be for "/"; otherwise the output is incomplete, a missing path proves nothing, and the lookup throws.
 */
function parseStats(records: ParsedScriptOutput): (path: string) => FileStat | null {
  const all = `\n${records.of('statuses')[0]?.block?.toString('utf8') ?? ''}`;
  const accounts = parseUserNamesByUid(records);
  return (path) => {
    const at = all.indexOf(`|${path}|\n`);
    if (at < 0) return all.endsWith('|/|\n') ? null : records.fail('the output of "stat" is incomplete');
    const [, uid = '', mode = '', size = ''] =
      /^(\d+)\|([0-7]{1,4}) (\d+)$/.exec(all.slice(all.lastIndexOf('\n', at) + 1, at)) ?? records.fail(`invalid "stat" output for ${path}`);
    return { owner: accounts.get(uid) ?? 'UNKNOWN', mode: parseInt(mode, 8), size: Number(size) };
  };
}

export function parseDirFacts(
  records: ParsedScriptOutput,
  dirs: readonly { readonly path: string }[],
  texts: FileContents,
): Readonly<Record<string, DirFacts>> {
  const lines = records.numbered('dir');
  const entries = records.blocks('entries');
  const identities = new Set(records.of('identity').map(({ text }) => records.number(text)));
  const disks = parseDisks(records, dirs.length);
  const statOf = parseStats(records);
  const readOnly = records.numbered('read-only');
  const counted = records.numbered('counted');
  const paths = dirs.map(({ path }) => path);
  return byPath(paths, (path, i): DirFacts => {
    const { kind, rest } = splitKind(lines.get(i));
    const mount = readOnly.get(i);
    const diskInfo = { disk: disks[i] ?? null, ...(mount !== undefined && { readOnlyMount: mount }) };
    if (kind === 'absent') return { kind: 'absent', ...diskInfo };
    if (kind === 'other') return { kind: 'other', what: rest, ...diskInfo };
    if (kind !== 'dir') return records.fail(`no entry for ${path}`);
    const status = statOf(path);
    // The directory was deleted while the script ran.
    if (status === null) return { kind: 'absent', ...diskInfo };
    const count = counted.get(i);
    const reserve = identities.has(i) ? statOf(`${path}/${RESERVE_FILE}`) : null;
    return {
      kind: 'dir',
      mode: status.mode,
      owner: status.owner,
      writable: rest === 'yes',
      entries: (entries.get(i)?.toString('utf8') ?? '').split('\0').slice(0, -1),
      // If the directory's fams-ops.json exists but is unreadable, return '' rather than null, which means missing.
      identity: identities.has(i) ? (texts.get(dataDirIdentityPath(path))?.toString('utf8') ?? '') : null,
      ...(count !== undefined && { counted: count === 'unreadable' ? null : records.number(count) }),
      ...(reserve !== null && { reserveKb: Math.floor(reserve.size / 1024) }),
      ...diskInfo,
    };
  });
}

/** Returns the disk of each directory, in order. The script runs one `df` for all; if that fails, it adds one `df` per directory. */
function parseDisks(records: ParsedScriptOutput, dirs: number): readonly (DiskFacts | null)[] {
  const [all, ...single] = records
    .of('disk')
    .slice(0, dirs + 1)
    .map(({ block }) => block?.toString('utf8') ?? '');
  const disks = single.length === 0 ? parseUsage(all ?? '', dirs) : single.flatMap((text) => parseUsage(text, 1));
  // Usage changes between reads, so all directories on the same mount share its first reading.
  return disks.map((disk) => disks.find((first) => first?.mount === disk?.mount) ?? null);
}

/** Parses a `df` header and one row per path, followed by one line per path with total and free inodes. */
function parseUsage(text: string, paths: number): readonly (DiskFacts | null)[] {
  const lines = text.split('\n', 2 * paths + 1);
  return Array.from({ length: paths }, (_, i) => {
    const [inodes = '', freeInodes = ''] = lines[paths + 1 + i]?.split(' ', 2) ?? [];
    const row = parseDfRow(lines[i + 1] ?? '');
    return row && { ...row, inodes: parseInodeCount(inodes), freeInodes: parseInodeCount(freeInodes) };
  });
}

/** Long enough for a `df` row whose device and mount point both have the maximum path length. */
const MAX_DF_ROW_LENGTH = 16 << 10;

/** Columns: device, size, used, available, percent, mount; the first and last may contain spaces. No regex, to rule out ReDoS. */
function parseDfRow(row: string): Pick<DiskFacts, 'sizeKb' | 'freeKb' | 'mount'> | null {
  const line = row.slice(0, MAX_DF_ROW_LENGTH);
  const words = [...line.matchAll(/\S+/g)];
  const at = words.findIndex(([word], i) => i > 3 && word.endsWith('%') && words[i + 1]?.[0].startsWith('/') === true);
  const [size, used, free] = words.slice(Math.max(0, at - 3), Math.max(0, at)).map(([word]) => word);
  if (at <= 3 || ![size, used, free].every((word) => /^\d{1,15}$/.test(word ?? ''))) return null;
  return { sizeKb: Number(size), freeKb: Number(free), mount: line.slice(words[at + 1]?.index).trimEnd() };
}

export function parseSoftwareFacts(
  records: ParsedScriptOutput,
  { bundles }: HostFactsRequest,
): Readonly<Record<string, InstalledSoftwareFacts>> {
  const lines = records.numbered('bundle');
  const dirs = bundles.map(({ dir }) => dir);
  return byPath(dirs, (dir, i): InstalledSoftwareFacts => {
    const { kind, rest } = splitKind(lines.get(i));
    if (kind === 'absent' || kind === 'foreign') return { kind };
    if (kind !== 'ours') return records.fail(`no entry for the bundle in ${dir}`);
    const [digest = '', intact] = rest.split(' ');
    if (intact === 'unlisted') return { kind, digest, intact: true, isUnlisted: true };
    return { kind, digest, intact: intact === 'yes', ...(intact === 'inactive' && { inactive: true }) };
  });
}

export function parsePreviousSoftware(records: ParsedScriptOutput, { bundles }: HostFactsRequest): Pick<HostFacts, 'previousSoftware'> {
  const previousSoftware = records.of('previous').map(({ text, block }) => {
    const [dir = '', real = ''] = (block?.toString('utf8') ?? '').split('\0');
    return { dir, real, record: bundles[records.number(text)]?.record ?? records.fail(`no bundle ${text} was requested`) };
  });
  return previousSoftware.length === 0 ? {} : { previousSoftware };
}

/** Some file systems do not report inode counts. */
const parseInodeCount = (word: string): number => (/^\d+$/.test(word) ? Number(word) : 0);

function splitKind(text = ''): { readonly kind: string; readonly rest: string } {
  const at = text.indexOf(' ');
  return at < 0 ? { kind: text, rest: '' } : { kind: text.slice(0, at), rest: text.slice(at + 1) };
}

const byPath = <T>(paths: readonly string[], of: (path: string, i: number) => T): Readonly<Record<string, T>> =>
  Object.fromEntries(paths.map((path, i) => [path, of(path, i)]));
