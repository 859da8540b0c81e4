// Inconclusive reads are reported as unknown, and findings caused by an unreachable host have no remedy of their own.
import { describe, expect, it } from 'vitest';
import { ConnectionFailure } from '../../../src/hosts/ssh/socket-failure.js';
import { isInconclusiveError } from '../../../src/hosts/session/inconclusive.js';
import { tcpConnectError } from '../../../src/hosts/ssh/dial-error.js';
import type { CheckReport } from '../../../src/model/check.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import {
  type Answers,
  healthy,
  type HostSourceName,
  judge,
  member,
  notServing,
  read,
  metadata,
  resolvedCluster,
  withCluster,
  withHost,
  withoutHost,
} from '../../support/fixtures/evidence.js';

const resolved = resolvedCluster();
const HOSTS = ['n1', 'n2', 'n3'];
const judged = (evidence: Answers): readonly CheckReport[] => judge(allChecks, { evidence, ms: {} }, resolved);
const bad = (reports: readonly CheckReport[]): readonly CheckReport[] => reports.filter(({ status }) => !['ok', 'skip'].includes(status));

describe('a connection failure', () => {
  it.each(['busy', 'forbidden', 'link-lost', 'aborted'] as const)('is inconclusive if it is %s', (kind) => {
    expect(isInconclusiveError(tcpConnectError('n1', '127.0.0.1', 9092, new ConnectionFailure(kind, 'x')))).toBe(true);
  });

  it('is inconclusive if this machine or the SSH server is out of resources', () => {
    const sockets = Object.assign(new Error('too many'), { code: 'EMFILE' });
    const channels = Object.assign(new Error('shortage'), { reason: 4 });
    for (const cause of [sockets, channels]) expect(isInconclusiveError(new ConnectionFailure('other', 'x', cause))).toBe(true);
  });

  it.each(['refused', 'silent', 'reset', 'no-route', 'unknown-name', 'other'] as const)('is conclusive if it is %s', (kind) => {
    expect(isInconclusiveError(tcpConnectError('n1', '127.0.0.1', 9092, new ConnectionFailure(kind, 'x')))).toBe(false);
    expect(isInconclusiveError(new Error('unrelated'))).toBe(false);
  });
});

describe('forbidden port forwarding', () => {
  const forbidden = { ok: false, reason: 'forwarding is forbidden', inconclusive: true } as const;
  const withForbidden = (sources: readonly HostSourceName[]): Answers =>
    HOSTS.reduce<Answers>(
      (all, host) => sources.reduce<Answers>((left, source) => withHost(left, source, host, forbidden), all),
      healthy(resolved),
    );

  it('causes no warning or critical finding, and no ok in checks that need it', () => {
    const reports = judged(withForbidden(['member', 'brokerAnswers', 'reachability', 'writes', 'master']));
    expect(bad(reports).filter(({ status }) => status !== 'unknown')).toEqual([]);
    for (const id of ['zookeeper.quorum', 'zookeeper.ruok', 'zookeeper.write', 'zookeeper.synced', 'kafka.metadata', 'host.peers']) {
      const own = reports.filter((report) => report.id === id);
      expect(
        own.map(({ status }) => status),
        id,
      ).not.toContain('ok');
      expect(own.map(({ message }) => message).join(), id).toContain('forwarding is forbidden');
    }
  });

  it('differs from servers that do not respond', () => {
    const silent = HOSTS.reduce<Answers>((all, host) => withHost(all, 'member', host, { ok: false, reason: 'refused' }), healthy(resolved));
    expect(bad(judged(silent)).map(({ status, id }) => `${status} ${id}`)).toContain('crit zookeeper.quorum');
  });
});

describe('an unreachable host', () => {
  /** n3 is down, along with its ZooKeeper server, broker and replicas. */
  const whole = metadata(resolved);
  const left = {
    ...whole,
    brokers: whole.brokers.filter(({ id }) => id !== 2),
    topics: whole.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((one) => ({ ...one, leader: one.leader === 2 ? 0 : one.leader, isr: [0, 1] })),
    })),
  };
  const gone = withCluster(withCluster(withoutHost(healthy(resolved), 'n3'), 'metadata', read(left)), 'later', read(left));
  const withFewer = HOSTS.slice(0, 2).reduce<Answers>(
    (all, host) =>
      withHost(
        all,
        'member',
        host,
        read(member(resolved, host, host === 'n1' ? { mntr: { ...member(resolved, host).mntr, zk_synced_followers: '1' } } : {})),
      ),
    gone,
  );

  it('is the only finding with a remedy', () => {
    const reports = bad(judged(withFewer));
    const remedies = reports.filter(({ fix, target }) => fix !== '' && target !== 'n1/kafka' && target !== 'n2/kafka');
    expect(remedies.map(({ id, target }) => `${id} ${target}`)).toEqual(['host.ssh n3']);
    const followers = reports.filter(({ id }) => ['zookeeper.quorum', 'zookeeper.synced', 'kafka.isr'].includes(id) && id !== '');
    expect(followers.filter(({ status }) => status !== 'unknown').map(({ message }) => message)).not.toEqual([]);
    for (const { status, message } of followers)
      if (status !== 'unknown') expect(message).toContain('(caused by host.ssh: n3 cannot be reached)');
  });

  it('is not blamed for another ZooKeeper server that is down', () => {
    const also = withHost(withFewer, 'member', 'n2', { ok: false, reason: 'refused' });
    const remedies = bad(judged(also)).filter(({ id }) => id === 'zookeeper.quorum');
    expect(remedies.map(({ fix }) => fix).join()).toContain('fams-ops start zookeeper');
  });

  it('is blamed if the remaining ZooKeeper server has no quorum', () => {
    const alone = withHost(withoutHost(withFewer, 'n2'), 'member', 'n1', read(member(resolved, 'n1', notServing)));
    const own = bad(judged(alone)).filter(({ id }) => id === 'zookeeper.quorum');
    expect(own.map(({ fix }) => fix).join('')).toBe('');
    expect(own.find(({ target }) => target === 'n1/zookeeper')?.message).toContain('caused by host.ssh: n2, n3');
  });

  it('adds its remedy to each finding if host.ssh is not selected', () => {
    const [disk] = allChecks.filter(({ id }) => id === 'host.disk');
    const reports = judge(disk === undefined ? [] : [disk], { evidence: gone, ms: {} }, resolved);
    expect(bad(reports)).toMatchObject([{ target: 'n3', fix: expect.stringContaining('Check that n3 is up') as string }]);
  });
});
