// How a plan is summarized in the cluster history.
import { expect, it } from 'vitest';
import { createRedactor } from '../../../src/run/redaction.js';
import { redactChange } from '../../../src/run/reconcile/record-history.js';
import { actionsToHistoryChanges } from '../../../src/plan/changes.js';
import { planProvision } from '../../../src/plan/plan.js';
import { metadata as metadataFor, topic } from '../../support/fixtures/evidence.js';
import { clusterFor, fileOf, fresh, provisioned, runningService } from '../../support/fixtures/facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.10'];
const THREE = clusterFor({ hosts: HOSTS });
const NONE = { ok: false, reason: 'not queried' } as const;

it('records a config change on all hosts once, with old and new value, and ignores other lines', () => {
  const path = '/home/fams/.fams-ops/fams/conf/server.properties';
  const facts = new Map(
    [...provisioned(THREE)].map(([name, before]) => {
      const file = before.files[path];
      if (file?.kind !== 'file' || file.text === null) throw new Error(`${name} has no ${path}`);
      const text = file.text.replace(/^num\.partitions=.*$/m, '# A comment.\nnum.partitions=9');
      const services = { ...before.services, kafka: runningService('another') };
      return [name, { ...before, files: { ...before.files, [path]: fileOf(text, 0o644) }, services }] as const;
    }),
  );
  const actions = planProvision(THREE, facts, NONE).stages.flatMap((stage) => stage.actions);
  expect(actionsToHistoryChanges(actions, { facts, metadata: NONE, resolved: THREE })).toEqual([
    { of: 'kafka', what: 'num.partitions', from: '9', to: '3', hosts: HOSTS },
    { of: 'kafka', what: 'restarted', hosts: HOSTS },
  ]);
});

it('records a new cluster as installed, without config changes', () => {
  const facts = fresh(THREE);
  const actions = planProvision(THREE, facts, NONE).stages.flatMap((stage) => stage.actions);
  expect(actionsToHistoryChanges(actions, { facts, metadata: NONE, resolved: THREE }).map(({ of, what }) => `${of} ${what}`)).toEqual([
    'kafka software',
    'zookeeper installed and started',
    'kafka installed and started',
  ]);
});

it('records the previous topic configs and the number of reassigned partitions', () => {
  const head = { host: HOSTS[0] ?? '', component: 'kafka', summary: '', risks: [] } as const;
  const orders = topic('orders', 3, 2);
  const metadata = { ...metadataFor(THREE), topics: [{ name: 'orders', partitions: [], config: { 'retention.ms': '1' } }] };
  const change = { partitions: 3, set: { 'retention.ms': '2', 'segment.ms': '5' }, unset: [] };
  const move = { topic: 'orders', from: [1], to: [2], bytes: 0 };
  const changes = actionsToHistoryChanges(
    [
      { ...head, id: 'a', kind: 'topic-alter', topic: orders, change },
      ...[0, 1].map((partition) => ({
        ...head,
        id: `m${partition}`,
        kind: 'reassign' as const,
        move: { ...move, partition },
        pauseAboveMs: null,
        throttle: null,
      })),
    ],
    { facts: new Map(), metadata: { ok: true, value: metadata }, resolved: THREE },
  );
  expect(changes.map(({ of, what, from, to }) => [of, what, from, to])).toEqual([
    ['topic orders', 'partitions', '0', '3'],
    ['topic orders', 'retention.ms', '1', '2'],
    ['topic orders', 'segment.ms', null, '5'],
    ['2 partitions', 'moved', undefined, undefined],
  ]);
});

it('redacts values with a secret-looking key, and secrets from the environment', () => {
  const redact = createRedactor(['hunter22']);
  const redacted = (what: string, to: string): unknown => redactChange({ of: 'kafka', what, from: null, to, hosts: [] }, redact).to;
  expect(redacted('ssl.keystore.password', 'abc')).toBe('***');
  expect(redacted('kafka.csv.metrics.dir', '/x/hunter22/y')).toBe('/x/***/y');
  expect(redacted('log.retention.hours', '48')).toBe('48');
});
