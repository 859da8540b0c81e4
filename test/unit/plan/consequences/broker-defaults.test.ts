// A broker's defaults are compared with those that its data was last used with.
import { expect, it } from 'vitest';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../../src/model/queries/instances.js';
import { brokerDefaultsOf } from '../../../../src/plan/consequences/broker-defaults.js';
import { lossesWhileStopped } from '../../../../src/plan/consequences/stopped-cluster.js';
import { configCopyPaths } from '../../../../src/service-files/deployed-config.js';
import { clusterFor, fileOf, provisioned } from '../../../support/fixtures/facts.js';

it.each([{}, { kafka: '4.4.0' }])('takes a lower retention for a loss of the data that destroy has kept: %j', (generation) => {
  const resolved = clusterFor({ ...generation, hosts: ['a'] });
  const copies = placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap(({ layout }) => configCopyPaths(layout));
  const files = Object.fromEntries(copies.map((path) => [path, fileOf('log.retention.hours=720\n', 0o644)]));
  const facts = new Map([...provisioned(resolved)].map(([name, host]) => [name, { ...host, files }]));
  const lossesWith = (hours: number): readonly string[] => {
    const defaults = brokerDefaultsOf({ resolved, facts }, new Map([['a', `log.retention.hours=${hours}\n`]]));
    return lossesWhileStopped(resolved, null, defaults, 'no broker runs').map(({ kind }) => kind);
  };
  expect([lossesWith(24), lossesWith(720)]).toEqual([['deletes-data'], []]);
});
