// Output of `plan` and `provision`.
import { expect, it } from 'vitest';
import type { DeployResult } from '../../../src/flows/provision/result.js';
import { ops, remedy } from '../../../src/model/checks/remedy.js';
import type { ActionReport } from '../../../src/model/plan/action.js';
import { DEFAULT_PROVISION_OUTPUT, formatProvisionResult } from '../../../src/views/provision.js';
import { report } from './verify-outcomes.js';

const action = (host: string, kind: ActionReport['kind'], summary: string, more: Partial<ActionReport> = {}): ActionReport => ({
  id: `${host}/kafka/${kind}/${summary}`,
  host,
  component: 'kafka',
  kind,
  summary,
  risks: [],
  ...more,
});
const files = ['a', 'b'].flatMap((host) => Array.from({ length: 10 }, (_, i) => action(host, 'file', `write /x/${i}`)));
const restart = action('b', 'service-restart', 'restart kafka', {
  risks: [{ name: 'downtime', detail: 'b is the only broker', lasting: true }],
});
const plan: DeployResult = {
  changes: 21,
  actions: [...files, restart],
  notes: [],
  unreachable: [],
  consoles: [],
  clients: null,
  aside: null,
  next: 'fams-ops provision',
  verify: null,
};

it('summarizes a long plan by kind, but always lists risky actions', () => {
  const text = formatProvisionResult(plan, DEFAULT_PROVISION_OUTPUT);
  expect(text).toBe(
    [
      '  20  files to write  on a, b',
      '',
      'b',
      '  restart kafka',
      '    risk downtime: b is the only broker',
      '',
      '21 changes on 2 hosts. Use --all to list every change with its diff.',
      'Next: fams-ops provision',
    ].join('\n'),
  );
  const full = formatProvisionResult(plan, { showAll: true, inventory: 'x.yaml' });
  expect(full).toContain('  write /x/9\n');
  expect(full).toMatch(/21 changes on 2 hosts\.\nNext: fams-ops provision -i x\.yaml$/);
  expect(formatProvisionResult({ ...plan, changes: 1, actions: files.slice(0, 1) }, DEFAULT_PROVISION_OUTPUT)).toContain('  write /x/0\n');
});

it('ends with a cluster summary, the skipped work and the next command', () => {
  const clients = {
    brokers: 'a:9092,b:9092',
    zookeeper: 'a:2181',
    kafkaVersion: '0.8.2.1',
    topics: [{ name: 't', partitions: 3, replicationFactor: 2 }],
  };
  const done: DeployResult = {
    ...plan,
    actions: [{ ...restart, outcome: 'skipped' }],
    unreachable: ['c'],
    clients,
    consoles: [{ name: 'Spark master on a', url: 'http://a:8080' }],
    next: 'fams-ops launch',
    verify: { status: 'ok', checks: [report('ok', 'kafka.isr', 'cluster', 'in sync')], sentence: 'The cluster is healthy.' },
  };
  expect(formatProvisionResult(done, DEFAULT_PROVISION_OUTPUT).split('\n').slice(2)).toEqual([
    '',
    'Cluster summary:',
    '  Kafka brokers  a:9092,b:9092',
    '  ZooKeeper      a:2181',
    '  Topics         t (3 partitions, replication factor 2)',
    'Web UIs:',
    '  http://a:8080  Spark master on a',
    '',
    'Skipped:',
    '  c: unreachable',
    '  b: 1 change excluded by --limit',
    '',
    'Next: fams-ops launch',
  ]);
});

it('lists only the first few of thousands of topics', () => {
  const topics = Array.from({ length: 4500 }, (_, i) => ({ name: `t${i}`, partitions: 1, replicationFactor: 1 }));
  const clients = { brokers: 'a:9092', zookeeper: 'a:2181', kafkaVersion: '0.8.2.1', topics };
  const lines = formatProvisionResult(
    { ...plan, clients, verify: { status: 'ok', checks: [], sentence: 'The cluster is healthy.' } },
    DEFAULT_PROVISION_OUTPUT,
  ).split('\n');
  expect(lines).toContain('  Topics         t0 (1 partition, replication factor 1)');
  expect(lines).toContain('                 and 4490 more');
  expect(lines.length).toBeLessThan(40);
});

it('summarizes problems of the streaming tier in one line with a remedy', () => {
  const broken = ['host.service', 'calculator.counts', 'calculator.snapshot'].map((id) =>
    report('crit', id, 'a/calculator', 'topic t does not exist', 'Check "fams-ops logs calculator".'),
  );
  const done: DeployResult = {
    ...plan,
    actions: [],
    aside: 'Streaming tier: calculator on a keeps crashing (topic t does not exist). Fix the cause, then run "fams-ops launch".',
    next: 'fams-ops launch',
    verify: { status: 'crit', checks: [report('ok', 'kafka.isr', 't/0', 'in sync'), ...broken], sentence: 'The cluster is unavailable.' },
  };
  const text = formatProvisionResult(done, DEFAULT_PROVISION_OUTPUT);
  expect(text).toMatch(/^21 changes applied\.\nKafka is healthy\. 1 of 1 findings are ok\.\nStreaming tier: calculator on a/);
  expect(text.split('topic t does not exist')).toHaveLength(2);
  expect(text).toMatch(/\nNext: fams-ops launch$/);
});

const unchanged: DeployResult = {
  ...plan,
  changes: 0,
  actions: [],
  next: 'fams-ops client-config',
  verify: { status: 'ok', checks: [report('ok', 'kafka.isr', 'cluster', 'in sync')], sentence: 'The cluster is healthy.' },
};

it('suggests a next command only if something is left to do', () => {
  const nextOf = (changes: Partial<DeployResult>): readonly string[] =>
    formatProvisionResult({ ...unchanged, ...changes }, DEFAULT_PROVISION_OUTPUT).match(/^Next: .*/gm) ?? [];
  const done = (...kinds: readonly ActionReport['kind'][]): readonly ActionReport[] =>
    kinds.map((kind) => action('a', kind, kind, { outcome: 'changed' }));
  const stopped = report('warn', 'kafka.isr', 't/0', 'two of three', remedy`Run ${ops.start('kafka')}.`);
  expect(nextOf({})).toEqual([]);
  expect(nextOf({ actions: done('topic-alter', 'service-restart') })).toEqual([]);
  expect(nextOf({ actions: done('bundle', 'service-start') })).toEqual(['Next: fams-ops client-config']);
  expect(nextOf({ next: 'fams-ops launch' })).toEqual(['Next: fams-ops launch']);
  expect(nextOf({ verify: { status: 'warn', checks: [stopped], sentence: '' } })).toEqual(['Next: fams-ops start kafka']);
});

it('prints a note that is alike for 100 users once, and each of them with --all', () => {
  const kept = Array.from({ length: 100 }, (_, i) => `user u${i} keeps its current password, because $PASSWORD_${i} is not set`);
  const notes = [...kept, 'user new gets no password, because $NEW is not set'];
  const noteLines = (showAll: boolean): readonly string[] =>
    formatProvisionResult({ ...unchanged, notes }, { showAll, inventory: null }).match(/^note: .*/gm) ?? [];
  expect(noteLines(false)).toEqual([
    expect.stringMatching(/^note: user u0 keeps its current password, .* Likewise for 99 more users: u1, u2, .* Use --all to list each\.$/),
    'note: user new gets no password, because $NEW is not set',
  ]);
  expect(noteLines(true)).toHaveLength(101);
});
