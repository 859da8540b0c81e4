import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Cluster } from '../../../src/model/cluster.js';
import type { DeploymentRecord } from '../../../src/model/deployments.js';
import type { FactsByHost, HostFacts } from '../../../src/model/facts.js';
import { appliedInventoriesPath, formatAppliedInventories } from '../../../src/plan/applied-inventories.js';
import { deploymentRecordOf, deploymentRecordPath, formatDeploymentRecord } from '../../../src/plan/deployment-record.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { forgetLastSeen, withLastSeen } from '../../../src/run/last-seen.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost } from '../../support/fixtures/facts.js';

const cluster = clusterWith({}, { hosts: [HOSTS[0]] });
const { paths, placed } = totalsOf(resolveClusterFromInventory(cluster));
const totals = { component: 'app-totals', host: HOSTS[0] } as const;
const STAMP = { [paths.stamp]: fileOf('/checkpoint\nid\n', 0o600) };
const STATE = { [paths.state]: fileOf('{"state":"running","pid":1,"at":""}', 0o600) };
const BLANK: FactsByHost = new Map([[HOSTS[0], freshHost(HOSTS[0])]]);
const APPLIED = formatAppliedInventories([], { tier: 'storage', digest: '', at: '', by: '' });
const PROVISIONED: FactsByHost = new Map([
  [HOSTS[0], freshHost(HOSTS[0], { files: { [appliedInventoriesPath(cluster, placed.instance.host)]: fileOf(APPLIED, 0o644) } })],
]);
let stateDir = '';

beforeEach(() => {
  stateDir = mkdtempSync(join(tmpdir(), 'last-seen-'));
});
afterEach(() => rmSync(stateDir, { recursive: true }));

function launched(files: HostFacts['files'], deployments: DeploymentRecord['deployments'] = [totals]): FactsByHost {
  const record = fileOf(formatDeploymentRecord({ sequence: 1, deployments }), 0o644);
  return new Map([[HOSTS[0], freshHost(HOSTS[0], { files: { ...files, [deploymentRecordPath(cluster, placed.instance.host)]: record } })]]);
}

async function observe(facts: FactsByHost, declared: Cluster = cluster): Promise<DeploymentRecord> {
  const resolved = { ...resolveClusterFromInventory(declared), deploymentRecord: deploymentRecordOf(declared, facts) };
  return (await withLastSeen(resolved, facts, stateDir)).deploymentRecord;
}

it.each<[string, readonly FactsByHost[], true | undefined]>([
  ['had state', [launched(STAMP)], true],
  ['had none', [launched(STATE)], undefined],
  ['had state until a reset', [launched(STAMP), launched(STATE)], undefined],
  ['had state before its files were lost', [launched(STAMP), launched({})], true],
  ['had state before its host became unreachable', [launched(STAMP), new Map()], true],
  ['had state before another machine provisioned them', [launched(STAMP), PROVISIONED], true],
  ['had state before an earlier rebuild', [launched({}, [{ ...totals, isCarried: true, hadState: true }])], true],
])('expects an application on blank hosts that %s', async (_, history, hadState) => {
  for (const facts of history) await observe(facts);
  // Looking at the blank hosts must not make it forget.
  await observe(BLANK);
  expect(await observe(BLANK)).toEqual({
    sequence: 0,
    damaged: [],
    isLastSeen: true,
    deployments: [{ ...totals, isCarried: true, hadState }],
  });
});

it('expects it on hosts that another machine has provisioned since', async () => {
  await observe(launched(STAMP));
  expect((await observe(PROVISIONED)).deployments).toEqual([{ ...totals, isCarried: true, hadState: true }]);
});

it('remembers a cluster on which nothing was launched', async () => {
  await observe(PROVISIONED);
  expect(await observe(BLANK)).toMatchObject({ isLastSeen: true, deployments: [] });
});

it("prefers the hosts' record, and forgets what they have removed", async () => {
  await observe(launched(STAMP));
  expect(await observe(launched(STAMP, []))).toEqual({ sequence: 1, damaged: [], deployments: [] });
  expect(await observe(BLANK)).toMatchObject({ isLastSeen: true, deployments: [] });
});

it('keeps clusters of the same name apart', async () => {
  await observe(launched(STAMP));
  const other = clusterWith({}, { hosts: [HOSTS[1]] });
  expect((await observe(new Map([[HOSTS[1], freshHost(HOSTS[1])]]), other)).isLastSeen).toBeUndefined();
  await forgetLastSeen(other, stateDir);
  expect((await observe(BLANK)).isLastSeen).toBe(true);
});

it.each<[string, () => unknown]>([
  ['a destroy', () => forgetLastSeen(cluster, stateDir)],
  ['damage to its file', () => writeFileSync(join(stateDir, 'last-seen.json'), '[{"hosts":')],
])('takes blank hosts for a new cluster after %s', async (_, event) => {
  await observe(launched(STAMP));
  await event();
  expect(await observe(BLANK)).toEqual({ sequence: 0, damaged: [], deployments: [] });
});
