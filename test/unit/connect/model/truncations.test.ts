// Which connectors pass on or apply a TRUNCATE, and the other defaults that keep a copy equal to its table.
import { expect, it } from 'vitest';
import { connectorPrincipals } from '../../../../src/features/connect/model/principals.js';
import type { ConnectorConfig } from '../../../../src/features/connect/model/settings.js';
import { reviewChanges } from '../../../../src/features/connect/plan/changes.js';
import { unknownClassErrors } from '../../../../src/features/connect/plan/config-errors.js';
import { planConnectors } from '../../../../src/features/connect/plan/connectors.js';
import { clusterWith, deployedFrom, mysqlSource, postgresSource, sink } from '../../../support/connect/connect-inventory.js';

const JDBC = { 'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector', topics: 'db.public.orders', 'delete.enabled': 'true' };
const UNWRAP = { transforms: 'unwrap', 'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState' };

const configsOf = (source: ConnectorConfig, ofSink: ConnectorConfig): readonly ConnectorConfig[] =>
  deployedFrom(clusterWith([postgresSource('a', source), sink('b', ofSink)])).map(({ config }) => config);

function handlingIn(config: ConnectorConfig): string {
  if (config['transforms.fams-truncations.obstacle'] !== undefined) return 'reports';
  if (config['transforms']?.startsWith('fams-truncations') === true) return 'checks the topic';
  return config['truncate.enabled'] === 'true' ? 'applies' : 'unchanged';
}

it.each([
  [{}, JDBC, 'checks the topic', 'applies'],
  [{}, { ...JDBC, 'collection.name.format': 'copy_${topic}' }, 'checks the topic', 'applies'],
  [{}, { ...JDBC, 'collection.name.format': 'all_orders' }, 'checks the topic', 'reports'],
  [{}, { ...JDBC, ...UNWRAP }, 'checks the topic', 'reports'],
  [{}, { ...JDBC, 'delete.enabled': 'false' }, 'checks the topic', 'unchanged'],
  [{}, { ...JDBC, 'truncate.enabled': 'false' }, 'checks the topic', 'unchanged'],
  [{}, { 'topics.regex': 'db\\..*' }, 'checks the topic', 'reports'],
  [{}, { topics: 'in.orders' }, 'checks the topic', 'unchanged'],
  [UNWRAP, JDBC, 'reports', 'unchanged'],
  [{ 'topic.naming.strategy': 'example.Merging' }, JDBC, 'reports', 'unchanged'],
  [{ 'skipped.operations': 't' }, JDBC, 'unchanged', 'unchanged'],
])('a source with %j and a sink with %j: %s, %s', (source, ofSink, ...expected) => {
  expect(configsOf(source, ofSink).map(handlingIn)).toEqual(expected);
});

it('lets a sink apply a TRUNCATE as long as its source runs outside the inventory', () => {
  const deployed = deployedFrom(clusterWith([postgresSource('a'), sink('b', JDBC)]));
  const handlingAfter = (...toRemove: readonly string[]): readonly string[] =>
    planConnectors({ cluster: clusterWith([sink('b', JDBC)]), deployed, workers: new Map(), host: 'n1', env: {}, toRemove })
      .connectors.actions.filter((action) => action.kind === 'connector')
      .map(({ config }) => handlingIn(config));
  expect([handlingAfter(), handlingAfter('a')]).toEqual([[], ['unchanged']]);
});

it('asks for no plugin of fams-ops when a source leaves the inventory', () => {
  const deployed = deployedFrom(clusterWith([postgresSource('a', {})]));
  const classes = deployed.flatMap(({ config }) => config['connector.class'] ?? []);
  expect([classes, []].map((known) => unknownClassErrors(clusterWith([]), deployed, known).length)).toEqual([0, 1]);
});

it("keeps the connector's own transformations and values, and null", () => {
  const own = {
    ...UNWRAP,
    'value.converter': 'JsonConverter',
    'event.converting.failure.handling.mode': 'warn',
    'post.processors': 'mine',
  };
  expect(configsOf(own, JDBC)[0]).toMatchObject({
    ...own,
    transforms: 'fams-truncations,unwrap',
    'value.converter.replace.null.with.default': 'false',
    'transforms.unwrap.replace.null.with.default': 'false',
  });
});

it('lets a source whose user may only write read the cleanup policy of its topics', () => {
  const cluster = clusterWith([mysqlSource('a')], { users: [{ name: 'cdc', write: ['db.*'] }] });
  expect(connectorPrincipals(cluster)[0]?.describedTopics).toContain('db.*');
});

it('warns once of the defaults that an existing source gets', () => {
  const cluster = clusterWith([postgresSource('a'), mysqlSource('b')]);
  const deployed = deployedFrom(cluster);
  const earlier = deployed.map((one, i) => ({ ...one, config: cluster.connect?.connectors[i]?.config ?? {} }));
  const warnings = ['op "t"', 'now fails its task'].map((text): unknown => expect.stringContaining(text));
  expect([reviewChanges(cluster, earlier).warnings, reviewChanges(cluster, deployed).warnings]).toEqual([[...warnings, ...warnings], []]);
});
