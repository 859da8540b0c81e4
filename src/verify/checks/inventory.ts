import { check, CLUSTER_FINDING_TARGET, facts, ok, warn } from '../../model/checks/check.js';

const UPDATE_REMEDY =
  'Update this copy, for example with git pull. Until then, health is still checked, but differences from this copy are not reported. If you mean to go back to it, apply it.';

export const hostInventory = check({
  id: 'host.inventory',
  title: 'This copy of the inventory is not an old one',
  needs: { facts },
  alerts: false,
  explain:
    'Warns if somebody has applied a newer inventory, or launched newer code of an application. The other checks then skip the ' +
    'differences from this copy, and judge the applications that the hosts have. A host that the copy lacks is seen only through Kafka. ' +
    'An edit that has not been applied yet does not make an inventory old. The monitor sends no alert for this check.',
  judge: (_inputs, { oldInventory }) => [
    oldInventory === undefined
      ? ok(CLUSTER_FINDING_TARGET, null, 'no newer inventory is known')
      : warn(CLUSTER_FINDING_TARGET, 'old', `this copy is an old one: ${oldInventory.reasons.join('; ')}`, UPDATE_REMEDY),
  ],
});
