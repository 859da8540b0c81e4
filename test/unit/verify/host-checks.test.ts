// host.ssh, host.spare, host.roles, host.config, host.bundle, host.disk and host.open-files.
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/model/check.js';
import type { DiskFacts, HostFacts, ServiceFacts } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { hostBundle } from '../../../src/verify/checks/bundle.js';
import { hostConfig } from '../../../src/verify/checks/config.js';
import { hostDisk } from '../../../src/verify/checks/disk.js';
import { hostOpenFiles } from '../../../src/verify/checks/open-files.js';
import { hostRoles } from '../../../src/verify/checks/roles.js';
import { hostSpare } from '../../../src/verify/checks/spare.js';
import { hostSsh } from '../../../src/verify/checks/ssh.js';
import {
  type Answers,
  brief,
  healthy,
  hostFacts,
  read,
  reportsOf,
  resolvedCluster,
  topic,
  failedRead,
  withHost,
  withoutHost,
} from '../../support/fixtures/evidence.js';
import { service } from '../../support/fixtures/service-facts.js';
import { resolvedWith } from '../../support/connect/connect-model.js';

const resolved = resolvedCluster();

function n2(change: (facts: HostFacts) => Partial<HostFacts>, inventory: ResolvedCluster = resolved): Answers {
  const facts = hostFacts(inventory, 'n2');
  return withHost(healthy(inventory), 'facts', 'n2', read({ ...facts, ...change(facts) }));
}

function serviceOf(services: HostFacts['services']): ServiceFacts {
  const kafka = services.kafka;
  if (kafka === undefined) throw new Error('no kafka');
  return kafka;
}

const notOk = (reports: readonly CheckReport[]): readonly CheckReport[] => reports.filter(({ status }) => status !== 'ok');

describe('host.ssh', () => {
  it('warns about an unreachable host, with the reason and a command', () => {
    const [report, ...rest] = notOk(reportsOf(hostSsh, withoutHost(healthy(resolved), 'n2', 'no route'), resolved));
    expect(rest).toEqual([]);
    expect(report).toMatchObject({ target: 'n2', status: 'warn', message: 'cannot be reached: no route' });
    expect(report?.fix).toContain('ssh -p 22 fams@n2');
  });

  it('is critical if no host is reachable', () => {
    const nobody = ['n1', 'n2', 'n3'].reduce<Answers>((left, name) => withoutHost(left, name), healthy(resolved));
    expect(brief(reportsOf(hostSsh, nobody, resolved))).toEqual(['crit n1', 'crit n2', 'crit n3']);
  });
});

describe('host.spare', () => {
  it('counts a stopped quorum member as down without needing its response', () => {
    const off = (state: ServiceFacts['state']) =>
      withHost(
        n2(({ services }) => ({ services: { ...services, zookeeper: service({ state, pid: null }) } })),
        'member',
        'n2',
        failedRead('connection refused'),
      );
    expect(brief(reportsOf(hostSpare, off('stopped'), resolved))).toContain('warn cluster');
    expect(brief(reportsOf(hostSpare, off('running'), resolved))).toContain('unknown cluster');
  });

  it('does not expect redundancy from hosts that only run an optional component', () => {
    const one = resolvedCluster({ hosts: 1, topics: [topic('t', 1, 1)] });
    const withTwoMore = (role: 'connect' | 'producer'): ResolvedCluster => ({
      ...one,
      specs: [...one.specs, ...resolvedWith([]).specs.filter(({ name }) => name === 'connect')],
      cluster: { ...one.cluster, hosts: resolved.cluster.hosts.map((host, i) => (i === 0 ? host : { ...host, roles: [role] })) },
    });
    expect(brief(reportsOf(hostSpare, healthy(one), withTwoMore('connect')))).toEqual(['ok cluster']);
    expect(brief(reportsOf(hostSpare, healthy(one), withTwoMore('producer')))).toEqual(['warn cluster']);
  });
});

describe('host.roles', () => {
  it('warns about a running orphaned service, but not a stopped one', () => {
    const evidence = n2(({ services }) => ({
      services: { ...services, calculator: service(), producer: service({ state: 'stopped', pid: null }) },
    }));
    const reports = notOk(reportsOf(hostRoles, evidence, resolved));
    expect(brief(reports)).toEqual(['warn n2/calculator']);
    expect(reports[0]?.fix).toMatch(/^To keep it, set roles: \[zookeeper, kafka, .*calculator\] for n2\./);
  });
});

describe('host.config', () => {
  const path = '/home/fams/.fams-ops/fams/conf/server.properties';

  it.each<[HostFacts['files'][string], RegExp]>([
    [{ kind: 'absent' }, /server.properties is missing/],
    [{ kind: 'other', what: 'a directory' }, /is a directory/],
    [{ kind: 'file', sha256: 'x', mode: 0o644, size: 1, text: null }, /differs/],
  ])('warns about %j', (file, message) => {
    const reports = notOk(
      reportsOf(
        hostConfig,
        n2(({ files }) => ({ files: { ...files, [path]: file } })),
        resolved,
      ),
    );
    expect(brief(reports)).toEqual(['warn n2/kafka']);
    expect(reports[0]?.message).toMatch(message);
  });

  it('warns about a different file mode', () => {
    const reports = notOk(
      reportsOf(
        hostConfig,
        n2(({ files }) => ({ files: { ...files, [path]: { ...files[path], mode: 0o600 } as HostFacts['files'][string] } })),
        resolved,
      ),
    );
    expect(reports.map(({ message }) => message)).toEqual([`${path} has mode 600, not 644`]);
  });

  it('reports a pending restart if the process was started with different files', () => {
    const reports = notOk(
      reportsOf(
        hostConfig,
        n2(({ services }) => ({ services: { ...services, kafka: { ...serviceOf(services), fingerprint: 'old' } } })),
        resolved,
      ),
    );
    expect(reports.map(({ target, value }) => [target, value])).toEqual([['n2/kafka', 'restart pending']]);
  });
});

describe('host.bundle', () => {
  const dir = '/home/fams/kafka_2.10-0.8.2.1';

  it.each<HostFacts['bundles'][string]>([
    { kind: 'absent' },
    { kind: 'foreign' },
    { kind: 'ours', digest: 'd1', intact: false },
    { kind: 'ours', digest: 'd2', intact: true },
  ])('warns about %j', (bundle) => {
    expect(
      brief(
        notOk(
          reportsOf(
            hostBundle,
            n2(() => ({ bundles: { [dir]: bundle } })),
            resolved,
          ),
        ),
      ),
    ).toEqual(['warn n2']);
  });
});

describe('host.disk', () => {
  const disk = (change: Partial<DiskFacts> | null, inventory: ResolvedCluster = resolved) =>
    reportsOf(
      hostDisk,
      n2(
        ({ dirs }) => ({
          dirs: Object.fromEntries(
            Object.entries(dirs).map(([path, one]) => [
              path,
              { ...one, disk: change === null || one.disk === null ? null : { ...one.disk, ...change } },
            ]),
          ),
        }),
        inventory,
      ),
      inventory,
    ).filter(({ target }) => target === 'n2');

  it.each<[string, Partial<DiskFacts>, string]>([
    ['enough', { freeKb: 10_000_000 }, 'ok'],
    ['less than 10 %', { freeKb: 9_900_000 }, 'warn'],
    ['less than 3 %', { freeKb: 2_900_000 }, 'crit'],
    ['half of a small disk', { sizeKb: 1_000_000, freeKb: 500_000 }, 'warn'],
    ['no inodes', { freeInodes: 5 }, 'crit'],
    ['few inodes', { freeInodes: 50 }, 'warn'],
    ['a file system without inodes', { inodes: 0, freeInodes: 0 }, 'ok'],
    ['a size of zero', { sizeKb: 0, freeKb: 0 }, 'crit'],
  ])('with %s', (_name, change, status) => {
    expect(disk(change).map((report) => report.status)).toEqual([status]);
  });

  it('calls a disk full wherever the supervisor may wait for inodes', () => {
    expect(disk({ inodes: 1_000_000, freeInodes: 4095 })[0]?.message).toContain('is full');
    expect(disk({ inodes: 1_000_000, freeInodes: 4096 })[0]?.message).not.toContain('is full');
  });

  it('reports a file system with several data directories once', () => {
    expect(disk({})).toHaveLength(1);
  });

  it('is unknown if the free space could not be read', () => {
    expect(brief(disk(null))).toEqual(['unknown n2', 'unknown n2']);
  });

  it('reports a read-only file system once as critical, regardless of free space', () => {
    const ours = resolved.placed.flatMap(({ layout }) => layout.dirs.map(({ path }) => [path, { kind: 'absent', disk: null }] as const));
    const readOnly = (wanted: (path: string) => boolean) => {
      const facts = n2(({ dirs }) => ({
        dirs: Object.fromEntries(
          Object.entries({ ...Object.fromEntries(ours), ...dirs }).map(([path, dir]) => [
            path,
            wanted(path) ? { ...dir, readOnlyMount: '/home' } : dir,
          ]),
        ),
      }));
      return reportsOf(hostDisk, facts, resolved).filter(({ target }) => target === 'n2');
    };
    const whole = readOnly(() => true);
    expect(brief(whole)).toEqual(['crit n2']);
    expect(whole[0]?.message).toMatch(/^\/home is mounted read-only: cannot write to .*zk_data/);
    // Logs and pid files cannot be written either.
    expect(brief(readOnly((path) => path.includes('.fams-ops')))).toEqual(['crit n2', 'ok n2']);
  });

  it('uses the thresholds from the inventory', () => {
    const strict = resolvedCluster({ thresholds: { 'host.disk': { warnPercent: 60 } } });
    expect(brief(disk({}, strict))).toEqual(['warn n2']);
  });
});

describe('host.open-files', () => {
  const open = (change: Partial<ServiceFacts>) =>
    reportsOf(
      hostOpenFiles,
      n2(({ services }) => ({ services: { ...services, kafka: { ...serviceOf(services), ...change } } })),
      resolved,
    ).find(({ target }) => target === 'n2/kafka')?.status;

  it('warns near the limit, and is unknown without a count', () => {
    expect(open({ openFiles: 700, openFilesLimit: 1000 })).toBe('ok');
    expect(open({ openFiles: 800, openFilesLimit: 1000 })).toBe('warn');
    expect(open({ openFiles: 960, openFilesLimit: 1000 })).toBe('crit');
    expect(open({ openFiles: null })).toBe('unknown');
    expect(open({ state: 'stopped', openFiles: null, openFilesLimit: null })).toBe('ok');
  });
});
