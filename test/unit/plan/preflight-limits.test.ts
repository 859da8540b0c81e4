// Preflight checks based on the limits script and test connections: logout, hostname, directories, native code, forwarding.
import { describe, expect, it } from 'vitest';
import type { Check, Finding } from '../../../src/model/check.js';
import type { PortProbeResult, HostOsLimits } from '../../../src/verify/preflight/read-limits.js';
import { hostDirectories } from '../../../src/verify/preflight/directories.js';
import { hostForwarding } from '../../../src/verify/preflight/forwarding.js';
import { hostLogout } from '../../../src/verify/preflight/logout.js';
import { hostNativeCode } from '../../../src/verify/preflight/native-code.js';
import { hostOwnName } from '../../../src/verify/preflight/own-name.js';
import { hostReach } from '../../../src/verify/preflight/reach.js';
import { clusterFor, DISK, freshHost } from '../../support/fixtures/facts.js';
import { limitsOf as limits } from '../../support/runner/limits.js';
import { findingsOf } from '../../support/fixtures/preflight.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });
const TWO = clusterFor({ hosts: [HOST, '10.0.0.2'] });

const summarize = ({ status, message }: Pick<Finding, 'status' | 'message'>): string => `${status} ${message}`;
const limitsByHost = (one: HostOsLimits) => new Map([[HOST, one]]);

describe('SSH port forwarding', () => {
  const dial = (to: string, port: number, outcome: PortProbeResult['outcome']): PortProbeResult => ({
    to,
    port,
    outcome,
    detail: 'open failed',
  });
  const judge = (dials: readonly PortProbeResult[]) => findingsOf(hostForwarding, { dials: new Map([[HOST, dials]]) }, TWO);

  it("is critical if sshd forbids one of the host's service ports, but not if nothing listens there", () => {
    expect(judge([dial(HOST, 2181, 'refused'), dial(HOST, 9092, 'connected')]).map(summarize)).toEqual([expect.stringMatching(/^ok /)]);
    // Forwarding to other hosts is not required.
    expect(judge([dial(HOST, 2181, 'refused'), dial('10.0.0.2', 3888, 'forbidden')]).map(summarize)).toEqual([
      expect.stringMatching(/^ok /),
    ]);
    const [finding] = judge([dial(HOST, 2181, 'refused'), dial(HOST, 9092, 'forbidden')]);
    expect(finding).toMatchObject({
      status: 'crit',
      message: 'sshd refuses port forwarding to 10.0.0.1:9092: open failed',
      fix: expect.stringMatching(/AllowTcpForwarding local.*add 10\.0\.0\.1:9092 to PermitOpen.*authorized_keys/) as unknown,
    });
  });

  it('is not counted as connectivity to other hosts', () => {
    const dials = [dial(HOST, 2181, 'connected'), dial('10.0.0.2', 2181, 'refused')];
    expect(findingsOf(hostReach, { dials: new Map([[HOST, dials]]) }, TWO).map(summarize)).toEqual([
      'ok can reach 10.0.0.2 on 1 port (0 in use)',
    ]);
  });
});

describe('checks based on the limits script', () => {
  const facts = new Map([[HOST, freshHost(HOST)]]);
  const findingsWith = (check: Check, changes: Partial<HostOsLimits>, resolved = ONE, hostFacts = facts) =>
    findingsOf(check, { facts: hostFacts, limits: limitsByHost(limits(changes)) }, resolved).map(({ status, message, fix }) => ({
      status,
      message,
      fix,
    }));

  it('report whether services survive logout, and suggest lingering', () => {
    const at = (logout: HostOsLimits['killsOnLogout'], lingers = false) =>
      findingsWith(
        hostLogout,
        { killsOnLogout: logout },
        ONE,
        new Map([[HOST, freshHost(HOST, { boot: { way: 'absent', lingers, mayLinger: true } })]]),
      )[0];
    expect(at(null)?.status).toBe('ok');
    expect(at('no')?.status).toBe('ok');
    expect(at('yes', true)?.status).toBe('ok');
    expect(at('unknown')?.status).toBe('warn');
    expect(at('yes')).toMatchObject({
      status: 'crit',
      message: expect.stringContaining('KillUserProcesses=yes') as unknown,
      fix: expect.stringContaining('"loginctl enable-linger fams"') as unknown,
    });
  });

  it('report whether the host resolves its own hostname', () => {
    const at = (answer: HostOsLimits['hostname']['answer']) => findingsWith(hostOwnName, { hostname: { name: 'n1', answer } })[0];
    expect(at('known')?.status).toBe('ok');
    expect(at('unknown')).toMatchObject({ status: 'warn', fix: expect.stringContaining('/etc/hosts') as unknown });
    expect(at('unasked')?.status).toBe('unknown');
  });

  it('report whether data directories can be created and written', () => {
    const at = (blockedDirs: ReadonlyMap<string, string>) => findingsWith(hostDirectories, { blockedDirs }).map(summarize);
    expect(at(new Map())).toEqual([expect.stringMatching(/^ok /)]);
    expect(at(new Map([['/home/fams/zk_data', '/home/fams/zk_data']]))).toEqual(['crit fams cannot write to /home/fams/zk_data']);
    expect(at(new Map([['/home/fams/kafka-logs', '/home']]))).toEqual([
      'crit fams cannot create /home/fams/kafka-logs: /home is not writable',
    ]);
  });

  it('report whether the native Snappy library loads, based on architecture, C library and mount options', () => {
    const base = '/home/fams/.fams-ops/fams';
    const dirs = { [base]: { kind: 'absent' as const, disk: { ...DISK, mount: '/home' } } };
    const at = (options: readonly string[], { system = 'Linux 6.1.0 x86_64', musl = false } = {}) => {
      const home = new Map([[HOST, freshHost(HOST, { system, dirs })]]);
      return findingsWith(hostNativeCode, { musl, mounts: new Map([['/home', { kind: 'ext4', options }]]) }, ONE, home).map(summarize);
    };
    expect(at(['rw', 'nosuid'])).toEqual([expect.stringMatching(/^ok /)]);
    expect(at(['rw', 'noexec'])).toEqual([expect.stringMatching(/^warn \/home is mounted noexec.*with Snappy will be rejected/)]);
    expect(at(['rw'], { musl: true })).toEqual([
      expect.stringMatching(/^warn .*this host uses musl.*Snappy-compressed records will be rejected/),
    ]);
    for (const processor of ['aarch64', 'riscv64', 's390x'])
      expect(at(['rw'], { system: `Linux 6.1.0 ${processor}` })).toEqual([expect.stringContaining(`for the ${processor} architecture`)]);
    for (const processor of ['i686', 'armv7l', 'ppc64le'])
      expect(at(['rw'], { system: `Linux 6.1.0 ${processor}` })).toEqual([expect.stringMatching(/^ok /)]);
  });

  it.each([
    ['0.8.2.1', 'zookeeper', /^crit \/home is mounted noexec.*with Snappy will be rejected.*Spark 1.3.1 cannot start executors/],
    ['4.4.0', 'controller', /^warn \/home is mounted noexec.*with Snappy or zstd will be rejected.*Spark applications that shuffle/],
  ] as const)('name all that a noexec home prevents with Kafka %s and Spark', (kafka, voter, expected) => {
    const dirs = { '/home/fams/.fams-ops/fams': { kind: 'absent' as const, disk: { ...DISK, mount: '/home' } } };
    const mounts = new Map([['/home', { kind: 'ext4', options: ['rw', 'noexec'] }]]);
    const cluster = clusterFor({ kafka, hosts: [{ address: HOST, roles: [voter, 'kafka', 'spark-master', 'spark-worker'] }] });
    const findings = findingsWith(hostNativeCode, { mounts }, cluster, new Map([[HOST, freshHost(HOST, { dirs })]]));
    expect(findings.map(summarize)).toEqual([expect.stringMatching(expected)]);
  });

  it('accept more architectures for Snappy on Kafka 4', () => {
    const kraft = clusterFor({ kafka: '4.4.0', hosts: [HOST] });
    for (const [processor, status] of [
      ['aarch64', 'ok'],
      ['s390x', 'ok'],
      ['mips64', 'warn'],
    ] as const) {
      const home = new Map([[HOST, freshHost(HOST, { system: `Linux 6.1.0 ${processor}` })]]);
      expect(findingsWith(hostNativeCode, {}, kraft, home)).toMatchObject([{ status }]);
    }
  });
});
