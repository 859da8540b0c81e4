// ReadCache: each source is read once until it is invalidated, and only facts survive a new resolution of the cluster.
import { expect, it } from 'vitest';
import { sshHost } from '../../support/bed/operator.js';
import { ConnectionFailure } from '../../../src/hosts/ssh/socket-failure.js';
import { hostUnreachable } from '../../../src/hosts/ssh/login/errors.js';
import { DEFAULT_CONNECT_TIMEOUTS } from '../../../src/hosts/timing.js';
import { resolveSshRoute } from '../../../src/hosts/ssh/route.js';
import { readSshConfig } from '../../../src/hosts/ssh/config/config.js';
import { defineClusterDataSource, facts, defineHostDataSource, sshLoginTimeSource } from '../../../src/model/checks/check.js';
import type { LiveCluster } from '../../../src/model/live.js';
import { healthy, resolvedCluster, withoutHost } from '../../support/fixtures/evidence.js';
import { readsOf } from '../../support/fixtures/reads.js';

const resolved = resolvedCluster();
const LIVE: LiveCluster = {
  signal: new AbortController().signal,
  isReachable: () => true,
  session: () => {
    throw new Error('no session');
  },
  dial: () => Promise.reject(new Error('nothing is dialled')),
};
const common = { what: 'a number', deadlineMs: 1000 };

/** Sources that return how often they were read. */
function counting() {
  let [ofHosts, ofCluster] = [0, 0];
  const each = defineHostDataSource({ ...common, id: 'each', of: null, fix: () => '', read: () => Promise.resolve(++ofHosts) });
  const whole = defineClusterDataSource({ ...common, id: 'whole', fix: '', read: () => Promise.resolve(++ofCluster) });
  const sum = defineClusterDataSource({ ...common, id: 'sum', fix: '', read: async (context) => 10 * (await context.once(whole)) });
  return { each, whole, sum };
}

it('reads each source once', async () => {
  const { each, whole, sum } = counting();
  const reads = readsOf(healthy(resolved), resolved, LIVE);
  expect([await reads.read(sum), await reads.read(whole), await reads.once(whole)]).toEqual([
    { ok: true, value: 10 },
    { ok: true, value: 1 },
    1,
  ]);
  expect([...(await reads.all(each))]).toEqual([...(await reads.all(each))]);
  expect((await reads.all(each)).get('n3')).toEqual({ ok: true, value: 3 });
});

it('rereads only the invalidated sources', async () => {
  const { each, whole, sum } = counting();
  const before = readsOf(healthy(resolved), resolved, LIVE);
  await Promise.all([before.all(each), before.once(whole), before.once(sum)]);
  const now = before.invalidate(whole);
  expect([await now.once(whole), await now.once(sum), (await now.all(each)).get('n1')]).toEqual([2, 10, { ok: true, value: 1 }]);
  expect(await before.once(whole)).toBe(1);
});

it('records the reason and the cause for an unreachable host', async () => {
  const { each } = counting();
  const reads = readsOf(withoutHost(healthy(resolved), 'n2', 'no route'), resolved, LIVE);
  expect((await reads.all(each)).get('n2')).toMatchObject({
    ok: false,
    reason: 'the host cannot be reached',
    cause: new Error('no route'),
  });
  expect((await reads.all(sshLoginTimeSource)).get('n2')).toMatchObject({ ok: false, reason: 'no route' });
  expect(reads.reachable).toEqual(['n1', 'n3']);
});

it.each([
  [false, 'no route to host from this machine (EHOSTUNREACH).'],
  [true, 'the jump host fams@127.0.0.1:22 cannot be reached: no route to host from this machine (EHOSTUNREACH).'],
])('omits the part of a login error that the finding already states (jump host: %s)', async (isJump, reason) => {
  const lookup = readSshConfig('/nonexistent', {}, '/nonexistent/ssh_config');
  const [hop] = await resolveSshRoute(sshHost(22), lookup, { home: '/h', user: 'me' });
  if (hop === undefined) throw new Error('a route has at least one hop');
  const context = { host: 'n2', hop: { ...hop, isJump }, through: null, home: '/h', timing: DEFAULT_CONNECT_TIMEOUTS };
  const cause = hostUnreachable(context, new ConnectionFailure('no-route', 'EHOSTUNREACH'));
  const answers = healthy(resolved);
  const reads = readsOf({ ...answers, reach: new Map(answers.reach).set('n2', { ok: false, reason: '', cause }) }, resolved, LIVE);
  expect((await reads.all(sshLoginTimeSource)).get('n2')).toMatchObject({ ok: false, reason });
});

it('keeps only the facts when the cluster is resolved again', async () => {
  const { whole } = counting();
  const before = readsOf(healthy(resolved), resolved, LIVE);
  const hosts = before.each(facts);
  await before.once(whole);
  const after = before.withResolved(resolvedCluster());
  expect([await after.once(whole), await before.once(whole)]).toEqual([2, 1]);
  expect(after.each(facts)).toBe(hosts);
});

it('gives up a supplied source at the deadline of its caller', async () => {
  const { whole } = counting();
  const reads = readsOf(healthy(resolved), resolved, LIVE);
  reads.supply(whole, () => Promise.withResolvers<number>().promise, 10);
  expect(await reads.read(whole)).toEqual({ ok: false, reason: 'timed out after 0.01 s' });
});
