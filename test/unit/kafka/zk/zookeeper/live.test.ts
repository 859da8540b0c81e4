import { describe, expect, it } from 'vitest';
import { ensembleReadiness, ensembleStopRisks } from '../../../../../src/kafka/zk/zookeeper/live/ensemble.js';
import type { ZkServerReply } from '../../../../../src/kafka/zk/zookeeper/live/servers.js';
import type { ZooKeeperStatus } from '../../../../../src/model/observed.js';
import { member, notServing, resolvedCluster } from '../../../../support/fixtures/evidence.js';

type Change = Readonly<Record<string, Partial<ZooKeeperStatus> | null>>;

/** Null stands for a server that does not respond. */
function ensemble(size: number, change: Change = {}, lost: readonly string[] = []): readonly ZkServerReply[] {
  const resolved = resolvedCluster({ hosts: size });
  return resolved.cluster.hosts.map(({ name }) => {
    const answer = change[name];
    return answer === null
      ? { host: name, answers: null, reason: 'refused', reached: !lost.includes(name) }
      : { host: name, answers: member(resolved, name, answer), reason: '', reached: true };
  });
}

describe('the readiness gate', () => {
  const done = (size: number, change: Change, hosts: readonly string[]) => ensembleReadiness(ensemble(size, change), hosts).done;

  it.each<[string, number, Change, string[], boolean]>([
    ['all servers are available', 3, {}, ['n1', 'n2', 'n3'], true],
    ['an awaited server is down', 3, { n3: null }, ['n1', 'n2', 'n3'], false],
    ['a server that is not awaited is down', 3, { n3: null }, ['n1', 'n2'], true],
    ['the leader cannot be queried', 3, { n1: null }, ['n2', 'n3'], true],
    ['an awaited server has no quorum yet', 3, { n3: notServing }, ['n1', 'n2', 'n3'], false],
    ['only a minority responds', 3, { n1: null, n2: null }, ['n3'], false],
    ['there is no leader yet', 3, { n1: { mode: 'follower' } }, ['n1', 'n2', 'n3'], false],
    ['there are two leaders', 3, { n2: { mode: 'leader' } }, ['n1', 'n2', 'n3'], false],
    ['one server is in standalone mode', 3, { n3: { mode: 'standalone' } }, ['n3'], false],
    ['the only server is available', 1, {}, ['n1'], true],
    ['the only server is not available yet', 1, { n1: notServing }, ['n1'], false],
    ['two of four servers are available', 4, { n3: null, n4: null }, ['n1', 'n2'], false],
  ])('when %s', (_name, size, change, hosts, expected) => {
    expect(done(size, change, hosts)).toBe(expected);
  });

  it('reports the status of each server', () => {
    expect(ensembleReadiness(ensemble(3, { n2: null, n3: notServing }), ['n1']).detail).toBe(
      'n1 leader, n2 is not responding (refused), n3 is not serving requests yet',
    );
  });
});

describe('the risk of stopping a server', () => {
  it('is lasting while the host of another server is unreachable', () => {
    const [risk] = ensembleStopRisks(ensemble(5, { n2: null }, ['n2']), 'n3').risks;
    expect([risk?.name, risk?.lasting]).toEqual(['quorum', true]);
  });

  const risks = (size: number, change: Change, host: string) =>
    ensembleStopRisks(ensemble(size, change), host).risks.map(({ name, lasting }) => `${name}${lasting ? ' lasting' : ''}`);
  const synced = (followers: number): Partial<ZooKeeperStatus> => ({ mode: 'leader', mntr: { zk_synced_followers: String(followers) } });

  it.each<[string, number, Change, string, string[]]>([
    ['a follower of three', 3, {}, 'n3', []],
    ['the leader of three', 3, {}, 'n1', []],
    ['while another is not responding', 3, { n2: null }, 'n3', ['quorum']],
    ['while another is not serving requests', 3, { n2: notServing }, 'n3', ['quorum']],
    ['while a follower is out of sync', 3, { n1: synced(1) }, 'n3', ['quorum']],
    ['while the leader does not report its followers', 3, { n1: { mntr: {} } }, 'n3', ['quorum']],
    ['while the leader is not responding', 3, { n1: null }, 'n3', ['quorum']],
    ['while the leader is outside the inventory', 3, { n1: { mode: 'follower' } }, 'n3', ['quorum lasting']],
    ['one of five while another is down', 5, { n2: null }, 'n3', ['quorum']],
    ['one of two', 2, {}, 'n2', ['quorum lasting']],
    ['the only one', 1, {}, 'n1', ['downtime lasting']],
    ['one that is not serving requests anyway', 3, { n3: notServing }, 'n3', []],
    ['one that may be in an election', 3, { n1: null, n2: notServing, n3: notServing }, 'n3', ['quorum']],
    ['one that is not serving requests while the others are down', 3, { n1: null, n2: null, n3: notServing }, 'n3', []],
    [
      'a standalone one that is the only one serving',
      3,
      { n1: null, n2: notServing, n3: { mode: 'standalone' } },
      'n3',
      ['downtime lasting'],
    ],
    ['a standalone one beside a working ensemble', 3, { n3: { mode: 'standalone' } }, 'n3', []],
    ['the only one, when it is not serving requests', 1, { n1: notServing }, 'n1', []],
    ['one that cannot be queried while another is down', 3, { n2: null, n3: null }, 'n3', ['quorum']],
  ])('%s', (_name, size, change, host, expected) => {
    expect(risks(size, change, host)).toEqual(expected);
  });

  it('considers all servers that stop at the same time', () => {
    const together = (size: number, leaving: readonly string[]) =>
      ensembleStopRisks(ensemble(size, {}), 'n3', leaving).risks.map(({ detail, lasting }) => [detail, lasting]);
    expect(together(3, ['n2'])).toEqual([['without n3 and n2, only 1 of 3 members are available, 2 needed', true]]);
    expect(together(5, ['n2'])).toEqual([]);
  });

  it('names the server that is still unavailable', () => {
    expect(ensembleStopRisks(ensemble(5, { n2: null }), 'n3').risks[0]?.detail).toBe(
      'another ZooKeeper server is still unavailable: n2 is not responding (refused)',
    );
  });
});
