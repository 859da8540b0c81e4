// The alert logic on seeded random histories with a fake clock. The oracle knows only when each fault began and ended.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CheckReport } from '../../../src/model/check.js';
import { ops, remedy } from '../../../src/model/checks/remedy.js';
import { isGapDelivered } from '../../../src/features/monitor/model/jobs.js';
import { observationsOf, peerAfter } from '../../../src/features/monitor/model/round.js';
import { isUrgent, stateSchema } from '../../../src/features/monitor/model/state.js';
import { freshHost, runningService } from '../../support/fixtures/facts.js';
import { brokerDown, eventsOf, problemsOf, report, ROUND_MS, SETTINGS, Simulation, type Situation } from './simulation.js';

function crashLoop(round: number): Situation {
  const service = runningService('', {
    restarts: 3 + Math.floor(round / 10),
    startedAt: new Date(0).toISOString(),
    lastExit: 'it exited with status 1 after 300 s',
    exit: { status: 1, seconds: 300 },
  });
  return {
    reports: [report('host.service', 'a/app-x', 'ok')],
    facts: [freshHost('a', { clockMs: (round % 10) * ROUND_MS, services: { 'app-x': service } })],
  };
}

/** Each with the minutes within which it is reported; null for never. */
const EPISODES: readonly (readonly [string, number | null, (round: number, rounds: number) => Situation])[] = [
  ['a broker is down', 4, (round) => ({ reports: brokerDown('a', round) })],
  [
    'a host returns before its broker',
    4,
    (round, rounds) => ({ reports: brokerDown('a', round, round < rounds - 2 ? report('host.ssh', 'a', 'crit') : undefined) }),
  ],
  [
    'a second cause and a warning follow',
    4,
    (round) => ({
      reports: [
        ...brokerDown('a', round),
        ...(round > 0 ? [report('kafka.leader', `x/${round}`, 'crit'), report('kafka.lag', 'g/x', 'warn')] : []),
      ],
    }),
  ],
  ['a fault shows in every third round', 6, (round) => ({ reports: round % 3 === 0 ? brokerDown('a', round) : [] })],
  [
    'a fault cannot always be judged',
    4,
    (round) => ({
      reports: [round % 20 < 10 ? report('kafka.leader', 'x/0', 'crit') : report('kafka.leader', 'cluster', 'unknown')],
      isBlind: round === 7,
    }),
  ],
  ['one of three hosts is lost', 4, () => ({ reports: [report('host.ssh', 'a', 'warn')] })],
  ['a disk is near its critical limit', 4, (round) => ({ reports: [report('host.disk', 'a', round % 20 < 6 ? 'crit' : 'warn')] })],
  ['a connector fails during a replace', 4, () => ({ reports: [report('connect.tasks', 'x', 'crit')], command: 'replace' })],
  ['a crash loop looks healthy', 4, crashLoop],
  ['the check hangs', 4, () => ({ isBlind: true })],
  ['a broker dies during a rebalance', 4, (round) => ({ reports: brokerDown('a', round), command: 'rebalance' })],
  [
    'a second broker dies during a restart',
    4,
    (round) => ({ reports: [...brokerDown('a', round), ...brokerDown('b', round + 1)], command: 'restart' }),
  ],
  ['a disk fills', 16, () => ({ reports: [report('host.disk', 'a', 'warn')] })],
  ['a slow rolling restart', null, (round) => ({ reports: brokerDown(`host${Math.floor(round / 12)}`, round), command: 'restart' })],
  [
    'a restart that interrupts the mirror',
    null,
    (round) => ({ reports: [...brokerDown('a', round), report('mirror.roles', 'cluster', 'crit')], command: 'restart' }),
  ],
  ['an update', null, () => ({ reports: [report('application.state', 'a/app-x', 'warn')], command: 'launch' })],
  ['a short outage', null, (round) => ({ reports: round < 3 ? brokerDown('a', round) : [] })],
  ['an old inventory', null, () => ({ reports: [report('host.inventory', 'cluster', 'warn')] })],
  ['silenced work', null, (round, rounds) => ({ reports: round < rounds - 2 ? brokerDown('a', round) : [], isSilenced: true })],
];

it('each lasting fault gives one alert and one resolution, and planned work gives none', async () => {
  const history = fc.array(fc.tuple(fc.constantFrom(...EPISODES), fc.integer({ min: 33, max: 55 })), { minLength: 1, maxLength: 6 });
  const property = fc.property(
    history,
    fc.array(fc.boolean(), { minLength: 1 }),
    fc.integer({ min: 1, max: 80 }),
    (episodes, outages, length) => {
      const monitor = new Simulation();
      monitor.isFlakyDown = () => outages[Math.floor(monitor.now / ROUND_MS / length) % outages.length] === true;
      for (const [[name, minutes, situationAt], rounds] of episodes) {
        const during = monitor.run(rounds, (round) => situationAt(round, rounds));
        expect([name, eventsOf(during), eventsOf(monitor.run(12))]).toEqual(
          minutes === null ? [name, [], []] : [name, ['alert'], ['resolved']],
        );
        expect(during[0]?.at ?? 0).toBeLessThanOrEqual((minutes ?? 0) * 60_000);
      }
      monitor.isFlakyDown = () => false;
      monitor.run(2);
      const [steady = [], flaky = []] = monitor.inboxes.map((inbox) => inbox.map(({ event, id }) => `${event} ${id}`));
      expect(flaky.toSorted()).toEqual(steady.filter((one) => one.startsWith('resolved') || flaky.includes(one)).toSorted());
      expect(monitor.state).toMatchObject({ tracks: [], incidents: [] });
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it('reminds, and reports an independent fault and its end meanwhile', () => {
  const monitor = new Simulation();
  const disk = report('host.disk', 'b', 'warn');
  const notices = monitor.run(600, (round) => ({ reports: [disk, ...(round > 50 && round < 70 ? brokerDown('a', round) : [])] }));
  expect(notices.map(({ event, problems }) => `${event} ${problems[0]?.remedy ?? ''}`)).toEqual([
    'alert fix host.disk',
    'alert fix host.service',
    'resolved fix host.service',
    'reminder fix host.disk',
  ]);
});

it('does not remind of a fault that has just ended', () => {
  const lastRound = SETTINGS.remindMs / ROUND_MS + 2;
  const notices = new Simulation().run(lastRound + 10, (round) => ({ reports: round <= lastRound ? brokerDown('a', round) : [] }));
  expect(eventsOf(notices)).toEqual(['alert', 'resolved']);
});

it('names the inventory in the remedies for a cluster of a pair', () => {
  const reports = [{ ...report('host.service', 'a/kafka', 'crit'), ...remedy`Read ${ops.logs('kafka')}, then run ${ops.provision}.` }];
  expect(problemsOf({ cluster: 'west', reports, facts: [], command: null, inventory: 'west.yaml' }).problems[0]?.remedy).toBe(
    'Read "fams-ops logs kafka -i west.yaml", then run "fams-ops provision -i west.yaml".',
  );
});

it('resolves a fault while an unrelated one of the same message lasts', () => {
  const crashing = report('application.state', 'a/app-x', 'crit');
  const notices = new Simulation().run(20, (round) => ({
    reports: [crashing, ...(round > 0 && round < 10 ? brokerDown('a', round) : [])],
  }));
  expect(notices.map(({ at, since, event, problems }) => `${at / ROUND_MS} ${event} ${problems[0]?.target ?? ''} ${since}`)).toEqual([
    '4 alert a/app-x 25000',
    '4 alert a/kafka 55000',
    '12 resolved a/kafka 55000',
  ]);
});

it('tells of its own lost network instead of blaming the hosts', () => {
  const lost = ['a', 'b'].map((host) => report('host.ssh', host, 'crit'));
  const notices = new Simulation().run(30, (round) => (round < 10 ? { reports: lost, isCutOff: true } : {}));
  expect(notices).toMatchObject([
    { event: 'resolved', since: 25_000, resolvedAt: 11 * ROUND_MS, problems: [{ check: 'monitor.network' }] },
  ]);
});

it('sends no held alert for a fault that has ended meanwhile', () => {
  const monitor = new Simulation();
  monitor.isFlakyDown = () => monitor.now <= 10 * ROUND_MS;
  monitor.run(20, (round) => ({ reports: round < 10 ? brokerDown('a', round) : [] }));
  expect(monitor.inboxes.map(eventsOf)).toEqual([['alert', 'resolved'], ['resolved']]);
});

it('gives the times of the fault, and resolves it at once, after an earlier blip', () => {
  const notices = new Simulation().run(40, (round) => ({
    reports: round === 0 || (round >= 8 && round < 16) ? brokerDown('a', round) : [],
  }));
  const since = 9 * ROUND_MS - 5000;
  expect(notices).toMatchObject([
    { event: 'alert', since },
    { event: 'resolved', since, resolvedAt: 17 * ROUND_MS, at: 18 * ROUND_MS },
  ]);
});

it.each<readonly [string, CheckReport, Situation, readonly string[]]>([
  ['is skipped', report('application.state', 'a/app-x', 'crit'), { reports: [report('application.state', 'cluster', 'skip')] }, []],
  ['is skipped for its target', report('kafka.topics', 'orders', 'crit'), { reports: [report('kafka.topics', 'orders', 'skip')] }, []],
  ['lacks a host', report('kafka.corruption', 'orders/0', 'crit'), { reports: [report('kafka.corruption', 'b/kafka', 'unknown')] }, []],
  [
    'is in monitor.skip',
    report('host.disk', 'a', 'crit'),
    { reports: [report('host.disk', 'cluster', 'skip')], ignored: ['host.disk'] },
    [],
  ],
  [
    'has lost its application',
    report('application.state', 'a/app-x', 'crit'),
    { reports: [report('application.state', 'cluster', 'skip')], places: ['a', 'a/app-y'] },
    ['resolved'],
  ],
  [
    'has lost its role',
    report('connect.tasks', 'connector x', 'crit'),
    { reports: [report('connect.tasks', 'cluster', 'skip')], places: ['a', 'a/kafka'] },
    ['resolved'],
  ],
])('an incident whose check %s', (_, fault, later, events) => {
  const monitor = new Simulation();
  expect([monitor.run(6, () => ({ reports: [fault] })), monitor.run(10, () => later)].map(eventsOf)).toEqual([['alert'], events]);
});

it('sends an incident again once it has an impact', () => {
  const host = report('host.ssh', 'a', 'warn');
  const notices = new Simulation().run(30, (round) => ({ reports: round === 8 || round > 12 ? brokerDown('a', round, host) : [host] }));
  expect(notices.map((notice) => [notice.at / ROUND_MS, notice.event, isUrgent(notice)])).toEqual([
    [4, 'alert', false],
    [16, 'alert', true],
  ]);
});

it("sums up the consequences by check, with a user's topic as the example", () => {
  const host = report('host.ssh', 'a', 'warn');
  const partitions = ['__consumer_offsets/0', '__consumer_offsets/1', 'orders/0'].map((name) => report('kafka.isr', name, 'warn', host));
  expect(problemsOf({ cluster: 'shop', reports: [host, ...partitions], facts: [], command: null }).problems).toMatchObject([
    { consequences: [{ check: 'kafka.isr', target: 'orders/0', count: 3 }], moreConsequences: 2 },
  ]);
});

it('goes on with the open incident in a state file of 0.10.0', () => {
  const monitor = new Simulation();
  monitor.run(6, (round) => ({ reports: brokerDown('a', round) }));
  const added = ['scope', 'isUrgent', 'isInHeadline', 'count', 'unbrokenMs', 'urgentMs', 'clearedAt', 'endedAt'];
  monitor.state = stateSchema.parse(
    JSON.parse(JSON.stringify(monitor.state, (key, value: unknown) => (added.includes(key) ? undefined : value))),
  );
  expect(eventsOf(monitor.run(10, (round) => ({ reports: round < 5 ? brokerDown('a', round) : [] })))).toEqual(['resolved']);
});

it('sends each new remedy of a failing backup once', () => {
  const notices = new Simulation().run(30, (round) => ({
    reports: [{ ...report('monitor.backup', 'b', 'crit'), fix: round % 10 < 5 ? 'mount' : 'prune' }],
  }));
  expect(notices.map(({ problems }) => problems[0]?.remedy)).toEqual(['mount', 'prune']);
});

it('reports what outlasts a silence, or a restart that hangs', () => {
  expect(new Simulation().run(30, (round) => ({ reports: brokerDown('a', round), isSilenced: round < 20 }))).toMatchObject([
    { at: 21 * ROUND_MS },
  ]);
  expect(eventsOf(new Simulation().run(70, (round) => ({ reports: brokerDown('a', round), command: 'restart' })))).toEqual(['alert']);
});

it('keeps a peer that is the primary while either cluster is lost or rebuilt', () => {
  const peer = { name: 'west', inventory: 'west.yaml', isPrimary: true };
  const rebuilt = {
    headline: '',
    partial: [],
    ignored: [],
    places: [],
    unreachable: [],
    problems: [],
    masked: [],
    unknown: [],
    version: '',
    cluster: 'shop',
    settings: null,
    isReachable: true,
    isPrimary: false,
    peer: null,
  };
  const state = { ...new Simulation().state, peer };
  expect([[], [rebuilt], [rebuilt, { ...rebuilt, cluster: 'west' }]].map((results) => peerAfter(state, results))).toEqual([
    peer,
    peer,
    null,
  ]);
});

it('an old backup is an incident of its own, unless the cluster is down', () => {
  const backup = { directory: '/b', everyMs: 3_600_000, keepMs: null, exclude: [], reserveBytes: null, restic: false };
  const job = { since: 0, succeededAt: 0, nextAt: 0, loss: null, error: { code: 'HOST_UNREACHABLE', message: '', remedy: '' } };
  const state = { ...new Simulation().state, settings: { ...SETTINGS, backup }, jobs: { '/b': job } };
  const target = { cluster: 'shop', inventory: '', directory: '/b' };
  const problemsAt = (hours: number, isDown = false) =>
    observationsOf(state, { results: [], failed: isDown ? [{ ...target, error: job.error }] : [] }, [target], hours * 3_600_000).problems;
  expect([problemsAt(1), problemsAt(3)]).toMatchObject([[{ severity: 'warning' }], [{ severity: 'critical' }]]);
  expect(problemsAt(3, true)).toMatchObject([{ check: 'monitor.check', consequences: [{ check: 'monitor.backup' }] }]);
});

it.each(['kafka.registered', 'controller.quorum', 'zookeeper.quorum'])('a node that runs but fails %s is down', (id) => {
  const severitiesOf = (...reports: readonly CheckReport[]): readonly string[] =>
    problemsOf({ cluster: 'shop', reports, facts: [], command: null }).problems.map(({ severity }) => severity);
  const withService = (value: string): readonly string[] => {
    const cause = { ...report('host.service', 'a/node', 'warn'), value };
    return severitiesOf(cause, report(id, 'a/node', 'warn', cause));
  };
  expect([...severitiesOf(report(id, 'a/node', 'warn')), ...withService('running')]).toEqual(['critical', 'critical']);
  expect([...severitiesOf(report(id, 'a/node', 'unknown')), ...withService('absent')]).toEqual(['warning', 'warning']);
});

it.each([
  ['is suspended', { ...report('host.service', 'a/kafka', 'warn'), value: 'running' }],
  ['hangs for no known reason', undefined],
])('a cluster whose only broker %s is down, although every check of Kafka is unknown', (_, cause) => {
  const unknown = ['kafka.leader', 'kafka.topics'].map((id) => report(id, 'cluster', 'unknown', cause));
  const reports = cause === undefined ? unknown : [cause, ...unknown];
  const [alert, ...others] = new Simulation().run(8, () => ({ reports }));
  expect([alert, others]).toMatchObject([{ event: 'alert', severity: 'critical' }, []]);
  expect(alert?.problems.flatMap((problem) => [problem, ...problem.consequences]).map(({ check }) => check)).toContain('kafka.leader');
  expect(new Simulation().run(8, () => ({ reports, command: 'restart' }))).toEqual([]);
});

it('a gap in a backup is kept until the end of a silence', () => {
  const simulation = new Simulation();
  const reports = [report('monitor.backup-gap', '/b', 'warn')];
  simulation.run(40, () => ({ reports, isSilenced: true }));
  expect([simulation.state.incidents.length, isGapDelivered(simulation.state, '/b')]).toEqual([1, false]);
  simulation.run(1, () => ({ reports }));
  expect(['/b', '/b/cluster-west'].map((directory) => isGapDelivered(simulation.state, directory))).toEqual([true, false]);
});
