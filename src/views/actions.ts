import type { DestroyResult } from '../flows/destroy.js';
import type { ServiceControlResult } from '../flows/services.js';
import { formatTable } from './terminal/table.js';
import { pluralize } from '../util/text.js';

export function formatActionResults({ changes, actions, unreachable = [] }: Actions): string {
  const rows = actions.map((action) => [action.host, action.outcome ?? '', action.summary]);
  const skipped = unreachable.map((host) => `${host} is unreachable and was skipped.`);
  return [...(rows.length > 0 ? [formatTable(rows)] : []), ...skipped, formatChangesApplied(changes)].join('\n');
}

type Actions = Pick<ServiceControlResult, 'changes' | 'actions'> & Partial<Pick<ServiceControlResult, 'unreachable'>>;

export function formatDestroyResult({ changes, actions, notes, dataKept }: DestroyResult): string {
  const kept = dataKept ? ['The data directories and their identity files were kept. Use --data to delete them.'] : [];
  return [formatActionResults({ changes, actions }), ...notes, ...kept].join('\n');
}

export const changeCountText = (count: number): string => pluralize(count, 'change');

export const formatChangesApplied = (changes: number): string =>
  changes === 0 ? 'No changes needed.' : `${changeCountText(changes)} applied.`;
