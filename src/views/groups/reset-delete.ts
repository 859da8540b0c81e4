import { escapeInvisibleChars, pluralize, formatList } from '../../util/text.js';
import type { GroupDeleteResult } from '../../flows/groups/delete.js';
import type { GroupResetResult } from '../../flows/groups/reset.js';
import type { OffsetReset } from '../../flows/groups/reset-offsets.js';
import { formatTable } from '../terminal/table.js';

/** A relative offset. In an offset reset, `-100` counts from the committed offset; in `topics tail`, from the log end. */
const SHIFT = /^([-+])(\d+)$/;

export function offsetChangesText({ group, topic, to, moves, skipped, application }: GroupResetResult): string {
  const [, sign, distance] = SHIFT.exec(to.trim()) ?? [];
  const target = distance === undefined ? to : `shift ${sign === '-' ? 'back' : 'forward'} by ${distance} from the committed offset`;
  const rows = moves.map((reset) => [String(reset.partition), String(reset.from ?? 'none'), String(reset.offset), noteOf(reset)]);
  const skippedNote =
    skipped.length === 0 ? [] : [`Skipped partition ${formatList(skipped.map(String))}: no committed offset to shift from.`];
  return [
    `${escapeInvisibleChars(group)} on ${topic}: ${target}`,
    formatTable([['PARTITION', 'FROM', 'TO', ''], ...rows]),
    ...skippedNote,
    ...(application?.warnings ?? []),
  ].join('\n');
}

function noteOf({ from, offset, asked, bounds }: OffsetReset): string {
  if (asked !== null) return asked < offset ? `${asked} is before the log start offset` : `${asked} is past the end of the log`;
  if (bounds !== null && bounds.earliest !== bounds.latest)
    return `the time falls between offsets ${bounds.earliest} and ${bounds.latest}; using the earlier so that no record is skipped`;
  return from === offset ? 'unchanged' : '';
}

export function formatOffsetResetResult(result: GroupResetResult): string {
  const changes = offsetChangesText(result);
  if (result.changed && result.application !== undefined)
    return `${changes}\nApplication ${result.application.name} keeps its state, and continues at these offsets after "fams-ops launch".`;
  if (result.changed) return `${changes}\nOffsets committed and verified. Consumers will resume from them when they start.`;
  const hasChanges = result.moves.some(({ from, offset }) => from !== offset);
  return `${changes}\n${hasChanges ? 'No offsets were changed.' : 'The group is already at these offsets.'}`;
}

export function groupDeletedText({ group, type, topic, topics, partitions, storages }: GroupDeleteResult): string {
  const scope = `${pluralize(partitions, 'partition')} of ${topics.join(', ')}`;
  const what =
    topic === null
      ? `Deleted group ${escapeInvisibleChars(group)}${partitions === 0 ? '' : ` and its offsets for ${scope}`}.`
      : `Deleted the offsets of group ${escapeInvisibleChars(group)} for ${scope}.`;
  // Kafka 0.8 cannot delete offsets. Its brokers remove expired offsets every ten minutes.
  const expiresLater = type === null && storages.includes('kafka');
  return expiresLater ? `${what} Kafka now treats the offsets as unset and removes their records within ten minutes.` : what;
}
