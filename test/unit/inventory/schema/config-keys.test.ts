// The schema for editors accepts every value that validation accepts, for every key of every Kafka generation.
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { kafkaGenerations, kafkaReleaseOf } from '../../../../src/kafka/generations.js';
import { componentSpecs, componentSpecsFor } from '../../../../src/registry/specs.js';
import { validateConfigValue } from '../../../../src/inventory/rules/values.js';
import { inventoryJsonSchema, type JsonSchema } from '../../../../src/inventory/schema/json-schema.js';
import { inventorySectionSpecs } from '../../../../src/inventory/sections.js';
import type { ConfigKey } from '../../../../src/model/component.js';

const schema = inventoryJsonSchema(componentSpecs);
const host = schema.properties?.['hosts']?.items?.anyOf?.[1];
const topic = schema.properties?.['topics']?.items;
const keyIn = (section: JsonSchema | undefined, key: string) => section?.properties?.['config']?.properties?.[key];

/** Hundreds of keys share a few dozen schemas. */
const validators = new Map<string, z.ZodType>();
function validator(of: JsonSchema): z.ZodType {
  const text = JSON.stringify(of);
  const made = validators.get(text) ?? z.fromJSONSchema({ ...z.record(z.string(), z.json()).parse(of) });
  validators.set(text, made);
  return made;
}

/** Sample values of every YAML type, including the bounds of the key. */
function samples({ type, min = 0, max = 0, values = [] }: ConfigKey): readonly unknown[] {
  const scalars = [min, max, -1, 0, 1, 0.5, 14, 2 ** 31 - 1, 2 ** 40, true, false, '', 'text', ...values, ...values.map(Number)];
  const finite = scalars.filter((value) => !Number.isNaN(value) && (typeof value !== 'number' || Math.abs(value) < 2 ** 53));
  return [...finite, ...finite.map(String), ...(type === 'list' ? finite.map((value) => [value]) : [])];
}

describe.each(kafkaGenerations)('the keys of Kafka $name', ({ versions }) => {
  const kafka = kafkaReleaseOf(versions.at(-1) ?? '');
  const { topicKeys } = kafka;
  const sections = inventorySectionSpecs(componentSpecsFor({ kafka }));
  const places = [
    { place: 'topics', section: topic, keys: topicKeys },
    ...sections.map(({ key, keys }) => ({ place: key, section: schema.properties?.[key], keys })),
    ...sections.map(({ key, keys }) => ({ place: `hosts[].${key}`, section: host?.properties?.[key], keys })),
  ];

  it.each(places)('are all in the schema at $place, with all their valid values', ({ section, keys: { known, owned, patterns } }) => {
    const settable = Object.entries(known).filter(
      ([name]) => owned[name] === undefined && (patterns.find(({ regex }) => regex.test(name))?.owned ?? null) === null,
    );
    const refused = settable.flatMap(([name, key]) => {
      const described = keyIn(section, name);
      if (described === undefined) return [`${name} is missing`];
      const editor = validator(described);
      const valid = samples(key).filter((value) => validateConfigValue(String(value), key) === undefined);
      return valid.filter((value) => !editor.safeParse(value).success).map((value) => `${name}: ${JSON.stringify(value)}`);
    });
    expect(settable.length).toBeGreaterThan(5);
    expect(refused).toEqual([]);
  });
});

it('rejects values that no generation accepts', () => {
  const editor = validator(keyIn(topic, 'segment.bytes') ?? {});
  expect([1024, -1, 0.5, true].map((value) => editor.safeParse(value).success)).toEqual([true, false, false, false]);
});
