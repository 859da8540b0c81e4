// The rules that a plan applies to each connector. Unlike those of the inventory, they know the cluster, and they block no other command.
import type { Cluster } from '../../../../model/cluster.js';
import type { DeployedConnector } from '../../model/admin.js';
import type { Connector } from '../../model/settings.js';
import { declaredValueOf } from '../../model/truncations.js';

export interface RuleInputs {
  readonly cluster: Cluster;
  /** Null if no worker responds. */
  readonly deployed: readonly DeployedConnector[] | null;
  /** The connectors that have a certificate on a worker. */
  readonly installed: readonly string[];
  /** The names given with --remove-connector. */
  readonly toRemove: readonly string[];
  /** The connectors of `lostStateOf` that have offsets, or whose offsets could not be read. */
  readonly withOffsets?: readonly string[];
  /** The state topics whose records have all been deleted. */
  readonly purgedTopics?: readonly string[];
  /** The topics that exist; null if they could not be read. */
  readonly topics: readonly string[] | null;
  /** Whether another feature creates a topic of this name, so that the inventory need not declare it. */
  readonly isCreatedByFeature: (topic: string, cluster: Cluster) => boolean;
}

export interface ConnectorProblem {
  /** The config key whose line is reported; that of the connector if the inventory lacks the key. */
  readonly key: string;
  readonly message: string;
  readonly hint: string;
  readonly severity: 'error' | 'warning';
}

export type ConnectorRule = (connector: Connector, inputs: RuleInputs) => readonly ConnectorProblem[];

/** A value that is deployed already gets a warning, because a refusal would undo nothing and block every other change. */
export function severityOf({ name, config }: Connector, key: string, { deployed, installed }: RuleInputs): ConnectorProblem['severity'] {
  const isDeployed =
    deployed?.some((one) => one.name === name && declaredValueOf(one.config, key) === config[key]) ?? installed.includes(name);
  return isDeployed ? 'warning' : 'error';
}
