// Only the inventory file that has launched an application removes it without a question.
import { expect, it } from 'vitest';
import { removedFromOtherInventory } from '../../../src/features/applications/plan/stale-checkout.js';
import { actionHead, type Action } from '../../../src/model/plan/action.js';
import { clusterWith, HOSTS } from '../../support/applications/fixtures.js';

const uninstall: Action = { ...actionHead(HOSTS[0], 'app-totals', 'application-uninstall'), summary: '', keepsStamp: true };
const entry = { name: 'totals', sequence: 1, digest: '', superseded: [], by: '', checkout: '', git: null, inventory: 'shop.yaml' };

it.each([
  ['/elsewhere/shop.yaml', []],
  ['/repository/team-b.yaml', [{ kind: 'reverts-application' }]],
])('the removal with %s has the consequences %j', (file, expected) => {
  expect(removedFromOtherInventory([uninstall], { ...clusterWith(null), file }, new Map([['totals', entry]]))).toMatchObject(expected);
});
