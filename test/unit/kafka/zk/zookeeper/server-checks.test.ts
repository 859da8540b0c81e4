// The per-server ZooKeeper checks: statistics, test writes, and four-letter words that newer versions reject.
import { describe, expect, it } from 'vitest';
import { zookeeperLatency } from '../../../../../src/kafka/zk/zookeeper/checks/latency.js';
import { zookeeperOutstanding } from '../../../../../src/kafka/zk/zookeeper/checks/outstanding.js';
import { zookeeperPurge } from '../../../../../src/kafka/zk/zookeeper/checks/purge.js';
import { zookeeperReadWrite } from '../../../../../src/kafka/zk/zookeeper/checks/read-write.js';
import { zookeeperVersion } from '../../../../../src/kafka/zk/zookeeper/checks/version.js';
import { zookeeperWrite } from '../../../../../src/kafka/zk/zookeeper/checks/write.js';
import { zookeeperZxid } from '../../../../../src/kafka/zk/zookeeper/checks/zxid.js';
import { zookeeperRuntime } from '../../../../../src/kafka/zk/zookeeper/live.js';
import type { Check, CheckReport } from '../../../../../src/model/check.js';
import type { ZooKeeperStatus } from '../../../../../src/model/observed.js';
import { parseZooKeeperStatus } from '../../../../../src/wire/zookeeper/four-letter.js';
import {
  type Answers,
  brief,
  healthy,
  hostFacts,
  member,
  notServing,
  read,
  reportsOf,
  resolvedCluster,
  failedRead,
  withHost,
  withoutHost,
} from '../../../../support/fixtures/evidence.js';
import { dirOf } from '../../../../support/fixtures/facts.js';

const resolved = resolvedCluster();
const HOSTS = ['n1', 'n2', 'n3'];

type Change = Readonly<Record<string, Partial<ZooKeeperStatus>>>;
const evidenceWith = (change: Change): Answers =>
  Object.entries(change).reduce<Answers>(
    (left, [name, answer]) => withHost(left, 'member', name, read(member(resolved, name, answer))),
    healthy(resolved),
  );
const judge = (check: Check, change: Change): readonly CheckReport[] => reportsOf(check, evidenceWith(change), resolved);
const onN2 = (check: Check, change: Partial<ZooKeeperStatus>): CheckReport | undefined =>
  judge(check, { n2: change }).find(({ target }) => target === 'n2/zookeeper');
const everywhere = (change: Partial<ZooKeeperStatus>): Change => Object.fromEntries(HOSTS.map((name) => [name, change]));

describe('zookeeper.read-write', () => {
  it('warns of a read-only server, and is critical when all are read-only', () => {
    expect(brief(judge(zookeeperReadWrite, { n2: { writable: false } }))).toEqual([
      'ok n1/zookeeper',
      'warn n2/zookeeper',
      'ok n3/zookeeper',
    ]);
    const all = brief(judge(zookeeperReadWrite, everywhere({ writable: false })));
    expect(all).toEqual(['crit n1/zookeeper', 'crit n2/zookeeper', 'crit n3/zookeeper']);
    expect(onN2(zookeeperReadWrite, { writable: null })?.status).toBe('unknown');
  });

  it('leaves unavailable servers to zookeeper.quorum, like the other per-server checks', () => {
    for (const check of [zookeeperReadWrite, zookeeperOutstanding, zookeeperLatency, zookeeperVersion, zookeeperZxid]) {
      expect(judge(check, { n2: notServing }).every(({ status }) => status === 'ok')).toBe(true);
      expect(brief(judge(check, everywhere(notServing)))).toEqual(['unknown cluster']);
    }
  });
});

describe('the mntr checks', () => {
  it('warn of outstanding requests', () => {
    expect(onN2(zookeeperOutstanding, { mntr: { zk_outstanding_requests: '10' } })?.status).toBe('ok');
    expect(onN2(zookeeperOutstanding, { mntr: { zk_outstanding_requests: '11' } })).toMatchObject({ status: 'warn', value: 11 });
  });

  it.each([
    ['100', '6000', 'ok'],
    ['101', '200', 'warn'],
    ['1', '6001', 'warn'],
  ])('judge an average latency of %s ms and a maximum of %s ms', (zk_avg_latency, zk_max_latency, status) => {
    expect(onN2(zookeeperLatency, { mntr: { zk_avg_latency, zk_max_latency } })?.status).toBe(status);
  });

  it('ignore the average of only a few responses', () => {
    const slow = { zk_avg_latency: '130', zk_max_latency: '169' };
    expect(onN2(zookeeperLatency, { mntr: { ...slow, zk_packets_sent: '12' } })?.status).toBe('ok');
    expect(onN2(zookeeperLatency, { mntr: { ...slow, zk_packets_sent: '100' } })?.status).toBe('warn');
    expect(onN2(zookeeperLatency, { mntr: { ...slow, zk_max_latency: '6001', zk_packets_sent: '12' } })?.status).toBe('warn');
  });

  it('are unknown when the metrics are missing', () => {
    expect(onN2(zookeeperLatency, { mntr: {} })).toMatchObject({
      status: 'unknown',
      message: 'does not report zk_avg_latency, zk_max_latency',
    });
  });
});

describe('zookeeper.zxid', () => {
  it('warns of servers in different epochs', () => {
    const [report] = judge(zookeeperZxid, { n3: { zxid: '0x200000001' } });
    expect(report).toMatchObject({ status: 'warn', message: 'servers are in different epochs: n1 1, n2 1, n3 2' });
  });

  it('warns before a zxid rollover', () => {
    expect(judge(zookeeperZxid, { n2: { zxid: '0x1f4000000' } })[0]).toMatchObject({ status: 'warn', value: 95 });
    expect(judge(zookeeperZxid, { n2: { zxid: '0x1e0000000' } })[0]).toMatchObject({ status: 'ok', value: 1 });
  });
});

describe('zookeeper.version', () => {
  it('warns of different versions, not of different builds', () => {
    expect(judge(zookeeperVersion, { n2: { version: '3.4.14-4c25d480, built on 2019' } })[0]).toMatchObject({
      status: 'warn',
      message: 'servers run different versions: n1 3.4.6, n2 3.4.14, n3 3.4.6',
    });
    expect(judge(zookeeperVersion, { n2: { version: '3.4.6-1, built yesterday' } })[0]).toMatchObject({ status: 'ok', value: '3.4.6' });
  });
});

describe('zookeeper.purge', () => {
  const withSnapshots = (counted?: number | null) => {
    const host = hostFacts(resolved, 'n2');
    const dirs = { '/home/fams/zk_data': dirOf(['version-2'], counted === undefined ? {} : { counted }) };
    return reportsOf(zookeeperPurge, withHost(healthy(resolved), 'facts', 'n2', read({ ...host, dirs })), resolved)[1];
  };

  it('is unknown when the data directory cannot be read', () => {
    const dirs = { '/home/fams/zk_data': { kind: 'other', what: 'a directory that cannot be read', disk: null } } as const;
    const host = { ...hostFacts(resolved, 'n2'), dirs };
    expect(reportsOf(zookeeperPurge, withHost(healthy(resolved), 'facts', 'n2', read(host)), resolved)[1]?.status).toBe('unknown');
  });

  it('warns when old snapshots are not purged', () => {
    expect(withSnapshots(50)?.status).toBe('ok');
    expect(withSnapshots()?.status).toBe('ok');
    expect(withSnapshots(null)?.status).toBe('unknown');
    expect(withSnapshots(51)).toMatchObject({
      status: 'warn',
      message: 'has 51 snapshots',
      fix: expect.stringMatching(/PurgeTxnLog \/home\/fams\/zk_data -n 10/) as string,
    });
  });
});

describe('zookeeper.write', () => {
  const without = (...hosts: readonly string[]): Answers =>
    hosts.reduce<Answers>((left, name) => withHost(left, 'writes', name, failedRead('closed by the server')), healthy(resolved));

  it('warns of a server that rejects a write, and is critical when all do', () => {
    const reports = reportsOf(zookeeperWrite, without('n2'), resolved);
    expect(brief(reports)).toEqual(['ok n1/zookeeper', 'warn n2/zookeeper', 'ok n3/zookeeper']);
    expect(reports[1]?.message).toBe('did not accept a test write: closed by the server');
    expect(brief(reportsOf(zookeeperWrite, without(...HOSTS), resolved))[0]).toBe('crit cluster');
  });

  it('is unknown for unreachable hosts', () => {
    const one = withoutHost(withoutHost(without('n1'), 'n2'), 'n3');
    expect(brief(reportsOf(zookeeperWrite, one, resolved))).toEqual(['warn n1/zookeeper', 'unknown n2/zookeeper', 'unknown n3/zookeeper']);
  });

  it('warns of a slow write', () => {
    const slow = withHost(healthy(resolved), 'writes', 'n3', read({ ms: 1001 }));
    expect(reportsOf(zookeeperWrite, slow, resolved)[2]).toMatchObject({ status: 'warn', message: 'completed a test write in 1001 ms' });
  });
});

describe('a ZooKeeper 3.5 server that allows only srvr', () => {
  const refuse = (word: string): string => `${word} is not executed because it is not in the whitelist.\n`;
  const srvr =
    'Zookeeper version: 3.5.9-83df9301aa5c2a5d284a9940177808c01bc35cef, built on 01/06/2021\nZxid: 0x100000037\nMode: follower\n';
  const answers = parseZooKeeperStatus({ ruok: refuse('ruok'), srvr, mntr: refuse('mntr'), conf: refuse('conf'), isro: refuse('isro') });

  it('is unknown to every check that needs another command, with the line to add', () => {
    expect(answers.refused).toEqual(['ruok', 'mntr', 'conf', 'isro']);
    const reports = zookeeperRuntime.checks.flatMap((check) =>
      reportsOf(check, withHost(healthy(resolved), 'member', 'n2', read(answers)), resolved),
    );
    const inconclusive = reports.filter(({ status }) => status === 'unknown');
    expect(inconclusive.map(({ id }) => id)).toEqual([
      'zookeeper.ruok',
      'zookeeper.read-write',
      'zookeeper.myid',
      'zookeeper.outstanding',
      'zookeeper.latency',
    ]);
    for (const { target, fix } of inconclusive) {
      expect(target).toBe('n2/zookeeper');
      expect(fix).toContain('4lw.commands.whitelist=ruok,srvr,mntr,conf,isro');
    }
  });

  it('makes zookeeper.synced unknown when it is the leader', () => {
    const leader = { ...answers, mode: 'leader' as const };
    const evidence = withHost(withHost(healthy(resolved), 'member', 'n1', read(leader)), 'member', 'n2', read(member(resolved, 'n2')));
    const synced = zookeeperRuntime.checks.find(({ id }) => id === 'zookeeper.synced');
    expect(synced && brief(reportsOf(synced, evidence, resolved))).toEqual(['unknown n1/zookeeper']);
  });
});
