// host.java, host.memory and host.logs: the runtime, memory and logs of running processes.
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/model/check.js';
import type { HostFacts, RunningJvmFacts, ServiceFacts } from '../../../src/model/facts.js';
import type { LogErrors } from '../../../src/model/log-errors.js';
import { hostJava } from '../../../src/verify/checks/java.js';
import { hostLogs } from '../../../src/verify/checks/logs.js';
import { hostMemory } from '../../../src/verify/checks/memory.js';
import { healthy, hostFacts, read, reportsOf, resolvedCluster, withHost } from '../../support/fixtures/evidence.js';
import { service } from '../../support/fixtures/service-facts.js';

const resolved = resolvedCluster();
const runtime = (change: Partial<RunningJvmFacts> = {}): RunningJvmFacts => ({
  home: '/opt/java',
  version: '17.0.9',
  major: 17,
  replaced: false,
  ...change,
});
const withKafka = (name: string, change: Partial<ServiceFacts>): HostFacts => {
  const host = hostFacts(resolved, name);
  return { ...host, services: { ...host.services, kafka: service(change) } };
};

describe('host.java', () => {
  const onN2 = (change: Partial<ServiceFacts>): CheckReport | undefined =>
    reportsOf(hostJava, withHost(healthy(resolved), 'facts', 'n2', read(withKafka('n2', change))), resolved).find(
      ({ target }) => target === 'n2/kafka',
    );

  it.each<[string, RunningJvmFacts, RegExp]>([
    ['too old', runtime({ version: '1.7.0_80', major: 7 }), /^runs on Java 1\.7\.0_80 in \/opt\/java, but Kafka broker requires Java 8$/],
    ['a different major version than on other hosts', runtime({ version: '21.0.1', major: 21 }), /, but other hosts use Java 17$/],
    ['replaced while the process runs', runtime({ replaced: true }), /, which was replaced after the process started$/],
  ])('warns about a Java that is %s', (_what, found, message) => {
    expect(onN2({ runtime: found })).toMatchObject({ status: 'warn', message: expect.stringMatching(message) as string });
  });

  it('is ok for another build of the same version, and for a stopped service', () => {
    expect(onN2({ runtime: runtime() })?.status).toBe('ok');
    expect(onN2({ state: 'stopped', pid: null, runtime: null })?.status).toBe('ok');
  });

  it('warns if the service runs on another Java than the inventory selects', () => {
    const java = { home: '/opt/selected' };
    const placed = resolved.placed.map((one) => ({ ...one, instance: { ...one.instance, host: { ...one.instance.host, java } } }));
    const selecting = (version: string): CheckReport | undefined => {
      const facts = { ...withKafka('n2', { runtime: runtime() }), java: { ...java, version, major: 17 } };
      const reports = reportsOf(hostJava, withHost(healthy(resolved), 'facts', 'n2', read(facts)), { ...resolved, placed });
      return reports.find(({ target }) => target === 'n2/kafka');
    };
    expect(selecting('17.0.9')?.status).toBe('ok');
    expect(selecting('17.0.20')?.message).toBe('runs on Java 17.0.9 in /opt/java, but the inventory selects Java 17.0.20');
  });

  it('is unknown if the runtime cannot be determined', () => {
    expect(onN2({ runtime: null })).toMatchObject({ status: 'unknown', fix: 'Check "ls -l /proc/100/exe" on n2.' });
  });
});

describe('host.memory', () => {
  const onN2 = (facts: HostFacts): CheckReport | undefined =>
    reportsOf(hostMemory, withHost(healthy(resolved), 'facts', 'n2', read(facts)), resolved)[1];
  const memory = { totalKb: 2_000_000, availableKb: 150 * 1024, swapTotalKb: 0, swapFreeKb: 0 };

  it('warns if little memory is available', () => {
    expect(onN2({ ...hostFacts(resolved, 'n2'), memory })).toMatchObject({
      status: 'warn',
      value: 150,
      message: '150 MiB of 1953 MiB available',
    });
  });

  it('warns about a swapped-out service, but not about other swap usage', () => {
    expect(onN2(withKafka('n2', { swapKb: 20 * 1024 }))?.message).toContain('swapped out: kafka 20 MiB');
    const used = { totalKb: 8_000_000, availableKb: 4_000_000, swapTotalKb: 1_000_000, swapFreeKb: 10 };
    expect(onN2({ ...hostFacts(resolved, 'n2'), memory: used })?.status).toBe('ok');
    expect(onN2(withKafka('n2', { swapKb: null }))?.status).toBe('ok');
  });
});

describe('host.logs', () => {
  const reported = (complaints: LogErrors | null) =>
    reportsOf(hostLogs, withHost(healthy(resolved), 'facts', 'n2', read(withKafka('n2', { complaints }))), resolved).find(
      ({ target }) => target === 'n2/kafka',
    );

  it('warns and shows the latest line', () => {
    const newest = '2026-01-01 10:00:00,123 FATAL KafkaApis [kafka-request-handler-0] Halting due to unrecoverable I/O error';
    expect(reported({ readable: true, count: 2, newest })).toMatchObject({
      status: 'warn',
      value: 2,
      message: `2 lines with fatal errors since startup; latest: ${newest}`,
    });
  });

  it('is unknown if the log cannot be read', () => {
    expect(reported({ readable: false, count: 0, newest: null })?.status).toBe('unknown');
  });

  it('is ok for a stopped service', () => {
    expect(reported(null)).toMatchObject({ status: 'ok', value: null });
  });
});
