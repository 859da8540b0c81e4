import type { DestroyResult } from '../flows/destroy.js';
import type { ServiceControlResult } from '../flows/services.js';
import { formatTable } from './terminal/table.js';
import { formatList, pluralize } from '../util/text.js';

export function formatActionResults({ changes, actions, unreachable = [], missing = [] }: Actions): string {
  const rows = actions.map((action) => [action.host, action.outcome ?? '', action.summary]);
  const skipped = unreachable.map((host) => `${host} is unreachable and was skipped.`);
  const lost = missing.length === 0 ? [] : [`Launched, but no longer installed: ${formatList(missing, Infinity)}. Run "fams-ops launch".`];
  return [...(rows.length > 0 ? [formatTable(rows)] : []), ...skipped, formatChangesApplied(changes), ...lost].join('\n');
}

type Actions = Pick<ServiceControlResult, 'changes' | 'actions'> & Partial<Pick<ServiceControlResult, 'unreachable' | 'missing'>>;

export function formatDestroyResult({ changes, actions, notes, dataKept }: DestroyResult): string {
  const kept = dataKept ? ['The data directories and their identity files were kept. Use --data to delete them.'] : [];
  return [formatActionResults({ changes, actions }), ...notes, ...kept].join('\n');
}

export const changeCountText = (count: number): string => pluralize(count, 'change');

export const formatChangesApplied = (changes: number): string =>
  changes === 0 ? 'No changes needed.' : `${changeCountText(changes)} applied.`;
