// What is read again, and which checks run, after a run that changed only Kafka's metadata.
import { expect, it, onTestFinished, vi } from 'vitest';
import { actionReportOf } from '../../../../src/apply/ledger.js';
import { checksAfterMetadataChange } from '../../../../src/flows/provision/metadata-change.js';
import { defineClusterDataSource, facts } from '../../../../src/model/checks/check.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import { actionHead, type Action } from '../../../../src/model/plan/action.js';
import type { ApplyResult } from '../../../../src/run/reconcile/reconcile.js';
import type { ClusterReadCache } from '../../../../src/verify/reads.js';
import { file } from '../../../support/fixtures/actions.js';
import { healthy, resolvedCluster } from '../../../support/fixtures/evidence.js';
import { readsOf } from '../../../support/fixtures/reads.js';

const resolved = resolvedCluster();
const unused = (): never => {
  throw new Error('this test contacts no host');
};
const live: LiveCluster = {
  signal: new AbortController().signal,
  session: unused,
  dial: unused,
  isReachable: unused,
  reconnect: unused,
  duringReboot: unused,
};
const newCache = (): ClusterReadCache => readsOf(healthy(resolved), resolved, live);

function createTopic(config: Readonly<Record<string, string>> = {}): Action {
  const [topic] = resolved.cluster.topics;
  if (topic === undefined) throw new Error('the fixture has no topic');
  return { ...actionHead('h1', 'kafka', 'topic-create'), summary: 'create a topic', topic: { ...topic, config } };
}

function applied(actions: readonly Action[], reads = newCache()): ApplyResult {
  const observation = { facts: new Map(), factErrors: new Map(), metadata: { ok: false, reason: 'not read' }, resolved, reads } as const;
  return {
    kind: 'changed',
    observation: null,
    lockedPlan: { observation, stages: [{ id: 'topics', title: 'Topics', actions, width: 'all', after: [] }] },
    actions: actions.map((action) => ({ ...actionReportOf(action), outcome: 'changed' })),
    notes: [],
  };
}

it('reads Kafka again, but the hosts only if their facts are old', async () => {
  const read = vi.fn(() => Promise.resolve('state'));
  const kafka = defineClusterDataSource({ id: 'kafka', what: 'the state', fix: '', deadlineMs: 1000, read });
  const before = newCache();
  await Promise.all([before.all(facts), before.read(kafka)]);
  const readsAfter = (): ClusterReadCache | undefined => checksAfterMetadataChange(applied([createTopic()], before))?.reads;
  const clock = vi.spyOn(performance, 'now').mockReturnValue(before.since);
  onTestFinished(() => clock.mockRestore());
  await readsAfter()?.read(kafka);
  expect(read).toHaveBeenCalledTimes(2);
  expect(readsAfter()?.each(facts)).toBe(before.each(facts));
  clock.mockReturnValue(before.since + 60_000);
  expect(readsAfter()?.each(facts)).not.toBe(before.each(facts));
});

it('starts no JVM, and checks the log cleaner for a compacted topic', () => {
  expect(checksAfterMetadataChange(applied([createTopic()]))?.choice).toEqual({ fast: true, singlePass: true });
  expect(checksAfterMetadataChange(applied([createTopic({ 'cleanup.policy': 'compact' })]))?.choice).toEqual({
    fast: true,
    singlePass: false,
  });
});

it('leaves a run that changed a host to the full checks', () => {
  expect(checksAfterMetadataChange(applied([file('/server.properties', ''), createTopic()]))).toBeNull();
});
