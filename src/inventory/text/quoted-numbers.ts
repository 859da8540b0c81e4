// Accepts a number that YAML reads as a string, such as "6" or 1_000, wherever the schema allows no string.
import type { z } from 'zod';
import { withoutDigitSeparators } from '../../util/units.js';
import { flattenUnionIssue, type SchemaIssue } from './explain.js';
import { valueAtKeyPath } from './path.js';

/** Leading zeros may mean octal. */
const NUMBER = /^-?(?:0|[1-9]\d{0,14})(?:\.\d{1,9})?$/;

const expectsNumber = (issue: SchemaIssue): boolean =>
  issue.code === 'invalid_union'
    ? issue.errors.flat().some((inner) => inner.path.length === 0 && expectsNumber(inner))
    : issue.code === 'invalid_type' && ['number', 'int'].includes(issue.expected);

/** @returns the value as it was parsed, with such strings converted */
export function parseWithQuotedNumbers<T>(
  schema: z.ZodType<T>,
  written: unknown,
): { readonly value: unknown; readonly parsed: z.ZodSafeParseResult<T> } {
  const parsed = schema.safeParse(written);
  const paths = (parsed.error?.issues ?? [])
    .flatMap(flattenUnionIssue)
    .filter(expectsNumber)
    .map(({ path }) => path);
  if (paths.length === 0) return { value: written, parsed };
  const value: unknown = structuredClone(written);
  for (const path of paths) {
    const parent = valueAtKeyPath(value, path.slice(0, -1));
    const text = valueAtKeyPath(value, path);
    const digits = typeof text === 'string' ? withoutDigitSeparators(text) : '';
    if (parent instanceof Object && NUMBER.test(digits)) Reflect.set(parent, path.at(-1) ?? '', Number(digits));
  }
  return { value, parsed: schema.safeParse(value) };
}
