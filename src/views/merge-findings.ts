// Collapses repeated findings into one line for text output. JSON output keeps every finding.
import { abbreviateRootCause, findingKey } from '../model/checks/check.js';
import type { CheckReport, CheckStatus } from '../model/check.js';
import { withoutWord } from '../model/plan/similar-notes.js';
import { isInternalTopicName } from '../model/queries/topics.js';
import { groupBy } from '../util/collections.js';
import { formatList, pluralize } from '../util/text.js';

export interface MergedFinding {
  readonly report: CheckReport;
  /** Short summary of the findings merged into this one; empty if there are none. */
  readonly also: string;
}

interface Row {
  readonly report: CheckReport;
  readonly duplicates: CheckReport[];
  readonly consequences: CheckReport[];
  /** Set if the duplicates differ in their details. */
  readonly isFolded?: true;
}

const SSH_CHECK = 'host.ssh';
/** Number of duplicates listed by name; the rest are counted. */
const MAX_LISTED = 3;

/** With fewer similar findings, the details of each are worth their lines. */
const MIN_FOLDED = 4;

/**
 * Consequences are counted under their cause. Critical ones say what clients see, so they keep a line per check.
 * @param reports causes first
 * @param foldsSimilar also merge findings that differ only in their details
 */
export function mergeFindings(reports: readonly CheckReport[], foldsSimilar = false): readonly MergedFinding[] {
  const rows: Row[] = [];
  const rowsByFinding = new Map<string, Row>();
  const rowsByKey = new Map<string, Row>();
  for (const report of reports) {
    const cause = report.causedBy && rowsByFinding.get(findingKey(report.causedBy));
    if (cause !== undefined && report.status !== 'crit') {
      cause.consequences.push(report);
      continue;
    }
    const keys = duplicateKeysOf(report);
    const original = keys.map((key) => rowsByKey.get(key)).find(Boolean);
    const shown = cause === undefined ? report : { ...report, message: abbreviateRootCause(report.message, SSH_CHECK) };
    const row: Row = original ?? { report: shown, duplicates: [], consequences: [] };
    if (original === undefined) {
      rows.push(row);
      for (const key of keys) rowsByKey.set(key, row);
    } else original.duplicates.push(shown);
    if (!rowsByFinding.has(findingKey(report))) rowsByFinding.set(findingKey(report), row);
  }
  return (foldsSimilar ? foldSimilarRows(rows) : rows).map((row) => {
    const userTopicsFirst = [row.report, ...row.duplicates].toSorted((a, b) => Number(isInternal(a)) - Number(isInternal(b)));
    const [report = row.report, ...duplicates] = userTopicsFirst;
    return {
      report,
      also: [duplicatesText(report, duplicates, row.isFolded ? 'similar' : 'also'), consequencesText(row.consequences)]
        .filter(Boolean)
        .join('  '),
    };
  });
}

/** Kafka's checks can have a finding for each topic or user. Those that begin alike state the same problem. Critical ones are not folded. */
function foldSimilarRows(rows: readonly Row[]): readonly Row[] {
  const groups = groupBy(rows, ({ report: { id, status, target, message }, consequences }, i) => {
    if (!id.startsWith('kafka.') || status === 'crit' || consequences.length > 0) return i;
    const opening = withoutWord(message, target).replaceAll(/\d+/g, '').split(' ', 3);
    const reason = /: (\D{0,20})[^:]*$/.exec(message)?.[1];
    return JSON.stringify([id, status, opening, reason]);
  });
  const folded = new Map<Row, readonly Row[]>();
  for (const [first, ...others] of groups.values()) {
    if (others.length + 1 < MIN_FOLDED) continue;
    const duplicates = [...first.duplicates, ...others.flatMap((row) => [row.report, ...row.duplicates])];
    folded.set(first, [{ ...first, duplicates, isFolded: true }]);
    for (const row of others) folded.set(row, []);
  }
  return rows.flatMap((row) => folded.get(row) ?? [row]);
}

/** Whether the target is an internal topic of Kafka or fams-ops. Only a few targets are listed, so user topics go first. */
const isInternal = ({ id, target }: CheckReport): boolean => id.startsWith('kafka.') && isInternalTopicName(target);

/**
 * Findings are duplicates if one check gives the same message for two targets, or two checks give one target the same `unknown`.
 * Only the first remedy is shown, and that of an application does not help a broker, so the tiers stay apart.
 */
function duplicateKeysOf({ status, id, target, message, causedBy, fix, tier }: CheckReport): readonly string[] {
  const sameTarget = status === 'unknown' ? [JSON.stringify(['target', target, message])] : [];
  if (id === SSH_CHECK) return sameTarget;
  if (causedBy !== undefined && status === 'crit') return [JSON.stringify(['consequence', id, fix])];
  return [JSON.stringify(['check', status, id, message, tier]), ...sameTarget];
}

function consequencesText(consequences: readonly CheckReport[]): string {
  const countOf = (status: CheckStatus): number => consequences.filter((report) => report.status === status).length;
  const parts = [
    ...(countOf('warn') > 0 ? [pluralize(countOf('warn'), 'warning')] : []),
    ...(countOf('unknown') > 0 ? [`${countOf('unknown')} unknown`] : []),
  ];
  const checks = [...groupBy(consequences, ({ id }) => id)].toSorted(([, a], [, b]) => b.length - a.length).map(([id]) => id);
  return parts.length === 0 ? '' : `+ causes ${parts.join(' and ')}: ${formatList(checks, MAX_LISTED)}`;
}

function duplicatesText(report: CheckReport, duplicates: readonly CheckReport[], label: string): string {
  if (duplicates.length === 0) return '';
  const names = [...new Set(duplicates.map((duplicate) => (duplicate.id === report.id ? duplicate.target : duplicate.id)))];
  const rest = names.length - MAX_LISTED;
  return `+ ${label}: ${names.slice(0, MAX_LISTED).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}
