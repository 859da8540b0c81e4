// JSON Schema of the inventory, used by editors, for the reference in docs/, and to list the valid keys at a path.
import { z } from 'zod';
import type { ComponentSpec } from '../../model/component.js';
import { inventorySchema } from './schema.js';

export interface JsonSchema {
  readonly description?: string;
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
}

const cache = new WeakMap<readonly ComponentSpec[], JsonSchema>();

/** Targets draft 7, which editors support. Cached, because a run may parse many invalid inventories from the git history. */
export function inventoryJsonSchema(specs: readonly ComponentSpec[]): JsonSchema {
  const schema = cache.get(specs) ?? (z.toJSONSchema(inventorySchema(specs), { io: 'input', target: 'draft-7' }) as JsonSchema);
  cache.set(specs, schema);
  return schema;
}

/** The text of inventory/schema.json. An object without a nested one takes one line. */
export function editorSchemaText(specs: readonly ComponentSpec[]): string {
  const schema = inventoryJsonSchema(specs);
  const { $defs, references } = sharedConfigsOf(schema);
  const text = JSON.stringify({ ...schema, $defs }, (key, value: unknown) => references.get(value) ?? withOnlyNameRequired(key, value), 2);
  return `${text.replaceAll(/\{\n[^{}]*\}/g, (leaf) => leaf.replaceAll(/\n */g, ' '))}\n`;
}

/** A section has the same `config` keys at the top level as for a host. Only the former has defaults. */
function sharedConfigsOf(schema: JsonSchema): { readonly $defs: object; readonly references: ReadonlyMap<unknown, object> } {
  const $defs: Record<string, JsonSchema> = {};
  const references = new Map<unknown, object>();
  for (const section of validKeysAt(schema, [])) {
    const [[topLevel], [ofHost]] = [schemasAt(schema, [section, 'config']), schemasAt(schema, ['hosts', 0, section, 'config'])];
    if (topLevel === undefined || ofHost === undefined) continue;
    $defs[`${section}Config`] = { ...ofHost };
    const reference = { $ref: `#/$defs/${section}Config` };
    const defaults = Object.entries(topLevel.properties ?? {}).flatMap(([key, { default: value }]) =>
      value === undefined ? [] : [[key, { default: value }] as const],
    );
    references.set(ofHost, reference);
    // Draft 7 ignores the siblings of `$ref`.
    references.set(topLevel, { description: topLevel.description, allOf: [reference], properties: Object.fromEntries(defaults) });
  }
  return { $defs, references };
}

/** An editor sees one file at a time, and another file may have any key except the name of a list entry. */
const withOnlyNameRequired = (key: string, value: unknown): unknown =>
  key !== 'required' || !Array.isArray(value) ? value : value.includes('name') ? ['name'] : undefined;

export const validKeysAt = (schema: JsonSchema, path: readonly PropertyKey[]): readonly string[] =>
  schemasAt(schema, path).flatMap(({ properties = {} }) => Object.keys(properties));

function schemasAt(schema: JsonSchema, path: readonly PropertyKey[]): readonly JsonSchema[] {
  let level: readonly JsonSchema[] = [schema];
  for (const part of path) {
    level = level.flatMap((schema) => {
      const next = typeof part === 'number' ? schema.items : schema.properties?.[String(part)];
      return next === undefined ? [] : [next, ...(next.anyOf ?? [])];
    });
  }
  return level;
}
