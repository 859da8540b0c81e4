import { expect, it } from 'vitest';
import { applicationChecks } from '../../../src/features/applications/checks/running.js';
import { facts as factsSource } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { ServiceFacts } from '../../../src/model/facts.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { dirOf, fileOf, freshHost, runningService } from '../../support/fixtures/facts.js';

const NOW = Date.parse('2027-01-01T12:00:00Z');
const ago = (seconds: number): string => new Date(NOW - seconds * 1000).toISOString();
const resolved = resolveClusterFromInventory(clusterWith({}));
const { paths, placed } = totalsOf(resolved);

function problems(
  service: Partial<ServiceFacts>,
  state: object,
  query: object = {},
  { cluster = resolved, brokers = '', freeKb = 1_000_000 } = {},
): readonly string[] {
  const queries = [{ name: 'query', batchId: 4, intervalMs: 0, batchMs: 1000, lag: 70, ...query }];
  const host = freshHost(HOSTS[0], {
    clockMs: NOW,
    services: { 'app-totals': runningService('', { startedAt: ago(600), ...service }) },
    dirs: { [placed.layout.service.base]: dirOf([], { disk: { mount: '/', sizeKb: 2_000_000, freeKb, inodes: 9, freeInodes: 1 } }) },
    files: {
      [paths.state]: fileOf(JSON.stringify({ state: 'running', pid: 101, at: ago(1), queries, ...state }), 0o600),
      ...(brokers !== '' && { [`${paths.conf}.kafka.properties`]: fileOf(`bootstrap.servers=${brokers}\n`, 0o644) }),
    },
  });
  const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, new Map([[HOSTS[0], { ok: true, value: host }]]))]);
  const findings = applicationChecks.flatMap((check) => check.judge({ evidence, resolved: cluster, hosts: [HOSTS[0]], placed: [placed] }));
  return findings.flatMap(({ status, message }) => (status === 'ok' ? [] : [`${status}: ${message}`]));
}

const FINISHED = { state: 'stopped', pid: null, stoppedOnPurpose: true, isFinished: true } as const;
const meantToEnd = resolveClusterFromInventory(clusterWith({ restart: 'on-failure' }));

const schedule = (lateSeconds: number): object => ({ everyMs: 3_600_000, nextAt: ago(lateSeconds), startedAt: ago(lateSeconds + 3600) });

it.each<[string, Parameters<typeof problems>]>([
  ['a running one', [{}, {}]],
  ['one between the launchers of two runs', [{ startedAt: ago(1) }, { pid: 7, schedule: schedule(-60) }]],
  ['a scheduled one without a process', [{ state: 'starting', pid: null, startedAt: null }, { schedule: schedule(-60) }]],
  ['a scheduled run that is starting', [{}, { state: 'starting', schedule: schedule(-60) }]],
  ['a finished one', [FINISHED, {}]],
  ['a long run that is meant to end', [FINISHED, { hasRunLong: true }, {}, { cluster: meantToEnd }]],
  ['an exception of one that is meant to end', [FINISHED, { lastException: 'KeyError: 1' }, {}, { cluster: meantToEnd }]],
  ['executors that have just become idle', [{}, { idleMs: 4000 }]],
  ['a worker that may yet be replaced', [{}, { lostWorkers: { count: 1, ms: 4000 } }]],
  ['a finished worker of one that is meant to end', [{}, { lostWorkers: { count: 1, ms: 90_000 } }, {}, { cluster: meantToEnd }]],
  ['one that knows only some of the brokers', [{}, {}, {}, { brokers: `gone:9094,${HOSTS[0]}:9094` }]],
  ['one that waits for its trigger', [{}, {}, { intervalMs: 600_000, waitingSince: ago(500) }]],
  ['one that waits for minOffsetsPerTrigger', [{}, {}, { maxDelayMs: 900_000, waitingSince: ago(500) }]],
  ['one that has recovered from crashes', [{ restarts: 5 }, {}]],
])('accepts %s', (_, situation) => expect(problems(...situation)).toEqual([]));

it.each<[RegExp, Parameters<typeof problems>]>([
  [/^crit: query has committed no batch .* 70 records waiting/, [{}, {}, { waitingSince: ago(200) }]],
  [/^crit: keeps crashing \(3 restarts\): KeyError/, [{ restarts: 3, startedAt: ago(5), lastExit: 'KeyError' }, { state: 'starting' }]],
  [/^crit: has not reported its state/, [{}, { at: ago(90) }]],
  [/^unknown: cannot report its state, because \/ is full/, [{}, { at: ago(90) }, {}, { freeKb: 0 }]],
  [/^crit: is held back, because it is missing/, [{}, { state: 'held', cause: 'checkpoint', reason: 'it is missing' }]],
  [/^warn: its next run is .* overdue/, [{}, { schedule: schedule(600) }]],
  [/^crit: its next run is .* overdue/, [{}, { schedule: schedule(4000) }]],
  [/^crit: its next run is .* overdue; it was started again/, [{}, { schedule: { ...schedule(4000), startedAt: ago(5) } }]],
  [
    /^crit: its last run has failed: KeyError/,
    [
      { restarts: 3, startedAt: ago(5) },
      { state: 'waiting', schedule: { ...schedule(-60), failure: 'KeyError' } },
    ],
  ],
  [/^warn: .* background processes/, [FINISHED, { hasLeftProcesses: true }]],
  [/^warn: has exited with 0 and is not restarted/, [FINISHED, { hasRunLong: true }]],
  [/^warn: has exited with 0 .* it has printed KeyError: 1/, [FINISHED, { lastException: 'KeyError: 1' }]],
  [/^warn: has been running without 1 of the processes/, [{}, { lostWorkers: { count: 1, ms: 90_000 } }]],
  [/^warn: .* without a thread .* ValueError/, [{}, { lostThread: { exception: 'ValueError', ms: 90_000 } }]],
  [/^crit: has failed 3 times in a row in the loop .* KeyError/, [{}, { failingLoop: { failures: 3, cause: 'KeyError: 1' } }]],
  [/^warn: no longer writes to \/a\/s.db, and has begun \/b\/s.db/, [{}, { supersededFile: { earlier: '/a/s.db', current: '/b/s.db' } }]],
  [/^warn: has lost its file \/tmp\/s.db/, [{}, { lostFile: { path: '/tmp/s.db', acceptFile: '/a' } }]],
  [/^warn: has lost its file/, [{}, { state: 'waiting', schedule: schedule(-60), lostFile: { path: '/s.db', acceptFile: '/a' } }]],
  [
    /^warn: its last run has exited with 0, .* KeyError/,
    [{}, { state: 'waiting', schedule: { ...schedule(-60), finalException: 'KeyError' } }],
  ],
  [/^warn: could not run now/, [{}, { state: 'held', cause: 'unavailable', schedule: schedule(-60) }]],
  [/^crit: is held back/, [{}, { state: 'held', cause: 'unavailable', schedule: schedule(5) }]],
  [/^warn: has had no task in its executors/, [{}, { idleMs: 40_000 }]],
  [/^warn: is writing to \/state.db, which has been deleted/, [{}, { deletedFile: '/state.db' }]],
  [/^warn: is starting again: KeyError/, [{ restarts: 1, startedAt: ago(5), lastExit: 'KeyError' }, { state: 'starting' }]],
  [/^warn: .* none of the brokers' addresses/, [{}, {}, {}, { brokers: `${HOSTS[0]}:1` }]],
  [/^crit: is not running/, [{ state: 'stopped', pid: null }, {}]],
  [/^warn: no query uses the state in .*old/, [{}, { unusedCheckpoint: '/checkpoints/totals/old/' }]],
  [/^warn: query has its checkpoint in \/tmp\/x, a temporary directory/, [{}, {}, { checkpoint: '/tmp/x' }]],
  [/^warn: .* a temporary directory/, [{}, {}, { checkpoint: `${paths.scratch}/x` }]],
  [/^warn: query has skipped up to 10 records/, [{}, {}, { skipped: 10 }]],
  [/^warn: query has a temporary checkpoint/, [{}, {}, { hasTemporaryCheckpoint: true }]],
])('reports %s', (message, situation) => expect(problems(...situation)).toEqual([expect.stringMatching(message)]));

it('does not pass the queries of a process that has reported nothing', () => {
  expect(problems({}, { pid: 7 })).toEqual([
    expect.stringMatching(/^crit: has not reported its state/),
    'unknown: has not reported its queries',
  ]);
});
