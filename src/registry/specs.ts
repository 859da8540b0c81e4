// Registry of component specs. See "Add a component" in docs/development/extending.md.
import { applicationSpecsOf, bareApplicationSpec } from '../features/applications/plan/spec.js';
import { AppError } from '../errors/app-error.js';
import { nearestName } from '../errors/nearest.js';
import type { Cluster, ComponentName, KafkaSoftware } from '../model/cluster.js';
import { isApplication, type ApplicationComponent } from '../model/queries/applications.js';
import type { ComponentSpec } from '../model/component.js';
import { connectSpecsFor } from '../features/connect/plan/spec.js';
import { streamingSpecsFor } from '../features/streaming/index.js';
import { kafkaReleaseOf, newestKafkaReleases, type KafkaRelease } from '../kafka/index.js';

/** Each gives its components for a Kafka release, in start order; none if it does not support the release. */
const SPEC_SOURCES: readonly ((release: KafkaRelease) => readonly ComponentSpec[])[] = [
  ({ specs }) => specs,
  connectSpecsFor,
  streamingSpecsFor,
];

const specsByVersion = new Map<string, readonly ComponentSpec[]>();

/** The specs for the inventory's Kafka release. Always returns the same array for the same release. */
export function componentSpecsFor({ kafka }: { readonly kafka: Pick<KafkaSoftware, 'version'> }): readonly ComponentSpec[] {
  const specs = specsByVersion.get(kafka.version) ?? Object.freeze(SPEC_SOURCES.flatMap((source) => source(kafkaReleaseOf(kafka.version))));
  specsByVersion.set(kafka.version, specs);
  return specs;
}

/** The specs of the cluster's Kafka release, then those of its applications. @param installed applications that the hosts have */
export function clusterSpecsOf(cluster: Cluster, installed: readonly ApplicationComponent[] = []): readonly ComponentSpec[] {
  const applications = applicationSpecsOf(cluster, installed);
  return applications.length === 0 ? componentSpecsFor(cluster.software) : [...componentSpecsFor(cluster.software), ...applications];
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
  if (isApplication(name)) return bareApplicationSpec(name);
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
