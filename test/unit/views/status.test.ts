// Output of `status`.
import { expect, it } from 'vitest';
import type { ServiceStatus } from '../../../src/flows/status.js';
import { formatClusterStatus, formatStreamingStatus } from '../../../src/views/status.js';

const SPARK = {
  masters: [{ host: 'n1', status: 'ALIVE', reason: '' }],
  workersAlive: 1,
  cores: 2,
  coresUsed: 2,
  applications: [{ id: 'app-1', name: 'Calculator', state: 'WAITING', coresAsked: null, since: null, cores: 2, driver: null }],
};
const JOB = {
  host: 'n1',
  state: 'counting',
  pid: 1,
  at: '2026-11-23T10:00:09.000Z',
  ageMs: 1500,
  intervalMs: 2000,
  epoch: 3,
  appId: 'app-1',
  batchTime: '2026-11-23T10:00:08.000Z',
  batchMs: 90,
  delayMs: 12_000,
  lag: { 0: 1, 1: 0 },
  records: 7,
  malformed: 1,
  pages: 3,
  snapshotAt: '2026-11-23T09:55:08.000Z',
  snapshotOffset: 12,
};
const PRODUCER = { host: 'n3', state: 'producing', pid: 2, at: JOB.at, ageMs: 200, sent: 10, acknowledged: 9, failed: 1, perSecond: 2.5 };

it.each([
  ['standby', { records: 0, seconds: 0 }, null, 'Standby of east (epoch 2). It has no lag.'],
  ['standby', { records: 1, seconds: 0 }, null, 'Standby of east (epoch 2). It is 1 record and 0 s behind.'],
  ['primary', { records: 120, seconds: 600 }, null, 'Primary (epoch 2). Its standby east is 120 records and 10 min behind.'],
  ['primary', null, 'no route', 'Primary (epoch 2). Its standby east has an unknown lag: no route.'],
] as const)('starts with the role of a %s, and the lag %o', (role, lag, reason, expected) => {
  const mirror = { role, peer: 'east', epoch: 2, lag, reason };
  const text = formatClusterStatus({ mirror, applications: [], services: [], consoles: [], job: null, producer: null, spark: null }, 80);
  expect(text.split('\n')).toEqual([expected, '', expect.stringMatching(/^HOST/)]);
});

it('fits each service in 80 columns, and wraps a long note below it', () => {
  const kafka: ServiceStatus = {
    host: '192.168.1.1',
    component: 'kafka',
    version: '4.4.0',
    state: 'running',
    id: 0,
    pid: 1234567,
    startedAt: '2026-12-23T22:17:42.000Z',
    supervisor: 'systemd-user',
    bootedBy: 'systemd',
    restarts: 0,
    reason: null,
  };
  const reason = 'waiting for ZooKeeper to respond; the service will start as soon as it does';
  const worker = { ...kafka, component: 'spark-worker', id: null, pid: null, startedAt: null, restarts: 2, reason, bootedBy: null };
  const nothing = { job: null, producer: null, spark: null, consoles: [] };
  const text = formatClusterStatus({ mirror: null, applications: [], services: [kafka, worker], ...nothing }, 80);
  expect(text.split('\n')).toEqual([
    'HOST         COMPONENT     ID  STATE    VERSION  PID      SINCE (UTC)       BOOT',
    '192.168.1.1  kafka         0   running  4.4.0    1234567  2026-12-23 22:17  systemd',
    '192.168.1.1  spark-worker  -   running  4.4.0    -        -                 off',
    '    2 restarts; waiting for ZooKeeper to respond; the service will start as soon',
    '    as it does',
  ]);
});

it('shows labelled values with units, and an active calculator as processing even if the master reports WAITING', () => {
  expect(formatStreamingStatus({ spark: SPARK, job: JOB, producer: PRODUCER })).toEqual([
    '',
    'Spark: master n1 ALIVE; 1 worker, 2 of 2 cores in use',
    '  app-1       Calculator, processing (the master reports WAITING); 2 cores',
    '',
    'Calculator on n1: counting (reported 1.5 s ago)',
    '  last batch  2026-11-23 10:00:08 UTC, processed in 90 ms (interval 2.0 s)',
    '  delay       12 s from batch time to completion',
    '  lag         1 record',
    '  today       7 records for 3 pages, 1 malformed',
    '  snapshot    5 min old (2026-11-23 09:55:08 UTC), offset 12, epoch 3',
    '',
    'Producer on n3: producing (reported 200 ms ago)',
    '  rate        2.5 records/s',
    '  records     9 of 10 acknowledged, 1 failed',
  ]);
});

it('shows a RUNNING application with its start time and driver host', () => {
  const since = '2026-11-23T09:00:00.000Z';
  const applications = [{ id: 'app-1', name: 'Calculator', state: 'RUNNING', coresAsked: null, since, cores: 1, driver: 'n2' }];
  expect(formatStreamingStatus({ spark: { ...SPARK, applications }, job: JOB, producer: null })[2]).toBe(
    '  app-1       Calculator, RUNNING; 1 core since 2026-11-23 09:00:00 UTC, driver on n2',
  );
});

it('omits components that were not launched, and shows "?" for unreported values', () => {
  expect(formatStreamingStatus({ spark: null, job: null, producer: null })).toEqual([]);
  const gone = { ...SPARK, masters: [{ host: 'n1', status: null, reason: 'refused' }], applications: [] };
  const bare = { host: 'n1', pid: 1, at: JOB.at, ageMs: 100 };
  const waits = { ...bare, state: 'waiting-for-cores', reason: 'no worker', lag: { 0: 0 } };
  expect(formatStreamingStatus({ spark: gone, job: waits, producer: { ...bare, state: 'starting' } })).toEqual([
    '',
    'Spark: master n1 not responding (refused); no active master',
    '',
    'Calculator on n1: waiting-for-cores, no worker (reported 100 ms ago)',
    '  lag         none at that time',
    '',
    'Producer on n1: starting (reported 100 ms ago)',
    '  rate        ? records/s',
    '  records     ? of ? acknowledged, ? failed',
  ]);
});
