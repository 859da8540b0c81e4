// The effective configs of the brokers, from which topics inherit their defaults.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../model/queries/instances.js';
import type { BrokerConfigs } from '../model/queries/topic-settings.js';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import type { FactsByHost } from '../model/facts.js';
import type { KafkaAdmin } from '../model/kafka-admin.js';
import type { ResolvedCluster } from '../model/resolved.js';

/**
 * Reads the running brokers' configs. If none is running, falls back to the config files, which do not include dynamic configs.
 * @throws AppError NOT_READY if there are brokers and no config can be read, because a guessed retention would be misleading
 */
export async function readBrokerConfigs(admin: KafkaAdmin, resolved: ResolvedCluster, facts: FactsByHost): Promise<BrokerConfigs> {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const running = brokers.filter((broker) => broker.running !== null);
  const results = await Promise.allSettled(
    (running.length > 0 ? running : brokers).map(async (broker) => {
      const host = facts.get(broker.instance.host.name);
      if (host === undefined) throw new Error(`${broker.instance.host.name} is unreachable`);
      return [runningBrokerId(broker), await admin.nodeConfig(broker, host)] as const;
    }),
  );
  const configs = new Map(results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
  const failure = results.find((result) => result.status === 'rejected');
  if (configs.size > 0 || failure === undefined) return configs;
  throw new AppError('NOT_READY', `Could not read the config of any broker: ${errorMessageOf(failure.reason)}.`, {
    todo: ['Run "fams-ops verify" to see what is wrong with the brokers.'],
  });
}
