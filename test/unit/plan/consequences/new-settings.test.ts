// The warnings about new topics and opening listeners, and the access that a stale inventory gives back.
import { describe, expect, it } from 'vitest';
import { parseInventory } from '../../../../src/inventory/parse.js';
import { EMPTY_SECURITY_STATE, requiredAclsOf } from '../../../../src/model/queries/acls.js';
import { unauthenticatedPortWarnings } from '../../../../src/model/queries/client-ports.js';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import { newTopicWarnings } from '../../../../src/plan/consequences/new-topics.js';
import { returningAccess } from '../../../../src/plan/returning-access.js';
import { planTopics } from '../../../../src/plan/topics.js';
import { planUsers } from '../../../../src/plan/users.js';
import { componentSpecs } from '../../../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../../../src/run/assumed.js';

function resolve(text: string): ResolvedCluster {
  const inventory = `cluster: fams\nssh: { user: fams }\nhosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]\nstreaming: false\n${text}\n`;
  return resolveClusterFromInventory(parseInventory(inventory, 'fams.yaml', { home: '/', specs: componentSpecs }).cluster);
}

describe.each(['0.8.2.1', '4.4.0'])('a new topic on Kafka %s', (version) => {
  const withTopic = (topic: string, broker = ''): ResolvedCluster =>
    resolve(`kafka: { version: ${version}, config: { ${broker} } }\ntopics: [{ name: orders, ${topic} }]`);
  const warnings = (...given: Parameters<typeof withTopic>): readonly string[] => {
    const resolved = withTopic(...given);
    return newTopicWarnings(resolved.cluster.topics, resolved).map(({ text }) => text);
  };

  it.each(['', 'replicationFactor: 2', 'config: { retention.ms: 3d }', 'config: { retention.ms: 400d }'])(
    'has no warning with {%s}',
    (topic) => expect(warnings(topic)).toEqual([]),
  );

  it.each([
    ['config: { retention.ms: 604800 }', '', 'kept for only 10 min'],
    ['', 'log.retention.hours: 2', 'kept for only 2 h'],
    ['config: { retention.bytes: 1000 }', '', 'will keep only 1 kB'],
    ['config: { min.insync.replicas: 1 }', '', 'with min.insync.replicas 1,'],
    ['config: { max.message.bytes: 100 }', '', 'brokers reject a larger record'],
    ['replicationFactor: 1', '', 'loss of no disk'],
  ])('warns of {%s} {%s}', (topic, broker, text) => expect(warnings(topic, broker)).toEqual([expect.stringContaining(text)]));

  it.each([
    ['', 'retention 7 d'],
    ['config: { retention.ms: 3d, retention.bytes: 1GiB }', 'retention 3 d or 1 GiB'],
    ['config: { cleanup.policy: compact }', 'compacted'],
  ])('shows the retention of {%s} in the plan', (topic, text) => {
    expect(planTopics(withTopic(topic), metadataOf([], [])).actions[0]?.summary).toBe(
      `create topic orders (3 partitions, replication factor 3, ${text})`,
    );
  });
});

describe('a stale inventory', () => {
  const inventory = (write: string, access = 'closed'): ResolvedCluster =>
    resolve(`kafka: { version: 4.4.0 }\naccess: ${access}\nusers: [{ name: shop, read: [news], write: [${write}] }]`);
  /** Its brokers are stopped, and have the listeners of `access: closed`. */
  const deployed = (resolved: ResolvedCluster): ResolvedCluster => {
    const onDisk = { id: 0, address: null, ports: { secure: 9093, internal: 9094 }, dataDirs: [], quorumMembers: new Map(), chroot: null };
    return { ...resolved, placed: resolved.placed.map((placed) => ({ ...placed, onDisk })) };
  };
  const returning = (own: ResolvedCluster, base: ResolvedCluster): readonly string[] => {
    const security = { ...EMPTY_SECURITY_STATE, acls: inventory('').cluster.users.flatMap(requiredAclsOf), managedUsers: ['shop'] };
    return returningAccess(planUsers(own, { ok: true, value: security }, []).stages, deployed(own), base).map(({ text }) => text);
  };

  it('gives back what its base had, but not its own additions', () => {
    expect(returning(inventory('orders, clicks'), inventory('orders'))).toEqual([
      expect.stringMatching(/^user shop can write topic orders again/),
    ]);
    expect(returning(inventory('ord*'), inventory('orders'))).toHaveLength(1);
    expect(returning(inventory('clicks', 'both'), inventory(''))).toEqual([]);
    expect(returning(inventory('clicks', 'both'), inventory('', 'both'))).toEqual([expect.stringContaining('port 9092 again')]);
  });

  it('is warned, like any other, of a listener without authentication', () => {
    const warnings = (access: string): readonly string[] => unauthenticatedPortWarnings(deployed(inventory('', access)).placed);
    expect([warnings('both'), warnings('closed')]).toEqual([[expect.stringContaining('port 9092 without authentication')], []]);
  });
});
