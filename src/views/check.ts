import { firstSafeStep, remedy, reads } from '../model/checks/remedy.js';
import type { CheckCommandResult, CheckExplanations } from '../flows/check.js';
import type { CheckReport } from '../model/check.js';
import { withInventoryFlag, stdoutWidth, verdictText } from './verdict.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';

/** @param inventory path to pass with -i in the next command; null for the default */
export function formatPreflightResult(
  { status, checks, sentence }: CheckCommandResult,
  showAll: boolean,
  inventory: string | null = null,
): string {
  const worst = checks.find((report) => report.status !== 'ok' && report.status !== 'skip');
  const shown = checks.map((report) => (report === worst ? withExplainHint(report) : report));
  const text = verdictText({ status, checks: shown }, sentence, showAll, { inventory });
  return status === 'ok' ? `${text}\nNext: ${withInventoryFlag('fams-ops provision', inventory)}` : text;
}

/** Adds `check --explain` to the remedy. Otherwise the suggested next command is `verify --explain`, which omits preflight checks. */
function withExplainHint(report: CheckReport): CheckReport {
  if (firstSafeStep(report) !== undefined) return report;
  const { fix, commands } = remedy`${report} For details, run ${reads('fams-ops check --explain', report.id)}.`;
  return { ...report, fix: fix.trim(), commands };
}

/** Wrap width limit, even on wider terminals, for readability. */
const MAX_COLUMNS = 100;

export function formatPreflightExplanations(checks: CheckExplanations['checks'], columns = stdoutWidth() || MAX_COLUMNS): string {
  return checks
    .map(({ id, title, explain }) => [`${id}: ${title}`, wrapWithHangingIndent('  ', explain, Math.min(columns, MAX_COLUMNS))].join('\n'))
    .join('\n\n');
}
