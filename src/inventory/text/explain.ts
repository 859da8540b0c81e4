import type { z } from 'zod';
import { nearestName } from '../../errors/nearest.js';
import { sparkMinorOf } from '../../registry/streaming.js';
import type { ComponentSpec } from '../../model/component.js';
import { validateEnvVarName, validateHeap, quoteForMessage, type FieldValidationError, type FieldValidator } from '../schema/fields.js';
import { validKeysAt, type JsonSchema } from '../schema/json-schema.js';
import { formatYamlKey, valueAtKeyPath, type KeyPath } from './path.js';
import type { InventoryProblemCollector } from './problems.js';
import type { InventorySource } from '../include/source.js';

export type SchemaIssue = z.core.$ZodIssue;

/** For a union, returns the issues of the branch whose type matches the value, which is the one that the user meant. */
export function flattenUnionIssue(issue: SchemaIssue): readonly SchemaIssue[] {
  if (issue.code !== 'invalid_union') return [issue];
  const matching = issue.errors.find((branch) => !branch.some((inner) => inner.path.length === 0 && inner.code === 'invalid_type'));
  if (matching === undefined) return [issue];
  return matching.flatMap((inner) => flattenUnionIssue({ ...inner, path: [...issue.path, ...inner.path] }));
}

interface IssueContext {
  readonly source: InventorySource;
  readonly problems: InventoryProblemCollector;
  readonly specs: readonly ComponentSpec[];
  /** Returns the JSON Schema. Lazy, because building it costs more than validation and only unknown keys need it. */
  readonly schema: () => JsonSchema;
}

export function reportSchemaIssue(issue: SchemaIssue, context: IssueContext): void {
  if (issue.code === 'unrecognized_keys') {
    for (const key of issue.keys)
      context.problems.keyError([...issue.path, key], 'unknown key', () => hintForKey(issue.path, key, context));
    return;
  }
  const { message, hint } = describeIssue(issue, valueAtKeyPath(context.source.value, issue.path), context.source);
  context.problems.error(issue.path, message, hint);
}

function hintForKey(path: KeyPath, key: string, { specs, schema }: IssueContext): string {
  if (path.length === 0 && /^(alert(s|ing)?|notify|notifications?)$/.test(key))
    return 'Alerts are set under monitor: { notify: [{ type: slack, urlEnv: SLACK_URL }] }.';
  if (path[0] === 'monitor' && /^(url|webhook|heartbeat|secret|token|password)([_-]?url)?$/i.test(key)) {
    const instead = path.length === 1 ? 'heartbeatEnv' : /secret|token/i.test(key) ? 'secretEnv' : 'urlEnv';
    return `The value is a secret. Export it in an environment variable, and name that here: ${instead}: NAME.`;
  }
  if (/pass(?:word|wd|phrase)|secret|token|credential/i.test(key)) {
    const keys = path[0] === 'users' ? 'passwordEnv: NAME, or a file with passwordFile' : 'ssh: { passwordEnv: NAME } or passphraseEnv';
    return `The inventory must not contain secrets. Name an environment variable instead: ${keys}.`;
  }
  const table = specs.find((spec) => spec.section.key === path.at(-1))?.keys;
  if (table?.owned[key] !== undefined) return `This config cannot be set in the inventory: ${table.owned[key]}.`;
  if (table?.known[key] !== undefined) return `This is a config for ${table.of}. Move it under config:.`;
  if (key === '<<') return 'Write a merge key without quotes.';
  if (key.startsWith('x-')) return 'A key that holds anchors must be at the top level.';
  const validKeys = validKeysAt(schema(), path);
  const guess = nearestName(key, validKeys);
  return guess === undefined ? `Valid keys: ${validKeys.join(', ')}.` : `Did you mean "${guess}"?`;
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  int: 'an integer',
  boolean: 'true or false',
  object: 'a mapping',
  record: 'a mapping',
  array: 'a list',
};

function typeNameOf(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return TYPE_NAMES[typeof value] ?? 'another type';
}

const notAMappingHint = (source: InventorySource): string =>
  source.originOf([]).file === source.files.top
    ? 'Start the file with "cluster: NAME".'
    : 'Start an included file with a top-level key, such as "topics:". A dotenv file belongs in "envFile".';

function describeIssue(issue: SchemaIssue, value: unknown, source: InventorySource): FieldValidationError {
  if (value === undefined && issue.path.length > 0) return { message: 'is required', hint: missingKeyHint(issue.path) };
  if (value === null) return { message: 'has no value', hint: 'Set a value, or remove this line.' };
  const validatorFault = issue.code === 'custom' ? undefined : NEVER_A_NUMBER[String(issue.path.at(-1))]?.('');
  if (validatorFault) return validatorFault;
  if (issue.path.length === 0) return { message: `must be a mapping, not ${typeNameOf(value)}`, hint: notAMappingHint(source) };
  switch (issue.code) {
    case 'invalid_type':
      return wrongType(issue.expected, value, source.rawText(issue.path));
    case 'invalid_union': {
      const kinds = issue.errors.flat().flatMap((inner) => (inner.code === 'invalid_type' ? [TYPE_NAMES[inner.expected] ?? ''] : []));
      const wanted = issue.path.includes('config') ? 'a single value' : [...new Set(kinds)].join(' or ');
      return { message: `must be ${wanted}, not ${typeNameOf(value)}`, ...hintForShape(issue.path) };
    }
    case 'invalid_value': {
      const values = issue.values.map(String);
      const rawText = source.rawText(issue.path);
      if (rawText !== undefined && values.includes(rawText)) return unquotedScalarFault(value, rawText);
      const text = rawText ?? (typeof value === 'string' ? value : '');
      if (issue.path.join('.') === 'spark.version') return sparkVersionFault(text, values);
      const guess = nearestName(text, values);
      return { message: `must be one of ${values.join(', ')}`, ...(guess !== undefined && { hint: `Did you mean ${guess}?` }) };
    }
    case 'too_small':
      if (issue.origin === 'array')
        return issue.minimum === 1 ? { message: 'is an empty list', hint: 'Add at least one entry.' } : wrongLengthFault(issue.minimum);
      return { message: `must be at least ${issue.minimum}` };
    case 'too_big':
      if (issue.origin === 'array') return wrongLengthFault(issue.maximum);
      return { message: `must be at most ${issue.maximum}` };
    case 'custom':
      return { message: issue.message, ...hintOf(issue) };
    default:
      return { message: issue.message };
  }
}

/** The nearest spelling of a version is rarely the nearest version. */
function sparkVersionFault(text: string, releases: readonly string[]): FieldValidationError {
  const minor = sparkMinorOf(text);
  const sameMinor = releases.findLast((release) => sparkMinorOf(release) === minor);
  return {
    message: `must be one of ${releases.join(', ')}`,
    hint:
      sameMinor === undefined
        ? 'Use one of these, with the builds of your packages for it, or remove this line for the default.'
        : `Use ${sameMinor}, the release of Spark ${minor} that fams-ops has checksums for and is tested with.`,
  };
}

/** Keys where a number is never valid. Use the validator's message, not "quote the number": it helps more and echoes no secret. */
const NEVER_A_NUMBER: Readonly<Record<string, FieldValidator>> = {
  heap: validateHeap,
  workerMemory: validateHeap,
  driverMemory: validateHeap,
  executorMemory: validateHeap,
  passwordEnv: validateEnvVarName,
  passphraseEnv: validateEnvVarName,
};

function hintOf({ params }: z.core.$ZodIssueCustom): { readonly hint?: string } {
  const hint: unknown = params?.['hint'];
  return typeof hint === 'string' ? { hint } : {};
}

function hintForShape(path: KeyPath): { readonly hint?: string } {
  if (path.at(-1) === 'oauth') return { hint: 'Use true, or the subject of the token in quotes.' };
  if (path.includes('config')) return { hint: 'Write a dotted key on one line: "log.retention.hours: 168".' };
  return path.at(-1) === 'describe' ? { hint: 'Use true, or describe: { topics: [NAME], groups: [NAME], cluster: true }.' } : {};
}

function wrongType(expected: string, value: unknown, rawText: string | undefined): FieldValidationError {
  const wanted = TYPE_NAMES[expected] ?? expected;
  if (typeof value === 'number' && !Number.isFinite(value) && expected !== 'string')
    return { message: `must be ${wanted}, not ${formatYamlKey(rawText ?? String(value))}`, hint: 'Use a finite number.' };
  if (expected === 'string' && rawText !== undefined) return unquotedScalarFault(value, rawText);
  if ((expected === 'number' || expected === 'int') && typeof value === 'string')
    return { message: `must be ${wanted}, not a string`, ...(/^0\d{1,14}$/.test(value) && { hint: 'Remove the leading zeros.' }) };
  if (expected === 'array' && typeof value === 'string')
    return { message: 'must be a list, not a string', hint: 'Use brackets and commas: [A, B].' };
  if (expected === 'int' && typeof value === 'number') return { message: 'must be an integer' };
  return { message: `must be ${wanted}, not ${typeNameOf(value)}` };
}

/** YAML parses versions and names that look like numbers, so 2.10 becomes 2.1. */
function unquotedScalarFault(value: unknown, rawText: string): FieldValidationError {
  const parsed = String(value);
  const message =
    parsed === rawText
      ? `must be a string, but YAML reads it as ${typeNameOf(value)}`
      : `YAML reads ${formatYamlKey(rawText)} as ${parsed}`;
  return { message, hint: `Quote the value: ${quoteForMessage(rawText)}.` };
}

const MISSING_KEY_HINTS: Readonly<Record<string, string>> = {
  cluster: 'Set the cluster name: "cluster: fams".',
  hosts: 'List the hosts: "hosts: [192.168.1.1, 192.168.1.2, 192.168.1.3]".',
  address: 'Set the host address: "address: 192.168.1.1".',
  name: 'Set the name, for example "name: user-behavior-topic".',
};

const wrongLengthFault = (wanted: number | bigint): FieldValidationError => ({ message: `must have exactly ${wanted} entries` });

const missingKeyHint = (path: KeyPath): string => MISSING_KEY_HINTS[String(path.at(-1))] ?? 'Add this key.';
