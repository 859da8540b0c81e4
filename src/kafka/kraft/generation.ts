// The Kafka 4 (KRaft) generation: its releases, components, checks and rules.
import { READ_COMMITTED_LINES } from '../../model/queries/isolation-level.js';
import { kraftConfigKeysOf, NEWEST_RELEASE_CONFIG_KEYS, numericBrokerDefaults } from './config/keys.js';
import { controllerSpec } from './controller-spec.js';
import type { KafkaGeneration, KafkaRelease, KafkaConfigRules } from '../generation.js';
import { downgradeRefusals } from './releases/feature-floor.js';
import { isKnownMinor, minorOf, NEWEST_VERSION, OLDEST_MINOR, SHIPPED_VERSIONS } from './releases/versions.js';
import { kraftToolCommands } from './tool-commands.js';
import { advertisedEndpointOf, clientPortKey } from './config/listeners.js';
import { brokerSpec } from './broker-spec.js';
import { checkSafeToBootstrap } from './plan/format.js';
import { topicRefusals } from './topic-refusals.js';
import { quorumMembersOf } from '../../model/queries/instances.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { effectiveBrokerConfigs, checkCommonBrokerConfigs } from '../broker-rules.js';
import { clusterWideConfigs } from './config/cluster-settings.js';
import { checkKraftTimeouts } from './config/timeout-rules.js';
import { effectiveMinIsr, staticNodeConfig } from './config/node-config.js';

const kraftConfigRules: KafkaConfigRules = {
  clusterSettings: clusterWideConfigs,
  // Kafka 4 needs no segment size limit: its log cleaner handles segments that are larger than the dedupe buffer.
  compactedTopicDefaults: () => ({}),
  effectiveMinIsr,
  keylessRecordEffect: 'Brokers reject records without a key for a compacted topic.',
  parseNodeConfig: staticNodeConfig,
  validate: ({ hosts }) => {
    const brokers = effectiveBrokerConfigs(hosts, numericBrokerDefaults);
    return [...brokers.flatMap(checkCommonBrokerConfigs), ...checkKraftTimeouts(hosts, brokers)];
  },
};

function releaseOf(version: string): KafkaRelease {
  const keys = version === NEWEST_VERSION ? NEWEST_RELEASE_CONFIG_KEYS : kraftConfigKeysOf(version);
  return {
    version,
    scalaVersions: ['2.13'],
    sparkVersion: '4.3.0',
    snappyArchitectures: /^(x86_64|i[3-6]86|aarch64|armv[5-7].*|ppc64|ppc64le|s390x|riscv64|loongarch64)$/,
    nativeCodecs: ['Snappy', 'zstd'],
    specs: [
      { ...controllerSpec, keys: keys.controller },
      { ...brokerSpec, keys: keys.broker },
    ],
    topicKeys: keys.topic,
    isTested: isKnownMinor(version),
  };
}

export const kafka4: KafkaGeneration = {
  name: '4',
  versions: SHIPPED_VERSIONS,
  supported: `any 4.x.y from 4.${OLDEST_MINOR}.0 on`,
  releaseOf: (version) => (minorOf(version) >= OLDEST_MINOR ? releaseOf(version) : undefined),
  supports: {
    acls: true,
    tls: true,
    featureLevels: true,
    headersAndTimestamps: true,
    blockingHosts: true,
    collidingTopicNames: true,
    chroot: false,
    directoryIds: true,
    followerFetching: true,
    epochTruncation: true,
    logDirMoves: true,
  },
  config: kraftConfigRules,
  checks: [
    'controller.replaced',
    'kafka.addresses',
    'kafka.certificates',
    'kafka.client-certificates',
    'kafka.client-listener',
    'kafka.dynamic-config',
    'kafka.features',
    'kafka.listener-certificate',
    'kafka.log-dirs',
    'kafka.logins',
    'kafka.oauth',
    'kafka.records',
    'kafka.throttle',
    'kafka.transactions',
    'kafka.truncation',
    'kafka.users',
  ],
  clients: {
    endpoint: (host, access) => advertisedEndpointOf(host, access, clientPortKey(access)),
    settings: ({ release, brokers }) => [`# Kafka ${release}`, `bootstrap.servers=${brokers}`, ...READ_COMMITTED_LINES],
  },
  toolCommands: kraftToolCommands,
  refusals: (resolved, facts, metadata) => [
    ...downgradeRefusals(resolved, facts, metadata),
    ...checkSafeToBootstrap(resolved, facts),
    ...duplicateNodeIdRefusals(resolved),
    ...topicRefusals(resolved, metadata),
  ],
  // Without a quorum, leaders keep serving but cannot shrink the ISR, so acks=all writes block if an in-sync follower is down.
  lossWithoutQuorum:
    (_metadata, gone) =>
    ({ leader, isr }) =>
      gone(leader) ? 'offline' : isr.some(gone) ? 'read-only' : null,
  ownsProperties: (text) => /^process\.roles=/m.test(text),
};

/** Refuses a broker id that a controller uses. Inventory validation misses this if the controller's id is stored only on its host. */
function duplicateNodeIdRefusals({ placed, specs }: ResolvedCluster): readonly AppError[] {
  const nodes = placed.filter(({ layout }) => layout.membership !== undefined);
  const voters = quorumMembersOf({ placed: nodes, specs }).map(({ instance }) => instance);
  return nodes.flatMap(({ instance: { component, host, id } }) => {
    const voter = voters.find((other) => other.id === id && other.component !== component);
    if (voter === undefined) return [];
    const key = specs.find(({ name }) => name === component)?.id?.key ?? '';
    const message = `${component} on ${host.name} would have id ${id}, which is already used by ${voter.component} on ${voter.host.name}.`;
    const todo = [`Set a different ${key} for ${host.name}, or remove the key.`];
    return refusal('IDENTITY_REFUSED', message, { where: { host: host.name }, todo });
  });
}
