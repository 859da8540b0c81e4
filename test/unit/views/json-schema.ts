// Validates the subset of JSON Schema that docs/reference/verify.schema.json uses. An unsupported keyword is an error.

export type Schema = boolean | Readonly<Record<string, unknown>>;

const TYPES: Readonly<Record<string, (value: unknown) => boolean>> = {
  null: (value) => value === null,
  boolean: (value) => typeof value === 'boolean',
  string: (value) => typeof value === 'string',
  number: (value) => typeof value === 'number',
  integer: (value) => Number.isInteger(value),
  array: (value) => Array.isArray(value),
  object: (value) => isRecord(value),
};

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null && !Array.isArray(value);

type Rule = (value: unknown, at: string, check: (schema: Schema, value: unknown, at: string) => readonly string[]) => readonly string[];

const violationIf = (bad: boolean, at: string, what: string): readonly string[] => (bad ? [`${at || '/'}: ${what}`] : []);

/** Creates the validation rule for each keyword from its argument. */
const KEYWORDS: Readonly<Record<string, (argument: never) => Rule>> = {
  $schema: () => () => [],
  $defs: () => () => [],
  title: () => () => [],
  description: () => () => [],
  const: (expected: unknown) => (value, at) => violationIf(value !== expected, at, `is not ${JSON.stringify(expected)}`),
  enum: (expected: readonly unknown[]) => (value, at) => violationIf(!expected.includes(value), at, `${String(value)} is not in the enum`),
  type: (types: string | readonly string[]) => (value, at) =>
    violationIf(![types].flat().some((type) => TYPES[type]?.(value)), at, `is not ${[types].flat().join(' or ')}`),
  minimum: (minimum: number) => (value, at) => violationIf(typeof value === 'number' && value < minimum, at, `is less than ${minimum}`),
  minLength: (minimum: number) => (value, at) => violationIf(typeof value === 'string' && value.length < minimum, at, 'is too short'),
  pattern: (pattern: string) => (value, at) =>
    violationIf(typeof value === 'string' && !new RegExp(pattern, 'u').test(value), at, `"${String(value)}" does not match ${pattern}`),
  required: (names: readonly string[]) => (value, at) =>
    names.flatMap((name) => violationIf(isRecord(value) && !(name in value), at, `has no ${name}`)),
  dependentRequired: (needs: Readonly<Record<string, readonly string[]>>) => (value, at) =>
    Object.entries(needs).flatMap(([name, others]) =>
      others.flatMap((other) => violationIf(isRecord(value) && name in value && !(other in value), at, `has ${name} but no ${other}`)),
    ),
  properties: (properties: Readonly<Record<string, Schema>>) => (value, at, check) =>
    Object.entries(properties).flatMap(([name, schema]) =>
      isRecord(value) && name in value ? check(schema, value[name], `${at}/${name}`) : [],
    ),
  items: (schema: Schema) => (value, at, check) =>
    Array.isArray(value) ? value.flatMap((item, i) => check(schema, item, `${at}/${i}`)) : [],
  oneOf: (schemas: readonly Schema[]) => (value, at, check) => {
    const matches = schemas.filter((schema) => check(schema, value, at).length === 0).length;
    return violationIf(matches !== 1, at, `matches ${matches} of ${schemas.length} schemas, expected exactly one`);
  },
};

/** Returns each violation with its path; empty if the document is valid. */
export function violations(root: Schema, document: unknown): readonly string[] {
  const definitions = (isRecord(root) ? root['$defs'] : {}) as Readonly<Record<string, Schema>>;
  const check = (schema: Schema, value: unknown, at: string): readonly string[] => {
    if (typeof schema === 'boolean') return violationIf(!schema, at, 'is not allowed');
    return Object.entries(schema).flatMap(([keyword, argument]) => {
      if (keyword === '$ref') {
        const definition = definitions[String(argument).replace('#/$defs/', '')];
        if (definition === undefined) throw new Error(`no definition ${String(argument)}`);
        return check(definition, value, at);
      }
      const rule = KEYWORDS[keyword];
      if (rule === undefined) throw new Error(`unsupported keyword ${keyword}`);
      return rule(argument as never)(value, at, check);
    });
  };
  return check(root, document, '');
}
