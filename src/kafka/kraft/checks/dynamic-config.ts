import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { cleanupPolicies, MIN_ISR_KEY } from '../../../model/queries/topics.js';
import { MAY_REJECT } from '../../../model/queries/topic-drift.js';
import { THROTTLE_RATE_KEYS } from '../../../model/queries/throttle.js';
import { asDrift, check, okFindingWithAdvice, CLUSTER_FINDING_TARGET, ok, warn, remedy, ops } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { brokerConfigSource } from '../../live/node-sources.js';
import { metadata } from '../../live/sources.js';
import { clusterWideConfigs } from '../config/cluster-settings.js';
import { dynamicConfigs, inventoryConfigValue, removeDynamicConfigCommand, type DynamicConfig } from '../config/dynamic-configs.js';
import { describeConfigValue } from '../../../model/queries/config-units.js';
import { conditional } from '../../../model/checks/remedy.js';

export const kafkaDynamicConfig = check({
  id: 'kafka.dynamic-config',
  title: 'No dynamic config overrides the inventory',
  needs: { metadata, brokerConfig: brokerConfigSource },
  of: KAFKA_COMPONENT,
  impact: ({ status, value }) => (status === 'warn' && value === MAY_REJECT ? 'writes-may-fail' : null),
  explain:
    'A config that was set with kafka-configs.sh, for one broker or for the cluster, overrides server.properties and survives ' +
    'restarts. It is a warning if it changes a topic default or a value that the inventory or fams-ops sets. Other overrides are ' +
    'listed without a warning. To keep an override, put the same value under kafka.config in the inventory. fams-ops never deletes one.',
  judge: ({ metadata, brokerConfig }, resolved, brokers) => {
    const findings = dynamicConfigs(resolved, metadata, brokerConfig)
      .filter(({ key }) => !THROTTLE_RATE_KEYS.includes(key))
      .flatMap((config) => judgeConfig(config, resolved, brokers));
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'no dynamic config overrides the inventory')];
  },
});

function judgeConfig(config: DynamicConfig, resolved: ResolvedCluster, brokers: readonly PlacedInstance[]): readonly Finding[] {
  const { key, value, broker } = config;
  if (broker === null && key === MIN_ISR_KEY) return judgeMinIsr(value, resolved);
  const intended = (broker === null ? brokers : [broker]).map((one) => inventoryConfigValue(key, one)).find((one) => one.value !== value);
  if (intended === undefined) return [];
  const [target, scope] =
    broker === null
      ? [CLUSTER_FINDING_TARGET, 'cluster-wide dynamic config']
      : [`${broker.instance.host.name}/${KAFKA_COMPONENT}`, 'dynamic config'];
  const overridden = intended.value === null || intended.value === '' ? '' : `, not ${intended.value}`;
  const message = `${key} is ${value === null || value === '' ? 'hidden or empty' : value}${overridden}, because of a ${scope}`;
  const removal = removeDynamicConfigCommand(resolved, broker, [key]);
  const fix = keepsMoreRecords(key, value, intended.value)
    ? remedy`To keep it, set ${key}: ${value ?? ''} under kafka.config. Removing it deletes the records that ${describeConfigValue(key, intended.value ?? '')} does not keep, in every topic that inherits it. If you accept that, remove it ${conditional(removal)}.`
    : remedy`If it is not intended, remove it ${removal}.`;
  const acceptsLess = key === 'message.max.bytes' && Number(value) < Number(intended.value);
  return [asDrift((intended.managed ? warn : okFindingWithAdvice)(target, acceptsLess ? MAY_REJECT : value, message, fix))];
}

const RETAINING_KEYS = ['log.retention.ms', 'log.retention.bytes', 'log.cleaner.min.compaction.lag.ms', 'log.cleaner.delete.retention.ms'];

function keepsMoreRecords(key: string, dynamic: string | null, intended: string | null): boolean {
  if (key === 'log.cleanup.policy')
    return cleanupPolicies(intended ?? '').some((policy) => !cleanupPolicies(dynamic ?? '').includes(policy));
  const limitOf = (value: string | null): number => (Number(value) < 0 ? Infinity : Number(value));
  return RETAINING_KEYS.includes(key) && limitOf(dynamic) > limitOf(intended);
}

/** Kafka refuses to delete the cluster-wide min.insync.replicas, so fams-ops keeps it equal to the inventory's value. */
function judgeMinIsr(value: string | null, { cluster }: ResolvedCluster): readonly Finding[] {
  const intended = clusterWideConfigs(cluster.hosts)[MIN_ISR_KEY] ?? '';
  if (value === intended) return [];
  const message = `${MIN_ISR_KEY} is ${value ?? ''}, not ${intended}, because of a cluster-wide dynamic config`;
  return [asDrift(warn(CLUSTER_FINDING_TARGET, value, message, remedy`Run ${ops.provision} to restore the value from the inventory.`))];
}
