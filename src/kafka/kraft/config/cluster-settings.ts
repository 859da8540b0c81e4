// Inventory configs that apply to the whole cluster and cannot be set in a broker's properties file alone.
import { MIN_ISR_KEY, defaultMinIsr } from '../../../model/queries/topics.js';
import type { Host } from '../../../model/cluster.js';

/** The cluster-wide dynamic configs; the controllers' files only set initial values. `kafka:` in the inventory overrides `controller:`. */
export function clusterWideConfigs(hosts: readonly Host[]): Readonly<Record<string, string>> {
  const configured = (['kafka', 'controller'] as const).flatMap((component) =>
    hosts.flatMap(({ settings }) => settings[component]?.config[MIN_ISR_KEY] ?? []),
  );
  const brokers = hosts.filter(({ roles }) => roles.includes('kafka')).length;
  return { [MIN_ISR_KEY]: configured[0] ?? String(defaultMinIsr(brokers)) };
}

/** Broker configs that the KRaft controllers read from their own file. In a broker's file alone, most of them have no effect. */
const READ_BY_CONTROLLERS: ReadonlySet<string> = new Set([
  'alter.config.policy.class.name',
  'auto.leader.rebalance.enable',
  'broker.heartbeat.interval.ms',
  'broker.session.timeout.ms',
  'controller.quota.window.num',
  'controller.quota.window.size.seconds',
  'create.topic.policy.class.name',
  'default.replication.factor',
  'delete.topic.enable',
  'leader.imbalance.check.interval.seconds',
  'metadata.max.idle.interval.ms',
  'num.partitions',
  'unclean.leader.election.enable',
  'unclean.leader.election.interval.ms',
]);

/** The `kafka.config` entries that the controllers also need. If brokers disagree on a key, the first one that sets it wins. */
export const brokerConfigsForControllers = (hosts: readonly Host[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    hosts
      .filter(({ roles }) => roles.includes('kafka'))
      .toReversed()
      .flatMap(({ settings }) => Object.entries(settings.kafka?.config ?? {}).filter(([key]) => READ_BY_CONTROLLERS.has(key))),
  );
