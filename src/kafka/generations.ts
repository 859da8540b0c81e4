// The supported Kafka generations, and lookup by release. No other file branches on the release.
import { kafka08 } from './zk/generation.js';
import { kafka4 } from './kraft/generation.js';
import { AppError } from '../errors/app-error.js';
import type { KafkaGeneration, KafkaRelease } from './generation.js';

/** The release used when the inventory specifies none. It must not change, because existing clusters rely on this default. */
export const DEFAULT_KAFKA_RELEASE = { version: '0.8.2.1', scala: '2.10' } as const;

/** The supported Kafka generations (0.8 and 4), oldest first. */
export const kafkaGenerations: readonly KafkaGeneration[] = [kafka08, kafka4];

interface GenerationRelease {
  readonly generation: KafkaGeneration;
  readonly release: KafkaRelease;
}

const releases = new Map<string, GenerationRelease>();

function findRelease(version: string): GenerationRelease | undefined {
  if (!releases.has(version))
    for (const generation of kafkaGenerations) {
      const release = generation.releaseOf(version);
      if (release !== undefined) releases.set(version, { generation, release });
    }
  return releases.get(version);
}

export const isSupportedKafkaVersion = (version: string): boolean => findRelease(version) !== undefined;

export const SUPPORTED_VERSIONS_HINT = `Supported versions: ${kafkaGenerations.map(({ supported }) => supported).join(', and ')}.`;

/** Throws a plain Error for an unsupported release, because inventory validation rejects those. */
function lookUp(version: string): GenerationRelease {
  const found = findRelease(version);
  if (found === undefined) throw new Error(`unsupported Kafka version ${version}`);
  return found;
}

export const kafkaGenerationOf = (version: string): KafkaGeneration => lookUp(version).generation;

export const kafkaReleaseOf = (version: string): KafkaRelease => lookUp(version).release;

/** The newest tested release of each generation, oldest generation first. */
export const newestKafkaReleases = (): readonly KafkaRelease[] =>
  kafkaGenerations.flatMap(({ versions }) => versions.slice(-1).map(kafkaReleaseOf));

/** False for a check that is specific to another Kafka generation. */
export const isCheckForKafkaVersion = (id: string, version: string): boolean =>
  kafkaGenerationOf(version).checks.includes(id) || !kafkaGenerations.some(({ checks }) => checks.includes(id));

/** Accepts a full version, or a prefix such as `4`, which selects the newest match. Throws USAGE if no release matches. */
export function resolveKafkaVersion(requested: string): string {
  const tested = kafkaGenerations.flatMap(({ versions }) => versions);
  const found = isSupportedKafkaVersion(requested) ? requested : tested.findLast((version) => version.startsWith(`${requested}.`));
  if (found !== undefined) return found;
  throw new AppError('USAGE', `fams-ops does not support Kafka ${JSON.stringify(requested)}.`, {
    todo: [SUPPORTED_VERSIONS_HINT],
  });
}
