// Collapses repeated findings into one line for text output. JSON output keeps every finding.
import { abbreviateRootCause } from '../model/checks/check.js';
import type { CheckReport, CheckStatus } from '../model/check.js';
import { pluralize } from '../util/text.js';

export interface MergedFinding {
  readonly report: CheckReport;
  /** Short summary of the findings merged into this one; empty if there are none. */
  readonly also: string;
}

interface Row {
  readonly report: CheckReport;
  readonly duplicates: CheckReport[];
  readonly consequences: CheckReport[];
}

/** If the SSH check of a host fails, the host's other non-critical findings are treated as consequences of that failure. */
const SSH_CHECK = 'host.ssh';
/** Number of duplicates listed by name; the rest are counted. */
const MAX_LISTED = 3;

export function mergeFindings(reports: readonly CheckReport[]): readonly MergedFinding[] {
  const rows: Row[] = [];
  const unreachable = new Map<string, Row>();
  const rowsByKey = new Map<string, Row>();
  for (const report of reports) {
    const cause = report.status === 'crit' ? undefined : unreachable.get(hostOf(report));
    const duplicate = duplicateKeysOf(report).find((key) => rowsByKey.has(key));
    if (cause !== undefined) cause.consequences.push(report);
    else if (duplicate !== undefined) rowsByKey.get(duplicate)?.duplicates.push(report);
    else {
      const row: Row = { report, duplicates: [], consequences: [] };
      rows.push(row);
      if (report.id === SSH_CHECK) unreachable.set(report.target, row);
      else for (const key of duplicateKeysOf(report)) rowsByKey.set(key, row);
    }
  }
  return rows.map((row) => {
    const userTopicsFirst = [row.report, ...row.duplicates].toSorted((a, b) => Number(isInternal(a)) - Number(isInternal(b)));
    const [report = row.report, ...duplicates] = userTopicsFirst;
    return {
      report: unreachable.size === 0 ? report : { ...report, message: abbreviateRootCause(report.message, SSH_CHECK) },
      also: consequencesText(row.consequences) + duplicatesText(report, duplicates),
    };
  });
}

/** Whether the target is an internal topic of Kafka or fams-ops. Only a few targets are listed, so user topics go first. */
const isInternal = ({ id, target }: CheckReport): boolean => id.startsWith('kafka.') && /^(?:__|fams-ops-)/.test(target);

const hostOf = ({ target }: CheckReport): string => target.replace(/\/.*/s, '');

/** Findings are duplicates if one check gives the same message for two targets, or two checks give one target the same `unknown`. */
const duplicateKeysOf = ({ status, id, target, message }: CheckReport): readonly string[] => [
  JSON.stringify(['check', status, id, message]),
  ...(status === 'unknown' ? [JSON.stringify(['target', target, message])] : []),
];

function consequencesText(consequences: readonly CheckReport[]): string {
  const countOf = (status: CheckStatus): number => consequences.filter((report) => report.status === status).length;
  const parts = [
    ...(countOf('warn') > 0 ? [pluralize(countOf('warn'), 'warning')] : []),
    ...(countOf('unknown') > 0 ? [`${countOf('unknown')} unknown`] : []),
  ];
  return parts.length === 0 ? '' : `+ ${parts.join(' and ')} on this host`;
}

function duplicatesText(report: CheckReport, duplicates: readonly CheckReport[]): string {
  if (duplicates.length === 0) return '';
  const names = [...new Set(duplicates.map((duplicate) => (duplicate.id === report.id ? duplicate.target : duplicate.id)))];
  const rest = names.length - MAX_LISTED;
  return `+ also: ${names.slice(0, MAX_LISTED).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}
