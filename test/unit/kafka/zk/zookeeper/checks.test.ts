import { describe, expect, it } from 'vitest';
import { zookeeperMyid } from '../../../../../src/kafka/zk/zookeeper/checks/myid.js';
import { zookeeperQuorum } from '../../../../../src/kafka/zk/zookeeper/checks/quorum.js';
import { zookeeperRuok } from '../../../../../src/kafka/zk/zookeeper/checks/ruok.js';
import { zookeeperSynced } from '../../../../../src/kafka/zk/zookeeper/checks/synced.js';
import type { ZooKeeperStatus } from '../../../../../src/model/observed.js';
import {
  type Answers,
  brief,
  healthy,
  member,
  notServing,
  read,
  reportsOf,
  resolvedCluster,
  failedRead,
  withHost,
  withoutHost,
} from '../../../../support/fixtures/evidence.js';

const resolved = resolvedCluster();

/** Overrides by host: a string is the error of a server on a reachable host, and null is an unreachable host. */
type Change = Readonly<Record<string, Partial<ZooKeeperStatus> | string | null>>;

const evidenceWith = (change: Change, inventory = resolved): Answers =>
  Object.entries(change).reduce<Answers>((left, [name, answer]) => {
    if (answer === null) return withoutHost(left, name);
    return withHost(left, 'member', name, typeof answer === 'string' ? failedRead(answer) : read(member(inventory, name, answer)));
  }, healthy(inventory));

describe('zookeeper.quorum', () => {
  const quorum = (change: Change, inventory = resolved) => brief(reportsOf(zookeeperQuorum, evidenceWith(change, inventory), inventory));

  it.each<[string, Change, string[]]>([
    ['a follower is down', { n3: 'refused' }, ['warn cluster', 'ok n1/zookeeper', 'ok n2/zookeeper', 'warn n3/zookeeper']],
    ['a follower is not serving requests', { n3: notServing }, ['warn cluster', 'ok n1/zookeeper', 'ok n2/zookeeper', 'warn n3/zookeeper']],
    ['a host is unreachable', { n3: null }, ['warn cluster', 'ok n1/zookeeper', 'ok n2/zookeeper', 'unknown n3/zookeeper']],
    ["the leader's host is unreachable", { n1: null }, ['warn cluster', 'ok n2/zookeeper', 'ok n3/zookeeper', 'unknown n1/zookeeper']],
    [
      'two hosts are unreachable and the third is a follower',
      { n1: null, n2: null },
      ['warn cluster', 'ok n3/zookeeper', 'unknown n1/zookeeper', 'unknown n2/zookeeper'],
    ],
    [
      'two servers are down',
      { n1: 'refused', n2: 'refused', n3: notServing },
      ['crit cluster', 'warn n1/zookeeper', 'warn n2/zookeeper', 'warn n3/zookeeper'],
    ],
    [
      'all servers are down',
      { n1: 'refused', n2: 'refused', n3: 'refused' },
      ['crit cluster', 'warn n1/zookeeper', 'warn n2/zookeeper', 'warn n3/zookeeper'],
    ],
    [
      'one server is down and two hosts are unreachable',
      { n1: 'refused', n2: null, n3: null },
      ['warn n1/zookeeper', 'unknown n2/zookeeper', 'unknown n3/zookeeper'],
    ],
    [
      'all hosts are unreachable',
      { n1: null, n2: null, n3: null },
      ['unknown n1/zookeeper', 'unknown n2/zookeeper', 'unknown n3/zookeeper'],
    ],
    ['there are two leaders', { n2: { mode: 'leader' } }, ['crit cluster', 'ok n1/zookeeper', 'ok n2/zookeeper', 'ok n3/zookeeper']],
    ['there is no leader', { n1: { mode: 'follower' } }, ['crit cluster', 'ok n1/zookeeper', 'ok n2/zookeeper', 'ok n3/zookeeper']],
    [
      'one server is in standalone mode',
      { n3: { mode: 'standalone' } },
      ['warn cluster', 'ok n1/zookeeper', 'ok n2/zookeeper', 'crit n3/zookeeper'],
    ],
  ])('when %s', (_name, change, reports) => {
    expect(quorum(change)).toEqual(reports);
  });

  it('needs three of five', () => {
    const five = resolvedCluster({ hosts: 5 });
    expect(quorum({ n4: 'refused', n5: 'refused' }, five)[0]).toBe('warn cluster');
    expect(quorum({ n1: notServing, n2: notServing, n3: 'refused', n4: 'refused', n5: 'refused' }, five)[0]).toBe('crit cluster');
  });

  it('supports a single server', () => {
    const single = resolvedCluster({ hosts: 1 });
    expect(quorum({}, single)).toEqual(['ok cluster', 'ok n1/zookeeper']);
    expect(quorum({ n1: 'refused' }, single)).toEqual(['crit cluster', 'warn n1/zookeeper']);
    expect(quorum({ n1: null }, single)).toEqual(['unknown n1/zookeeper']);
  });
});

describe('zookeeper.ruok', () => {
  it('warns of a server that does not respond with imok', () => {
    const reports = reportsOf(zookeeperRuok, evidenceWith({ n2: 'connect ECONNREFUSED', n3: { ruok: false } }), resolved);
    expect(brief(reports)).toEqual(['ok n1/zookeeper', 'warn n2/zookeeper', 'warn n3/zookeeper']);
    expect(reports[1]?.message).toContain('ECONNREFUSED');
    expect(reports[1]?.fix).toContain('fams-ops restart zookeeper --limit n2');
  });
});

describe('zookeeper.synced', () => {
  const synced = (change: Change, inventory = resolved) => brief(reportsOf(zookeeperSynced, evidenceWith(change, inventory), inventory));

  it("uses the leader's zk_synced_followers", () => {
    expect(synced({})).toEqual(['ok cluster']);
    expect(synced({ n1: { mntr: { zk_synced_followers: '1' } } })).toEqual(['warn cluster']);
    expect(synced({ n1: { mntr: { zk_synced_followers: '0' } } })).toEqual(['crit cluster']);
    expect(synced({ n1: { mntr: {} } })).toEqual(['unknown cluster']);
    expect(synced({ n1: notServing })).toEqual(['warn cluster']);
  });

  it('is unknown when the leader is unreachable', () => {
    expect(synced({ n1: null })).toEqual(['unknown cluster', 'unknown n1/zookeeper']);
  });
});

describe('zookeeper.myid', () => {
  it('is critical for a server with the id of another', () => {
    const reports = reportsOf(zookeeperMyid, evidenceWith({ n3: { conf: { serverId: '2' } } }), resolved);
    expect(brief(reports)).toEqual(['ok n1/zookeeper', 'ok n2/zookeeper', 'crit n3/zookeeper']);
    expect(reports[2]?.message).toBe('has id 2, but the inventory specifies 3');
  });

  it('is unknown for a server that does not report its id', () => {
    expect(brief(reportsOf(zookeeperMyid, evidenceWith({ n3: notServing }), resolved))[2]).toBe('unknown n3/zookeeper');
  });
});
