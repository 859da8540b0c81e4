// The names that the manual of the last release shows keep working. `released.json` lists them.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { zkTopicConfigKeys } from '../../../src/kafka/zk/config/keys.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import { explainChecks } from '../../../src/flows/check.js';
import { inventoryJsonSchema, validKeysAt } from '../../../src/inventory/schema/json-schema.js';
import { allChecks, checksMatching, thresholdNamesByCheck } from '../../../src/verify/select-checks.js';

interface Released {
  /** The release that `npm run released` has read. */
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

describe('released names', () => {
  it('are those of the release before the current one', () => {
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

  it('config keys are still known', () => {
    const tables = new Map([
      ...componentSpecs.map(({ section, keys }) => [section.key, keys] as const),
      ['topics', zkTopicConfigKeys] as const,
    ]);
    const unknown = Object.entries(released.config).flatMap(([section, keys]) =>
      keys.filter((key) => tables.get(section)?.known[key] === undefined),
    );
    expect(unknown).toEqual([]);
  });

  it('checks still exist, and their limits are known', () => {
    const unknown = Object.entries(released.limits).flatMap(([id, names]) => names.filter((name) => limits[id]?.includes(name) !== true));
    expect(unknown).toEqual([]);
    for (const id of Object.keys(released.limits)) expect(checksMatching(allChecks, id).length).toBeGreaterThan(0);
    for (const id of released.hostChecks) expect(explainChecks(id).ok).toBe(true);
  });

  it('commands and flags are still documented', () => {
    const sections = new Map(
      read('../../../docs/reference/commands.md')
        .split(/^(?=##)/m)
        .map((text) => [/^#+ (.*)/.exec(text)?.[1] ?? '', text]),
    );
    expect(Object.keys(released.commands).filter((command) => !sections.has(command))).toEqual([]);
    const gone = Object.entries(released.commands).flatMap(([command, flags]) =>
      flags.filter((flag) => sections.get(command)?.includes(flag) !== true),
    );
    expect(gone).toEqual([]);
  });
});
