// Merges the files of an inventory into one value, and keeps the origin of each part.
import { dirname, isAbsolute, join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { FEATURES } from '../../registry/inventory.js';
import { groupBy } from '../../util/collections.js';
import { isObject } from '../../util/json.js';
import { quoteForMessage } from '../schema/fields.js';
import { valueAtKeyPath } from '../text/path.js';
import type { IncludeFault, InventoryFile, InventoryFiles } from './files.js';
import { CORE_MERGE_KEYS, type NamedList } from './keys.js';
import { InventorySource, placeOf, type Origin } from './source.js';

const MERGE_KEYS = [CORE_MERGE_KEYS, ...FEATURES.flatMap(({ mergeKeys }) => mergeKeys ?? [])];
const NAMED_LISTS = new Map(MERGE_KEYS.flatMap(({ namedLists }) => Object.entries(namedLists)));
export const LOCAL_PATHS = new Map(MERGE_KEYS.flatMap(({ localPaths }) => Object.entries(localPaths)));

/** The values that the files have for one key. The last one wins. */
type Candidates = readonly Origin[];

export function mergeFiles(files: InventoryFiles): InventorySource {
  const { top, included, faults } = files;
  const all = [...included.filter(({ yaml }) => !yaml.isEmpty), top];
  const unmerged = { file: top, path: [], value: undefined };
  // Without one of its files, the inventory would only have false problems.
  if (faults.length > 0 || all.some(({ yaml }) => yaml.value === undefined)) return new InventorySource(files, unmerged, []);
  const roots = all.map((file): Origin => ({ file, path: [], value: ownValueOf(file, top) }));
  const merger = new Merger();
  const root = roots.find(({ value }) => !isObject(value)) ?? merger.merge(roots, '');
  return new InventorySource(files, root, [...merger.faults, ...inheritedFromOtherCluster(root, included)]);
}

/** Without `include`, and with paths that are relative to the top file. */
function ownValueOf({ yaml: { value }, path }: InventoryFile, top: InventoryFile): unknown {
  if (!isObject(value)) return value;
  const own = Object.fromEntries(Object.entries(value).filter(([key]) => key !== 'include'));
  const directory = relative(dirname(top.path), dirname(path));
  if (directory === '') return own;
  const copy = structuredClone(own);
  for (const [key, isPath] of LOCAL_PATHS)
    replaceTexts(copy, key.split('.'), (text) =>
      isPath(text) && !isAbsolute(text) && !/^~\/|^\s*$/.test(text) ? join(directory, text) : text,
    );
  return copy;
}

function replaceTexts(parent: unknown, [first, ...rest]: readonly string[], replace: (text: string) => string): void {
  if (typeof parent !== 'object' || parent === null || first === undefined) return;
  for (const key of first === '*' ? Object.keys(parent) : [first]) {
    const value: unknown = Reflect.get(parent, key);
    if (rest.length === 0 && typeof value === 'string') Reflect.set(parent, key, replace(value));
    else replaceTexts(value, rest, replace);
  }
}

const childrenOf = ({ file, path, value }: Origin): Candidates => {
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(isObject(value) ? value : {});
  return entries.map(([key, child]: readonly [PropertyKey, unknown]) => ({ file, path: [...path, key], value: child }));
};

const overrides = (winner: Origin, other: Origin): boolean => winner.file.included.has(other.file);

class Merger {
  readonly faults: IncludeFault[] = [];

  merge(candidates: Candidates, key: string): Origin {
    const winner = candidates.at(-1);
    if (winner === undefined) throw new Error(`no file has ${key}`);
    if (candidates.length === 1) return winner;
    const list = NAMED_LISTS.get(key);
    // Whatever is not a list wins, so that the schema rejects it. Otherwise its entries would silently be missing.
    if (list !== undefined) return candidates.find(({ value }) => !Array.isArray(value)) ?? this.mergeList(candidates, winner, key, list);
    // A key whose lines are all commented out is null, and must not hide an earlier file's mapping.
    const isReplacement = ({ value }: Origin): boolean => value !== null && !isObject(value);
    const start = isObject(winner.value) ? candidates.findLastIndex(isReplacement) + 1 : candidates.length - 1;
    const [replaced, kept] = [candidates.slice(0, start), candidates.slice(start)];
    for (const other of replaced) this.checkReplacement(other, kept[0] ?? winner);
    if (kept.length === 1) return winner;
    const byKey = groupBy(kept.flatMap(childrenOf), ({ path }) => String(path.at(-1)));
    const children = new Map([...byKey].map(([name, inner]) => [name, this.merge(inner, key === '' ? name : `${key}.${name}`)]));
    const value = Object.fromEntries([...children].map(([name, child]) => [name, child.value]));
    return { ...winner, children, value, mergedFrom: kept.map(({ file }) => file) };
  }

  private checkReplacement(replaced: Origin, winner: Origin): void {
    const isOfSamePattern = [...winner.file.patterns].some((pattern) => replaced.file.patterns.has(pattern));
    if (Array.isArray(replaced.value) && isObject(winner.value))
      this.report(replaced, `is a list here, but a mapping at ${placeOf(winner)}`, 'Write both in the same form.');
    // The order of a pattern's matches is an accident of their names.
    else if (isOfSamePattern && !overrides(winner, replaced) && !isDeepStrictEqual(replaced.value, winner.value))
      this.report(winner, `has another value at ${placeOf(replaced)}`, 'Keep one of them, or set it in the including file.');
  }

  private mergeList(lists: Candidates, winner: Origin, key: string, list: NamedList): Origin {
    const entries: Origin[][] = [];
    const byName = new Map<string, Origin[]>();
    for (const entry of (key === 'hosts' ? withoutReplacedHosts(lists) : lists).flatMap(childrenOf)) {
      const name = nameOf(entry.value, list);
      const same = name === undefined ? undefined : byName.get(name);
      const last = same?.at(-1);
      // The rules report a name that is missing, or that one file has twice.
      if (same === undefined || last === undefined || last.file === entry.file) {
        const group = [entry];
        entries.push(group);
        if (name !== undefined) byName.set(name, group);
      } else if (overrides(entry, last)) same.push(entry);
      else {
        const hint = 'Declare it in one file. Only a file that includes that one can change it.';
        this.report(entry, `${quoteForMessage(name ?? '')} is also declared at ${placeOf(last)}`, hint);
      }
    }
    const inFull = (entry: Origin): Origin =>
      typeof entry.value === 'string' ? { ...entry, value: { [list.shorthand ?? 'name']: entry.value } } : entry;
    const merged = entries.map((same) => this.merge(same.length > 1 ? same.map(inFull) : same, `${key}.*`));
    return { ...winner, children: new Map(merged.map((entry, i) => [String(i), entry])), value: merged.map(({ value }) => value) };
  }

  private report({ file, path }: Origin, message: string, hint: string): void {
    this.faults.push({ file, path, message, hint });
  }
}

/** Like any other list of plain values, one of addresses replaces what its file includes. */
function withoutReplacedHosts(lists: Candidates): Candidates {
  const plain = lists.filter((list) => childrenOf(list).every(({ value }) => typeof value === 'string'));
  return lists.filter((list) => !plain.some((other) => overrides(other, list)));
}

function nameOf(entry: unknown, { shorthand, defaultName }: NamedList): string | undefined {
  const name = isObject(entry) ? entry['name'] : undefined;
  if (name !== undefined) return typeof name === 'string' ? name : undefined;
  const value = isObject(entry) && shorthand !== undefined ? entry[shorthand] : entry;
  return typeof value === 'string' ? defaultName?.(value) : undefined;
}

/** A staging inventory that includes the one of production must get neither its hosts nor its secrets. */
function inheritedFromOtherCluster({ children, value }: Origin, included: readonly InventoryFile[]): readonly IncludeFault[] {
  const cluster = valueAtKeyPath(value, ['cluster']);
  const clusterOf = ({ yaml }: InventoryFile): unknown => valueAtKeyPath(yaml.value, ['cluster']);
  const others = included.filter((file) => ![undefined, cluster].includes(clusterOf(file)));
  const hosts = children?.get('hosts');
  const inherited = [...(hosts?.children?.values() ?? [hosts]), children?.get('envFile')].filter((origin) => origin !== undefined);
  return inherited.flatMap(({ file, path }) => {
    const [other] = others.filter((one) => one === file || one.included.has(file)).map(clusterOf);
    if (typeof other !== 'string' || typeof cluster !== 'string') return [];
    const message = `belongs to cluster ${quoteForMessage(other)}, and would also be used for ${quoteForMessage(cluster)}`;
    return [{ file, path, message, hint: 'Move what the clusters share to a file without "cluster", and include that in both.' }];
  });
}
