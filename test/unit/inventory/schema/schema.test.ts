// Checks the files generated from the inventory schema, and that the config key tables agree with the templates.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { zkBrokerConfigKeys, zkTopicConfigKeys, zkBrokerDefaults } from '../../../../src/kafka/zk/config/keys.js';
import { serverProperties } from '../../../../src/kafka/zk/config/properties.js';
import { componentSpecOf, componentSpecs, componentSpecsFor } from '../../../../src/registry/specs.js';
import { kafkaGenerations } from '../../../../src/kafka/generations.js';
import { zookeeperConfigKeys } from '../../../../src/kafka/zk/zookeeper/keys.js';
import { editorSchemaText, inventoryJsonSchema, validKeysAt } from '../../../../src/inventory/schema/json-schema.js';
import { validateConfigValue } from '../../../../src/inventory/rules/values.js';
import type { Instance } from '../../../../src/model/component.js';
import { isObject } from '../../../../src/util/json.js';
import { parse } from '../read.js';

const root = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));

describe('generated files are up to date ("npm run schema" writes them)', () => {
  it('inventory/schema.json', () => {
    expect(readFileSync(root('inventory/schema.json'), 'utf8')).toBe(editorSchemaText(componentSpecs));
  });

  it('inventory/schema.json has the rules of the full schema, once its references are resolved', () => {
    const { $defs, ...shared } = JSON.parse(editorSchemaText(componentSpecs)) as { readonly $defs: Readonly<Record<string, unknown>> };
    const resolve = (value: unknown): unknown => {
      if (!isObject(value)) return value;
      const { $ref, allOf } = value;
      if (typeof $ref === 'string') return $defs[$ref.replace('#/$defs/', '')];
      return Array.isArray(allOf) && JSON.stringify(allOf).includes('$ref') ? resolve(allOf[0]) : value;
    };
    const rulesOf = (schema: object): unknown =>
      JSON.parse(JSON.stringify(schema, (key, value: unknown) => (['default', 'required'].includes(key) ? undefined : resolve(value))));
    expect(Object.keys($defs)).toContain('kafkaConfig');
    expect(rulesOf(shared)).toEqual(rulesOf(inventoryJsonSchema(componentSpecs)));
  });

  it('docs/reference/inventory.md and docs/reference/kafka-configs.md', async () => {
    const { referencePages } = (await import(root('scripts/reference.mjs'))) as {
      readonly referencePages: (input: object) => Promise<Readonly<Record<string, string>>>;
    };
    const pages = await referencePages({
      schema: inventoryJsonSchema(componentSpecs),
      generations: kafkaGenerations,
      specsFor: componentSpecsFor,
    });
    expect(Object.keys(pages)).toEqual(['docs/reference/inventory.md', 'docs/reference/kafka-configs.md']);
    for (const [path, text] of Object.entries(pages)) expect(readFileSync(root(path), 'utf8')).toBe(text);
  });
});

describe('validKeysAt', () => {
  const schema = inventoryJsonSchema(componentSpecs);
  it('returns the keys of a mapping, including those in a host entry', () => {
    expect(validKeysAt(schema, ['kafka', 'ports'])).toEqual(['broker', 'secure', 'internal', 'mtls']);
    expect(validKeysAt(schema, ['hosts', 3, 'zookeeper', 'ports'])).toEqual(['client', 'peer', 'election']);
    expect(validKeysAt(schema, ['hosts', 0])).toContain('brokerId');
    expect(validKeysAt(schema, ['nowhere'])).toEqual([]);
  });
});

describe.each([zookeeperConfigKeys, zkBrokerConfigKeys, zkTopicConfigKeys])('the keys of $of', ({ known, owned }) => {
  it('include every managed key', () => {
    expect(Object.keys(owned).filter((key) => known[key] === undefined)).toEqual([]);
  });
});

describe('the templates agree with the key tables', () => {
  const lines = (text: string): readonly (readonly [key: string, value: string])[] =>
    text.split('\n').flatMap((line) => {
      const [, key, value] = /^([a-zA-Z.]+)=(.*)$/.exec(line) ?? [];
      return key === undefined || value === undefined ? [] : [[key, value] as const];
    });

  it.each([
    ['templates/kafka/server.properties', zkBrokerConfigKeys],
    ['templates/zookeeper/zookeeper.properties', zookeeperConfigKeys],
  ])('%s has only known keys with valid values', (path, { known }) => {
    const found = lines(readFileSync(root(path), 'utf8'));
    const faults = found.flatMap(([key, value]) => {
      const kind = known[key];
      if (kind === undefined) return [`${key} is unknown`];
      return value.startsWith('${') || !validateConfigValue(value, kind) ? [] : [`${key} has ${value}`];
    });
    expect(found.length).toBeGreaterThan(5);
    expect(faults).toEqual([]);
  });

  it.each([1, 2, 3, 5])('server.properties for %i brokers has the defaults that cross-key rules assume', (count) => {
    const hosts = Array.from({ length: count }, (_, i) => `h${i}`).join(', ');
    const { cluster } = parse(`cluster: a\nhosts: [${hosts}]\n`);
    const instances = cluster.hosts.flatMap((host, id): Instance[] =>
      Object.entries(host.settings).map(([component, settings]) => ({
        component: componentSpecOf(component).name,
        host,
        settings,
        id,
        idSource: 'assumed',
        java: { home: '/opt/java', version: '1.8.0', major: 8 },
      })),
    );
    const broker = instances.find((one) => one.component === 'kafka');
    if (broker === undefined) throw new Error('no broker');
    const written = Object.fromEntries(lines(serverProperties(broker, { cluster, instances, bundles: {}, secret: '', trust: null })));
    const assumed = Object.entries(
      zkBrokerDefaults(instances.filter((one) => one.component === 'kafka').map((one) => one.settings)),
    ).filter(([key]) => written[key] !== undefined);
    expect(assumed.length).toBeGreaterThan(3);
    expect(Object.fromEntries(assumed.map(([key, value]) => [key, String(value)]))).toEqual(
      Object.fromEntries(assumed.map(([key]) => [key, written[key]])),
    );
  });
});

describe('configValueFault', () => {
  it.each([
    ['int', '2147483647', true],
    ['int', '2147483648', false],
    ['int', '-2147483648', true],
    ['int', '-2147483649', false],
    ['int', '+1', false],
    ['int', ' 1', false],
    ['int', '1.0', false],
    ['int', '', false],
    ['long', '9223372036854775807', true],
    ['long', '9223372036854775808', false],
    ['double', '0.5', true],
    ['double', '1e-3', true],
    ['double', '1e999', false],
    ['double', 'NaN', false],
    ['boolean', 'true', true],
    ['boolean', 'TRUE', false],
    ['string', '', true],
    ['list', 'a,b', true],
  ] as const)('%s %j: %s', (type, text, fits) => {
    expect(validateConfigValue(text, { type }) === undefined).toBe(fits);
  });
});
