// Desired and observed state combined: every instance with its actual id, its actual Java and its layout.
import type { ComponentName } from './cluster.js';
import type { DeploymentTier, ComponentSpec, Instance, Layout, ResolvedInstances, DeployedConfig } from './component.js';
import type { DeploymentRecord } from './deployments.js';
import type { FactsByHost } from './facts.js';
import type { FeatureResources } from './feature-resources.js';
import type { ClusterMetadata, ReadResult } from './observed.js';

export interface ResolvedCluster extends ResolvedInstances {
  /** Set only for the health checks. */
  readonly oldInventory?: OldInventory;
  /** The component specs for the software versions in the inventory. */
  readonly specs: readonly ComponentSpec[];
  /** In start order. */
  readonly components: readonly ComponentName[];
  readonly placed: readonly PlacedInstance[];
  /** Empty if the hosts have not been read. */
  readonly deploymentRecord: DeploymentRecord;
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

export interface OldInventory {
  /** Empty if only the code of an application is old. */
  readonly tiers: readonly DeploymentTier[];
  /** Those of the newer inventory, if the hosts have recorded them; see `InventoryVersion.parts`. */
  readonly parts: ReadonlySet<string>;
  /** The brokers that this copy lacks. `LiveCluster.dial` accepts their addresses. */
  readonly addedBrokers: readonly { readonly id: number; readonly host: string; readonly port: number }[];
  readonly reasons: readonly string[];
}
