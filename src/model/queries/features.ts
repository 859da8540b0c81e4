// Feature levels, such as metadata.version, and the Kafka versions that the nodes run.
import type { Remedy } from '../check.js';
import { remedy, conditional, changes } from '../checks/remedy.js';
import type { FactsByHost } from '../facts.js';
import type { ClusterFeatures, FeatureLevels } from '../observed.js';
import type { ResolvedCluster } from '../resolved.js';

export const METADATA_VERSION = 'metadata.version';

/** The levels in `wanted` that are higher than those in `current`. */
export const levelsAbove = (wanted: FeatureLevels, current: FeatureLevels): FeatureLevels =>
  Object.fromEntries(Object.entries(wanted).filter(([name, level]) => level > (current[name] ?? 0)));

export const formatLevels = (levels: FeatureLevels): string =>
  Object.entries(levels)
    .map(([name, level]) => `${name} ${level}`)
    .join(', ');

/** Whether the cluster still uses the metadata format of an earlier release. */
export const isUnfinalized = ({ finalized, supported }: ClusterFeatures): boolean =>
  (finalized[METADATA_VERSION] ?? 0) < (supported[METADATA_VERSION] ?? 0);

export interface NodeVersion {
  /** `host/component` */
  readonly node: string;
  /** Undefined if the node is not running or its host could not be read. */
  readonly version: string | undefined;
}

/** The running Kafka version of each broker and quorum member. */
export const runningKafkaVersions = ({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly NodeVersion[] =>
  placed
    .filter(({ layout }) => layout.bundles.some(({ bundle }) => bundle.name === 'kafka'))
    .map(({ instance: { host, component } }) => ({
      node: `${host.name}/${component}`,
      version: facts.get(host.name)?.services[component]?.version,
    }));

interface UnfinalizedNote {
  readonly message: string;
  readonly advice: Remedy;
}

/** @param recorded the levels that the hosts have recorded, which are ahead of the cluster's after an interrupted finalization */
export function describeUnfinalized({ finalized }: ClusterFeatures, recorded: FeatureLevels = {}): UnfinalizedNote {
  const level = finalized[METADATA_VERSION] ?? 0;
  const state = `the last Kafka upgrade is not finalized (${METADATA_VERSION} ${level})`;
  return (recorded[METADATA_VERSION] ?? 0) > level
    ? {
        message: `${state}, but an interrupted "provision --finalize" has already ruled out a rollback`,
        advice: remedy`Run ${changes('fams-ops provision --finalize')} to finish the upgrade.`,
      }
    : {
        message: `${state}, so a rollback is still possible`,
        advice: remedy`Once you no longer need to roll back, run ${conditional(changes('fams-ops provision --finalize'))}.`,
      };
}
