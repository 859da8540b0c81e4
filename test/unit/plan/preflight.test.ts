// Preflight checks based on host facts, and how provision applies their findings.
import { describe, expect, it } from 'vitest';
import type { Check, Finding } from '../../../src/model/check.js';
import type { DirFacts, HostFacts } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import type { HostOsLimits } from '../../../src/verify/preflight/read-limits.js';
import { preflightChecks } from '../../../src/verify/preflight/checks.js';
import { hostData } from '../../../src/verify/preflight/data.js';
import { hostDiskRoots } from '../../../src/verify/preflight/disk-roots.js';
import { hostHome } from '../../../src/verify/preflight/home.js';
import { hostJavaFits } from '../../../src/verify/preflight/java.js';
import {
  runPreflight,
  evaluatePreflightChecks,
  checksNeedingOnlyHostFacts,
  type PreflightResult,
} from '../../../src/verify/run-preflight.js';
import { hostLoopback } from '../../../src/verify/preflight/loopback.js';
import { hostMemoryFits } from '../../../src/verify/preflight/memory.js';
import { hostNamesKnown } from '../../../src/verify/preflight/names.js';
import { hostCores } from '../../../src/verify/preflight/cores.js';
import { hostPortsFree } from '../../../src/verify/preflight/ports.js';
import { hostDiskSpace } from '../../../src/verify/preflight/space.js';
import { hostTools } from '../../../src/verify/preflight/tools.js';
import { preflightEvidence, findingsOf, type Readings } from '../../support/fixtures/preflight.js';
import { clusterFor, DISK, dirOf, fresh, freshHost, provisioned, runningService } from '../../support/fixtures/facts.js';

const THREE = clusterFor({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] });
const ZK = '/home/fams/zk_data';
const LOGS = '/home/fams/kafka-logs';

type Facts = ReadonlyMap<string, HostFacts>;
const withNames = (facts: Facts, names: HostFacts['names']): Facts => new Map([...facts].map(([host, one]) => [host, { ...one, names }]));
const OWN_NAMES = Object.fromEntries(THREE.cluster.hosts.map(({ address }) => [address, [address]]));

/** Fresh hosts, with changes on the first one. */
const withFirstHost = (changes: Partial<HostFacts>): Facts =>
  new Map(withNames(fresh(THREE), OWN_NAMES)).set('10.0.0.1', freshHost('10.0.0.1', { names: OWN_NAMES, ...changes }));
const withDirs = (from: Facts, dirs: Readonly<Record<string, Readonly<Record<string, DirFacts>>>>): Facts =>
  new Map([...from].map(([name, facts]) => [name, { ...facts, dirs: { ...facts.dirs, ...dirs[name] } }]));

const summarize = ({ status, target, message }: Finding): string => `${status} ${target}: ${message}`;
const problemsOf = (check: Check, facts: Facts, resolved: ResolvedCluster = THREE): readonly string[] =>
  findingsOf(check, { facts }, resolved)
    .filter(({ status }) => status !== 'ok')
    .map(summarize);

describe('checks based on host facts', () => {
  it('pass on fresh hosts, with one finding per host or per cluster', () => {
    const facts = withNames(fresh(THREE), OWN_NAMES);
    for (const check of [
      hostTools,
      hostHome,
      hostJavaFits,
      hostDiskSpace,
      hostPortsFree,
      hostMemoryFits,
      hostLoopback,
      hostNamesKnown,
      hostData,
    ]) {
      const findings = findingsOf(check, { facts }, THREE);
      expect(
        findings.map(({ status }) => status),
        check.id,
      ).toEqual(Array.from({ length: check === hostNamesKnown || check === hostData ? 1 : 3 }, () => 'ok'));
    }
  });

  it('report a missing, outdated or untested Java', () => {
    const java = (version: string, major: number) => problemsOf(hostJavaFits, withFirstHost({ java: { home: '/opt/j', version, major } }));
    expect(problemsOf(hostJavaFits, withFirstHost({ java: null }))).toEqual(['crit 10.0.0.1: no Java was found']);
    expect(java('1.7.0_80', 7)).toEqual(['crit 10.0.0.1: found Java 1.7.0_80 (/opt/j), but Java 8 or later is required']);
    for (const major of [8, 11, 17, 21, 25]) expect(java(String(major), major)).toEqual([]);
    for (const major of [9, 16, 22, 26])
      expect(java(`${major}.0.1`, major)).toEqual([expect.stringMatching(/^warn .*not a tested major version/)]);
  });

  it('report the process that uses a port, unless it is our service or listens on another address', () => {
    const unmanaged = { address: '0.0.0.0', port: 9092, uid: 0, user: 'root', pid: null, command: null };
    const own = { address: '10.0.0.1', port: 2181, uid: 5000, user: 'fams', pid: 77, command: 'java' };
    const other = { address: '127.0.0.1', port: 2888, uid: 0, user: 'root', pid: null, command: null };
    const listeners = [unmanaged, own, other];
    expect(problemsOf(hostPortsFree, withFirstHost({ listeners }))).toEqual([
      'crit 10.0.0.1: port 2181 (zookeeper client) is in use by java (pid 77) of user fams',
      'crit 10.0.0.1: port 9092 (kafka broker) is in use by a process of user root',
    ]);
    const services = { zookeeper: runningService('', { pid: 77 }), kafka: runningService('', { pid: 78 }) };
    expect(problemsOf(hostPortsFree, withFirstHost({ listeners: [own, other], services }))).toEqual([]);
    // The running broker has another port so far.
    expect(problemsOf(hostPortsFree, withFirstHost({ listeners, services }))).toEqual([expect.stringContaining('port 9092')]);
  });

  it('ignore a port used by an orphaned service on the same machine, since it will be stopped', () => {
    const resolved = clusterFor({
      hosts: [
        { address: 'n1', roles: ['zookeeper', 'kafka', 'spark-master'] },
        { address: 'n2', roles: ['calculator', 'spark-worker'] },
      ],
    });
    const listeners = [{ address: '0.0.0.0', port: 4040, uid: 5000, user: 'fams', pid: 77, command: 'java' }];
    const on = (services: HostFacts['services'], bootId: string) =>
      new Map([
        ['n1', freshHost('n1', { hostname: 'm', services, bootId })],
        ['n2', freshHost('n2', { hostname: 'm', listeners })],
      ]);
    expect(problemsOf(hostPortsFree, on({}, 'b007'), resolved)).toHaveLength(1);
    expect(problemsOf(hostPortsFree, on({ calculator: runningService('', { pid: 77 }) }, 'b007'), resolved)).toEqual([]);
    const failing = runningService('', { state: 'starting', pid: null, attemptPid: 77 });
    expect(problemsOf(hostPortsFree, on({ calculator: failing }, 'b007'), resolved)).toEqual([]);
    expect(problemsOf(hostPortsFree, on({ calculator: runningService('', { pid: 77 }) }, 'other'), resolved)).toHaveLength(1);
  });

  it('count the worker cores, including those for a standby calculator', () => {
    const cluster = (calculators: number) =>
      clusterFor({
        hosts: ['n1', 'n2'].map((address, i) => ({
          address,
          roles: ['kafka', 'spark-worker', ...(i < calculators ? (['calculator'] as const) : [])],
        })),
      });
    const cores = (calculators: number, ...cpus: readonly number[]) =>
      problemsOf(hostCores, new Map(cpus.map((one, i) => [`n${i + 1}`, freshHost(`n${i + 1}`, { cpus: one })])), cluster(calculators));
    expect(cores(0, 1, 0)).toEqual([]);
    expect(cores(1, 1, 0)).toEqual(['warn cluster: 2 workers will offer 1 core, but the calculator requests 2']);
    expect(cores(1, 1, 1)).toEqual([]);
    expect(cores(2, 1, 2)).toEqual([expect.stringMatching(/^warn cluster: 2 workers will offer 3 cores; a standby needs/)]);
    expect(cores(2, 2, 2)).toEqual([]);
    // The second host has no facts.
    expect(cores(1, 1)).toEqual([]);
  });

  it('match listeners against the resolved address of a hostname', () => {
    const resolved = clusterFor({ hosts: ['n1'] });
    const listeners = [{ address: '10.9.9.9', port: 2181, uid: 0, user: 'root', pid: null, command: null }];
    expect(
      problemsOf(hostPortsFree, new Map([['n1', freshHost('n1', { listeners, names: { n1: ['10.9.9.9'] } })]]), resolved),
    ).toHaveLength(1);
    expect(problemsOf(hostPortsFree, new Map([['n1', freshHost('n1', { listeners, names: { n1: ['10.9.9.8'] } })]]), resolved)).toEqual([]);
  });

  it('report a full disk once, and a disk without free inodes', () => {
    const disk = (changes: Partial<typeof DISK>) => ({ kind: 'absent' as const, disk: { ...DISK, mount: '/data', ...changes } });
    const both = (one: DirFacts) => withFirstHost({ dirs: { [LOGS]: one, [ZK]: one } });
    expect(problemsOf(hostDiskSpace, both(disk({ freeKb: 1000 })))).toEqual([
      expect.stringMatching(/^crit 10\.0\.0\.1: not enough disk space for .* \(\/data\): 1 MiB of .* free, 256 MiB required$/),
    ]);
    expect(problemsOf(hostDiskSpace, both(disk({ freeInodes: 12 })))).toEqual([expect.stringMatching(/only 12 inodes left/)]);
    expect(problemsOf(hostDiskSpace, both(disk({ inodes: 0, freeInodes: 0 })))).toEqual([]);
  });

  it('report a read-only home directory and missing commands', () => {
    expect(problemsOf(hostHome, withFirstHost({ homeWritable: false }))).toEqual([
      'crit 10.0.0.1: /home/fams does not exist or is not writable by fams',
    ]);
    expect(problemsOf(hostTools, withFirstHost({ missingTools: ['tar', 'stat'] }))).toEqual([
      'crit 10.0.0.1: required commands are missing: tar, stat',
    ]);
  });

  it('compare the total heap with physical memory, also if several hosts share a machine', () => {
    const memory = (totalKb: number) => ({ totalKb, availableKb: 1, swapTotalKb: 0, swapFreeKb: 0 });
    const heaps = 768 * 1024;
    expect(problemsOf(hostMemoryFits, withFirstHost({ memory: memory(heaps - 1) }))).toEqual([
      expect.stringMatching(/^crit .*the JVM heaps total 768 MiB, and the machine has 768 MiB/),
    ]);
    expect(problemsOf(hostMemoryFits, withFirstHost({ memory: memory(heaps) }))).toEqual([expect.stringMatching(/^warn .*page cache/)]);
    expect(problemsOf(hostMemoryFits, withFirstHost({ memory: memory(heaps * 1.34) }))).toEqual([]);
    const local = new Map([...fresh(THREE)].map(([name, one]) => [name, { ...one, hostname: 'here', memory: memory(heaps * 2) }]));
    expect(problemsOf(hostMemoryFits, local)).toEqual([
      expect.stringMatching(/^crit 10\.0\.0\.1: the JVM heaps of 10\.0\.0\.1, 10\.0\.0\.2, 10\.0\.0\.3 total 2,304 MiB/),
    ]);
  });
});

describe('data directories', () => {
  const record = (component: string, id: number, cluster = 'fams') => JSON.stringify({ schemaVersion: 1, cluster, component, id });

  it('are all reported in one pass', () => {
    const facts = withDirs(fresh(THREE), {
      '10.0.0.1': { [LOGS]: dirOf(['orders-0']) },
      '10.0.0.2': { [ZK]: dirOf(['fams-ops.json'], { identity: record('zookeeper', 1, 'other') }) },
      '10.0.0.3': { [LOGS]: { kind: 'other', what: 'a file', disk: null } },
    });
    expect(problemsOf(hostData, facts)).toEqual([
      expect.stringMatching(/^crit 10\.0\.0\.1\/kafka: .*orders-0/),
      expect.stringMatching(/^crit 10\.0\.0\.3\/kafka: .*a file/),
      expect.stringMatching(/^crit 10\.0\.0\.2\/zookeeper: .*cluster "other"/),
    ]);
    expect(problemsOf(hostData, provisioned(THREE))).toEqual([]);
  });

  it('are critical with a duplicate id, or if most of the ensemble is empty', () => {
    const twice = withDirs(fresh(THREE), {
      '10.0.0.1': { [LOGS]: dirOf(['fams-ops.json'], { identity: record('kafka', 0) }) },
      '10.0.0.2': { [LOGS]: dirOf(['fams-ops.json'], { identity: record('kafka', 0) }) },
    });
    expect(problemsOf(hostData, twice)).toEqual([
      expect.stringMatching(/^crit cluster: 10\.0\.0\.1 and 10\.0\.0\.2 both claim to be Kafka broker 0/),
    ]);
    const blank = { [ZK]: dirOf(['fams-ops.json'], { identity: record('zookeeper', 1) }) };
    const second = { [ZK]: dirOf(['fams-ops.json'], { identity: record('zookeeper', 2) }) };
    const emptied = withDirs(provisioned(THREE), { '10.0.0.1': blank, '10.0.0.2': second });
    expect(problemsOf(hostData, emptied)).toEqual([
      expect.stringMatching(/^crit cluster: .*zookeeper has none on 10\.0\.0\.1, 10\.0\.0\.2/),
    ]);
    // A host without facts does not count as empty.
    const partly = new Map([...emptied].filter(([host]) => host !== '10.0.0.2'));
    expect(problemsOf(hostData, partly)).toEqual([]);
  });
});

function preflight(resolved: ResolvedCluster, facts: Facts, extra: Pick<Readings, 'limits' | 'dials'> | null): PreflightResult {
  const factReads = new Map([...facts].map(([host, value]) => [host, { ok: true, value } as const]));
  const evidence = preflightEvidence({ facts: factReads, ...(extra ?? { limits: new Map(), dials: new Map() }) });
  return runPreflight(extra === null ? checksNeedingOnlyHostFacts : preflightChecks, { evidence, ms: {} }, resolved);
}

describe('the preflight checks of provision', () => {
  it('refuse with the same messages that check reports as critical, including those not based on facts', () => {
    const facts = withNames(fresh(THREE), OWN_NAMES);
    const hosts = [...facts.keys()];
    const limits: HostOsLimits = {
      openFiles: 1024,
      swappiness: 1,
      mounts: new Map(),
      musl: false,
      blockedDirs: new Map([[LOGS, '/home']]),
      hostname: { name: 'n', answer: 'known' },
      killsOnLogout: 'yes',
      java: { exitCode: 0, output: '64-Bit' },
    };
    const extra: Pick<Readings, 'limits' | 'dials'> = {
      limits: new Map(hosts.map((host) => [host, host === '10.0.0.1' ? { ok: true, value: limits } : { ok: false, reason: 'timeout' }])),
      dials: new Map(hosts.map((host) => [host, { ok: true, value: [{ to: host, port: 9092, outcome: 'forbidden', detail: 'no' }] }])),
    };
    const given: Readings = { facts: new Map([...facts].map(([host, value]) => [host, { ok: true, value }])), ...extra };
    const crits = evaluatePreflightChecks(preflightChecks, { evidence: preflightEvidence(given), ms: {} }, THREE).filter(
      ({ status }) => status === 'crit',
    );
    const { errors, notes } = preflight(THREE, facts, extra);
    expect(errors.map(({ message, todo }) => [message, ...todo])).toEqual(
      crits.map(({ target, message, fix }) => [`${target}: ${message}`, fix]),
    );
    expect(crits.map(({ id, target }) => `${id} ${target}`)).toEqual([
      'host.directories 10.0.0.1',
      'host.file-limit 10.0.0.1',
      'host.logout 10.0.0.1',
      ...hosts.map((host) => `host.forwarding ${host}`),
    ]);
    expect(notes).toContainEqual(
      expect.stringMatching(/^10\.0\.0\.2: host\.logout was inconclusive: could not read the process limits: timeout\. Log in/),
    );
    expect(preflight(THREE, facts, null).errors).toEqual([]);
  });

  it('report lost+found in a broker log directory, even one with data', () => {
    const where = (dirs: Readonly<Record<string, DirFacts>>) =>
      problemsOf(hostDiskRoots, withDirs(withFirstHost({}), { '10.0.0.1': dirs }));
    const message = `crit 10.0.0.1/kafka: ${LOGS} contains lost+found, which prevents kafka from starting`;
    expect(where({ [LOGS]: dirOf(['lost+found']) })).toEqual([message]);
    expect(where({ [LOGS]: dirOf(['lost+found', 'fams-ops.json', 'clicks-0'], { identity: '{}' }) })).toEqual([message]);
    expect(where({ [LOGS]: dirOf(['clicks-0']), [ZK]: dirOf(['lost+found', 'version-2']) })).toEqual([]);
  });

  it('turn critical findings into errors with exit code 1, and warnings into notes', () => {
    const found = preflight(THREE, withFirstHost({ java: null, homeWritable: false, names: OWN_NAMES }), null);
    expect(found.errors.map(({ code, exitCode, message }) => [code, exitCode, message])).toEqual([
      ['HOST_UNFIT', 1, '10.0.0.1: /home/fams does not exist or is not writable by fams'],
      ['HOST_UNFIT', 1, '10.0.0.1: no Java was found'],
    ]);
    expect(found.errors.every((error) => error.where.host === '10.0.0.1' && error.todo.length === 1)).toBe(true);
    const untested = preflight(THREE, withFirstHost({ java: { home: '/opt/j', version: '26', major: 26 } }), null);
    expect([untested.errors, untested.notes]).toEqual([[], [expect.stringMatching(/^10\.0\.0\.1: found Java 26/)]]);
  });

  it('set no upper limit on the Java of Spark 1.3.1', () => {
    const facts = (major: number) =>
      new Map([['h', freshHost('h', { names: { h: ['h'] }, java: { home: '/j', version: String(major), major } })]]);
    const spark = clusterFor({ hosts: [{ address: 'h', roles: ['zookeeper', 'spark-master', 'spark-worker'] }] });
    expect(problemsOf(hostJavaFits, facts(24), spark)).toEqual([expect.stringMatching(/^warn h: found Java 24/)]);
    expect(problemsOf(hostJavaFits, facts(21), spark)).toEqual([]);
  });

  it('refuse a host that resolves another host to loopback, or cannot resolve it', () => {
    expect(preflight(THREE, withFirstHost({ names: { ...OWN_NAMES, '10.0.0.2': ['127.0.1.1'] } }), null).errors).toHaveLength(1);
    const unnamed = { names: { ...OWN_NAMES, '10.0.0.2': [] } };
    expect(preflight(THREE, withFirstHost(unnamed), null).errors.map(({ message }) => message)).toEqual([
      '10.0.0.1: cannot resolve 10.0.0.2',
    ]);
    // Without getent, DNS cannot be queried, so the name may still resolve.
    const unknown = preflight(THREE, withFirstHost({ ...unnamed, resolver: false }), null);
    expect([unknown.errors, unknown.notes]).toEqual([[], [expect.stringMatching(/has no entry for 10\.0\.0\.2 in \/etc\/hosts/)]]);
  });
});
