// What a plan refuses in the connectors of an inventory, and what it only warns about.
import { describe, expect, it } from 'vitest';
import type { RuleInputs } from '../../../src/features/connect/plan/rules/rule.js';
import type { Cluster } from '../../../src/model/cluster.js';
import {
  clusterWith,
  deployedFrom,
  mysqlSource,
  otherSource,
  postgresSource,
  review,
  sink,
  textWith,
  type ConnectorEntry,
} from '../../support/connect/connect-inventory.js';
import type { TestInventory } from '../../support/bed/inventory.js';
import { manualBlocks } from '../../support/manual/manual-page.js';
import { parse } from '../inventory/read.js';

const NOTHING = { refusals: [], notes: [] };
const HISTORY = 'schema.history.internal.kafka';
const ORDERS = { 'table.include.list': 'public.orders' };
const WRITER: TestInventory = { users: [{ name: 'cdc', write: ['db.*'] }] };

const errorsOf = (cluster: Cluster, inputs: Partial<RuleInputs> = {}): readonly string[] =>
  review(cluster, inputs).refusals.flatMap(({ problems }) => problems.map(({ path, message }) => `${path}: ${message}`));

type Case = readonly [key: string, message: string, connectors: readonly ConnectorEntry[], more?: TestInventory];

const REFUSED: readonly Case[] = [
  ['keyfile', 'looks like a secret', [otherSource('a', { keyfile: '{"type":"service_account","private_key":"hunter2"}' })]],
  ['basic.auth.user.info', 'looks like a secret', [otherSource('a', { 'basic.auth.user.info': 'bob:hunter2' })]],
  ['db.password', 'no config provider "file"', [otherSource('a', { 'db.password': '${file:/etc/db.properties:password}' })]],
  ['url', 'no config provider "env"', [otherSource('a', { url: 'https://${env:HOST}/api' })]],
  ['servers', 'provider kafka does not have', [otherSource('a', { servers: '${kafka:brokers}' })]],
  [`${HISTORY}.bootstrap.servers`, 'names no broker', [mysqlSource('a', { [`${HISTORY}.bootstrap.servers`]: 'kafka:9092' })]],
  ['dlq.bootstrap.servers', 'without TLS', [otherSource('a', { 'dlq.bootstrap.servers': 'kafka.test:9093' })]],
  ['topics', 'nothing in the inventory creates it', [sink('a', { topics: 'in.order' })]],
  ['topics', 'topic db.public.order does not', [sink('a', { topics: 'db.public.order' }), postgresSource('b', ORDERS)]],
  ['topics.regex', 'selects topic pay', [sink('a', { 'topics.regex': 'in\\..*|pay' })], { topics: [{ name: 'pay' }] }],
  ['topics.regex', 'selects topic out.*', [sink('a', { 'topics.regex': 'out\\..*' })]],
  ['table.include.list', 'may not create it', [postgresSource('a', ORDERS)], WRITER],
  ['topic', 'may not create it', [otherSource('a', { topic: 'db.lines' })], WRITER],
  ['topic.prefix', 'may not write topic db.*', [postgresSource('a')], { users: [{ name: 'cdc', manage: ['db'] }] }],
  [
    'table.include.list',
    'may not write topic shop.public.orders',
    [
      postgresSource('a', {
        ...ORDERS,
        'topic.prefix': 'shop',
        transforms: 'unwrap',
        'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState',
      }),
    ],
  ],
  [
    `${HISTORY}.topic`,
    'needs every record of topic history',
    [mysqlSource('a', { [`${HISTORY}.topic`]: 'history' })],
    { topics: [{ name: 'history', config: { 'retention.ms': 1000 } }] },
  ],
];

describe.for(REFUSED)('%s: %s', ([key, message, connectors, more]) => {
  it('is refused at its line, without the value of a secret', () => {
    const { refusals } = review(clusterWith(connectors, more));
    const [problem, ...others] = refusals.flatMap(({ problems }) => problems);
    expect([problem?.path, others]).toEqual([`connector a: ${key}`, []]);
    expect(problem?.message).toContain(message);
    expect(textWith(connectors, more).split('\n')[(problem?.line ?? 0) - 1]).toContain(`${key}:`);
    expect(JSON.stringify(problem)).not.toContain('hunter2');
  });

  it('is a warning once it is deployed, also while no worker responds', () => {
    const cluster = clusterWith(connectors, more);
    for (const inputs of [{ deployed: deployedFrom(cluster) }, { deployed: null, installed: ['a'] }])
      expect(review(cluster, inputs)).toEqual({ refusals: [], notes: [expect.stringContaining(message)] });
  });
});

const ROUTER = { transforms: 'route', 'transforms.route.type': 'org.apache.kafka.connect.transforms.RegexRouter' };

it.for<readonly [string, readonly ConnectorEntry[], Partial<RuleInputs>?]>([
  ['a topic that a source creates', [sink('a', { topics: 'db.public.Orders' }), postgresSource('b', ORDERS)]],
  ['a topic that an unknown source may create', [sink('a', { topics: 'db.any' }), otherSource('b')]],
  ['a topic that exists', [sink('a', { topics: 'in.old' })], { topics: ['in.old'] }],
  ['any topic while the brokers are down', [sink('a', { topics: 'in.old' })], { topics: null }],
  ['a pattern of readable topics', [sink('a', { 'topics.regex': 'ins?\\..*' })]],
  ['a source whose records are rerouted', [postgresSource('a', { 'topic.prefix': 'shop', ...ROUTER })]],
  ["a plugin's own placeholder", [sink('a', { topics: 'in.orders', table: 'copy_${topic}' })]],
  ["a provider that the connector's config declares", [otherSource('a', { 'config.providers': 'env', url: '${env:URL}' })]],
  ['two slots on one server', [postgresSource('a'), postgresSource('b', { 'slot.name': 'b' })]],
  ['one slot name on two servers', [postgresSource('a'), postgresSource('b', { 'database.port': '5433' })]],
  ['two MySQL sources without server ids', [mysqlSource('a'), mysqlSource('b')]],
])('accepts %s', ([, connectors, inputs]) => {
  expect(review(clusterWith(connectors), inputs)).toEqual(NOTHING);
});

it.for<readonly [string, readonly ConnectorEntry[], TestInventory?]>([
  ['until an application creates it', [sink('a', { topics: 'db.app' })]],
  ['nothing in the inventory creates it', [sink('a', { topics: 'in.restored' }, { state: 'stopped' })]],
  [
    'may not create it',
    [postgresSource('a', ORDERS)],
    {
      users: [
        { name: 'cdc', write: ['db.*'] },
        { name: 'app', manage: ['db.*'] },
      ],
    },
  ],
  ['no config provider "date"', [otherSource('a', { name_format: 'out-${date:now:yyyy}' })]],
  ['Set errors.tolerance: all', [sink('a', { topics: 'in.orders', 'errors.deadletterqueue.topic.name': 'bad' })]],
  [
    'A larger bad record would be lost',
    [sink('a', { topics: 'in.orders', 'errors.deadletterqueue.topic.name': 'bad', 'errors.tolerance': 'all' })],
    { topics: [{ name: 'in.orders' }, { name: 'bad', config: { 'max.message.bytes': 1000 } }] },
  ],
])('only warns: %s', ([text, connectors, more]) => {
  expect(review(clusterWith(connectors, more))).toEqual({ refusals: [], notes: [expect.stringContaining(text)] });
});

it('refuses to take from a deployed source a topic that it writes', () => {
  const source = postgresSource('a', ORDERS);
  const cluster = clusterWith([source], { users: [{ name: 'cdc', manage: ['db.other.*'] }] });
  const inputs = { deployed: deployedFrom(clusterWith([source])), topics: ['db.public.orders'] };
  expect(errorsOf(cluster, inputs)).toEqual([expect.stringContaining('may not write topic db.public.orders')]);
});

describe('two connectors on one resource', () => {
  const [first, second] = [postgresSource('a'), postgresSource('b', { 'connector.class': 'Postgres', 'database.port': '5432' })];
  const both = clusterWith([first, second]);
  const onSlot = (name: string, other: string): unknown =>
    expect.stringContaining(`connector ${name}: slot.name: connector ${other} also uses the replication slot debezium on db.test:5432`);

  it('are refused at the new one, wherever it is in the inventory', () => {
    expect(errorsOf(both)).toEqual([onSlot('b', 'a')]);
    expect(errorsOf(both, { deployed: deployedFrom(clusterWith([second])) })).toEqual([onSlot('a', 'b')]);
  });

  it('are refused also if both are deployed, until one is stopped', () => {
    expect(errorsOf(both, { deployed: deployedFrom(both) })).toEqual([onSlot('b', 'a')]);
    expect(errorsOf(clusterWith([{ ...first, state: 'stopped' }, second]), { deployed: deployedFrom(both) })).toEqual([]);
  });

  it('are refused after a rename, unless the same run removes the old one', () => {
    const deployed = deployedFrom(clusterWith([first]));
    expect(errorsOf(clusterWith([second]), { deployed })).toEqual([onSlot('b', 'a')]);
    expect(review(clusterWith([second]), { deployed, toRemove: ['a'] })).toEqual(NOTHING);
  });

  it('are refused if a new one is given the server id that fams-ops has derived for a running one', () => {
    const deployed = deployedFrom(clusterWith([mysqlSource('a')]));
    const copy = mysqlSource('b', { 'database.server.id': deployed[0]?.config['database.server.id'] ?? '' });
    expect(errorsOf(clusterWith([copy, mysqlSource('a')]), { deployed })).toEqual([expect.stringContaining('connector a also uses')]);
  });

  it.each([
    ['server id 7', mysqlSource, { 'database.server.id': '7' }],
    ['consumer group g', sink, { topics: 'in.orders', 'consumer.override.group.id': 'g' }],
    ['topic history', mysqlSource, { [`${HISTORY}.topic`]: 'history' }],
    ['publication dbz_publication', postgresSource, { 'publication.autocreate.mode': 'filtered' }],
  ])('are refused for the %s', (resource, source, config) => {
    const connectors = ['a', 'b'].map((name) => source(name, { ...config, 'slot.name': name }));
    expect(errorsOf(clusterWith(connectors), { topics: ['in.orders'] })).toEqual([expect.stringContaining(`also uses the ${resource}`)]);
  });
});

it.each([
  [{ 'consumer.override.auto.offset.reset': 'latest' }, /skips what a new partition/],
  [{ 'errors.tolerance': 'all' }, /may drop more than is counted/],
])('warns of a sink with %j', (config, note) => {
  const cluster = clusterWith([sink('a', { topics: 'in.orders', ...config })]);
  expect(review(cluster)).toEqual({ refusals: [], notes: [expect.stringMatching(note)] });
});

it('does not replace a deleted schema history with an empty one, unless the connector starts anew or rebuilds it', () => {
  const cluster = clusterWith([mysqlSource('a')]);
  const inputs = { deployed: deployedFrom(cluster), withOffsets: ['a'] };
  expect(errorsOf(cluster, inputs)).toEqual([expect.stringContaining('topic schema-history.a have been deleted')]);
  expect(errorsOf(cluster, { ...inputs, topics: ['schema-history.a'], purgedTopics: ['schema-history.a'] })).toHaveLength(1);
  expect(errorsOf(cluster, { ...inputs, topics: ['schema-history.a'] })).toEqual([]);
  expect(errorsOf(cluster, { ...inputs, withOffsets: [] })).toEqual([]);
  expect(errorsOf(clusterWith([mysqlSource('a', { 'snapshot.mode': 'recovery' })]), inputs)).toEqual([]);
});

it.each([
  [0, 'orders'],
  [1, 'products'],
])('accepts example %i of the manual as a whole inventory, with its connectors copied for a second table', (block, table) => {
  const text = manualBlocks('connect.md', 'yaml')[block] ?? '';
  const { cluster, warnings } = parse(text + text.slice(text.indexOf('    - name:')).replaceAll(table, 'customers'));
  expect(cluster.connect?.connectors.map(({ name }) => name)).toEqual(expect.arrayContaining([`${table}-db`, 'customers-db']));
  expect([warnings, review(cluster)]).toEqual([[], NOTHING]);
});
