// Output of `drain` and `rebalance`: totals and the verdict, or each reassignment for a plan.
import type { ReassignResult } from '../flows/reassign/reassignment.js';
import { formatDecimalBytes } from '../util/units.js';
import { formatTable } from './terminal/table.js';
import { formatRunNotes } from './notes.js';
import { verdictForTier } from '../verify/tier.js';
import { formatPostChangeVerdict } from './run-verdict.js';
import { sumOf } from '../util/collections.js';

export function reassignmentsText({ moves, movedBytes, logDirMoves = [], actions, notes, verify }: ReassignResult): string {
  const noteLines = formatRunNotes(notes);
  const rows = moves.map(({ topic, partition, from, to, bytes, outcome }) => [
    `${topic}/${partition}`,
    `${from.join(',')} -> ${to.join(',')}`,
    bytes === 0 ? '' : formatDecimalBytes(bytes),
    outcome ?? '',
  ]);
  const logDirRows = logDirMoves.map(({ topic, partition, broker, from, to, bytes }) => [
    `${topic}/${partition}`,
    `broker ${broker}`,
    `${from} -> ${to}`,
    formatDecimalBytes(bytes),
  ]);
  const planTable = [rows, logDirRows].filter((table) => table.length > 0).map((table) => formatTable(table));
  const logDirSize = formatDecimalBytes(sumOf(logDirMoves, ({ bytes }) => bytes));
  const logDirTotals =
    logDirMoves.length === 0
      ? []
      : [`Replicas ${verify === null ? 'to move' : 'moved'} between log directories: ${logDirMoves.length} (${logDirSize}).`];
  if (verify === null) {
    const count = moves.length === 0 ? 'No partitions to reassign.' : `Partitions to reassign: ${moves.length}.`;
    const risks = new Set(actions.flatMap((action) => action.risks.map(({ name, detail }) => `risk ${name}: ${detail}`)));
    return [...planTable, ...noteLines, ...risks, count, ...logDirTotals].join('\n');
  }
  const done = moves.filter(({ outcome }) => outcome === 'changed').length;
  const totals = `Partitions reassigned: ${done} (${formatDecimalBytes(movedBytes)} copied).`;
  return [...noteLines, totals, ...logDirTotals, formatPostChangeVerdict(verify, verdictForTier('storage', verify))].join('\n');
}
