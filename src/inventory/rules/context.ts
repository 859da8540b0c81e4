import type { Inventory } from '../schema/schema.js';
import type { KeyPath } from '../text/path.js';
import type { FeatureRuleContext } from '../feature-context.js';

export interface InventoryRuleContext extends FeatureRuleContext {
  readonly inventory: Inventory;
  /** Indexes of the hosts that are not duplicates of an earlier host. */
  readonly uniqueHosts: ReadonlySet<number>;
}

/** Returns the inventory location that sets `path` for host `i`: the host entry or the top level. `hosts[i]` if neither sets it. */
export function inventoryPathOf({ source }: InventoryRuleContext, i: number, path: KeyPath): KeyPath {
  const hostPath = ['hosts', i, ...path];
  return source.has(hostPath) ? hostPath : source.has(path) ? path : ['hosts', i];
}

/** Whether a result of `inventoryPathOf` points to an explicit value. For a default, the result is just `hosts[i]`. */
export const isSetInInventory = (origin: KeyPath): boolean => origin.length > 2;
