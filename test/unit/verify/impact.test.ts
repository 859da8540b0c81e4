// The first line of verify, from the real checks on the evidence of each fault.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import type { CheckReport } from '../../../src/model/check.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import type { Impact } from '../../../src/model/impact.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { impactOf } from '../../../src/verify/impact/impact.js';
import { allChecks, selectChecks } from '../../../src/verify/select-checks.js';
import {
  asEvidence,
  CLUSTER_SOURCES,
  failedRead,
  healthy,
  judge,
  member,
  metadataOf,
  notServing,
  read,
  resolvedCluster,
  topic,
  withCluster,
  withHost,
  withoutHost,
  type Answers,
} from '../../support/fixtures/evidence.js';
import { dials } from '../../support/fixtures/evidence-parts.js';
import { report } from '../views/verify-outcomes.js';

const resolved = resolvedCluster({ topics: ['__consumer_offsets', 'fams-ops-probe', 'orders'].map((name) => topic(name)) });
const NO_ANSWER = failedRead('timed out');

const impactIn = (evidence: Answers, more: readonly CheckReport[] = [], cluster: ResolvedCluster = resolved): Impact =>
  impactOf([...judge(allChecks, { evidence, ms: {} }, resolved), ...more], { evidence: asEvidence(evidence), resolved: cluster });

/** Kafka has noticed that the brokers with these ids are gone. */
function withoutBrokers(answers: Answers, ...ids: readonly number[]): Answers {
  if (!answers.metadata.ok || !answers.probe.ok) throw new Error('no metadata');
  const before = answers.metadata.value;
  const topics = before.topics.map((one) => ({
    ...one,
    partitions: one.partitions.map((partition) => {
      const isr = partition.isr.filter((id) => !ids.includes(id));
      return { ...partition, isr, leader: isr[0] ?? -1 };
    }),
  }));
  const after = { ...before, topics, brokers: before.brokers.filter(({ id }) => !ids.includes(id)) };
  const brokerAnswers = new Map(
    [...answers.brokerAnswers.keys()].map((host, id) => [host, ids.includes(id) ? NO_ANSWER : read(metadataOf(after))]),
  );
  return { ...answers, metadata: read(after), later: read(after), brokerAnswers };
}

const oneDown = withoutHost(withoutBrokers(healthy(resolved), 2), 'n3');

function withoutQuorum(): Answers {
  const lost = withHost(withoutHost(withoutHost(healthy(resolved), 'n2'), 'n3'), 'member', 'n1', read(member(resolved, 'n1', notServing)));
  return CLUSTER_SOURCES.reduce((answers, source) => withCluster(answers, source, NO_ANSWER), lost);
}

function withApplications(host: string, ...components: readonly ComponentName[]): ResolvedCluster {
  const on = resolved.instances.filter((instance) => instance.host.name === host).slice(0, 1);
  return {
    ...resolved,
    instances: [...resolved.instances, ...components.flatMap((component) => on.map((one) => ({ ...one, component })))],
  };
}

const finding = (status: CheckReport['status'], id: string, target: string, value: string | null = null): CheckReport => ({
  ...report(status, id, target, ''),
  value,
});

it.each([
  ['application.state', 'overdue', 'is late for its next run'],
  ['application.state', 'elsewhere', 'is still on its previous host'],
  ['application.access', 'missing-topic', 'uses a topic that does not exist'],
])('names the application of the warning %s %s, which can wait', (id, value, text) => {
  const absent = value === 'elsewhere' ? [finding('warn', 'host.service', 'n1/app-billing', 'absent')] : [];
  const found = [...absent, finding('warn', id, 'n1/app-billing', value)];
  expect(impactIn(healthy(resolved), found, withApplications('n1', 'app-billing'))).toEqual({
    headline: `application billing ${text}. Kafka is healthy.`,
    isUrgent: false,
  });
});

it.each([
  ['calculator.counts', 'waiting-for-cores', 'the hot list is not updated until Spark runs'],
  ['calculator.records', null, 'the hot list leaves out malformed records'],
  ['calculator.log', 'stopped', 'the hot list gets no new views'],
  ['calculator.log', 'filtered', 'the hot list gets no new views'],
  ['calculator.site', null, 'the public hot list is empty or outdated'],
])('names the hot list for the warning %s %s', (id, value, text) => {
  const found = [{ ...finding('warn', id, 'n1/calculator', value), tier: 'streaming' } as const];
  expect(impactIn(healthy(resolved), found)).toEqual({ headline: `${text}. Kafka is healthy.`, isUrgent: false });
});

it('names a suspended producer', () => {
  const found = [{ ...finding('warn', 'host.service', 'n1/producer', 'suspended'), tier: 'streaming' } as const];
  expect(impactIn(healthy(resolved), found).headline).toBe('producer is suspended on n1. Kafka is healthy.');
});

it('says that one dead host can wait', () => {
  expect(impactIn(oneDown)).toEqual({
    headline: 'clients are not affected, but one more failure stops writes. n3 is down.',
    isUrgent: false,
  });
});

it('blames no broker for listing one that the inventory lacks', () => {
  const isKept = ({ name }: { readonly name: string }): boolean => name !== 'n3';
  const smaller = { ...resolved, placed: resolved.placed.filter(({ instance }) => isKept(instance.host)) };
  const checks = allChecks.filter(({ id }) => ['kafka.registered', 'kafka.metadata'].includes(id));
  const reports = judge(checks, { evidence: healthy(resolved), ms: {} }, smaller);
  expect(reports.filter(({ status }) => status !== 'ok').map(({ id }) => id)).toEqual(['kafka.registered']);
});

it("names the users' topics first when two brokers are gone", () => {
  expect(impactIn(withoutBrokers(healthy(resolved), 1, 2))).toEqual({
    headline: 'writes to orders and 2 more topics fail. n2/kafka and n3/kafka are down.',
    isUrgent: true,
  });
});

it("takes the topics from the last broker's metadata if the quorum is lost", () => {
  expect(impactIn(withoutQuorum()).headline).toBe(
    'writes to orders and 2 more topics fail, and so do some reads; the metadata quorum is lost. n2 and n3 are down.',
  );
});

it('names the applications of a dead host', () => {
  expect(impactIn(oneDown, [], withApplications('n3', 'app-a', 'app-b', 'app-c', 'app-d', 'app-e'))).toEqual({
    headline:
      "applications a, b, c and 2 more are down. Kafka's other clients are not affected, but one more failure stops writes. n3 is down.",
    isUrgent: true,
  });
});

it('calls nothing down that only refuses the login', () => {
  const cause = new AppError('HOST_LOGIN_REFUSED', '', { todo: [] });
  const evidence = withHost(withoutHost(healthy(resolved), 'n3'), 'reach', 'n3', { ok: false, reason: '', cause });
  expect(impactIn(evidence, [], withApplications('n3', 'app-a')).headline).toMatch(
    /^whether clients are affected is unknown; application a is in an unknown state.* n3 is not reachable over SSH\.$/,
  );
});

it.each<readonly [string, boolean, readonly CheckReport[]]>([
  [
    'application billing is down. Kafka is healthy.',
    true,
    [finding('warn', 'host.service', 'n1/app-billing', 'starting'), finding('crit', 'application.state', 'n1/app-billing', 'crashing')],
  ],
  ['application billing is stopped. Kafka is healthy.', false, [finding('warn', 'host.service', 'n1/app-billing', 'stopped')]],
  ['connector orders-db has failed. Kafka is healthy.', true, [finding('crit', 'connect.tasks', 'connector orders-db')]],
  ['the standby lags behind in orders. Kafka is healthy.', false, [finding('warn', 'mirror.lag', 'topic orders')]],
  ['clients are not affected, but data is at risk on a full or failing disk of n1.', true, [finding('crit', 'host.disk', 'n1')]],
  ['clients are not affected.', false, [finding('crit', 'kafka.certificates', 'n1/kafka')]],
])('says: %s', (headline, isUrgent, findings) => {
  expect(impactIn(healthy(resolved), findings)).toEqual({ headline, isUrgent });
});

it('counts the working instances of a service', () => {
  const cluster = {
    ...resolved,
    instances: ['n1', 'n2'].flatMap((host) =>
      withApplications(host, 'app-api').instances.filter(({ component }) => component === 'app-api'),
    ),
  };
  const headlineOf = (...findings: readonly CheckReport[]): string => impactIn(healthy(resolved), findings, cluster).headline;
  const unready = (host: string): CheckReport => finding('crit', 'application.state', `${host}/app-api`, 'unready');
  expect(headlineOf(unready('n1'))).toBe('application api works on 1 of 2 hosts. Kafka is healthy.');
  expect(headlineOf(unready('n1'), unready('n2'))).toBe('application api is down. Kafka is healthy.');
  expect(headlineOf(unready('n1'), finding('warn', 'host.service', 'n2/app-api', 'stopped'))).toBe(
    'application api is down. Kafka is healthy.',
  );
  const updating = finding('warn', 'application.state', 'n2/app-api', 'updating');
  expect(headlineOf(updating)).toBe('application api is not fully updated. Kafka is healthy.');
  expect(headlineOf(unready('n1'), updating)).toBe('application api works on 1 of 2 hosts. Kafka is healthy.');
  expect(headlineOf(finding('warn', 'application.state', 'n1/app-api', 'starting'))).toContain('api is not running steadily');
});

it('counts the working instances of a service that the inventory lacks', () => {
  const deployments = ['n1', 'n3'].map((host) => ({ component: 'app-api' as const, host }));
  const cluster = { ...resolved, deploymentRecord: { ...resolved.deploymentRecord, deployments } };
  const findings = [finding('crit', 'host.deployments', 'n1/app-api', 'stopped')];
  expect(impactIn(healthy(resolved), findings, cluster).headline).toBe('application api works on 1 of 2 hosts. Kafka is healthy.');
  expect(impactIn(oneDown, findings, cluster).headline).toMatch(/^application api is down\./);
});

it('does not vouch for the clients without the checks of Kafka', () => {
  const { checks, skipped } = selectChecks(allChecks, { fast: true, only: ['host.ssh'] });
  const reports = [...judge(checks, { evidence: oneDown, ms: {} }, resolved), ...skipped];
  expect(impactOf(reports, { evidence: asEvidence(oneDown), resolved }).headline).toMatch(/^whether clients are affected was not checked/);
});

it('never says "not affected" without the metadata and the test writes, or while Kafka counts on a lost host', async () => {
  const faults = [
    (answers: Answers): Answers => withCluster(answers, 'metadata', NO_ANSWER),
    (answers: Answers): Answers => withCluster(answers, 'probe', NO_ANSWER),
    ...['n1', 'n2'].map((host) => (answers: Answers) => withoutHost(answers, host)),
  ];
  const property = fc.property(fc.constantFrom(healthy(resolved), oneDown), fc.subarray(faults, { minLength: 1 }), (start, some) => {
    const { headline, isUrgent } = impactIn(some.reduce((answers, inject) => inject(answers), start));
    expect([headline, isUrgent]).toEqual([expect.not.stringMatching(/not affected|healthy/), true]);
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

const causesIn = (evidence: Answers): readonly string[] =>
  judge(allChecks, { evidence, ms: {} }, resolved)
    .filter(({ status, causedBy }) => status !== 'ok' && status !== 'skip' && causedBy === undefined)
    .map(({ id, target }) => `${id} ${target}`);

it('names a broken link instead of the server that it keeps out of the quorum', () => {
  const cut = dials(resolved, 'n2').map((dial) => (dial.to === 'n3' ? { ...dial, outcome: 'unreachable' as const } : dial));
  const evidence = withHost(
    withHost(healthy(resolved), 'reachability', 'n2', read(cut)),
    'member',
    'n2',
    read(member(resolved, 'n2', notServing)),
  );
  expect(impactIn(evidence).headline).toBe('clients are not affected, but one more failure stops writes. n2 is cut off from another host.');
  expect(causesIn(evidence).filter((cause) => cause.startsWith('zookeeper.quorum'))).toEqual([]);
});

it('traces the shrunken ISRs to a running broker that is not registered', () => {
  expect(causesIn(withoutBrokers(healthy(resolved), 2)).filter((cause) => /^kafka\.(isr|registered)/.test(cause))).toEqual([
    'kafka.registered n3/kafka',
  ]);
});

it('says that the hot list lags behind', () => {
  const late = finding('warn', 'calculator.batch', 'n1/calculator');
  expect(impactIn(healthy(resolved), [late]).headline).toBe('the hot list lags behind. Kafka is healthy.');
});

it('does not count an instance as lost whose state is unknown', () => {
  const cluster = withApplications('n1', 'app-api');
  const both = { ...cluster, instances: [...cluster.instances, ...withApplications('n2', 'app-api').instances.slice(-1)] };
  const unread = finding('unknown', 'application.state', 'n1/app-api');
  expect(impactIn(healthy(resolved), [unread], both).headline).toBe('application api works on at least 1 of 2 hosts. Kafka is healthy.');
});

it('does not call Kafka healthy on a standby whose primary cannot be read', () => {
  const lost = [finding('unknown', 'mirror.roles', 'cluster', 'primary-unknown'), finding('unknown', 'mirror.lag', 'cluster')];
  expect(impactIn(healthy(resolved), lost)).toEqual({
    headline: 'the primary cannot be read, so its clients may be affected.',
    isUrgent: true,
  });
});

it('names an application that a failover has left behind', () => {
  const left = finding('warn', 'mirror.users', 'application api', 'left-behind');
  expect(impactIn(healthy(resolved), [left]).headline).toBe('application api is not launched. Kafka is healthy.');
});
