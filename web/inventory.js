// The notice above the health summary while the inventory's files are invalid.
import { byId, element, setText } from './elements.js';

/** @import { Format } from './format.js' */
/** @import { Words } from './words.js' */
/** @import { InventoryView } from '../src/views/web/events.js' */

/**
 * @param {InventoryView | undefined} inventory
 * @param {number} now
 * @param {Words} words
 * @param {Format} format
 */
export function showInventory(inventory, now, words, format) {
  byId('inventory').hidden = inventory?.problems === undefined;
  if (inventory?.problems === undefined) return;
  setText(byId('inventory-title'), words.invalidInventory);
  setText(byId('inventory-kept'), words.lastValid(format.time(inventory.loadedAt, now)));
  const list = byId('inventory-problems');
  if (list.textContent !== inventory.problems.join(''))
    list.replaceChildren(...inventory.problems.map((problem) => element('li', '', problem)));
}
