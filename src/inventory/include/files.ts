// Follows `include` from the top file, on disk or in a git commit.
import { dirname } from 'node:path';
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import { isObject } from '../../util/json.js';
import { resolveLocalPath } from '../build/local-path.js';
import { validatePlainText } from '../schema/fields.js';
import type { KeyPath } from '../text/path.js';
import { MAX_INVENTORY_BYTES, YamlSource } from '../text/source.js';
import { isPattern, type FilePattern, type FileSelection } from '../../util/file-pattern.js';

const MAX_FILES = 1000;

export interface InventoryFile {
  readonly path: string;
  readonly yaml: YamlSource;
  /** Directly or through other files. */
  readonly included: Set<InventoryFile>;
  /** Those that have selected it. */
  readonly patterns: Set<FilePattern>;
}

/** A problem between files, at a key of one of them. */
export interface IncludeFault {
  readonly file: InventoryFile;
  readonly path: KeyPath;
  readonly message: string;
  readonly hint: string;
}

export interface InventoryFiles {
  readonly top: InventoryFile;
  /** Each once, and after those that it includes. */
  readonly included: readonly InventoryFile[];
  /** Also has what was not found. */
  readonly selection: FileSelection;
  readonly faults: readonly IncludeFault[];
}

export interface IncludeReader {
  /** `id` is the same for all paths of one file. @throws Error with the reason, or AppError for a problem in the file */
  read(path: string): Promise<{ readonly id: string; readonly text: string }>;
  /** The paths of the matching files, in any order. */
  list(pattern: FilePattern): Promise<readonly string[]>;
}

export interface IncludeOptions {
  readonly reader: IncludeReader;
  readonly home: string;
  /** For a caller that reads many versions of the same files. */
  readonly cache?: Map<string, YamlSource>;
}

const fileOf = (path: string, yaml: YamlSource): InventoryFile => ({ path, yaml, included: new Set(), patterns: new Set() });

/** For a text that has no `include`. */
export const singleFile = (text: string, path: string): InventoryFiles => ({
  top: fileOf(path, new YamlSource(text)),
  included: [],
  selection: { files: [], patterns: [] },
  faults: [],
});

export async function followIncludes(text: string, path: string, id: string, options: IncludeOptions): Promise<InventoryFiles> {
  const walk = new IncludeWalk(options);
  const top = await walk.visit(path, id, text);
  const { order, files, patterns, faults, nearMisses } = walk;
  const missed = [...nearMisses].flatMap(([file, found]) => (files.has(file) ? [] : [found]));
  return { top, included: order.slice(0, -1), selection: { files: [...files], patterns }, faults: [...faults, ...missed] };
}

type EntryFaults = readonly Pick<IncludeFault, 'message' | 'hint'>[];

const fault = (message: string, hint: string): EntryFaults => [{ message, hint }];

class IncludeWalk {
  readonly order: InventoryFile[] = [];
  readonly files = new Set<string>();
  readonly patterns: FilePattern[] = [];
  readonly faults: IncludeFault[] = [];
  /** The files that a pattern would match with the other extension of YAML. Leaving one out would silently remove all that it declares. */
  readonly nearMisses = new Map<string, IncludeFault>();
  private readonly byId = new Map<string, InventoryFile>();
  private readonly ancestors: InventoryFile[] = [];
  private readonly options: IncludeOptions;
  private bytes = 0;
  private isTooLarge = false;

  constructor(options: IncludeOptions) {
    this.options = options;
  }

  async visit(path: string, id: string, text: string): Promise<InventoryFile> {
    const yaml = this.options.cache?.get(text) ?? new YamlSource(text);
    this.options.cache?.set(text, yaml);
    const file = fileOf(path, yaml);
    this.byId.set(id, file);
    this.bytes += Buffer.byteLength(text);
    this.ancestors.push(file);
    for (const [at, entry] of entriesOf(yaml.value))
      for (const found of await this.follow(entry, file, at)) this.faults.push({ file, path: at, ...found });
    this.ancestors.pop();
    this.order.push(file);
    return file;
  }

  private async follow(entry: unknown, from: InventoryFile, at: KeyPath): Promise<EntryFaults> {
    if (typeof entry !== 'string' || entry === '' || validatePlainText(entry) !== undefined)
      return fault('must be a path or a pattern', "Use a list such as [base.yaml, 'teams/*.yaml'].");
    if (/^\w+:\/\//.test(entry)) return fault('is a URL', 'Keep the file beside the inventory, and use its path.');
    const written = entry.replaceAll('\\', '/');
    const resolved = (path: string): string => resolveLocalPath(path, from.path, this.options.home);
    if (!isPattern(written)) return this.include(resolved(written), from, null);
    const segments = written.split('/');
    const literal = segments.splice(0, segments.findIndex(isPattern));
    const pattern = { directory: dirname(resolved([...literal, '_'].join('/'))), glob: segments.join('/') };
    this.patterns.push(pattern);
    const matches = await this.options.reader.list(pattern).catch(errorMessageOf);
    if (typeof matches === 'string') return fault(`cannot be searched for: ${matches}`, 'Fix that, or narrow the pattern.');
    if (matches.length === 0)
      return fault(`matches no file in ${pattern.directory}`, 'Correct or remove the pattern. It is relative to the file that has it.');
    const glob = pattern.glob.replace(/\.ya?ml$/, (own) => (own === '.yml' ? '.yaml' : '.yml'));
    const hint = 'Rename that file, or add it to include. If it is no part of the inventory, move it elsewhere.';
    for (const path of glob === pattern.glob ? [] : await this.options.reader.list({ ...pattern, glob }).catch(() => []))
      if (!this.byId.has(path))
        this.nearMisses.set(path, { file: from, path: at, message: `leaves out ${path} only for its extension`, hint });
    const faults = [];
    for (const path of matches.toSorted()) faults.push(...(await this.include(path, from, pattern)));
    return faults;
  }

  private async include(path: string, from: InventoryFile, pattern: FilePattern | null): Promise<EntryFaults> {
    if (this.isTooLarge) return [];
    this.files.add(path);
    const read = await this.options.reader.read(path).catch((error: unknown) => {
      if (error instanceof AppError) throw error;
      return errorMessageOf(error);
    });
    if (typeof read === 'string') return fault(`cannot read ${path}: ${read}`, 'A path is relative to the file that has it.');
    const known = this.byId.get(read.id);
    if (known !== undefined && this.ancestors.includes(known)) {
      const cycle = [...this.ancestors.slice(this.ancestors.indexOf(known)), known].map((one) => one.path);
      return fault(`forms a cycle: ${cycle.join(' -> ')}`, 'A file cannot include itself, directly or through others.');
    }
    this.isTooLarge = !known && (this.byId.size >= MAX_FILES || this.bytes + Buffer.byteLength(read.text) > MAX_INVENTORY_BYTES);
    if (this.isTooLarge)
      return fault(`with ${path}, the inventory exceeds ${MAX_FILES} files or 1 MiB`, 'Check that it selects only inventory files.');
    const file = known ?? (await this.visit(path, read.id, read.text));
    for (const one of [file, ...file.included]) from.included.add(one);
    if (pattern !== null) file.patterns.add(pattern);
    return [];
  }
}

function entriesOf(value: unknown): readonly (readonly [KeyPath, unknown])[] {
  const entries = isObject(value) ? value['include'] : undefined;
  if (entries === undefined) return [];
  return Array.isArray(entries) ? entries.map((entry: unknown, i) => [['include', i], entry]) : [[['include'], entries]];
}
