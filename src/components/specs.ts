// Registry of component specs, in start order. A new component needs a folder, its templates, an entry here (or, in the Kafka tier, in its
// Kafka generation) and in live.ts, and its name in ComponentName.
import { AppError } from '../errors/app-error.js';
import { nearestName } from '../errors/nearest.js';
import type { ComponentName, KafkaSoftware } from '../model/cluster.js';
import type { ComponentSpec } from '../model/component.js';
import { calculatorSpec, producerSpec, sparkGenerationOf, sparkMasterSpec, sparkWorkerSpec } from '../streaming/index.js';
import { kafkaReleaseOf, newestKafkaReleases, type KafkaRelease } from '../kafka/index.js';
import type { StreamingComponentSpec } from '../model/spark-generation.js';

const STREAMING: readonly StreamingComponentSpec[] = [sparkMasterSpec, sparkWorkerSpec, producerSpec, calculatorSpec];

/** Appends the Spark and streaming job specs, with the settings of the Spark version that goes with this Kafka release. */
function specsOf({ specs: storage, sparkVersion }: KafkaRelease): readonly ComponentSpec[] {
  const { keys, minJava, maxJava } = sparkGenerationOf({ software: { spark: { version: sparkVersion } } });
  const known = [...storage, ...STREAMING].map(({ name }) => name);
  const streaming = STREAMING.map((spec) => ({
    ...spec,
    keys,
    minJava,
    maxJava,
    needs: spec.needs.filter((name) => known.includes(name)),
  }));
  return Object.freeze([...storage, ...streaming]);
}

const specsByVersion = new Map<string, readonly ComponentSpec[]>();

/** The specs for the inventory's Kafka release. Always returns the same array for the same release. */
export function componentSpecsFor({ kafka }: { readonly kafka: Pick<KafkaSoftware, 'version'> }): readonly ComponentSpec[] {
  const specs = specsByVersion.get(kafka.version) ?? specsOf(kafkaReleaseOf(kafka.version));
  specsByVersion.set(kafka.version, specs);
  return specs;
}

const allSpecs = newestKafkaReleases().flatMap((kafka) => componentSpecsFor({ kafka }));

/**
 * One spec per component across all Kafka releases: the oldest spec, with the ports of all releases merged in. Use it for names, titles and
 * tiers, and for the inventory schema, which is built before the Kafka release is known.
 */
export const componentSpecs: readonly ComponentSpec[] = Object.freeze(
  allSpecs
    .filter(({ name }, i) => allSpecs.findIndex((other) => other.name === name) === i)
    .map((spec) => {
      const same = allSpecs.filter(({ name }) => name === spec.name);
      const ports = Object.fromEntries(same.flatMap(({ section }) => Object.entries(section.ports)));
      return { ...spec, section: { ...spec.section, ports: { ...ports, ...spec.section.ports } } };
    }),
);

/** @throws AppError USAGE for an unknown name, which may be user input */
export function componentSpecOf(name: string): ComponentSpec {
  const spec = componentSpecs.find((candidate) => candidate.name === name);
  if (spec !== undefined) return spec;
  const names = componentSpecs.map((known) => known.name);
  const guess = nearestName(name, names);
  throw new AppError('USAGE', `Unknown component "${name}".`, {
    todo: [guess === undefined ? `Valid components: ${names.join(', ')}.` : `Did you mean "${guess}"?`],
  });
}

/** The command that deploys the component and corrects its drift. */
export const deployCommandOf = (component: ComponentName): 'provision' | 'launch' =>
  componentSpecOf(component).tier === 'storage' ? 'provision' : 'launch';
