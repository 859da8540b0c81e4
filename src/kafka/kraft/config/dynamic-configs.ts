// Dynamic broker configs, which kafka-configs.sh stores in the cluster metadata. They override the properties files and survive restarts.
import type { Remedy } from '../../../model/check.js';
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../../model/queries/instances.js';
import type { HostName } from '../../../model/cluster.js';
import type { NodeConfig } from '../../../model/kafka-config.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { configDefsOf } from '../releases/settings.js';
import { NEWEST_VERSION } from '../releases/versions.js';
import { NEWEST_RELEASE_CONFIG_KEYS } from './keys.js';
import { staticNodeConfig } from './node-config.js';
import { removeBrokerConfigsCommand } from '../security/removal-commands.js';

export interface DynamicConfig {
  readonly key: string;
  /** Null for a sensitive value. */
  readonly value: string | null;
  /** Null: the cluster-wide default. */
  readonly broker: PlacedInstance | null;
}

/** Cluster-wide configs first, then those of single brokers. */
export const dynamicConfigs = (
  resolved: ResolvedCluster,
  { settings = {} }: ClusterMetadata,
  configs: ReadonlyMap<HostName, NodeConfig>,
): readonly DynamicConfig[] => [
  ...Object.entries(settings).map(([key, value]) => ({ key, value, broker: null })),
  ...placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) =>
    [...(configs.get(broker.instance.host.name)?.settings ?? [])].flatMap(([key, { value, source }]) =>
      source === 'DYNAMIC_BROKER_CONFIG' ? [{ key, value, broker }] : [],
    ),
  ),
];

export interface InventoryConfigValue {
  /** Null if the key is not set. */
  readonly value: string | null;
  /** Whether the inventory or fams-ops controls this key. True for all topic defaults, because the inventory's topics rely on them. */
  readonly managed: boolean;
}

/** The value of a broker config according to the inventory, ignoring dynamic configs. Synonyms are converted to the unit of `key`. */
export function inventoryConfigValue(key: string, { layout }: PlacedInstance): InventoryConfigValue {
  const { settings, topicDefaults } = staticNodeConfig(layout.files.find(({ path }) => path === layout.config?.path)?.text ?? '');
  const [topicKey] = Object.entries(configDefsOf(NEWEST_VERSION).topic).find(([, { from }]) => from?.[key] === 1) ?? [];
  const intended = topicKey === undefined ? settings.get(key) : topicDefaults.get(topicKey);
  const owned =
    key in NEWEST_RELEASE_CONFIG_KEYS.broker.owned ||
    NEWEST_RELEASE_CONFIG_KEYS.broker.patterns.some((pattern) => pattern.owned !== null && pattern.regex.test(key));
  return { value: intended?.value ?? null, managed: topicKey !== undefined || owned || intended?.source === 'STATIC_BROKER_CONFIG' };
}

/** @param broker null to remove the cluster-wide defaults */
export const removeDynamicConfigCommand = (resolved: ResolvedCluster, broker: PlacedInstance | null, keys: readonly string[]): Remedy =>
  removeBrokerConfigsCommand(resolved, [{ broker: broker === null ? null : runningBrokerId(broker), keys }]);
