// JSON Schema of the inventory, used by editors, for the reference in docs/, and to list the valid keys at a path.
import { z } from 'zod';
import type { ComponentSpec } from '../../model/component.js';
import { inventorySchema } from './schema.js';

export interface JsonSchema {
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

/** An editor sees one file at a time, and another file may have any key except the name of a list entry. */
export const editorSchemaText = (specs: readonly ComponentSpec[]): string =>
  `${JSON.stringify(inventoryJsonSchema(specs), withOnlyNameRequired, 2)}\n`;

const withOnlyNameRequired = (key: string, value: unknown): unknown =>
  key !== 'required' || !Array.isArray(value) ? value : value.includes('name') ? ['name'] : undefined;

export function validKeysAt(schema: JsonSchema, path: readonly PropertyKey[]): readonly string[] {
  let level: readonly JsonSchema[] = [schema];
  for (const part of path) {
    level = level.flatMap((schema) => {
      const next = typeof part === 'number' ? schema.items : schema.properties?.[String(part)];
      return next === undefined ? [] : [next, ...(next.anyOf ?? [])];
    });
  }
  return level.flatMap((schema) => Object.keys(schema.properties ?? {}));
}
