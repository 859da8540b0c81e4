import { nearestName } from '../../errors/nearest.js';
import type { InventoryRuleContext } from './context.js';
import { DAY_MS } from '../../util/units.js';

export type ThresholdNamesByCheck = Readonly<Record<string, readonly string[]>>;

export function checkThresholdNames({ inventory, problems }: InventoryRuleContext, known: ThresholdNamesByCheck): void {
  for (const [id, limits] of Object.entries(inventory.verify ?? {})) {
    const names = Object.hasOwn(known, id) ? known[id] : undefined;
    if (names === undefined) problems.keyError(['verify', id], 'unknown check', () => unknownNameHint(id, Object.keys(known)));
    else
      for (const name of Object.keys(limits))
        if (!names.includes(name)) problems.keyError(['verify', id, name], 'unknown limit', () => unknownNameHint(name, names));
    // A day allows for a host whose clock is ahead.
    if ((limits['acceptedUntil'] ?? 0) * 1000 > Date.now() + DAY_MS)
      problems.keyError(
        ['verify', id, 'acceptedUntil'],
        'is in the future, and would hide later losses',
        () => 'Use the value that verify has printed, which is in seconds.',
      );
  }
}

function unknownNameHint(typed: string, known: readonly string[]): string {
  const guess = nearestName(typed, known);
  if (guess !== undefined) return `Did you mean "${guess}"?`;
  return known.length === 0 ? 'This check has no configurable limits.' : `Valid names: ${known.join(', ')}.`;
}
