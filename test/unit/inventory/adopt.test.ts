// The inventory that init writes for an existing cluster.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { adoptCluster } from '../../../src/inventory/adopt/render.js';
import type { ClusterSurvey, SurveyedTopic } from '../../../src/inventory/adopt/survey.js';
import { renderStarterInventory } from '../../../src/inventory/init.js';
import type { Acl, ManagedAcl } from '../../../src/model/acls.js';
import { formatAcl, requiredAclsOf } from '../../../src/model/queries/acls.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';
import { parse } from './read.js';

const topic = (name: string, config = {}, inherited = {}): SurveyedTopic => ({
  name,
  partitions: 2,
  replicationFactor: 3,
  config,
  inherited,
});

function adopt(survey: Partial<ClusterSurvey>, hosts = ['h1', 'h2', 'h3']) {
  const defaults = (survey.topics ?? []).map(({ inherited }) => inherited);
  const adopted = adoptCluster({ topics: [], defaults, groups: [], acls: [], quotas: [], unread: [], ...survey }, hosts.length, '4.4.0');
  const text = renderStarterInventory(hosts, { name: 'fams', schema: 's.json', kafka: '4.4.0', streaming: false, adopted });
  const { cluster } = parse(text);
  return {
    text,
    cluster,
    topics: cluster.topics.filter(({ internal }) => !internal),
    listed: adopted.differences.flatMap(({ what, items }) => (what.includes('defaults') ? [] : items)),
  };
}

const IMPLIES: Readonly<Record<string, readonly string[]>> = {
  Describe: ['Read', 'Write', 'Delete', 'Alter'],
  DescribeConfigs: ['AlterConfigs'],
};
const OPERATIONS: Readonly<Record<string, readonly string[]>> = {
  Topic: ['Read', 'Write', 'Create', 'Delete', 'Alter', 'Describe', 'DescribeConfigs', 'AlterConfigs'],
  Group: ['Read', 'Delete', 'Describe', 'DescribeConfigs'],
  TransactionalId: ['Write', 'Describe'],
  Cluster: ['Alter', 'Describe', 'DescribeConfigs', 'Create'],
};

/** Kafka's authorizer, for a client of user `u` on the host `a`. */
function isAllowed(acls: readonly Acl[], type: string, name: string, operation: string): boolean {
  const matching = acls.filter(
    ({ principal, host, resourceType, resourceName, patternType }) =>
      ['User:u', 'User:*'].includes(principal) &&
      ['*', 'a'].includes(host) &&
      resourceType === type &&
      (patternType === 'Prefixed' ? name.startsWith(resourceName) : [name, '*'].includes(resourceName)),
  );
  const has = (permission: string, operations: readonly string[]): boolean =>
    matching.some((acl) => acl.permission === permission && ['All', ...operations].includes(acl.operation));
  return !has('Deny', [operation]) && has('Allow', [operation, ...(IMPLIES[operation] ?? [])]);
}

const TYPES = { topic: 'Topic', group: 'Group', cluster: 'Cluster', transactions: 'TransactionalId' };

const asAcl = ({ user, operation, on, name, pattern }: ManagedAcl): Acl => ({
  principal: `User:${user}`,
  host: '*',
  permission: 'Allow',
  operation: operation.replace(/^./, (first) => first.toUpperCase()),
  resourceType: TYPES[on],
  resourceName: name,
  patternType: pattern === 'prefix' ? 'Prefixed' : 'Literal',
});

const mostly = (usual: string, ...rare: readonly string[]): fc.Arbitrary<string> =>
  fc.constantFrom(...Array<string>(9).fill(usual), ...rare);

const anyAcl = fc.constantFrom('Topic', ...Object.keys(OPERATIONS)).chain((resourceType) =>
  fc.record<Acl>({
    principal: mostly('User:u', 'User:*'),
    host: mostly('*', 'a', 'b'),
    permission: mostly('Allow', 'Deny'),
    operation: fc.constantFrom('All', 'Read', 'Read', 'Write', ...(OPERATIONS[resourceType] ?? [])),
    resourceType: fc.constant(resourceType),
    resourceName: resourceType === 'Cluster' ? fc.constant('kafka-cluster') : fc.constantFrom('*', 'a', 'a-', 'a-b', 'a*', 'u'),
    patternType: resourceType === 'Cluster' ? fc.constant('Literal') : fc.constantFrom('Literal', 'Prefixed'),
  }),
);

describe('users', () => {
  it('never gain or lose access that the differences do not list', async () => {
    await fc.assert(
      fc.property(fc.array(anyAcl, { maxLength: 4 }), (acls) => {
        const { cluster, listed } = adopt({ acls, topics: [topic('a')] });
        const declared = cluster.users.flatMap(requiredAclsOf).map(asAcl);
        const isCommentedOut = cluster.users.length === 0;
        const completed = [...declared, ...acls.filter((acl) => isCommentedOut || listed.includes(formatAcl(acl)))];
        for (const [type, operations] of Object.entries(OPERATIONS))
          for (const name of type === 'Cluster' ? ['kafka-cluster'] : ['a', 'a-b', 'a-c', 'a*', 'u', 'u-1', 'z'])
            for (const operation of operations) {
              const before = isAllowed(acls, type, name, operation);
              const isListedWidening = operation === 'DescribeConfigs' && type === 'Topic' && listed.some((item) => item.startsWith('u: '));
              if (!before && !isListedWidening)
                expect(isAllowed(declared, type, name, operation), `gains ${operation} on ${name}`).toBe(false);
              if (before) expect(isAllowed(completed, type, name, operation), `loses ${operation} on ${name}`).toBe(true);
            }
      }),
      { seed: FUZZ_SEED, numRuns: 300 },
    );
  });

  it('keep any name as text', async () => {
    const read: Acl = { ...asAcl({ user: 'u', operation: 'read', on: 'group', name: '', pattern: 'prefix' }) };
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'binary', minLength: 1 }), fc.constantFrom('x\nhosts: [evil]', "it's: #", '\u201cq\u201d', 'null')),
        (name) => {
          const { cluster } = adopt({
            acls: [
              { ...read, resourceName: name },
              { ...read, resourceName: name, principal: `Group:${name}` },
            ],
          });
          expect(cluster.users.map(({ groups }) => groups)).toEqual([[`${name}*`]]);
        },
      ),
      { seed: FUZZ_SEED, numRuns: 40 },
    );
  });

  it('are not declared from quotas alone if the ACLs are unknown', () => {
    const quotas = [{ entity: { user: 'u' }, values: { producer_byte_rate: 1_048_576 } }];
    expect(adopt({ quotas }).cluster.users).toMatchObject([{ name: 'u', quota: { produce: 1_048_576 } }]);
    expect(adopt({ quotas, acls: null })).toMatchObject({ cluster: { users: [] }, listed: ['user=u: producer_byte_rate=1048576'] });
  });
});

describe('topics', () => {
  it('keep their exact values', async () => {
    const value = fc
      .oneof(
        fc.bigInt(1n, 2n ** 63n - 1n),
        fc.integer({ min: 1, max: 999 }).map((n) => n * 3_600_000),
        fc.constant(-1),
      )
      .map(String);
    await fc.assert(
      fc.property(fc.constantFrom('1e3', 'true', '007', 'a.b', '-', '_schemas'), value, value, (name, ms, bytes) => {
        const config = { 'retention.ms': ms, 'retention.bytes': bytes };
        expect(adopt({ topics: [topic(name, config)] }).topics).toMatchObject([{ name, config }]);
      }),
      { seed: FUZZ_SEED, numRuns: 40 },
    );
  });

  it('leave out those of Kafka, Streams and Connect', () => {
    const names = [
      '__consumer_offsets',
      '_confluent-metrics',
      'app-store-changelog',
      'a-KSTREAM-MAP-01-repartition',
      'docker-connect-offsets',
      'connect-status',
    ];
    const ordinary = ['price-changelog', 'shop-db-changelog', 'connections', 'disconnect-status'];
    expect(adopt({ topics: [...names, ...ordinary].map((name) => topic(name)), groups: ['app'] }).topics.map(({ name }) => name)).toEqual(
      ordinary,
    );
  });

  it('name a broker default that every topic overrides', () => {
    const { text } = adopt({ topics: [topic('t', { 'retention.ms': '1000' }, { 'cleanup.policy': 'delete' })] });
    expect([text.includes('#     log.retention.ms\n'), text.includes('log.cleanup.policy')]).toEqual([true, false]);
  });

  it("keep the old brokers' defaults, and list what the new cluster cannot take", () => {
    const config = { 'segment.bytes': '1024', 'message.format.version': '2.8', 'min.insync.replicas': '2' };
    const { cluster, listed } = adopt({ topics: [topic('t', config, { 'retention.ms': '-1', 'max.message.bytes': '1000012' })] }, ['h1']);
    expect(cluster.hosts[0]?.settings.kafka?.config).toEqual({ 'log.retention.ms': '-1' });
    expect(listed.slice(1)).toEqual(['t: message.format.version=2.8', 't: min.insync.replicas=2', 't: segment.bytes=1024', 't had 3']);
  });
});
