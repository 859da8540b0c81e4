import { describe, expect, it } from 'vitest';
import { rootCauseOf, summarizeConnectors, withDeclaredState } from '../../../src/connect/index.js';
import type { ConnectState, DeployedConnector, TaskActivity } from '../../../src/model/connect.js';
import type { ConsumerGroup } from '../../../src/model/observed.js';
import { connectorNamed, resolvedWith } from '../../support/connect-model.js';

const TRACE = [
  'org.apache.kafka.connect.errors.ConnectException: Exiting the task',
  '\tat org.example.Task.poll(Task.java:1)',
  'Caused by: java.net.ConnectException: Connection refused',
  '\t... 3 more',
].join('\n');

const RUNNING = { state: 'RUNNING', worker: 'a.test:8083', trace: null };
const IDLE: TaskActivity = {
  connector: 'db',
  task: 0,
  records: 0,
  idleMs: 3_600_000,
  failureAgesMs: [],
  failure: null,
  retrying: null,
  sending: null,
  lagByMinute: [],
};

interface Situation {
  readonly task?: Partial<DeployedConnector['tasks'][number]>;
  readonly activity?: Partial<TaskActivity>;
  /** Makes the connector a sink. */
  readonly lag?: number | 'unknown';
}

function judge({ task, activity, lag }: Situation): string {
  const type = lag === undefined ? 'source' : 'sink';
  const state: ConnectState = {
    connectors: [{ name: 'db', type, config: {}, ...RUNNING, tasks: [{ id: 0, ...RUNNING, ...task }] }],
    activity: new Map([
      ['a.test', { ok: true, value: [{ ...IDLE, ...activity }] }],
      ['b.test', { ok: false, reason: 'connection refused' }],
    ]),
  };
  const offsets = { topic: 't', partition: 0, owner: null, committed: 0, committedAt: null, storage: 'kafka', reason: '' } as const;
  const groups: readonly ConsumerGroup[] | null =
    lag === 'unknown' ? null : [{ name: 'connect-db', members: [], partitions: [{ ...offsets, earliest: 0, latest: lag ?? 0 }] }];
  return summarizeConnectors(state, groups, resolvedWith([]))
    .map(({ status, message }) => `${status}: ${message}`)
    .join();
}

describe('a connector that Connect reports as running', () => {
  it.each<readonly [string, Situation, RegExp]>([
    ['is a source with nothing to read', {}, /^ok/],
    ['is a sink with nothing to read', { lag: 0 }, /^ok/],
    ['has a failed task', { task: { state: 'FAILED', trace: TRACE } }, /^crit: task 0 has failed: ConnectException: Connection refused$/],
    ['has a task on a dead worker', { task: { worker: 'b.test:8083' } }, /^crit: .*b\.test, which does not respond/],
    ['has a task on a removed worker', { task: { worker: 'c.test:8083' } }, /^crit: .*c\.test:8083, a worker that is not in the inventory/],
    ['is between two failures', { activity: { failureAgesMs: [20_000, 8000], failure: TRACE } }, /^warn: .*restarted 2 times.*refused/],
    ['has copied records since its failures', { activity: { failureAgesMs: [20_000, 8000], failure: TRACE, records: 1 } }, /^ok/],
    ['fails every few minutes', { activity: { failureAgesMs: [9e5, 6e5, 3e5], failure: TRACE, records: 1 } }, /^warn: .*restarted 3 times/],
    ['retries by itself', { activity: { retrying: { errors: 3, ageMs: 5000, trace: TRACE } } }, /^warn: .*keeps retrying.*refused/],
    ['waits for a topic', { activity: { sending: { topic: 'db.orders', waitedMs: 40_000 } } }, /^warn: .*topic db\.orders for 40 s/],
    ['is a stalled sink', { lag: 7 }, /^warn: .*copied nothing .* 7 records/],
    ['is a busy sink', { lag: 7000, activity: { idleMs: 10, lagByMinute: [9000, 8000, 7000] } }, /^ok/],
    ['is a sink that falls behind', { lag: 9000, activity: { idleMs: 10, lagByMinute: [1000, 4000, 8000] } }, /^warn: .*has grown/],
    ['is a sink whose group cannot be read', { lag: 'unknown' }, /^unknown/],
  ])('%s', (_title, situation, expected) => {
    expect(judge(situation)).toMatch(expected);
  });
});

it('does not report a lag of 0 for a sink that has not joined its group', () => {
  const connectors = [{ name: 'db', type: 'sink', config: {}, ...RUNNING, tasks: [{ id: 0, ...RUNNING }] }];
  const activity = new Map([['a.test', { ok: true, value: [IDLE] } as const]]);
  expect(summarizeConnectors({ connectors, activity }, [], resolvedWith([]))).toMatchObject([{ status: 'ok', lag: null }]);
});

it('warns of a connector that is stopped against the inventory', () => {
  const deployed = { name: 'db', type: 'source', config: {}, ...RUNNING, state: 'STOPPED', tasks: [] };
  const statusIf = (state: 'running' | 'stopped'): readonly string[] => {
    const resolved = resolvedWith([connectorNamed('db', { state })]);
    const summaries = summarizeConnectors({ connectors: [deployed], activity: new Map() }, [], resolved);
    return summaries.map((summary) => withDeclaredState(summary, deployed, resolved.cluster).status);
  };
  expect([statusIf('running'), statusIf('stopped')]).toEqual([['warn'], ['ok']]);
});

it('shortens a root cause to one line', () => {
  expect(rootCauseOf(`java.lang.Error: ${'x'.repeat(9000)}\n\tat A.b(A.java:1)`)).toMatch(/^Error: x{200,300}\.\.\.$/);
});

it('advises a restart of the workers if the zombie fencing is stuck, because no restart of the task helps', () => {
  const trace = 'java.lang.IllegalStateException: The start() method must be invoked before adding callbacks for this zombie fencing';
  const connectors = [{ name: 'db', type: 'source', config: {}, ...RUNNING, tasks: [{ id: 0, ...RUNNING, state: 'FAILED', trace }] }];
  const [summary] = summarizeConnectors({ connectors, activity: new Map([['a.test', { ok: true, value: [] }]]) }, [], resolvedWith([]));
  expect(summary?.fix).toMatch(/^Run "fams-ops restart connect"/);
});
