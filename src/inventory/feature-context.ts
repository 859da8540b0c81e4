// The inputs for building and checking the inventory keys of a feature. They omit the `Inventory` type, which depends on those keys.
import type { Cluster, Host } from '../model/cluster.js';
import type { ComponentSpec } from '../model/component.js';
import type { InventoryProblemCollector } from './text/problems.js';
import type { InventorySource } from './include/source.js';

export interface FeatureBuildContext {
  readonly source: InventorySource;
  readonly hosts: readonly Host[];
  /** Resolves a path on the local machine. A relative one starts at the inventory's directory. */
  readonly resolvePath: (path: string) => string;
}

export interface FeatureRuleContext {
  readonly cluster: Cluster;
  readonly specs: readonly ComponentSpec[];
  readonly source: InventorySource;
  readonly problems: InventoryProblemCollector;
  /** Whether all hosts and roles are valid. If not, rules that count them would report false problems. */
  readonly hostsValid: boolean;
}
