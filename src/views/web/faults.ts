// Groups findings that share a remedy, so that the dashboard shows each problem and its fix once.
import type { CheckReport, Remedy } from '../../model/check.js';
import { findingKey } from '../../model/checks/check.js';
import { mergeFindings, type MergedFinding } from '../merge-findings.js';

export interface FindingGroup {
  /** The cause first. */
  readonly findings: readonly [MergedFinding, ...MergedFinding[]];
  readonly remedy: Remedy;
}

/** Groups findings that share a remedy or a cause. @param reports causes first */
export function groupFindingsByRemedy(reports: readonly CheckReport[]): readonly FindingGroup[] {
  const fixes = new Map(reports.toReversed().map((report) => [findingKey(report), report.fix]));
  const groups = new Map<string, [MergedFinding, ...MergedFinding[]]>();
  for (const finding of mergeFindings(reports)) {
    const { report } = finding;
    const key = report.fix || (fixes.get(findingKey(report.causedBy ?? report)) ?? '');
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [finding]);
    else group.push(finding);
  }
  return [...groups.values()].map((findings) => ({ findings, remedy: findings[0].report }));
}
