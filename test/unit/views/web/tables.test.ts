// The dashboard's tables agree with its findings, and never show an unknown state as healthy.
import { describe, expect, it } from 'vitest';
import type { HealthOverview } from '../../../../src/flows/web/overview.js';
import { toGroupsView, toHostsView, toTopicsView } from '../../../../src/views/web/tables.js';
import { report } from '../verify-outcomes.js';
import { groupNamed, groupsOverview, healthOverview, instanceOf, topicNamed } from './overviews.js';
import { toApplicationsSection } from '../../../../src/features/applications/views/dashboard.js';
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

  it.each([
    [{ retention: { cleanup: 'compact', ms: null, bytes: null } }, { records: 12, recordsBound: 'at most' }],
    [{ partitionsUnread: 1 }, { records: 12, recordsBound: 'at least' }],
    [{ copiesUnread: 1 }, { bytes: 1e9, bytesBound: 'at least' }],
  ] as const)('mark a total that is only a bound, as `topics` does: %j', (change, expected) => {
    const row = toTopicsView([topicNamed('a', change)], null).rows['a'];
    expect(row).toEqual({ ...toTopicsView([topicNamed('a')], null).rows['a'], ...expected });
  });

  it('are unknown if their partitions could not be checked', () => {
    expect(statuses(healthOverview([report('unknown', 'kafka.isr', 'cluster', 'no quorum')]))).toEqual(['unknown', 'unknown']);
    expect(statuses(null)).toEqual(['unknown', 'unknown']);
  });
});

describe('groups', () => {
  const waiting = report('warn', 'kafka.lag', 'eu/billing/orders', 'no active consumers, lag 33');
  const other = report('ok', 'kafka.lag', 'eu/billing/refunds', 'lag 2');
  const health = healthOverview([other, waiting]);
  const row = { status: 'warn', message: waiting.message, topics: [] };

  it('have the status of their finding, and the figures of their own poll', () => {
    const polled = groupsOverview(groupNamed('eu/billing', { lag: 35, behindMs: null }));
    expect(toGroupsView(polled, health).rows).toEqual({ 'eu/billing': { ...row, lag: 35, members: 1 } });
  });

  it.each([
    { status: 'warn', message: 'no active consumers' },
    { status: 'crit', message: '5 records deleted before being consumed' },
  ] as const)('keep their own verdict $status, because the finding is no worse', (own) => {
    expect(toGroupsView(groupsOverview(groupNamed('eu/billing', own)), health).rows['eu/billing']).toMatchObject(own);
  });

  it('have a row for a finding even before their own poll lists the group', () => {
    expect(toGroupsView(groupsOverview(), health).rows).toEqual({ 'eu/billing': row });
  });

  it('show the lag as a lower bound only if a partition without an offset has records', () => {
    const rowWith = (recordsWithoutOffset: number): object | undefined =>
      toGroupsView(groupsOverview(groupNamed('shop', { withoutOffset: 1, recordsWithoutOffset })), null).rows['shop'];
    expect(rowWith(0)).not.toHaveProperty('atLeast');
    expect(rowWith(1)).toHaveProperty('atLeast', true);
  });

  it('show the polled values if no problem was found', () => {
    const { rows } = toGroupsView(groupsOverview(groupNamed('eu/billing')), healthOverview([other]));
    expect(rows['eu/billing']).toMatchObject({ status: 'ok', lag: 0, members: 1 });
  });

  it('stay apart if their names are cut to the same text', () => {
    const groups = [1, 2].map((lag) => groupNamed(`${'g'.repeat(300)}${lag}`, { lag }));
    expect(Object.values(toGroupsView(groupsOverview(...groups), null).rows).map(({ lag }) => lag)).toEqual([1, 2]);
  });
});

describe('applications', () => {
  const rowsOf = (health: HealthOverview) => toApplicationsSection({ seen: health, at: 1, failure: null }).seen?.rows;

  it('have the worst status of their instances, and ignore the findings of a topic with such a name', () => {
    const health = healthOverview([
      report('warn', 'host.service', 'n2/app-api', 'has restarted'),
      report('crit', 'kafka.lag', 'n1/app-api', 'lost'),
    ]);
    expect(rowsOf({ ...health, applications: [instanceOf('api', 'n1'), instanceOf('api', 'n2')] })).toMatchObject({
      api: {
        status: 'warn',
        message: 'has restarted',
        instances: [
          { host: 'n1', status: 'ok' },
          { host: 'n2', status: 'warn' },
        ],
      },
    });
  });

  it('have the state that `applications` prints, and the resources that are known', () => {
    const resources = { cpu: 0.25, memoryBytes: 5e7, diskBytes: null, memoryLimitBytes: null };
    const applications = [instanceOf('api', 'n1', { isReady: false, resources })];
    const health = healthOverview([report('crit', 'application.state', 'n1/app-api', 'has not been ready for 20 s')]);
    expect(rowsOf({ ...health, applications })?.['api']?.instances).toEqual([
      { status: 'crit', host: 'n1', state: 'unready', cpu: 0.25, memoryBytes: 5e7 },
    ]);
  });

  it('are unknown on a host that could not be read', () => {
    const applications = [instanceOf('api', 'n1', { state: 'unknown' })];
    expect(rowsOf({ ...healthOverview([]), applications })?.['api']?.status).toBe('unknown');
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
    dropped: 0,
    deadLettered: 0,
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
      orders: {
        status: 'crit',
        message: 'task 1 has failed',
        tasks: 2,
        running: 1,
        records: 5,
        dropped: 0,
        deadLettered: 0,
        workers: ['n1', 'n2'],
      },
      unread: { status: 'unknown', message: 'no answer', tasks: 1, running: 1, dropped: 0, deadLettered: 0, workers: ['n1'] },
    });
  });
});
