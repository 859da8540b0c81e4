// Config changes of a deployed connector that lose or repeat records.
import { expect, it } from 'vitest';
import { reviewChanges } from '../../../src/features/connect/plan/changes.js';
import { clusterWith, deployedFrom, mysqlSource, postgresSource, sink } from '../../support/connect/connect-inventory.js';

const TABLE = { 'table.include.list': 'public.a', 'publication.autocreate.mode': 'disabled' };

it.each([
  [postgresSource, TABLE, { 'table.include.list': 'public.a,public.b' }, /rows of public\.b .*ALTER PUBLICATION/, 0],
  [postgresSource, {}, { 'slot.name': 'other' }, /in slot debezium, which will keep WAL/, 1],
  [postgresSource, {}, { 'topic.prefix': 'db.other' }, /belong to the prefix db,/, 1],
  [mysqlSource, {}, { 'schema.history.internal.kafka.topic': 'other' }, /stays in topic schema-history\.a/, 1],
  [sink, { topics: 'in.orders' }, { 'consumer.override.group.id': 'other' }, /stay with group connect-a/, 1],
])('reviews change %#', (entry, config, change, warning, refusals) => {
  const [before, after] = [clusterWith([entry('a', config)]), clusterWith([entry('a', { ...config, ...change })])];
  const deployed = deployedFrom(before);
  const { warnings, detaching } = reviewChanges(after, deployed);
  expect([warnings, detaching.length]).toEqual([[expect.stringMatching(warning)], refusals]);
  expect(reviewChanges(before, deployed)).toEqual({ warnings: [], detaching: [] });
});

it('lets a failed connector go back to its previous slot', () => {
  const deployed = deployedFrom(clusterWith([postgresSource('a', { 'slot.name': 'other' })]));
  const failed = deployed.map((one) => ({ ...one, tasks: [{ id: 0, state: 'FAILED', worker: null, trace: null }] }));
  expect(reviewChanges(clusterWith([postgresSource('a')]), failed)).toEqual({ warnings: [], detaching: [] });
});
