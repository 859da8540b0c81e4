// Refusals for unmanaged, shared or symlinked installation directories.
import { describe, expect, it } from 'vitest';
import type { InstalledSoftwareFacts, HostFacts, SoftwareDirUsage } from '../../../../src/model/facts.js';
import { planProvision } from '../../../../src/plan/plan.js';
import { hostSoftware } from '../../../../src/verify/preflight/software.js';
import { checkNoUnmanagedSoftware, pathsNotInBundle } from '../../../../src/plan/refusals/software.js';
import { KAFKA_BUNDLE } from '../../../support/fixtures/cluster.js';
import { clusterFor, provisioned } from '../../../support/fixtures/facts.js';
import { findingsOf } from '../../../support/fixtures/preflight.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });
const DIR = '/home/fams/kafka_2.10-0.8.2.1';
const { digest } = KAFKA_BUNDLE;
const UNOCCUPIED: SoftwareDirUsage = { tenants: [], strangers: [], users: [] };

const factsWith = (
  bundle: InstalledSoftwareFacts,
  occupied: Partial<SoftwareDirUsage> = {},
  links: Readonly<Record<string, string>> = {},
): ReadonlyMap<string, HostFacts> =>
  new Map(
    [...provisioned(ONE)].map(([name, facts]) => [
      name,
      { ...facts, bundles: { ...facts.bundles, [DIR]: bundle }, occupancy: { [DIR]: { ...UNOCCUPIED, ...occupied } }, links },
    ]),
  );
const refusal = (facts: ReadonlyMap<string, HostFacts>, files?: readonly string[]): string => {
  const resolved = {
    ...ONE,
    placed: ONE.placed.map((placed) => ({
      ...placed,
      layout: {
        ...placed.layout,
        bundles: placed.layout.bundles.map((use) => ({ ...use, bundle: { ...use.bundle, ...(files && { files }) } })),
      },
    })),
  };
  const [first, ...others] = checkNoUnmanagedSoftware(resolved, facts);
  expect(others).toEqual([]);
  if (first === undefined) return 'nothing';
  expect(first).toMatchObject({ code: 'DATA_REFUSED', exitCode: 5, where: { host: HOST, file: DIR } });
  return first.message;
};

const OURS: InstalledSoftwareFacts = { kind: 'ours', digest, intact: true };
const CHANGED: InstalledSoftwareFacts = { kind: 'ours', digest, intact: false };
const FOREIGN: InstalledSoftwareFacts = { kind: 'foreign' };
const tenant = (of: string, same = true) => ({ tenants: [{ cluster: 'shop', digest: of, same }] });

describe('softwareRefusals', () => {
  it('allows an absent or managed directory, even a modified one', () => {
    for (const bundle of [OURS, CHANGED, { kind: 'absent' } as const]) expect(refusal(factsWith(bundle))).toBe('nothing');
    expect(refusal(factsWith({ ...OURS, digest: 'older' }))).toBe('nothing');
  });

  it('describes the processes and files of an unmanaged directory', () => {
    const occupancy = {
      strangers: ['bin/kafka-topics.sh', 'logs/a.log', 'logs/b.log', 'bin/windows/x.bat', 'LICENSE'],
      users: ['4711 java -cp x kafka.Kafka'],
    };
    expect(refusal(factsWith(FOREIGN, occupancy), ['bin/kafka-topics.sh', 'libs/a.jar'])).toBe(
      `${DIR} on ${HOST} was not installed by fams-ops. Processes using it: 4711 java -cp x kafka.Kafka. ` +
        'Files that are not part of the bundle: logs/, bin/windows/, LICENSE.',
    );
    expect(refusal(factsWith(FOREIGN, occupancy))).toContain('It contains: bin/, logs/, LICENSE.');
    expect(refusal(factsWith(FOREIGN))).toContain('It is empty.');
  });

  it('refuses a different build that another cluster uses, and shares an identical one', () => {
    expect(refusal(factsWith(FOREIGN, tenant('other')))).toContain('is used by cluster "shop", which has a different build');
    expect(refusal(factsWith({ ...OURS, digest: 'other' }, tenant('other')))).toContain('which has a different build');
    expect(refusal(factsWith(FOREIGN, tenant(digest, false)))).toContain('is used by cluster "shop" and has modified files');
    expect(refusal(factsWith(FOREIGN, tenant(digest)))).toBe('nothing');
    expect(refusal(factsWith(CHANGED, tenant(digest, false)))).toBe('nothing');
    const plan = planProvision(ONE, factsWith(FOREIGN, tenant(digest)), { ok: false, reason: 'no ZooKeeper server is running' });
    expect(plan.stages.flatMap(({ actions }) => actions).map(({ summary }) => summary)).toContain(
      'reuse kafka_2.10-0.8.2.1 installed by cluster "shop"',
    );
  });

  it('refuses to unpack over unmanaged files or running processes', () => {
    expect(refusal(factsWith(CHANGED, { strangers: ['libs/mine.jar'] }))).toContain('did not create: libs/mine.jar');
    expect(refusal(factsWith(CHANGED, { users: ['4711 java'] }))).toContain('is in use by other processes');
    expect(refusal(factsWith(OURS, { strangers: ['libs/mine.jar'] }))).toBe('nothing');
  });

  it('refuses a symlinked directory unless it is up to date', () => {
    const link = { [DIR]: '/opt/kafka' };
    expect(refusal(factsWith(CHANGED, {}, link))).toContain('resolves to /opt/kafka');
    expect(refusal(factsWith(OURS, {}, link))).toBe('nothing');
    expect(refusal(factsWith(CHANGED, {}, { '/home/fams': '/big/fams', [DIR]: '/big/fams/kafka_2.10-0.8.2.1' }))).toBe('nothing');
  });
});

describe('host.software', () => {
  it('reports the same problem once per host, and passes for a managed directory', () => {
    const found = findingsOf(hostSoftware, { facts: factsWith(FOREIGN, { users: ['4711 java'] }) }, ONE);
    expect(found).toEqual([
      expect.objectContaining({
        target: HOST,
        status: 'crit',
        message: expect.stringContaining('Processes using it: 4711 java') as string,
      }),
    ]);
    expect(findingsOf(hostSoftware, { facts: factsWith(OURS) }, ONE)).toMatchObject([{ target: HOST, status: 'ok' }]);
  });
});

describe('pathsNotInBundle', () => {
  it('collapses a directory that has no bundle files into one entry', () => {
    expect(pathsNotInBundle(['a/b/c', 'a/b/d', 'a/e', 'x/y/z'], ['a/e', 'a/f'])).toEqual(['a/b/', 'x/']);
  });
});
