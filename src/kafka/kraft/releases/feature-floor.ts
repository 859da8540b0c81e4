// The feature floor: the highest feature levels that the cluster has ever finalized. A release that does not support them cannot replay the
// metadata log, even if a level was lowered again. The hosts record the floor, because Kafka reports only the current levels, and only while
// it runs.
import { formatLevels, levelsAbove } from '../../../model/queries/features.js';
import { instanceHoldsData } from '../../../model/queries/instances.js';
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { Layout } from '../../../model/component.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { ClusterMetadata, FeatureLevels, ReadResult } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';
import { defaultLevelsOf, featureTableOf, minorOf, SHIPPED_VERSIONS } from './versions.js';

export interface FeatureFloor {
  /** A release of the oldest minor version that can run on this cluster. */
  readonly release: string;
  readonly levels: FeatureLevels;
}

const FILE = 'feature-floor.properties';
const RELEASE_KEY = 'release';

export const featureFloorPath = (base: string): string => `${base}/conf/${FILE}`;

export const renderFeatureFloor = ({ release, levels }: FeatureFloor): string =>
  [
    '# The highest feature levels that this cluster has finalized. fams-ops refuses Kafka releases that do not support them.',
    `${RELEASE_KEY}=${release}`,
    ...Object.entries(levels)
      .map(([name, level]) => `${name}=${level}`)
      .toSorted(),
    '',
  ].join('\n');

function parseFeatureFloor(text: string): readonly FeatureFloor[] {
  const properties = readProperties(text);
  const release = properties.get(RELEASE_KEY) ?? '';
  const levels = [...properties].filter(([, level]) => /^\d{1,5}$/.test(level)).map(([name, level]) => [name, Number(level)] as const);
  return Number.isNaN(minorOf(release)) ? [] : [{ release, levels: Object.fromEntries(levels) }];
}

export const mergeFloors = (a: FeatureFloor, b: FeatureFloor): FeatureFloor => ({
  release: minorOf(b.release) > minorOf(a.release) ? b.release : a.release,
  levels: { ...a.levels, ...levelsAbove(b.levels, a.levels) },
});

const textsOf = ({ placed }: ResolvedCluster, facts: FactsByHost, pathOf: (layout: Layout) => string): readonly string[] =>
  placed.flatMap(({ instance, layout }) => {
    const file = layout.membership === undefined ? undefined : facts.get(instance.host.name)?.files[pathOf(layout)];
    return file?.kind === 'file' && file.text !== null ? [file.text] : [];
  });

/** Null if no host has a record, which is the case until the first change of `kafka.version`. */
export function recordedFeatureFloor(resolved: ResolvedCluster, facts: FactsByHost): FeatureFloor | null {
  const floors = textsOf(resolved, facts, ({ service }) => featureFloorPath(service.base)).flatMap(parseFeatureFloor);
  return floors.length === 0 ? null : floors.reduce(mergeFloors);
}

/** The version in a Kafka installation path. */
export const versionInPath = (text: string): string | undefined => /\/kafka_2\.13-(4\.\d+\.\d+)(?:\/libs\/|$)/.exec(text)?.[1];

/** The versions that the nodes' start scripts use. */
export const deployedVersions = (resolved: ResolvedCluster, facts: FactsByHost): readonly string[] =>
  textsOf(resolved, facts, ({ service }) => service.run).flatMap((script) => versionInPath(script) ?? []);

/** Null for a cluster without data, or if nothing shows which release wrote the data. */
export function featureFloorOf(resolved: ResolvedCluster, facts: FactsByHost, metadata: ReadResult<ClusterMetadata>): FeatureFloor | null {
  if (!resolved.placed.some((node) => instanceHoldsData(node, facts))) return null;
  const levels = (metadata.ok ? metadata.value.features?.finalized : undefined) ?? {};
  const recorded = recordedFeatureFloor(resolved, facts);
  if (recorded !== null) return mergeFloors(recorded, { ...recorded, levels });
  // Without a record, the cluster still runs the release that created it, with that release's default levels.
  const [deployed] = deployedVersions(resolved, facts).toSorted((a, b) => minorOf(a) - minorOf(b));
  if (deployed === undefined) return null;
  return mergeFloors({ release: deployed, levels: defaultLevelsOf(featureTableOf(deployed) ?? {}) }, { release: deployed, levels });
}

function unsupportedLevels(version: string, { levels }: FeatureFloor): FeatureLevels {
  const table = featureTableOf(version);
  return table === null ? {} : Object.fromEntries(Object.entries(levels).filter(([name, level]) => level > (table[name]?.max ?? 0)));
}

export const canRunOn = (version: string, floor: FeatureFloor): boolean =>
  minorOf(version) >= minorOf(floor.release) && Object.keys(unsupportedLevels(version, floor)).length === 0;

/** Refuses a release that would crash while replaying the metadata log, which would cost the quorum. */
export function downgradeRefusals(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  metadata: ReadResult<ClusterMetadata>,
): readonly AppError[] {
  const { version } = resolved.cluster.software.kafka;
  const floor = featureFloorOf(resolved, facts, metadata);
  if (floor === null || canRunOn(version, floor)) return [];
  const levels = formatLevels(unsupportedLevels(version, floor)) || `the feature levels of Kafka ${floor.release}`;
  const usable = [...deployedVersions(resolved, facts), floor.release, ...SHIPPED_VERSIONS].find((other) => canRunOn(other, floor));
  return refusal(
    'DATA_REFUSED',
    `Kafka ${version} cannot read this cluster's metadata log, because it does not support the finalized ${levels}.`,
    {
      todo: [
        `Set kafka.version to ${usable ?? floor.release} or later. To return to Kafka ${version}, restore a backup into a new cluster.`,
      ],
    },
  );
}
