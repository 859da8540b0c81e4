// Desired and observed state combined: every instance with its actual id, its actual Java and its layout.
import type { ComponentName } from './cluster.js';
import type { ComponentSpec, Instance, Layout, ResolvedInstances, DeployedConfig } from './component.js';
import type { FactsByHost } from './facts.js';
import type { FeatureResources } from './feature-resources.js';
import type { ClusterMetadata, ReadResult } from './observed.js';

export interface ResolvedCluster extends ResolvedInstances {
  /** The component specs for the software versions in the inventory. */
  readonly specs: readonly ComponentSpec[];
  /** In start order. */
  readonly components: readonly ComponentName[];
  readonly placed: readonly PlacedInstance[];
  /** Read it with `featureResourcesOf`. */
  readonly featureResources?: FeatureResources;
}

export interface PlacedInstance {
  readonly instance: Instance;
  readonly layout: Layout;
  /** From the configuration file on the host; null if the file or the host's facts are missing. */
  readonly onDisk: DeployedConfig | null;
  /** From the configuration that the running process was started with; null if no process is running. */
  readonly running: DeployedConfig | null;
  /** The deployed data directories whose content the user has given up with `replace`. */
  readonly lostDirs?: readonly string[];
}

export interface ObservedCluster {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly metadata: ReadResult<ClusterMetadata>;
}
