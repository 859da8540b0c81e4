// How connectors are judged by what Connect, the workers' extension and the consumer groups report.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { patternOfAllFamilies } from '../../../src/features/connect/model/plugins/registry.js';
import type { ConnectState, DeployedConnector, TaskActivity } from '../../../src/features/connect/model/admin.js';
import type { ConsumerGroup } from '../../../src/model/observed.js';
import { connectorNamed, resolvedWith } from '../../support/connect/connect-model.js';
import { rootCauseOf } from '../../../src/features/connect/model/root-cause.js';
import { summarizeConnectors, withDeclaredState } from '../../../src/features/connect/checks/health/summary.js';
import type { ConnectorConfig } from '../../../src/features/connect/model/settings.js';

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
  committed: 0,
  runningMs: 3_600_000,
  starting: false,
  warning: null,
  readAgeMs: null,
  offsetAgeMs: null,
  uncommitted: [],
  committedBeforeFailure: 0,
  repeats: 0,
  heldBack: null,
  rejectedInARow: 0,
  rejection: null,
  rejected: null,
};

const POSTGRES = { 'connector.class': 'PostgresConnector', 'slot.name': 'orders' };
const HEARTBEATS = { ...POSTGRES, 'heartbeat.interval.ms': '10000' };
const WITH_QUERY = { ...HEARTBEATS, 'heartbeat.action.query': 'UPDATE heartbeat SET at = now()' };
const DEAD_LETTERS = { 'errors.tolerance': 'all', 'errors.deadletterqueue.topic.name': 'dlq' };
const BATCH = { topic: 't', partition: 0, offset: 0, end: 500, isSkipped: false, ageMs: 90_000, rereads: 0 };
const SKIPPED = { ...BATCH, isSkipped: true };
const rejected = (dropped: number, deadLettered: number, droppedAgeMs: number, deleted = 0) => ({
  rejected: { dropped, deadLettered, deleted, droppedAgeMs },
});

interface Situation {
  readonly config?: ConnectorConfig;
  /** The offset that a sink's group has committed. */
  readonly committed?: number;
  /** The last stable offset. */
  readonly stable?: number;
  readonly task?: Partial<DeployedConnector['tasks'][number]>;
  readonly activity?: Partial<TaskActivity>;
  readonly history?: { readonly start: number; readonly end: number } | null;
  /** Makes the connector a sink. */
  readonly lag?: number | 'unknown';
}

function judge({ task, activity, lag, config = {}, committed = 0, stable = Infinity, history = { start: 4, end: 4 } }: Situation): string {
  const type = lag === undefined ? 'source' : 'sink';
  const state: ConnectState = {
    connectors: [{ name: 'db', type, config, ...RUNNING, tasks: [{ id: 0, ...RUNNING, ...task }] }],
    activity: new Map([
      ['a.test', { ok: true, value: [{ ...IDLE, ...activity }] }],
      ['b.test', { ok: false, reason: 'connection refused' }],
    ]),
    topics: ['t', 'tt', 'fams-ops-probe', ...(config === DEAD_LETTERS ? ['dlq'] : [])],
    stateTopics: new Map([['schema-history.db', history]]),
    stableOffsets: new Map([['t/0', { ok: true, value: stable }]]),
  };
  const offsets = { topic: 't', partition: 0, owner: null, committed, committedAt: null, storage: 'kafka', reason: '' } as const;
  const groups: readonly ConsumerGroup[] | null =
    lag === 'unknown'
      ? null
      : [{ name: 'connect-db', members: [], partitions: [{ ...offsets, earliest: 0, latest: committed + (lag ?? 0) }] }];
  return summarizeConnectors(state, groups, resolvedWith([]))
    .map(({ status, message, fix }) => `${status}: ${message}\n${fix}`)
    .join();
}

describe('a connector that Connect reports as running', () => {
  it.each<readonly [string, Situation, RegExp]>([
    ['is a source with nothing to read', {}, /^ok/],
    ['is a sink with nothing to read', { lag: 0 }, /^ok/],
    ['has a failed task', { task: { state: 'FAILED', trace: TRACE } }, /^crit: task 0 has failed: ConnectException: Connection refused$/m],
    [
      'is a sink that fails at a record',
      { lag: 5, committed: 17, task: { state: 'FAILED', trace: TRACE } },
      /^crit: .*first uncommitted record is at t\/0 offset 17\n.*groups reset connect-\S+ --topic t --partition 0 --to OFFSET/,
    ],
    ['has a task on a dead worker', { task: { worker: 'b.test:8083' } }, /^crit: .*b\.test, which does not respond/],
    ['has a task on a removed worker', { task: { worker: 'c.test:8083' } }, /^crit: .*c\.test:8083, a worker that is not in the inventory/],
    ['is between two failures', { activity: { failureAgesMs: [20_000, 8000], failure: TRACE } }, /^warn: .*restarted 2 times.*refused/],
    ['has copied records since its failures', { activity: { failureAgesMs: [20_000, 8000], failure: TRACE, committed: 1 } }, /^ok/],
    ['has just been restarted after a long back-off', { activity: { failureAgesMs: [99_000, 62_000], runningMs: 2000 } }, /^warn/],
    ['commits a heartbeat in each run', { activity: { failureAgesMs: [20_000, 8000], committed: 1, committedBeforeFailure: 1 } }, /^warn/],
    ['has only sent records since', { activity: { failureAgesMs: [20_000, 8000], failure: TRACE, records: 1 } }, /^warn: .*restarted 2/],
    ['commits the same records after each failure', { activity: { failureAgesMs: [20_000, 8000], committed: 1, repeats: 1 } }, /^warn/],
    [
      'is left failed',
      { task: { state: 'FAILED', trace: TRACE }, activity: { heldBack: 'repeats' } },
      /^crit: .*left failed.*refused\n.*connectors restart db/,
    ],
    [
      'hangs in its start',
      { config: POSTGRES, activity: { starting: true, warning: "Cannot obtain valid replication slot 'orders'" } },
      /^warn: .*starting for 3600 s: Cannot.*\n.*pg_drop_replication_slot\('orders'\).*connectors reset db/,
    ],
    ['has stopped its heartbeats', { config: HEARTBEATS, activity: { idleMs: 70_000 } }, /^warn: .*no record or heartbeat for 70 s/],
    ['has heartbeats and an idle database', { config: HEARTBEATS, activity: { idleMs: 9000, offsetAgeMs: 9e6 } }, /^ok/],
    [
      'does not read its own heartbeat query',
      { config: WITH_QUERY, activity: { idleMs: 9000, offsetAgeMs: 70_000 } },
      /^warn: .*not advanced.*\n.*frozen/,
    ],
    [
      'writes one batch for ever',
      { lag: 1500, activity: { readAgeMs: 10, uncommitted: [{ ...BATCH, rereads: 3 }] } },
      /^warn: .*again and again.*\n.*max.poll.records/,
    ],
    [
      'reads without committing',
      { lag: 1500, activity: { readAgeMs: 10, uncommitted: [BATCH] } },
      /^warn: .*committed no offset of t\/0 for 90 s/,
    ],
    ['has dead-lettered its last records', { lag: 500, activity: { readAgeMs: 9e5, uncommitted: [SKIPPED] } }, /^ok/],
    ['reads nothing after the records that it skipped', { lag: 900, activity: { readAgeMs: 9e5, uncommitted: [SKIPPED] } }, /^warn/],
    ['has lost a partition to a task that commits', { lag: 7, committed: 500, activity: { readAgeMs: 10, uncommitted: [BATCH] } }, /^ok/],
    ['does not read a topic of its pattern', { lag: 0, config: { 'topics.regex': '.*' } }, /^warn: does not read tt, although/],
    ['reads every topic of its pattern', { lag: 0, config: { 'topics.regex': 't' } }, /^ok/],
    ['has skipped records', { lag: 0, activity: rejected(700, 0, 23 * 3_600_000) }, /^warn: has skipped 700 records/],
    [
      'has missed records that retention deleted',
      { lag: 0, activity: rejected(9, 0, 0, 9) },
      /^warn: .*deleted up to 9 records.*\n.*retention/,
    ],
    [
      'has lost its schema history',
      {
        config: { 'connector.class': 'MySqlConnector' },
        task: { state: 'FAILED', trace: "X: table t whose schema isn't known to this connector" },
      },
      /^crit: .*\n.*schema history.*connectors reset db/,
    ],
    [
      'has a record that is too large',
      { task: { state: 'FAILED', trace: 'RecordTooLargeException: 2 MB' } },
      /^crit: .*\n.*max.message.bytes/,
    ],
    [
      'lets its plugin drop records silently',
      { config: { ...POSTGRES, 'event.processing.failure.handling.mode': 'skip' } },
      /^warn: may drop.*\n.*set it to warn/,
    ],
    [
      'lets its plugin drop values silently',
      { config: { ...POSTGRES, 'event.converting.failure.handling.mode': 'skip' } },
      /^warn: may drop.*\n.*set it to warn/,
    ],
    ['has lost a table', { config: POSTGRES, activity: { unpublished: ['public.orders'] } }, /^warn: copies no change of public.orders/],
    ['has its schema history', { config: { 'connector.class': 'MySqlConnector' }, history: { start: 0, end: 4 } }, /^ok/],
    ['has an unreadable schema history', { config: { 'connector.class': 'MySqlConnector' }, history: null }, /^unknown: the offsets of/],
    ['works on with an emptied schema history', { config: { 'connector.class': 'MySqlConnector' } }, /^warn: will fail at its next start/],
    ['is a sink that commits after repeats', { lag: 0, activity: { failureAgesMs: [20_000, 8000], committed: 9, repeats: 2 } }, /^ok/],
    [
      'is a MongoDB sink that tolerates errors',
      { lag: 0, config: { 'connector.class': 'MongoSink', 'errors.tolerance': 'all' } },
      /^warn: may drop/,
    ],
    ['skipped records more than a day ago', { lag: 0, activity: rejected(700, 0, 25 * 3_600_000) }, /^ok/],
    ['has dead-lettered some records', { lag: 0, config: DEAD_LETTERS, activity: rejected(0, 700, 9e12) }, /^ok/],
    [
      'dead-letters every record',
      { lag: 0, config: DEAD_LETTERS, activity: { rejectedInARow: 700 } },
      /^warn: .*last 700 records to the dead letter/,
    ],
    [
      'has lost records that its dead letter topic refused',
      { lag: 0, config: DEAD_LETTERS, activity: rejected(1, 5, 0) },
      /^warn: .*\n.*topic dlq does not/,
    ],
    ['fails every few minutes', { activity: { failureAgesMs: [9e5, 6e5, 3e5], failure: TRACE, records: 1 } }, /^warn: .*restarted 3 times/],
    ['retries by itself', { activity: { retrying: { errors: 3, ageMs: 5000, trace: TRACE } } }, /^warn: .*keeps retrying.*refused/],
    ['waits for a topic', { activity: { sending: { topic: 'db.orders', waitedMs: 40_000 } } }, /^warn: .*topic db\.orders for 40 s/],
    ['is a sink behind an open transaction', { lag: 7, stable: 0 }, /^warn: .*open transaction in t\/0.*\n.*kafka.transactions/],
    ['has lost its dead letter topic', { lag: 7, config: { ...DEAD_LETTERS } }, /^warn: its dead letter topic dlq does not exist/],
    ['is a stalled sink', { lag: 7 }, /^warn: .*copied nothing .* 7 records/],
    ['is a busy sink', { lag: 7000, activity: { idleMs: 10, lagByMinute: [9000, 8000, 7000] } }, /^ok/],
    ['is a sink that falls behind', { lag: 9000, activity: { idleMs: 10, lagByMinute: [1000, 4000, 8000] } }, /^warn: .*has grown/],
    [
      'is a sink that needs minutes for one fetch',
      { lag: 9000, activity: { idleMs: 10, lagByMinute: [3000, 2900, 2800] } },
      /^warn: .*is now 9000/,
    ],
    ['is a sink that has just got a burst', { lag: 9000, activity: { idleMs: 10, lagByMinute: [30, 20, 10] } }, /^ok/],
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

describe('the root cause', () => {
  it('keeps the start and the end of any message, in one line', async () => {
    const property = fc.property(fc.array(fc.lorem(), { maxLength: 300, size: 'max' }), (lines) => {
      const cause = rootCauseOf(
        `java.lang.Error: outer\n\tat A.b(A.java:1)\nCaused by: a.b.Failure: first\n${lines.join('\n')}\n  the reason\n\t... 3 more`,
      );
      expect(cause).toMatch(/^Failure: first .{0,2000}the reason$/);
    });
    await fc.assert(property, { seed: 1 });
  });

  it('names the topic of a failed authorization', () => {
    const trace = [
      'org.apache.kafka.connect.errors.ConnectException: Could not initialize dead letter queue with topic=dlq',
      'Caused by: java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.TopicAuthorizationException: Authorization failed.',
      'Caused by: org.apache.kafka.common.errors.TopicAuthorizationException: Authorization failed.',
    ].join('\n\tat A.b(A.java:1)\n');
    expect(rootCauseOf(trace)).toMatch(/topic=dlq \(TopicAuthorizationException: Authorization failed\.\)$/);
  });
});

it.each([
  ['{"snapshot":"INITIAL","lsn":1,"snapshot_completed":false}', true],
  ['{"snapshot":true,"lsn":1}', true],
  ['{"snapshot":"INITIAL","lsn":1,"snapshot_completed":true}', false],
  ['{"snapshot":"INCREMENTAL","lsn":1}', false],
  ['{"lsn":1}', false],
])('knows whether a source starts over from the offset %s', (offset, startsOver) => {
  expect(new RegExp(patternOfAllFamilies('unfinishedOffset')).test(offset)).toBe(startsOver);
});

it('advises a restart of the workers if the zombie fencing is stuck, because no restart of the task helps', () => {
  const trace = 'java.lang.IllegalStateException: The start() method must be invoked before adding callbacks for this zombie fencing';
  const connectors = [{ name: 'db', type: 'source', config: {}, ...RUNNING, tasks: [{ id: 0, ...RUNNING, state: 'FAILED', trace }] }];
  const [summary] = summarizeConnectors({ connectors, activity: new Map([['a.test', { ok: true, value: [] }]]) }, [], resolvedWith([]));
  expect(summary?.fix).toMatch(/^Run "fams-ops restart connect"/);
});
