// host.service: running, stopped, crashed and starting services.
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/model/check.js';
import type { HostFacts, ServiceFacts } from '../../../src/model/facts.js';
import { hostConfig } from '../../../src/verify/checks/config.js';
import { hostJava } from '../../../src/verify/checks/java.js';
import { hostOpenFiles } from '../../../src/verify/checks/open-files.js';
import { hostService } from '../../../src/verify/checks/service.js';
import { type Answers, brief, healthy, hostFacts, read, reportsOf, resolvedCluster, withHost } from '../../support/fixtures/evidence.js';

const resolved = resolvedCluster();

function n2(change: (facts: HostFacts) => Partial<HostFacts>): Answers {
  const facts = hostFacts(resolved, 'n2');
  return withHost(healthy(resolved), 'facts', 'n2', read({ ...facts, ...change(facts) }));
}

function serviceOf(services: HostFacts['services']): ServiceFacts {
  const kafka = services.kafka;
  if (kafka === undefined) throw new Error('no kafka');
  return kafka;
}

const notOk = (reports: readonly CheckReport[]): readonly CheckReport[] => reports.filter(({ status }) => status !== 'ok');

describe('host.service', () => {
  const kafka = (change: Partial<ServiceFacts>) =>
    notOk(
      reportsOf(
        hostService,
        n2(({ services }) => ({ services: { ...services, kafka: { ...serviceOf(services), ...change } } })),
        resolved,
      ),
    );

  it.each<[Partial<ServiceFacts>, RegExp]>([
    [{ state: 'stopped' }, /is stopped/],
    [{ state: 'absent' }, /not installed/],
    [{ state: 'failed', failure: 'ended 5 times in 60 s' }, /its supervisor stopped restarting it: ended 5 times in 60 s/],
    [{ processState: 'T' }, /is suspended by a signal/],
    [{ supervisorPid: null }, /has no supervisor to restart it/],
    [{ restarts: 2, startedAt: '2026-01-01T23:50:00Z' }, /crashed and was restarted 2 times by its supervisor/],
    [{ restarts: 1, startedAt: '2026-01-01T23:59:40Z' }, /crashed and was restarted 1 time/],
    [{ restarts: 1, startedAt: null }, /crashed/],
    [{ state: 'starting', pid: null, failure: 'waiting for ZooKeeper', restarts: 0 }, /^is not running yet: waiting for ZooKeeper$/],
    [
      { state: 'starting', pid: null, failure: null, restarts: 3 },
      /^is not running yet after 3 restarts: its supervisor is about to start it$/,
    ],
  ])('warns about %j', (change, message) => {
    const reports = kafka(change);
    expect(brief(reports)).toEqual(['warn n2/kafka']);
    expect(reports[0]?.message).toMatch(message);
    expect(reports[0]?.fix).not.toBe('');
  });

  it('is ok again soon after a single crash, and mentions the crash', () => {
    const change = { restarts: 1, startedAt: '2026-01-01T23:59:20Z' };
    expect(kafka(change)).toEqual([]);
    const evidence = n2(({ services }) => ({ services: { ...services, kafka: { ...serviceOf(services), ...change } } }));
    const report = reportsOf(hostService, evidence, resolved).find(({ target }) => target === 'n2/kafka');
    expect(report?.message).toMatch(/it crashed earlier and was restarted 1 time by its supervisor$/);
  });

  it('ignores old restarts', () => {
    expect(kafka({ restarts: 2, startedAt: '2026-01-01T23:00:00Z' })).toEqual([]);
  });

  it('warns about a service that is missing from the facts', () => {
    const reports = reportsOf(
      hostService,
      n2(() => ({ services: {} })),
      resolved,
    );
    expect(brief(notOk(reports))).toEqual(['warn n2/zookeeper', 'warn n2/kafka']);
  });
});

describe('brokers that run out of memory at each start', () => {
  const lastExit = 'it exited with status 3 after 75 s: java.lang.OutOfMemoryError: Java heap space';

  it.each<[string, Partial<ServiceFacts>]>([
    ['between two attempts', { state: 'starting', pid: null, failure: lastExit }],
    ['before an attempt has opened its ports', { restarts: 1, pid: 999_999, startedAt: '2026-01-01T23:59:00Z' }],
    ['after it has', { restarts: 2, startedAt: '2026-01-01T23:59:00Z' }],
  ])('are critical %s, with the cause', (_, change) => {
    const evidence = resolved.cluster.hosts.reduce((answers, { name }) => {
      const facts = hostFacts(resolved, name);
      const services = { ...facts.services, kafka: { ...serviceOf(facts.services), ...change, lastExit } };
      return withHost(answers, 'facts', name, read({ ...facts, services }));
    }, healthy(resolved));
    const reports = notOk(reportsOf(hostService, evidence, resolved));
    expect(brief(reports)).toEqual(['crit cluster', 'warn n1/kafka', 'warn n2/kafka', 'warn n3/kafka']);
    for (const { message, fix } of reports)
      expect([message, fix]).toEqual([expect.stringContaining(lastExit), expect.stringContaining('heap')]);
  });
});

describe('a service that is about to start', () => {
  const starting = { state: 'starting', pid: null, fingerprint: null, openFiles: null, openFilesLimit: null, runtime: null } as const;
  const evidence = n2(({ services }) => ({ services: { ...services, kafka: { ...serviceOf(services), ...starting } } }));

  it.each([hostConfig, hostOpenFiles, hostJava])('passes checks that need a running process: $id', (check) => {
    expect(notOk(reportsOf(check, evidence, resolved))).toEqual([]);
  });
});
