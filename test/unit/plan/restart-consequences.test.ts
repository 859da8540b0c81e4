// Tests the warnings for a restart that changes the advertised address or shrinks the heap.
import { expect, it } from 'vitest';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { planProvision } from '../../../src/plan/plan.js';
import { resolveClusterOffline } from '../../../src/plan/resolve/resolve.js';
import { declaredSoftwareVersions } from '../../../src/run/assumed.js';
import { provisioned } from '../../support/fixtures/facts.js';
import { parse } from '../inventory/read.js';

function resolve(keys: string): ResolvedCluster {
  const { cluster } = parse(`cluster: a\nstreaming: false\n${keys}${keys.includes('hosts:') ? '' : '\nhosts: [h1, h2, h3]'}`);
  return resolveClusterOffline(cluster, declaredSoftwareVersions(cluster));
}

function warningsFor(before: string, after: string): readonly string[] {
  const deployed = resolve(before);
  const wanted = resolve(after);
  const placed = wanted.placed.map((one, i) => {
    const layout = deployed.placed[i]?.layout;
    const text = layout?.files.find(({ path }) => path === layout.config?.path)?.text ?? '';
    return { ...one, running: wanted.specs.find(({ name }) => name === one.instance.component)?.deployedConfig?.read(text) ?? null };
  });
  const { stages } = planProvision({ ...wanted, placed }, provisioned(deployed), { ok: false, reason: 'not queried' });
  const actions = stages.flatMap((stage) => stage.actions);
  expect(actions.map(({ kind }) => kind)).toContain('service-restart');
  return [...new Set(actions.flatMap(({ consequences = [] }) => consequences.map(({ text }) => text)))];
}

const V4 = 'kafka: { version: 4.4.0 }';

it.each([
  ['advertise', `${V4}\nhosts: [{ address: h1, advertise: outside }]`, `${V4}\nhosts: [h1]`, 'advertise h1:9093 instead of outside:9093'],
  ['the heap of the brokers', 'kafka: { version: 4.4.0, heap: 6g }', V4, 'with heap 6g -> 512m, kafka can run out of memory'],
  ['the heap of ZooKeeper', 'zookeeper: { heap: 1g }', '', 'with heap 1g -> 256m, zookeeper can run out of memory'],
])('warns once if the line with %s is deleted', (_, before, after, warning) => {
  expect(warningsFor(before, after)).toEqual([expect.stringContaining(warning)]);
});

it.each([
  ['a larger heap', '', 'kafka: { heap: 2g }'],
  ['half the heap', 'kafka: { heap: 1g }', ''],
  ['another listener', V4, `${V4}\naccess: both`],
])('does not warn of %s', (_, before, after) => {
  expect(warningsFor(before, after)).toEqual([]);
});
