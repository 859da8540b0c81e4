// A checkpoint that another cluster uses, and one that has missed a failover, with the real host scripts.
// @module-tag linux
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { checkpointsOf } from '../../../src/features/applications/flows/checkpoints.js';
import { outdate } from '../../../src/features/applications/flows/failover/carrier.js';
import { planFailoverCount } from '../../../src/features/applications/plan/requests.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { StateHost, write } from '../../support/applications/state-host.js';
import { fileOf, freshHost } from '../../support/fixtures/facts.js';

function hostWith(keys: object, isShared = false): StateHost {
  const application = new StateHost('dash', keys, isShared);
  onTestFinished(() => application.host.remove());
  return application;
}

describe('a restore into spark.storage', () => {
  it.each([
    ['production', '.fams-ops-heartbeat/id', true],
    ['production', 'q/commits/1', true],
    ['production', 'other', false],
    ['own', '.fams-ops-heartbeat/id', false],
  ])('with a checkpoint of the cluster %s in which %s appears, is refused: %s', async (cluster, file, isRefused) => {
    const application = hostWith({}, true);
    const dir = checkpointsOf(application.observe())[0]?.next.location ?? '';
    write(`${dir}/fams-ops.properties`, `format=1\ncluster=${cluster}\nstart=s1\nquery./q/\\:id=q\nquery./q/\\:topic.orders=X\n`);
    write(`${dir}/q/metadata`, '{"id":"q"}');
    for (const batch of [0, 1]) write(`${dir}/q/offsets/${batch}`, 'v1\n{}\n{"orders":{"0":1}}');
    write(`${dir}/q/commits/0`, '');
    expect((await application.backup()).missing).toEqual([]);
    const plan = application.planRestore({ sleep: () => Promise.resolve().then(() => write(`${dir}/${file}`, '1')) });
    if (isRefused) await expect(plan).rejects.toMatchObject({ code: 'RISK_REFUSED' });
    else expect(await plan).toMatchObject([{ checkpoint: 'restored' }]);
  });
});

describe("a failover that cannot reach the application's host", () => {
  async function failOver(application: StateHost, reachable: readonly string[]): Promise<void> {
    const resolved = resolveClusterFromInventory(clusterWith({ type: 'java' }, { home: application.host.home }));
    const facts = new Map(reachable.map((host) => [host, freshHost(host)]));
    for (const checkpoint of checkpointsOf({ ...application.observe(), resolved, facts })) await outdate(checkpoint);
  }

  it('is counted on the others, and launch brings the count to that host, whose checkpoint is then outdated', async () => {
    const application = hostWith({ type: 'java' });
    const { failovers } = application.paths;
    application.start();
    const isOutdated = async () => (await checkpointsOf(application.observe())[0]?.current.read())?.isOutdated;
    expect(await isOutdated()).toBe(false);
    await failOver(application, HOSTS.slice(1));
    expect(await isOutdated()).toBe(true);
    const resolved = resolveClusterFromInventory(clusterWith({ type: 'java' }, { home: application.host.home }));
    const files = { [failovers]: fileOf(readFileSync(failovers, 'utf8'), 0o600) };
    const facts = new Map(HOSTS.map((host, i) => [host, freshHost(host, i === 0 ? {} : { files })]));
    expect(planFailoverCount(totalsOf(resolved, facts), resolved.cluster, facts)).toMatchObject([{ host: HOSTS[0], text: '1\n' }]);
  });

  it('fails without a majority', async () => {
    await expect(failOver(hostWith({ type: 'java' }), HOSTS.slice(2))).rejects.toThrow('Too few hosts');
  });
});
