// Any split of an inventory gives the same cluster, the same files on the hosts and the same digest as its flat form.
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { formatMergedInventory } from '../../../src/inventory/include/format.js';
import { loadInventorySource } from '../../../src/inventory/load.js';
import type { Cluster } from '../../../src/model/cluster.js';
import { inventoryVersionOf } from '../../../src/plan/inventory-digest.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { isObject } from '../../../src/util/json.js';
import { packageFileUrl } from '../../../src/util/package-files.js';
import { Project } from './project.js';

/** In the order of merging. `shared/deep/first.yaml` is included by the next one, and the others by the top file. */
const FILES = ['shared/deep/first.yaml', 'shared/base.yaml', 'teams/a.yaml', 'teams/b.yaml', 'top.yaml'];
const TOP = FILES.length - 1;
const NAMED = ['hosts', 'topics', 'users', 'applications', 'connect.connectors'];
const PATHS = ['mirror.from', 'monitor.backup.directory', 'users.passwordFile', 'applications.file', 'tls.clientCa'];

/** By file; undefined where a file has no part. */
type Parts = readonly unknown[];
type Pick = (count: number) => number;

const only = (file: number, value: unknown): Parts => FILES.map((_, i) => (i === file ? value : undefined));

/** @param allowed the files that may get a part */
function split(value: unknown, key: string, allowed: readonly number[], pick: Pick): Parts {
  if (Array.isArray(value) && NAMED.includes(key) && value.length > 0 && value.every(isObject)) {
    // Ascending owners keep the order of the entries.
    const owners = value.map(() => allowed[pick(allowed.length)] ?? TOP).toSorted();
    const entries = value.map((entry, i) => {
      const [owner = TOP, id] = [owners[i], 'name' in entry ? 'name' : 'address'];
      const { [id]: name, ...rest } = entry;
      const parts = split(rest, key, [owner, TOP], pick);
      return parts.map((part, file) => (file === owner || isObject(part) ? { [id]: name, ...(isObject(part) && part) } : undefined));
    });
    return FILES.map((_, file) => entries.flatMap((parts) => parts[file] ?? [])).map((list) => (list.length > 0 ? list : undefined));
  }
  if (isObject(value) && Object.keys(value).length > 0) {
    const inner = Object.entries(value).map(
      ([name, one]) => [name, split(one, key === '' ? name : `${key}.${name}`, allowed, pick)] as const,
    );
    const entriesOf = (file: number) => inner.flatMap(([name, parts]) => (parts[file] === undefined ? [] : [[name, parts[file]] as const]));
    return FILES.map((_, file) => (entriesOf(file).length > 0 ? Object.fromEntries(entriesOf(file)) : undefined));
  }
  const file = allowed[pick(allowed.length)] ?? TOP;
  if (typeof value === 'string' && PATHS.includes(key) && !/^[/~]/.test(value))
    return only(file, relative(dirname(FILES[file] ?? ''), value));
  // A value that the top file overrides.
  const [loser = TOP] = allowed;
  const isOverride = file === TOP && loser !== TOP && typeof value === 'number';
  return only(file, value).map((part, i) => (isOverride && i === loser ? value + 1 : part));
}

/** Without the places in the text. */
const settingsOf = (cluster: Cluster): unknown =>
  JSON.parse(
    JSON.stringify(cluster, (key, value: unknown) => (['file', 'includes', 'position', 'positions'].includes(key) ? undefined : value)),
  );

function deployed(cluster: Cluster): unknown {
  const resolved = resolveClusterFromInventory(cluster);
  const files = resolved.placed.map(({ instance, layout }) => [instance.host.name, layout.files]);
  return { files, digests: (['storage', 'streaming'] as const).map((tier) => inventoryVersionOf(tier, resolved).digest) };
}

it.each(['article', 'production', 'connect', 'west'])('%s.yaml', { timeout: 120_000 }, async (name) => {
  const text = readFileSync(packageFileUrl(`inventory/${name}.yaml`), 'utf8');
  const value: unknown = parse(text, { merge: true });
  const project = new Project({ 'flat.yaml': text });
  const flat = await project.load('flat.yaml');
  const includes = new Map([
    [1, [relative('shared', FILES[0] ?? '')]],
    [TOP, [join('shared', 'base.yaml'), 'teams/*.yaml']],
  ]);
  const property = fc.property(fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }), async (numbers) => {
    const parts = split(value, '', [...FILES.keys()], (count) => Number(numbers.next().value) % count);
    for (const [i, part] of parts.entries())
      project.write({
        [FILES[i] ?? '']: stringify({ include: includes.get(i), ...(isObject(part) && part) }, { aliasDuplicateObjects: false }),
      });
    const cluster = await project.load();
    expect(settingsOf(cluster)).toEqual(settingsOf(flat));
    expect(deployed(cluster)).toEqual(deployed(flat));
    project.write({ 'merged.yaml': formatMergedInventory(await loadInventorySource(project.path('top.yaml'))) });
    expect(settingsOf(await project.load('merged.yaml'))).toEqual(settingsOf(flat));
  });
  await fc.assert(property, { seed: 1, numRuns: Number(process.env['SPLIT_RUNS'] ?? 12) });
});
