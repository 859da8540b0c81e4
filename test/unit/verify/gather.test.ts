// Evidence gathering: which sources are read, and how failures and timeouts are recorded.
import { createServer, type Server } from 'node:net';
import { once, setMaxListeners } from 'node:events';
import { afterEach, describe, expect, it } from 'vitest';
import { kafkaConsole } from '../../../src/kafka/checks/console.js';
import { kafkaRegistered } from '../../../src/kafka/checks/registered.js';
import { zookeeperRuok } from '../../../src/kafka/zk/zookeeper/checks/ruok.js';
import { defineClusterDataSource, defineHostDataSource } from '../../../src/model/checks/check.js';
import { openTcp } from '../../../src/hosts/tcp.js';
import type { Check } from '../../../src/model/check.js';
import type { LiveCluster } from '../../../src/model/live.js';
import { hostSsh } from '../../../src/verify/checks/ssh.js';
import { gatherCheckEvidence } from '../../../src/verify/gather.js';
import { evaluateChecks } from '../../../src/verify/judge.js';
import { readsOf } from '../../support/fixtures/reads.js';
import { brief, type Answers, healthy, resolvedCluster, SOURCES, withoutHost } from '../../support/fixtures/evidence.js';

const resolved = resolvedCluster();
const { signal } = new AbortController();
setMaxListeners(0, signal);
const servers: Server[] = [];

afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

interface Watched extends LiveCluster {
  readonly dialled: string[];
  readonly ran: string[];
}

/** Every host responds to four-letter commands as a follower; other ports refuse connections. */
async function network(unresponsive: readonly string[] = [], delayMs = 0): Promise<Watched> {
  const answers: Readonly<Record<string, string>> = {
    ruok: 'imok',
    srvr: 'Zookeeper version: 3.4.6\nMode: follower\n',
    mntr: 'zk_x\t1\n',
    conf: 'serverId=1\n',
    isro: 'rw',
  };
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (word) => setTimeout(() => socket.end(answers[word.toString()] ?? ''), delayMs));
  }).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const dialled: string[] = [];
  const ran: string[] = [];
  return {
    signal,
    dialled,
    ran,
    isReachable: () => true,
    session: (host) => {
      ran.push(host);
      throw new Error(`no session with ${host}`);
    },
    dial: (host, wanted, deadlineMs) => {
      dialled.push(`${host}:${wanted}`);
      if (unresponsive.includes(host)) return new Promise(() => undefined);
      return wanted === 2181 ? openTcp('127.0.0.1', port, { deadlineMs, signal }) : Promise.reject(new Error('connection refused'));
    },
  };
}

const gather = (checks: readonly Check[], live: LiveCluster, from: Answers = healthy(resolved)) =>
  gatherCheckEvidence(checks, readsOf(from, resolved, live));

describe('gatherEvidence', () => {
  it('reads only what the selected checks need', async () => {
    const live = await network();
    const { evidence, ms } = await gather([hostSsh], live);
    expect([live.dialled, live.ran]).toEqual([[], []]);
    expect(evidence.cluster(SOURCES.metadata)).toEqual({ ok: false, reason: 'it was not requested' });
    expect(evidence.hosts(SOURCES.member).size).toBe(0);
    expect(Object.keys(ms)).toEqual(['reach', 'facts']);
  });

  it('runs no tool unless the console round trip is selected', async () => {
    const live = await network();
    await gather([zookeeperRuok, kafkaRegistered], live);
    expect(live.ran).toEqual([]);
    const { evidence } = await gather([kafkaConsole], live);
    expect(live.ran).not.toEqual([]);
    expect(evidence.cluster(SOURCES.console)).toMatchObject({ ok: false, reason: 'no session with n1' });
  });

  it('returns the result of every host and the duration', async () => {
    const { evidence, ms } = await gather([zookeeperRuok], await network([], 60));
    expect([...evidence.hosts(SOURCES.member).keys()]).toEqual(['n1', 'n2', 'n3']);
    expect([...evidence.hosts(SOURCES.member).values()].every((read) => read.ok && read.value.mode === 'follower')).toBe(true);
    expect(ms['member']).toBeGreaterThan(50);
  });

  it.each([
    [false, [1, 2]],
    [true, [1, 1]],
  ])('repeats a read unless in single-pass mode: %s', async (singlePass, values) => {
    let reads = 0;
    const source = { what: 'a number', fix: '', deadlineMs: 10_000, read: () => Promise.resolve((reads += 1)) };
    const first = defineClusterDataSource({ id: 'first', ...source });
    const second = defineClusterDataSource({ id: 'second', ...source, round: 1, repeats: first });
    const { evidence } = await gatherCheckEvidence(
      [{ needs: [first, second] }],
      readsOf(healthy(resolved), resolved, await network()),
      singlePass,
    );
    expect([evidence.cluster(first), evidence.cluster(second)]).toEqual(values.map((value) => ({ ok: true, value })));
  });

  it.each([
    [false, 'read'],
    [true, 'assumed'],
  ])('makes an optional read of each host unless in single-pass mode: %s', async (singlePass, value) => {
    const read = () => Promise.resolve('read');
    const source = defineHostDataSource({ id: 'extra', what: 'a word', fix: () => '', deadlineMs: 10_000, inSinglePass: 'assumed', read });
    const reads = readsOf(healthy(resolved), resolved, await network());
    const { evidence } = await gatherCheckEvidence([{ needs: [source] }], reads, singlePass);
    expect([...evidence.hosts(source)]).toEqual(['n1', 'n2', 'n3'].map((host) => [host, { ok: true, value }]));
  });

  it('skips unreachable hosts', async () => {
    const live = await network();
    const { evidence } = await gather([zookeeperRuok], live, withoutHost(healthy(resolved), 'n2'));
    expect(live.dialled.some((one) => one.startsWith('n2'))).toBe(false);
    expect(evidence.hosts(SOURCES.member).get('n2')).toMatchObject({ ok: false, reason: 'the host cannot be reached' });
    expect(evidence.hosts(SOURCES.member).get('n1')?.ok).toBe(true);
  });

  it('records a failed read, and the check is unknown', async () => {
    const { evidence } = await gather([kafkaRegistered], await network());
    expect(evidence.cluster(SOURCES.metadata)).toMatchObject({ ok: false });
    expect(brief(evaluateChecks([kafkaRegistered], { evidence, ms: {} }, resolved))).toEqual(['unknown cluster']);
  });

  it('times out on an unresponsive host and keeps the other results', async () => {
    const { evidence } = await gather([zookeeperRuok], await network(['n3']));
    expect(evidence.hosts(SOURCES.member).get('n3')).toMatchObject({ ok: false });
    expect(evidence.hosts(SOURCES.member).get('n1')?.ok).toBe(true);
    expect(brief(evaluateChecks([zookeeperRuok], { evidence, ms: {} }, resolved))).toEqual([
      'ok n1/zookeeper',
      'ok n2/zookeeper',
      'warn n3/zookeeper',
    ]);
  });
});
