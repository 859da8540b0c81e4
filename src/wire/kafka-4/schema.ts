// Loads Kafka's protocol message schemas, which the build extracts from kafka-clients into one file.
import { readFileSync } from 'node:fs';
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import { packageFileUrl } from '../../util/package-files.js';
import type { KafkaApiName } from './names.js';

/** A version range in a Kafka message schema: `3+`, `0-7`, `2` or `none`. */
type Versions = string;

export interface ProtocolSchemaField {
  readonly name: string;
  /** The field's type, such as `int32`, `[]string` or the name of a struct. */
  readonly type: string;
  readonly versions: Versions;
  readonly nullableVersions?: Versions;
  /** Versions in which this is a tagged field: written after the others, and only if it differs from the default. */
  readonly taggedVersions?: Versions;
  readonly tag?: number;
  readonly default?: string | number | boolean;
  /** The value may be dropped silently in versions that lack the field. */
  readonly ignorable?: boolean;
  /** Fields of an inline struct. */
  readonly fields?: readonly ProtocolSchemaField[];
}

export interface ProtocolMessageSchema {
  readonly apiKey: number;
  readonly name: string;
  readonly validVersions: Versions;
  readonly flexibleVersions: Versions;
  readonly fields: readonly ProtocolSchemaField[];
  readonly commonStructs?: readonly { readonly name: string; readonly fields: readonly ProtocolSchemaField[] }[];
}

const FILE = 'protocol/messages.json';

export interface VersionRange {
  readonly from: number;
  readonly to: number;
}

export function parseVersionRange(versions: Versions): VersionRange {
  const [, from, plus, to] = /^(\d+)(\+)?(?:-(\d+))?$/.exec(versions) ?? [];
  if (from === undefined) return { from: Infinity, to: -Infinity };
  return { from: Number(from), to: plus === undefined ? Number(to ?? from) : Infinity };
}

export function includesVersion(versions: Versions | undefined, version: number): boolean {
  if (versions === undefined) return false;
  const { from, to } = parseVersionRange(versions);
  return from <= version && version <= to;
}

let loaded: Readonly<Record<string, ProtocolMessageSchema>> | undefined;

/** @throws AppError BUNDLE_MISSING if fams-ops was built without the schemas */
export function protocolSchemaOf(name: KafkaApiName, direction: 'Request' | 'Response'): ProtocolMessageSchema {
  loaded ??= load();
  const schema = loaded[name + direction];
  if (schema === undefined) throw missingSchemasError(`${FILE} does not contain ${name}${direction}`);
  return schema;
}

function load(): Readonly<Record<string, ProtocolMessageSchema>> {
  try {
    return (JSON.parse(readFileSync(packageFileUrl(FILE), 'utf8')) as { readonly schemas: Readonly<Record<string, ProtocolMessageSchema>> })
      .schemas;
  } catch (error) {
    throw missingSchemasError(errorMessageOf(error), error);
  }
}

const missingSchemasError = (reason: string, cause?: unknown): AppError =>
  new AppError('BUNDLE_MISSING', `fams-ops was built without the Kafka 4 protocol schemas: ${reason}`, {
    todo: ['Rebuild fams-ops with "npm run build" (requires Maven and network access), then reinstall it.'],
    cause,
  });
