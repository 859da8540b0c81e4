// One cause is one finding with one remedy and one alert, and it hides no unrelated problem.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Check, CheckReport } from '../../../src/model/check.js';
import { asRootCause, check, crit, findingKey } from '../../../src/model/checks/check.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import type { ServiceFacts } from '../../../src/model/facts.js';
import { attributeToCauses } from '../../../src/verify/causes.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { problemsInVerdict } from '../../../src/verify/tier.js';
import { healthVerdictOf } from '../../../src/verify/verdict.js';
import { prometheusText } from '../../../src/views/prometheus.js';
import { verdictText } from '../../../src/views/verdict.js';
import { failedRead, healthy, judge, metadataOf, read, withHost, withoutHost, withPartition } from '../../support/fixtures/evidence.js';
import type { Answers } from '../../support/fixtures/evidence.js';
import { outcomeOf, report, resolved } from '../views/verify-outcomes.js';

const HOSTS = ['n1', 'n2', 'n3'];
const REFUSED = failedRead('connection refused');

function withService(answers: Answers, host: string, component: ComponentName, change: Partial<ServiceFacts>): Answers {
  const facts = answers.facts.get(host);
  const service = facts?.ok === true ? facts.value.services[component] : undefined;
  if (facts?.ok !== true || service === undefined) return answers;
  const services = { ...facts.value.services, [component]: { ...service, ...change } };
  const listeners = facts.value.listeners.filter(({ pid }) => change.pid !== null || pid !== service.pid);
  return withHost(answers, 'facts', host, read({ ...facts.value, services, listeners }));
}

const withState = (answers: Answers, host: string, component: ComponentName, state: ServiceFacts['state']): Answers =>
  withService(answers, host, component, { state, pid: null });

function withoutBroker(answers: Answers, host: string, state: ServiceFacts['state'] = 'stopped'): Answers {
  const down = withHost(withState(answers, host, 'kafka', state), 'brokerAnswers', host, REFUSED);
  if (!answers.metadata.ok) return down;
  const id = HOSTS.indexOf(host);
  const before = answers.metadata.value;
  const topics = before.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((partition) => {
      const isr = partition.isr.filter((other) => other !== id);
      return { ...partition, isr, leader: isr[0] ?? -1 };
    }),
  }));
  const after = { ...before, topics, brokers: before.brokers.filter((broker) => broker.id !== id) };
  const brokerAnswers = new Map([...down.brokerAnswers].map(([name, answer]) => [name, answer.ok ? read(metadataOf(after)) : answer]));
  return { ...down, metadata: read(after), later: read(after), brokerAnswers };
}

const withoutServer = (answers: Answers, host: string): Answers =>
  withHost(withHost(withState(answers, host, 'zookeeper', 'failed'), 'member', host, REFUSED), 'writes', host, REFUSED);

const allCrashed = (): Answers => ({
  ...HOSTS.reduce((answers, host) => withoutServer(withoutBroker(answers, host, 'failed'), host), healthy(resolved)),
  metadata: REFUSED,
  probe: REFUSED,
});

const fullDisks = check({
  id: 'test.disk',
  title: '',
  explain: '',
  needs: {},
  judge: () => HOSTS.map((host) => asRootCause([`${host}/kafka`, `${host}/zookeeper`], crit(host, 0, 'is full', 'Free space.'))),
});

const problemsOf = (evidence: Answers, checks: readonly Check[] = allChecks): readonly CheckReport[] =>
  problemsInVerdict(healthVerdictOf(judge(checks, { evidence, ms: {} }, resolved)));
const rootsOf = (problems: readonly CheckReport[]): readonly string[] => problems.filter(({ causedBy }) => !causedBy).map(findingKey);
const alertsOf = (problems: readonly CheckReport[]): readonly string[] =>
  prometheusText(outcomeOf(problems, healthy(resolved)), '1').match(/(?<=^fams_ops_cause_status\{cluster="fams",).*/gm) ?? [];

describe('a stopped broker', () => {
  const stopped = withoutBroker(healthy(resolved), 'n3');

  it('is one line, one remedy and one alert', () => {
    const problems = problemsOf(stopped);
    expect(problems.length).toBeGreaterThan(5);
    expect(new Set(problems.map(({ fix }) => fix))).toEqual(new Set(['Start it with "fams-ops start kafka --limit n3".']));
    expect(verdictText(healthVerdictOf(problems), '', false, { columns: 0 }).match(/^(warn|crit|unknown) +\S+/gm)).toEqual([
      'warn  host.service',
    ]);
    expect(alertsOf(problems)).toEqual(['check="host.service",target="n3/kafka"} 1']);
  });

  it('comes before its critical consequences, and its alert is critical', () => {
    if (!stopped.metadata.ok) throw new Error('no metadata');
    const metadata = read(withPartition(stopped.metadata.value, 0, { leader: -1, isr: [2] }));
    const problems = problemsOf({ ...stopped, metadata });
    expect(problems[0]).toMatchObject({ id: 'host.service', status: 'warn' });
    expect(alertsOf(problems)).toContain('check="host.service",target="n3/kafka"} 2');
  });

  it('leaves the offer of an election in place if its host cannot be reached', () => {
    if (!stopped.metadata.ok) throw new Error('no metadata');
    const metadata = read(withPartition(stopped.metadata.value, 0, { leader: -1, isr: [2] }));
    const leader = problemsOf(withHost({ ...stopped, metadata }, 'reach', 'n3', REFUSED)).find(({ id }) => id === 'kafka.leader');
    expect([leader?.causedBy, leader?.fix]).toEqual([undefined, expect.stringContaining('--elect-leaders')]);
  });

  it('is not blamed for a replica that lags on another broker', () => {
    if (!stopped.metadata.ok) throw new Error('no metadata');
    const metadata = read(withPartition(stopped.metadata.value, 0, { isr: [0] }));
    expect(rootsOf(problemsOf({ ...stopped, metadata }))).toContain('kafka.isr user-behavior-topic/0');
  });
});

describe('a diagnosis', () => {
  it('explains a whole outage, with one alert for all hosts', () => {
    const problems = problemsOf(allCrashed(), [...allChecks, fullDisks]);
    expect(rootsOf(problems)).toEqual(HOSTS.map((host) => `test.disk ${host}`));
    expect(problems[0]?.id).toBe('test.disk');
    expect(alertsOf(problems)).toEqual(['check="test.disk",target="cluster"} 2']);
  });

  it('comes before a narrower one, which stays a finding of its own', () => {
    const judgeFiles = () => [asRootCause(['n1/kafka'], crit('n1/kafka', 0, 'is damaged', 'Repair it.'))];
    const problems = problemsOf(allCrashed(), [{ ...fullDisks, id: 'test.files', judge: judgeFiles }, ...allChecks, fullDisks]);
    expect(rootsOf(problems)).toEqual([...HOSTS.map((host) => `test.disk ${host}`), 'test.files n1/kafka']);
  });

  it('explains nothing while its services work', () => {
    expect(rootsOf(problemsOf({ ...healthy(resolved), groups: REFUSED }, [...allChecks, fullDisks]))).toContain('kafka.lag cluster');
  });
});

it('starts several stopped services with one command', () => {
  const stopped = withState(withoutBroker(withoutBroker(healthy(resolved), 'n2'), 'n3'), 'n3', 'zookeeper', 'stopped');
  expect(new Set(problemsOf(stopped).map(({ fix }) => fix))).toEqual(
    new Set(['Start them with "fams-ops start zookeeper kafka --limit n3,n2".']),
  );
});

it('names a damaged file before the services that the same power cut has stopped, with one remedy', () => {
  const off = HOSTS.reduce((all, host) => withState(withState(all, host, 'kafka', 'stopped'), host, 'zookeeper', 'stopped'), allCrashed());
  const facts = off.facts.get('n2');
  if (facts?.ok !== true) throw new Error('no facts');
  const damaged = [{ name: 'recovery-point-offset-checkpoint', problem: 'contains only NUL bytes', losesMetadata: false } as const];
  const scans = { '/home/fams/kafka-logs': { isLoaded: false, damaged } };
  const problems = problemsOf(withHost(off, 'facts', 'n2', read({ ...facts.value, scans })));
  expect(problems[0]?.id).toBe('host.files');
  expect(new Set(problems.map(({ fix }) => fix)).size).toBe(1);
});

it("gives a crashing application one remedy, also for its restarts and its group's lag", () => {
  const judged = [
    report('warn', 'host.service', 'n1/app-x', 'crashed', 'Restart it.'),
    report('warn', 'kafka.lag', 'x/orders', 'has no consumer', 'Start the consumers.'),
    report('crit', 'application.state', 'n1/app-x', 'keeps crashing', 'Fix it.'),
  ].flatMap((one) =>
    allChecks.filter(({ id }) => id === one.id).map((own) => ({ check: own, report: one, explains: [], causedByHosts: [] })),
  );
  const reports = attributeToCauses(judged, resolved, () => false);
  expect([rootsOf(reports), reports.map(({ fix }) => fix)]).toEqual([['application.state n1/app-x'], ['Fix it.', 'Fix it.', 'Fix it.']]);
});

it('blames a lost quorum for brokers that cannot start', () => {
  expect(rootsOf(problemsOf(allCrashed()))).toEqual(HOSTS.map((host) => `host.service ${host}/zookeeper`));
});

it('does not blame a quorum that has a warning but responds', () => {
  const crashed = withoutBroker(healthy(resolved), 'n3', 'failed');
  const unsupervised = HOSTS.reduce((answers, host) => withService(answers, host, 'zookeeper', { supervisorPid: null }), crashed);
  expect(rootsOf(problemsOf(unsupervised))).toContain('host.service n3/kafka');
});

it('lists each cause before its consequences, and alerts at the worst status, whatever is down', async () => {
  const fault = fc.tuple(fc.constantFrom(withoutBroker, withoutServer, withoutHost), fc.constantFrom(...HOSTS));
  await fc.assert(
    fc.property(fc.array(fault, { minLength: 1, maxLength: 6 }), fc.boolean(), (faults, isFull) => {
      const evidence = faults.reduce((answers, [inject, host]) => inject(answers, host), healthy(resolved));
      const problems = problemsOf(evidence, isFull ? [...allChecks, fullDisks] : allChecks);
      for (const [i, { causedBy }] of problems.entries()) {
        if (causedBy !== undefined) expect(rootsOf(problems.slice(0, i))).toContain(findingKey(causedBy));
      }
      expect(alertsOf(problems).some((series) => series.endsWith(' 2'))).toBe(problems.some(({ status }) => status === 'crit'));
    }),
    { seed: 1, numRuns: 40 },
  );
});
