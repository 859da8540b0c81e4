// Backward compatibility with the keys, limits, check ids, commands and flags listed in `released.json`.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import Verify from '../../../src/commands/verify.js';
import { zkTopicConfigKeys } from '../../../src/kafka/zk/config/keys.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { explainChecks } from '../../../src/flows/check.js';
import { DEPRECATED_KEYS } from '../../../src/inventory/deprecated.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import { inventoryJsonSchema, validKeysAt } from '../../../src/inventory/schema/json-schema.js';
import { allChecks, checksMatching, thresholdNamesByCheck } from '../../../src/verify/select-checks.js';
import type { InventoryProblem } from '../../../src/errors/app-error.js';

interface Released {
  /** The last release whose names `npm run released` has added. */
  readonly release: string;
  readonly errors: readonly string[];
  readonly metrics: readonly string[];
  readonly commands: Readonly<Record<string, readonly string[]>>;
  /** Key paths, such as `kafka.bundle`. */
  readonly inventory: readonly string[];
  /** Keys under `config:` by section. */
  readonly config: Readonly<Record<string, readonly string[]>>;
  /** Limit names by check id. */
  readonly limits: Readonly<Record<string, readonly string[]>>;
  /** Check ids of the `check` command. */
  readonly hostChecks: readonly string[];
}

const LISTS = ['hosts', 'topics', 'users', 'plugins', 'extra', 'connectors', 'applications', 'notify'];

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const released = JSON.parse(read('./released.json')) as Released;
const limits = thresholdNamesByCheck(allChecks);
const warningsOf = (text: string): readonly InventoryProblem[] =>
  parseInventory(text, 'i.yaml', { home: '/home/operator', specs: componentSpecs, limits }).warnings;

/** Whether the key is listed as deprecated anywhere in this section. */
const isDeprecated = (section: string, key: string): boolean =>
  DEPRECATED_KEYS.some(({ path }) => path.includes(section) && path.at(-1) === key);

describe('released names', () => {
  it('include those of each release before the current one', () => {
    const [, previous] = read('../../../CHANGELOG.md').match(/(?<=^## )\S+/gm) ?? [];
    expect(released.release, 'Run "npm run released -- COMMIT".').toBe(previous);
  });

  it('error codes are still documented', () => {
    const page = read('../../../docs/reference/errors.md');
    expect(released.errors.filter((code) => !page.includes(`\`${code}\``))).toEqual([]);
  });

  it('metrics are still defined', () => {
    const files = readdirSync(new URL('../../../src', import.meta.url), { recursive: true, encoding: 'utf8' });
    const sources = files.filter((file) => file.endsWith('.ts')).map((file) => read(`../../../src/${file}`));
    expect(released.metrics.filter((name) => !sources.some((text) => text.includes(`'${name}'`)))).toEqual([]);
  });

  it('inventory keys are still in the schema', () => {
    const schema = inventoryJsonSchema(componentSpecs);
    const isKnown = (place: string): boolean => {
      const path = place.split('.').flatMap((key): readonly PropertyKey[] => (LISTS.includes(key) ? [key, 0] : [key]));
      const at = path.slice(0, path.at(-1) === 0 ? -2 : -1);
      return validKeysAt(schema, at).includes(place.split('.').at(-1) ?? '');
    };
    expect(released.inventory.filter((place) => !isKnown(place))).toEqual([]);
  });

  it('config keys are still known or listed as deprecated', () => {
    const tables = new Map([
      ...componentSpecs.map(({ section, keys }) => [section.key, keys] as const),
      ['topics', zkTopicConfigKeys] as const,
    ]);
    const unknown = Object.entries(released.config).flatMap(([section, keys]) =>
      keys.filter((key) => tables.get(section)?.known[key] === undefined && !isDeprecated(section, key)),
    );
    expect(unknown).toEqual([]);
  });

  it('checks still exist, and their limits are known or listed as deprecated', () => {
    const unknown = Object.entries(released.limits).flatMap(([id, names]) =>
      names.filter((name) => limits[id]?.includes(name) !== true && !isDeprecated(id, name)),
    );
    expect(unknown).toEqual([]);
    for (const id of Object.keys(released.limits)) expect(checksMatching(allChecks, id).length).toBeGreaterThan(0);
    for (const id of released.hostChecks) expect(explainChecks(id).ok).toBe(true);
  });

  it('commands and flags are still documented, or accepted but hidden', () => {
    const sections = new Map(
      read('../../../docs/reference/commands.md')
        .split(/^(?=##)/m)
        .map((text) => [/^#+ (.*)/.exec(text)?.[1] ?? '', text]),
    );
    const gone = Object.entries(released.commands).flatMap(([command, flags]) =>
      flags.filter((flag) => sections.get(command === 'every' ? 'Every command' : command)?.includes(flag) !== true),
    );
    expect(gone).toEqual(['--deep']);
    expect(Verify.flags.deep.hidden).toBe(true);
  });
});

describe('a deprecated key', () => {
  it.each(
    DEPRECATED_KEYS.map(
      (deprecated) => [deprecated.path.map((key) => (typeof key === 'symbol' ? '0' : key)).join(' '), deprecated] as const,
    ),
  )('is accepted with a warning: %s', (_, { path, renamedTo, needsAllowUnknown }) => {
    const [first, ...rest] = path.filter((key) => typeof key === 'string').toReversed();
    const value = rest.reduce<unknown>((inner, key) => ({ [key]: key === 'hosts' ? [{ address: 'a', ...(inner as object) }] : inner }), {
      [first ?? '']: 1,
    });
    const text = JSON.stringify({
      cluster: 'a',
      hosts: ['a'],
      ...(value as object),
      ...(needsAllowUnknown && path[0] === 'hosts' && { spark: { allowUnknown: [first] } }),
    });
    const inventory =
      needsAllowUnknown && path[0] === 'spark' ? text.replace('"spark":{', `"spark":{"allowUnknown":["${first ?? ''}"],`) : text;
    const [warning, ...others] = warningsOf(inventory);
    expect(warning?.message).toContain(renamedTo === null ? 'is no longer used' : `has been renamed to ${renamedTo}`);
    expect(others).toEqual([]);
  });

  it('is overridden by its new name', () => {
    const text = 'cluster: a\nhosts: [b]\nverify: { host.clock: { critMs: 1, unknownMs: 7 } }\n';
    const { cluster, warnings } = parseInventory(text, 'i.yaml', { home: '/', specs: componentSpecs, limits });
    expect([cluster.thresholds, warnings.length]).toEqual([{ 'host.clock': { unknownMs: 7 } }, 1]);
  });
});
