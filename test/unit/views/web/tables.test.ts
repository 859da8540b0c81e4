// The dashboard's tables agree with its findings, and never show an unknown state as healthy.
import { describe, expect, it } from 'vitest';
import type { HealthOverview } from '../../../../src/flows/web/overview.js';
import { toGroupsView, toHostsView, toTopicsView } from '../../../../src/views/web/tables.js';
import { report } from '../verify-outcomes.js';
import { groupNamed, healthOverview, topicNamed } from './overviews.js';
import { toConnectorsView } from '../../../../src/features/connect/views/dashboard.js';

describe('hosts', () => {
  it('show the services of an unreachable host as unknown, even without a finding for them', () => {
    const health: HealthOverview = {
      ...healthOverview([report('warn', 'host.ssh', 'n2', 'cannot be reached')]),
      hosts: [{ name: 'n2', disks: [], services: [{ component: 'producer', state: 'unknown' }] }],
    };
    expect(toHostsView(health, new Map()).rows['n2']).toMatchObject({ status: 'warn', services: { producer: { status: 'unknown' } } });
  });

  it('ignore the findings of a group or topic with the same name', () => {
    const health = healthOverview([report('crit', 'kafka.lag', 'n1/kafka', 'lost'), report('crit', 'kafka.isr', 'n1/0', 'one replica')]);
    expect(toHostsView(health, new Map()).rows['n1']?.status).toBe('ok');
  });
});

describe('topics', () => {
  const statuses = (health: HealthOverview | null) =>
    Object.values(toTopicsView([topicNamed('a'), topicNamed('b')], health).rows).map(({ status }) => status);

  it('have the worst status of their partitions', () => {
    expect(statuses(healthOverview([report('warn', 'kafka.isr', 'a/1', 'x'), report('crit', 'kafka.leader', 'a/2', 'x')]))).toEqual([
      'crit',
      'ok',
    ]);
  });

  it('are unknown if their partitions could not be checked', () => {
    expect(statuses(healthOverview([report('unknown', 'kafka.isr', 'cluster', 'no quorum')]))).toEqual(['unknown', 'unknown']);
    expect(statuses(null)).toEqual(['unknown', 'unknown']);
  });
});

describe('groups', () => {
  const waiting = { ...report('warn', 'kafka.lag', 'eu/billing/orders', 'no active consumers, lag 33'), value: 33 };
  const other = { ...report('ok', 'kafka.lag', 'eu/billing/refunds', 'lag 2'), value: 2 };
  const health: HealthOverview = { ...healthOverview([other, waiting]), consumers: new Map([['eu/billing', 0]]) };
  const row = { status: 'warn', message: waiting.message, lag: 35, members: 0, topics: [] };

  it('show the values of their finding if their own poll differs', () => {
    expect(toGroupsView([groupNamed('eu/billing')], health).rows).toEqual({ 'eu/billing': row });
  });

  it('have a row for a finding even before their own poll lists the group', () => {
    expect(toGroupsView([], health).rows).toEqual({ 'eu/billing': row });
  });

  it('show the lag as a lower bound only if a partition without an offset has records', () => {
    const rowWith = (recordsWithoutOffset: number): object | undefined =>
      toGroupsView([{ ...groupNamed('shop'), withoutOffset: 1, recordsWithoutOffset }], null).rows['shop'];
    expect(rowWith(0)).not.toHaveProperty('atLeast');
    expect(rowWith(1)).toHaveProperty('atLeast', true);
  });

  it('show the polled values if no problem was found', () => {
    expect(toGroupsView([groupNamed('eu/billing')], healthOverview([other])).rows['eu/billing']).toMatchObject({
      status: 'ok',
      lag: 0,
      members: 1,
    });
  });
});

describe('connectors', () => {
  const task = { id: 0, state: 'running', worker: 'n1', records: 5, idleMs: 0, restarts: 0, lastError: null };
  const connector = {
    name: 'orders',
    type: 'source',
    state: 'running',
    worker: 'n1',
    lag: null,
    version: null,
    dropped: null,
    deadLettered: null,
    fix: '',
    commands: [],
  };

  it('have the status of their finding although Connect reports them as running, and no count that was not read', () => {
    const tasks = [task, { ...task, id: 1, state: 'failed', worker: 'n2', records: null }];
    const { rows } = toConnectorsView([
      { ...connector, status: 'crit', message: 'task 1 has failed', tasks },
      { ...connector, name: 'unread', status: 'unknown', message: 'no answer', tasks: [{ ...task, records: null }] },
    ]);
    expect(rows).toEqual({
      orders: { status: 'crit', message: 'task 1 has failed', tasks: 2, running: 1, records: 5, workers: ['n1', 'n2'] },
      unread: { status: 'unknown', message: 'no answer', tasks: 1, running: 1, workers: ['n1'] },
    });
  });
});
