// Rules for the ways in which users authenticate.
import type { InventoryRuleContext } from './context.js';

const CREDENTIAL_KEYS = ['passwordEnv', 'passwordFile'] as const;

export function checkCredentials({ inventory, problems }: InventoryRuleContext): void {
  for (const [i, user] of (inventory.users ?? []).entries()) {
    const [first, second] = CREDENTIAL_KEYS.filter((key) => user[key] !== undefined);
    if (first !== undefined && second !== undefined)
      problems.error(['users', i, second], `cannot be combined with ${first}`, 'A user has one credential. Remove one of the keys.');
  }
}
