// host.peers, host.ports and host.names: connectivity, port conflicts and name resolution.
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/model/check.js';
import type { HostFacts, ListeningSocket, ServiceFacts } from '../../../src/model/facts.js';
import type { PeerConnectionTest } from '../../../src/model/observed.js';
import { hostNames } from '../../../src/verify/checks/names.js';
import { hostPeers } from '../../../src/verify/checks/peers.js';
import { hostPorts } from '../../../src/verify/checks/ports.js';
import { hostPortsFree } from '../../../src/verify/preflight/ports.js';
import {
  type Answers,
  brief,
  healthy,
  hostFacts,
  read,
  reportsOf,
  resolvedCluster,
  failedRead,
  withHost,
  withoutHost,
} from '../../support/fixtures/evidence.js';
import { service } from '../../support/fixtures/service-facts.js';
import { dials } from '../../support/fixtures/evidence-parts.js';

const resolved = resolvedCluster();

describe('host.peers', () => {
  const from2 = (change: (dial: PeerConnectionTest) => Partial<PeerConnectionTest>, facts: Partial<HostFacts> = {}) => {
    const dialled = dials(resolved, 'n2').map((dial) => ({ ...dial, ...change(dial) }));
    const evidence = withHost(healthy(resolved), 'reachability', 'n2', read(dialled));
    return reportsOf(hostPeers, withHost(evidence, 'facts', 'n3', read({ ...hostFacts(resolved, 'n3'), ...facts })), resolved);
  };
  const silent = { outcome: 'unreachable', reason: 'timed out after 4 s' } as const;
  const refused = { outcome: 'refused', reason: 'connection refused' } as const;
  const broker3 = ({ to, port }: PeerConnectionTest): boolean => to === 'n3' && port === 9092;

  it('reports an unreachable pair of hosts once as critical, with all ports', () => {
    const reports = from2(({ to }) => (to === 'n3' ? silent : {}));
    expect(brief(reports)).toEqual(['ok n1', 'crit n2', 'ok n3']);
    expect(reports[1]?.message).toBe(
      'cannot reach n3 (10.0.0.3) on port 2181 (zookeeper client), 3888 (zookeeper election), 9092 (kafka broker): timed out after 4 s',
    );
    expect(reports[1]?.fix).toContain('nc -vz 10.0.0.3 2181');
  });

  it.each([
    ['ok', 51],
    ['crit', 1],
  ])('is %s after a timeout on a port with %i connections in its accept queue', (status, acceptQueue) => {
    const listeners = hostFacts(resolved, 'n3').listeners.map((one) => (one.port === 9092 ? { ...one, acceptQueue } : one));
    expect(brief(from2((dial) => (broker3(dial) ? silent : {}), { listeners }))).toContain(`${status} n2`);
  });

  it('ignores a refused connection if the service is stopped', () => {
    const stopped = { services: { kafka: service({ state: 'stopped', pid: null }) }, listeners: [] };
    expect(brief(from2((dial) => (broker3(dial) ? refused : {}), stopped))).toEqual(['ok n1', 'ok n2', 'ok n3']);
  });

  it('is critical if a connection is refused although the service is listening', () => {
    const [, report] = from2((dial) => (broker3(dial) ? refused : {}));
    expect(report).toMatchObject({ status: 'crit', value: 1 });
    expect(report?.message).toContain('connection refused, although the service is listening');
    const loopback = hostFacts(resolved, 'n3').listeners.map((one) => ({ ...one, address: '127.0.0.1' }));
    expect(from2((dial) => (broker3(dial) ? refused : {}), { listeners: loopback })[1]?.status).toBe('crit');
  });

  it('is unknown for a host that could not be checked, and ok for a single host', () => {
    expect(brief(reportsOf(hostPeers, withoutHost(healthy(resolved), 'n2'), resolved))).toEqual(['ok n1', 'ok n3', 'unknown n2']);
    expect(
      brief(reportsOf(hostPeers, withHost(healthy(resolved), 'reachability', 'n2', failedRead('forwarding is forbidden')), resolved)),
    ).toContain('unknown n2');
    const single = resolvedCluster({ hosts: 1 });
    expect(brief(reportsOf(hostPeers, healthy(single), single))).toEqual(['ok n1']);
  });
});

describe('host.ports-free for a broker that is not running', () => {
  function statusesOf(kafka: Partial<ServiceFacts>, holder: Partial<ListeningSocket>): readonly string[] {
    const host = hostFacts(resolved, 'n2');
    const listeners = host.listeners.map((one) => (one.port === 9092 ? { ...one, ...holder } : one));
    const facts = read({ ...host, listeners, services: { ...host.services, kafka: service({ ...kafka, pid: null }) } });
    return brief(reportsOf(hostPortsFree, withHost(healthy(resolved), 'facts', 'n2', facts), resolved));
  }

  it.each([
    ['ok', 'its start attempt', { pid: 77, command: 'java' }],
    ['ok', 'a process that has exited since', { pid: 76, command: null }],
    ['ok', 'an exiting process, which has no visible sockets', { pid: null, command: null }],
    ['crit', 'another process', { pid: 78, command: 'nc' }],
    ['crit', 'another user', { pid: null, command: null, uid: 0 }],
  ])('is %s if the broker keeps exiting and the port is used by %s', (status, _, holder) => {
    expect(statusesOf({ state: 'starting', attemptPid: 77 }, holder)).toContain(`${status} n2`);
  });

  it('is critical if the broker is stopped and the process cannot be identified', () => {
    expect(statusesOf({ state: 'stopped' }, { pid: null, command: null })).toContain('crit n2');
  });
});

describe('host.ports', () => {
  const onN2 = (change: Partial<HostFacts>): readonly CheckReport[] =>
    reportsOf(hostPorts, withHost(healthy(resolved), 'facts', 'n2', read({ ...hostFacts(resolved, 'n2'), ...change })), resolved).filter(
      ({ target }) => target.startsWith('n2/'),
    );
  const { listeners } = hostFacts(resolved, 'n2');
  const broker = (change: Partial<ListeningSocket>): ListeningSocket[] =>
    listeners.map((one) => (one.port === 9092 ? { ...one, ...change } : one));
  const stopped = { zookeeper: service({ pid: 100 }), kafka: service({ state: 'stopped', pid: null }) };

  it('is critical if an unmanaged process uses a port, whether or not the service is running', () => {
    const unmanaged = broker({ pid: 7, user: 'bob', command: 'nc -l 9092', address: '0.0.0.0', startedSecondsAgo: 60 });
    const [, report] = onN2({ listeners: unmanaged });
    expect(report).toMatchObject({
      status: 'crit',
      target: 'n2/kafka',
      value: 9092,
      message: expect.stringMatching(
        /^port 9092 \(broker\) is in use by process 7 of user bob \(nc -l 9092\), running since [-\dT:]+Z, which fams-ops did not start$/,
      ) as string,
    });
    expect(report?.fix).not.toMatch(/(end|stop|terminate) (that|the|this) process|kill/i);
    const byHand = onN2({ listeners: broker({ pid: 7, user: 'fams', command: 'java -Xmx1G kafka.Kafka' }) })[1];
    expect(byHand?.fix).toMatch(/manually started kafka of this cluster.*kill 7.*fams-ops start kafka --limit n2/);
    expect(onN2({ listeners: unmanaged, services: stopped })[1]?.status).toBe('crit');
    const other = onN2({ listeners: broker({ pid: null, uid: 0, user: 'root', command: null }) });
    expect(other[1]?.message).toBe('port 9092 (broker) is in use by a process of user root, which fams-ops did not start');
  });

  it('does not report a service as unmanaged if it exited or restarted while facts were gathered', () => {
    const ended = broker({ pid: 7, command: null });
    for (const services of [stopped, hostFacts(resolved, 'n2').services])
      expect(onN2({ listeners: ended, services })[1]?.status).toBe('ok');
  });

  it('tells a start attempt of a failing service from an unmanaged process', () => {
    const services = { ...stopped, kafka: service({ state: 'starting', pid: null, attemptPid: 7 }) };
    expect(onN2({ listeners: broker({ pid: 7 }), services })[1]).toMatchObject({
      status: 'ok',
      message: 'no other process uses its ports',
    });
    expect(onN2({ listeners: broker({ pid: 8 }), services })[1]?.status).toBe('crit');
  });

  it('is unknown if the process cannot be identified', () => {
    expect(onN2({ listeners: broker({ pid: null, command: null }) })[1]?.status).toBe('unknown');
  });

  it('ignores the same port on another address', () => {
    const others = [...listeners, { address: '10.0.0.9', port: 9092, uid: 0, user: 'root', pid: 7, command: 'x' }];
    expect(brief(onN2({ listeners: others }))).toEqual(['ok n2/zookeeper', 'ok n2/kafka']);
  });

  it('uses the address that the name resolves to on that host', () => {
    const named = resolvedCluster({ address: (i) => `kafka-${i + 1}` });
    const host = hostFacts(named, 'n2');
    const held = host.listeners.map((one) => ({ ...one, address: '10.7.7.7', pid: 7 }));
    const judged = (names: HostFacts['names']) =>
      brief(reportsOf(hostPorts, withHost(healthy(named), 'facts', 'n2', read({ ...host, listeners: held, names })), named)).filter((one) =>
        one.endsWith('n2/kafka'),
      );
    expect(judged({ 'kafka-2': ['10.7.7.7'] })).toEqual(['crit n2/kafka']);
    expect(judged({ 'kafka-2': ['10.8.8.8'] })).toEqual(['warn n2/kafka']);
  });

  it('warns about a service that listens on no port, but not about a follower without the leader port', () => {
    expect(onN2({ listeners: listeners.filter(({ port }) => port !== 9092) })[1]).toMatchObject({ status: 'warn' });
    expect(brief(onN2({ listeners: listeners.filter(({ port }) => port !== 2888) }))[0]).toBe('ok n2/zookeeper');
    expect(
      onN2({ listeners: [], services: { ...stopped, zookeeper: service({ state: 'stopped', pid: null }) } }).map(({ status }) => status),
    ).toEqual(['ok', 'ok']);
  });
});

describe('host.names', () => {
  const named = resolvedCluster({ address: (i) => `kafka-${i + 1}` });
  const right = { 'kafka-1': ['10.0.0.1'], 'kafka-2': ['10.0.0.2'], 'kafka-3': ['10.0.0.3'] };
  const onN2 = (names: HostFacts['names'], inventory = named) => {
    const all = inventory.cluster.hosts.reduce<Answers>(
      (left, { name }) => withHost(left, 'facts', name, read({ ...hostFacts(inventory, name), names: right })),
      healthy(inventory),
    );
    return reportsOf(hostNames, withHost(all, 'facts', 'n2', read({ ...hostFacts(inventory, 'n2'), names })), inventory);
  };

  it('is critical if a host resolves its own name to 127.x', () => {
    const reports = onN2({ ...right, 'kafka-2': ['127.0.1.1', '10.0.0.2'] });
    expect(brief(reports)).toEqual(['ok n1', 'crit n2', 'ok n3']);
    expect(reports[1]?.fix).toContain('/etc/hosts on n2');
  });

  it("warns if another host's name resolves to loopback or does not resolve", () => {
    expect(onN2({ ...right, 'kafka-3': ['127.0.0.1'] })[1]).toMatchObject({
      status: 'warn',
      message: 'resolves kafka-3 to a loopback address',
    });
    expect(onN2({ ...right, 'kafka-3': [] })[1]).toMatchObject({ status: 'warn', message: 'cannot resolve kafka-3' });
  });

  it('is ok if the inventory uses only IP addresses', () => {
    expect(brief(reportsOf(hostNames, healthy(resolved), resolved))).toEqual(['ok cluster']);
    const demo = resolvedCluster({ address: (i) => `127.0.0.${i + 1}` });
    expect(brief(reportsOf(hostNames, healthy(demo), demo))).toEqual(['ok cluster']);
  });
});
