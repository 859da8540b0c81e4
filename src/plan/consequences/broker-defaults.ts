// The defaults that topics inherit from each broker, before and after it loads its new config file.
import { deployedProperties, kafkaGenerationOf } from '../../kafka/index.js';
import type { HostName } from '../../model/cluster.js';
import type { NodeConfig } from '../../model/kafka-config.js';
import type { ObservedCluster, PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import { isDynamicConfig, type BrokerConfigs } from '../../model/queries/topic-settings.js';
import { dropsMore, inheritedSettingsOf, type TopicSettings } from './drop-rules.js';

export interface DefaultsChange {
  readonly broker: number;
  readonly before: TopicSettings;
  readonly after: TopicSettings;
}

/** The defaults that a new topic inherits once the inventory is applied, apart from dynamic ones. */
export function plannedDefaultsOf(resolved: ResolvedCluster): TopicSettings {
  const { version } = resolved.cluster.software.kafka;
  const layout = placedInstancesOf(resolved, KAFKA_COMPONENT)[0]?.layout;
  const text = layout?.files.find(({ path }) => path === layout.config?.path)?.text ?? '';
  return inheritedSettingsOf(kafkaGenerationOf(version).config.parseNodeConfig(text, version));
}

/**
 * @param loaded the text of the config file that each host's broker is going to load; absent if it keeps its config
 * @param running the configs that the running brokers report. A dynamic config stays in force, whatever the file says.
 */
export function brokerDefaultsOf(
  { resolved, facts }: Pick<ObservedCluster, 'resolved' | 'facts'>,
  loaded: ReadonlyMap<HostName, string>,
  running: BrokerConfigs = new Map(),
): readonly DefaultsChange[] {
  const { version } = resolved.cluster.software.kafka;
  const { parseNodeConfig } = kafkaGenerationOf(version).config;
  const deployedConfigOf = (broker: PlacedInstance): NodeConfig | undefined => {
    const host = facts.get(broker.instance.host.name);
    const text = deployedProperties(broker, host);
    return running.get(runningBrokerId(broker)) ?? (text === null ? undefined : parseNodeConfig(text, version));
  };
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).map((broker) => ({ broker, deployed: deployedConfigOf(broker) }));
  const changeOf = (broker: PlacedInstance, deployed: NodeConfig): DefaultsChange => {
    const text = loaded.get(broker.instance.host.name);
    const dynamic = [...deployed.topicDefaults].filter(([, value]) => isDynamicConfig(value));
    const next = text === undefined ? deployed : parseNodeConfig(text, version);
    const after = inheritedSettingsOf({ ...next, topicDefaults: new Map([...next.topicDefaults, ...dynamic]) });
    return { broker: runningBrokerId(broker), before: inheritedSettingsOf(deployed), after };
  };
  return brokers.flatMap(({ broker, deployed }) => {
    if (deployed !== undefined) return [changeOf(broker, deployed)];
    // A replacement machine has no config yet. It changes nothing if another broker already keeps as little.
    const fromOthers = brokers.flatMap((other) => (other.deployed === undefined ? [] : [changeOf(broker, other.deployed)]));
    return fromOthers.find(({ before, after }) => !dropsMore(before, after)) ?? fromOthers.slice(0, 1);
  });
}
