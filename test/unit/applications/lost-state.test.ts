// An instance that takes the place of a lost one at another address must not start without its state.
import { expect, it } from 'vitest';
import { applicationPathsOf } from '../../../src/features/applications/model/paths.js';
import { deployedApplicationsOf } from '../../../src/features/applications/plan/deployed.js';
import { lacksFormerState } from '../../../src/features/applications/plan/lost-state.js';
import { NO_DEPLOYMENTS } from '../../../src/model/deployments.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS } from '../../support/applications/fixtures.js';
import { fileOf, freshHost } from '../../support/fixtures/facts.js';

const [SURVIVOR, NEW, SPARE] = HOSTS;
const LOST = '10.0.0.9';

/** @param stamped the hosts with state; the other launched ones report that they have none */
function heldHosts(launched: readonly string[], stamped: readonly string[], keys: object = {}): readonly string[] {
  const resolved = resolveClusterFromInventory(clusterWith({ type: 'java', hosts: [SURVIVOR, NEW], ...keys }));
  const { cluster } = resolved;
  const facts = new Map(
    cluster.hosts.map((host) => {
      const { stamp, state, localCheckpoint } = applicationPathsOf('totals', cluster, host);
      const files = {
        ...(stamped.includes(host.name) && { [stamp]: fileOf(`${localCheckpoint}\nstart-1\n`, 0o600) }),
        ...(launched.includes(host.name) && { [state]: fileOf('state=running\n', 0o600) }),
      };
      return [host.name, freshHost(host.name, { files })];
    }),
  );
  const deploymentRecord = { ...NO_DEPLOYMENTS, deployments: launched.map((host) => ({ component: 'app-totals' as const, host })) };
  return deployedApplicationsOf(resolved, facts)
    .filter((one) => lacksFormerState(one, { cluster, deploymentRecord }, facts))
    .map(({ placed }) => placed.instance.host.name);
}

it('holds the successor of a lost instance until it has state', () => {
  expect(heldHosts([SURVIVOR, LOST], [SURVIVOR])).toEqual([NEW]);
  expect(heldHosts([SURVIVOR, LOST], [SURVIVOR, NEW])).toEqual([]);
});

it('holds the successors if every instance was lost, unless their files are a cache', () => {
  expect(heldHosts([LOST], [])).toEqual([SURVIVOR, NEW]);
  expect(heldHosts([LOST], [], { state: 'cache' })).toEqual([]);
});

it('holds no instance that is added, that leaves its files on a running host, or that has no state', () => {
  expect(heldHosts([SURVIVOR], [SURVIVOR])).toEqual([]);
  expect(heldHosts([SURVIVOR, SPARE], [SURVIVOR, SPARE])).toEqual([]);
  expect(heldHosts([SURVIVOR, LOST], [])).toEqual([]);
  expect(heldHosts([SURVIVOR, LOST], [SURVIVOR], { state: 'cache' })).toEqual([]);
});
