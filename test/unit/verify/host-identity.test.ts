// host.identity: data directories must belong to their instances.
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/model/check.js';
import type { DeployedConfig } from '../../../src/model/component.js';
import type { DirFacts, HostFacts } from '../../../src/model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../../src/model/resolved.js';
import { hostIdentity } from '../../../src/verify/checks/identity.js';
import { hostService } from '../../../src/verify/checks/service.js';
import {
  type Answers,
  brief,
  healthy,
  hostFacts,
  judge,
  read,
  reportsOf,
  resolvedCluster,
  withHost,
} from '../../support/fixtures/evidence.js';
import { service } from '../../support/fixtures/service-facts.js';

const resolved = resolvedCluster();

const n2 = (change: (facts: HostFacts) => Partial<HostFacts>): Answers => {
  const facts = hostFacts(resolved, 'n2');
  return withHost(healthy(resolved), 'facts', 'n2', read({ ...facts, ...change(facts) }));
};

const notOk = (reports: readonly CheckReport[]): readonly CheckReport[] => reports.filter(({ status }) => status !== 'ok');

describe('host.identity', () => {
  const withIdentity = (identity: string | null) =>
    reportsOf(
      hostIdentity,
      n2(({ dirs }) => ({
        dirs: { ...dirs, '/home/fams/kafka-logs': { ...(dirs['/home/fams/kafka-logs'] as Extract<DirFacts, { kind: 'dir' }>), identity } },
      })),
      resolved,
    );

  it.each<[string | null, RegExp]>([
    [null, /no identity file in/],
    ['garbage', /has an invalid identity file/],
    ['3', /has an invalid identity file/],
    [
      JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'kafka', id: 2 }),
      /belongs to kafka 2 of cluster fams, not to kafka 1 of cluster fams/,
    ],
    [JSON.stringify({ schemaVersion: 1, cluster: 'other', component: 'kafka', id: 1 }), /cluster other/],
    [JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'zookeeper', id: 1 }), /belongs to zookeeper 1/],
  ])('is critical for the identity file %j', (record, message) => {
    const reports = withIdentity(record);
    expect(brief(reports)).toEqual(['crit n2/kafka']);
    expect(reports[0]?.message).toMatch(message);
  });

  it('has one remedy, with the restore, if no host has anything left', () => {
    const blank = resolved.cluster.hosts.reduce((answers, { name }) => {
      const facts = hostFacts(resolved, name);
      const dirs = Object.fromEntries(Object.keys(facts.dirs).map((path) => [path, { kind: 'absent', disk: null } as const]));
      const services = { kafka: service({ state: 'absent' }), zookeeper: service({ state: 'absent' }) };
      return withHost(answers, 'facts', name, read({ ...facts, dirs, services }));
    }, healthy(resolved));
    const reports = reportsOf(hostIdentity, blank, resolved);
    expect(brief(reports)).toEqual(['crit cluster']);
    expect(reports[0]?.fix).toMatch(/provision.*restore DIR.*before.*launch/);
  });

  it.each([
    [[{ component: 'producer', host: 'n2' }], 'host.identity'],
    [[], undefined],
  ] as const)('is the cause of the missing services of an empty host only if something was launched there: %j', (deployments, cause) => {
    const services = { kafka: service({ state: 'absent' }), zookeeper: service({ state: 'absent' }) };
    const launched = { ...resolved, deploymentRecord: { sequence: 1, deployments, damaged: [] } };
    const evidence = n2(() => ({ dirs: {}, services }));
    const reports = judge([hostService, hostIdentity], { evidence, ms: {} }, launched);
    expect(reports.find(({ id, target }) => id === 'host.service' && target === 'n2/kafka')?.causedBy?.id).toBe(cause);
  });

  it('is critical if the directory is missing', () => {
    expect(
      brief(
        reportsOf(
          hostIdentity,
          n2(() => ({ dirs: {} })),
          resolved,
        ),
      ),
    ).toEqual(['crit n2/zookeeper', 'crit n2/kafka']);
  });

  const running = (dataDirs: readonly string[]): ResolvedCluster => {
    const now: DeployedConfig = { id: 1, address: null, ports: {}, dataDirs, quorumMembers: new Map(), chroot: '' };
    const broker = ({ instance }: PlacedInstance): boolean => instance.component === 'kafka' && instance.host.name === 'n2';
    return { ...resolved, placed: resolved.placed.map((one) => (broker(one) ? { ...one, running: now } : one)) };
  };

  it('is critical if the process uses a data directory that is not in the inventory', () => {
    const reports = notOk(reportsOf(hostIdentity, healthy(resolved), running(['/home/fams/kafka-logs', '/disk2/kafka'])));
    expect(reports.map(({ status, target, message }) => [status, target, message])).toEqual([
      ['crit', 'n2/kafka', 'is running with its data in n2:/disk2/kafka, which is not in the inventory'],
    ]);
  });

  it('reports a missing identity file in a directory that is in use', () => {
    const facts = n2(({ dirs }) => ({ dirs: { ...dirs, '/home/fams/kafka-logs': { kind: 'absent', disk: null } } }));
    const [report] = notOk(reportsOf(hostIdentity, facts, running(['/home/fams/kafka-logs'])));
    expect([report?.status, report?.message]).toEqual([
      'crit',
      'the identity file is missing from n2:/home/fams/kafka-logs, which should contain the data of this instance',
    ]);
  });
});
