// kafka.throttle: is a replication throttle left over from a partition reassignment?
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { THROTTLE_RATE_KEYS, THROTTLED_REPLICAS_KEYS } from '../../../model/queries/throttle.js';
import { indexByName } from '../../../model/queries/topics.js';
import { check, okFindingWithAdvice, CLUSTER_FINDING_TARGET, ok, warn, remedy, ops } from '../../../model/checks/check.js';
import type { Finding, Remedy } from '../../../model/check.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { brokerConfigSource } from '../../live/node-sources.js';
import { metadata } from '../../live/sources.js';
import { dynamicConfigs, removeDynamicConfigCommand, type DynamicConfig } from '../config/dynamic-configs.js';
import { removeTopicConfigCommand } from '../security/removal-commands.js';

export const kafkaThrottle = check({
  id: 'kafka.throttle',
  title: 'No replication throttle is left over',
  needs: { metadata, brokerConfig: brokerConfigSource },
  of: KAFKA_COMPONENT,
  disturbedBy: ['reassignment'],
  explain:
    'A replication throttle that outlives its reassignment slows down every replica that has to catch up. A throttle that an ' +
    'interrupted fams-ops run left behind is a warning, and the next command that changes the cluster removes it. A throttle that ' +
    'was set by hand is listed with the command that removes it.',
  judge: ({ metadata, brokerConfig }, resolved) => {
    const { throttle, reassigning, isMovingLogDirs = false } = metadata;
    if (throttle !== undefined) return [judgeManagedThrottle(throttle, reassigning.length > 0 || isMovingLogDirs)];
    if (reassigning.length > 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'a reassignment is running, so its throttle is not checked')];
    const rates = dynamicConfigs(resolved, metadata, brokerConfig).filter(({ key }) => THROTTLE_RATE_KEYS.includes(key));
    const findings = [...throttledBrokers(rates, resolved), ...throttledTopics(metadata, resolved)];
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'no replication throttle is set')];
  },
});

function judgeManagedThrottle(rate: number, running: boolean): Finding {
  const throttle = `replication throttle of ${rate / 1e6} MB/s`;
  return running
    ? okFindingWithAdvice(
        CLUSTER_FINDING_TARGET,
        rate,
        `fams-ops has set a ${throttle} for the running reassignment`,
        'If that command was interrupted, run it again.',
      )
    : warn(
        CLUSTER_FINDING_TARGET,
        rate,
        `an interrupted reassignment left behind a ${throttle}`,
        remedy`Run ${ops.provision} to remove the throttle.`,
      );
}

const removalRemedy = (command: Remedy): Remedy => remedy`If it is not intended, remove it ${command}.`;

const throttledBrokers = (rates: readonly DynamicConfig[], resolved: ResolvedCluster): readonly Finding[] =>
  [...new Set(rates.map(({ broker }) => broker))].map((broker) => {
    const brokerRates = rates.filter((rate) => rate.broker === broker);
    const target = broker === null ? CLUSTER_FINDING_TARGET : `${broker.instance.host.name}/${KAFKA_COMPONENT}`;
    const message = `a replication throttle is set: ${brokerRates.map(({ key, value }) => `${key}=${value ?? ''}`).join(', ')}`;
    const keys = brokerRates.map(({ key }) => key);
    return okFindingWithAdvice(target, null, message, removalRemedy(removeDynamicConfigCommand(resolved, broker, keys)));
  });

function throttledTopics({ topics }: ClusterMetadata, resolved: ResolvedCluster): readonly Finding[] {
  const declared = indexByName(resolved.cluster.topics);
  return topics.flatMap(({ name, config }) => {
    const keys = THROTTLED_REPLICAS_KEYS.filter((key) => (config[key] ?? '') !== '' && declared.get(name)?.config[key] === undefined);
    if (keys.length === 0) return [];
    const fix = removalRemedy(removeTopicConfigCommand(resolved, name, keys));
    return [okFindingWithAdvice(name, null, 'has throttled replicas although no reassignment is running', fix)];
  });
}
