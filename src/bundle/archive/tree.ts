// In-memory model of the tree that an archive would extract to. Rejects entries that could escape it or overwrite another entry.
import {
  checkTarEntryMode,
  splitTarEntryPath,
  TarEntryError,
  tarEntryKindOf,
  MAX_TAR_ENTRIES,
  quoteTarEntryPath,
  type TarEntryHeader,
  type TarEntryKind,
} from './entry-rules.js';
import type { UnpackedFile } from '../identity.js';

interface TreeNode {
  readonly kind: TarEntryKind;
  readonly mode: number;
  /** Link target, unresolved. */
  readonly target: string;
  /** SHA-256 of a file's content, set after it is read. */
  content: string;
}

/** The Linux limit on symlinks followed while resolving one path. */
const MAX_LINKS_FOLLOWED = 40;

export class ArchiveTree {
  /** Names of the libraries with known vulnerabilities, across all jars. */
  readonly oldLibraries = new Set<string>();
  /** The first bytes of selected files, by path relative to the top-level directory. */
  readonly heads = new Map<string, Buffer>();
  unpackedBytes = 0;
  private topName: string | undefined;
  /** Keyed by path relative to the extraction directory. */
  private readonly nodes = new Map<string, TreeNode>();

  get top(): string | undefined {
    return this.topName;
  }

  /** Returns the new node, whose `content` the caller sets after reading the file; undefined for `./`. @throws TarEntryError */
  add(header: TarEntryHeader): { content: string } | undefined {
    const kind = tarEntryKindOf(header);
    const parts = splitTarEntryPath(header.path);
    const [top] = parts;
    if (top === undefined) return undefined;
    this.topName ??= top;
    if (top !== this.topName)
      throw new TarEntryError(header.path, `it is outside ${this.topName}, and a bundle must have a single top-level directory`);
    if (parts.length === 1 && kind !== 'directory') throw new TarEntryError(header.path, 'it is at the top level but is not a directory');
    checkTarEntryMode(header, kind);
    return this.insert(parts, { kind, mode: header.mode & 0o777, target: header.target, content: '' });
  }

  /** Lists files and symlinks relative to the top-level directory. Call it last, because a symlink can point to a later entry. */
  files(): readonly UnpackedFile[] {
    const files: UnpackedFile[] = [];
    for (const [fullPath, { kind, mode, target, content }] of this.nodes) {
      const path = fullPath.slice(fullPath.indexOf('/') + 1);
      if (kind === 'symbolic link') {
        this.checkSymlink(fullPath);
        // A symlink's permission bits are meaningless and depend on the archiver.
        files.push({ path, mode: 0o777, content: `-> ${target}` });
      } else if (kind === 'file') files.push({ path, mode, content });
    }
    return files;
  }

  private insert(parts: readonly string[], node: TreeNode): TreeNode {
    const path = parts.join('/');
    for (let depth = 1; depth < parts.length; depth++) {
      const parentPath = parts.slice(0, depth).join('/');
      const parent = this.nodes.get(parentPath);
      if (parent === undefined) this.nodes.set(parentPath, { kind: 'directory', mode: 0o755, target: '', content: '' });
      else if (parent.kind !== 'directory') throw new TarEntryError(path, `its parent ${parentPath} is a ${parent.kind}, not a directory`);
    }
    const existing = this.nodes.get(path);
    if (existing !== undefined && (existing.kind !== 'directory' || node.kind !== 'directory'))
      throw new TarEntryError(path, `it would overwrite an earlier ${existing.kind} with the same path`);
    if (this.nodes.size >= MAX_TAR_ENTRIES) throw new TarEntryError(path, `it exceeds the limit of ${MAX_TAR_ENTRIES} entries`);
    const inserted = node.kind === 'hard link' ? this.resolveHardLink(path, node.target) : node;
    this.nodes.set(path, inserted);
    return inserted;
  }

  /** tar resolves hard links during extraction, so the target must be an earlier file. */
  private resolveHardLink(path: string, target: string): TreeNode {
    const node = this.nodes.get(target.replace(/^(?:\.\/)+/, ''));
    if (node?.kind === 'file') return { ...node };
    throw new TarEntryError(path, `it is a hard link to ${quoteTarEntryPath(target)}, which is not an earlier file in the archive`);
  }

  /** Resolves a chain of symlinks as the kernel would, and rejects it if it leaves the top-level directory. */
  private checkSymlink(path: string): void {
    const current = path.split('/').slice(0, -1);
    const remaining = this.targetSegments(path, path);
    let links = 1;
    for (let segment = remaining.shift(); segment !== undefined; segment = remaining.shift()) {
      if (segment === '..') current.pop();
      else if (segment !== '' && segment !== '.') current.push(segment);
      const at = current.join('/');
      if (current[0] !== this.topName)
        throw new TarEntryError(path, `it is a symbolic link to ${this.quotedTarget(path)}, which is outside the top-level directory`);
      if (this.nodes.get(at)?.kind !== 'symbolic link') continue;
      if (++links > MAX_LINKS_FOLLOWED) throw new TarEntryError(path, 'it is a symbolic link that loops or has too many levels');
      current.pop();
      remaining.unshift(...this.targetSegments(at, path));
    }
  }

  private targetSegments(link: string, entryPath: string): string[] {
    const target = this.nodes.get(link)?.target ?? '';
    if (!target.startsWith('/')) return target.split('/');
    throw new TarEntryError(entryPath, `it is a symbolic link to the absolute path ${this.quotedTarget(link)}`);
  }

  private quotedTarget(link: string): string {
    return quoteTarEntryPath(this.nodes.get(link)?.target ?? '');
  }
}
