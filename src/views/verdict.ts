// Formats a verdict: the problems with their remedies, a summary sentence, and the next command.
import { quoteShellArg } from '../errors/shell-quote.js';
import type { VerifyResult } from '../flows/verify.js';
import { CHECK_NOT_SELECTED_MESSAGE, firstSafeStep } from '../model/checks/check.js';
import { remedyText, withInventory } from '../model/checks/remedy-text.js';
import type { CheckReport, CheckStatus, HealthVerdict } from '../model/check.js';
import { mergeFindings, type MergedFinding } from './merge-findings.js';
import { indentContinuationLines } from './terminal/sanitize.js';
import type { TextStyle } from './terminal/style.js';
import { formatTable, displayWidth } from './terminal/table.js';
import { terminalWidthOf, colorize as painted } from './terminal/terminal.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { pluralize } from '../util/text.js';
import { groupBy } from '../util/collections.js';

export const STATUS_COLOURS: Readonly<Record<CheckStatus, TextStyle>> = {
  crit: 'red',
  unknown: 'magenta',
  warn: 'yellow',
  skip: 'gray',
  ok: 'green',
};

/** Maximum number of remedies to print. Further findings are usually consequences of the worst ones. */
const MAX_REMEDIES = 6;

interface VerdictOptions {
  /** Terminal width; 0 disables wrapping, for logs and grep. */
  readonly columns?: number;
  /** Inventory path to pass with -i in the next command; null for the default. */
  readonly inventory?: string | null;
  /** False if the caller prints the next command. */
  readonly next?: boolean;
  /** Print one line for many findings that differ only in their details. */
  readonly foldsSimilar?: boolean;
}

/** @param showAll also show passing checks, and do not merge duplicates */
export function verdictText(verdict: HealthVerdict, sentence: string, showAll: boolean, options: VerdictOptions = {}): string {
  const { columns = stdoutWidth(), inventory = null, next: suggestNext = true } = options;
  const problems = verdict.checks.filter(({ status }) => status !== 'ok' && status !== 'skip');
  const advice = verdict.checks.filter(({ status, fix }) => status === 'ok' && fix !== '');
  const shown = byRemedy(
    showAll
      ? selected(verdict.checks).map((report) => ({ report, also: '' }))
      : mergeFindings([...problems, ...advice], options.foldsSimilar),
  );
  const next = suggestNext ? nextCommand(problems, inventory) : null;
  return [
    ...findings(shown, columns, inventory),
    wrapWithHangingIndent('', `${paint(verdict.status, sentence)} ${countsText(selected(verdict.checks))}`, columns),
    ...(next === null ? [] : [`Next: ${next}`]),
  ].join('\n');
}

/** The output of `verify`: the impact, then the findings. A healthy cluster needs only the verdict. */
export function verifyText(cluster: string, result: VerifyResult, showAll: boolean, options: VerdictOptions = {}): string {
  const { status, impact, sentence } = result;
  const text = verdictText(result, sentence, showAll, options);
  if (status === 'ok') return text;
  const headline = paint(impact.isUrgent ? 'crit' : status, `${cluster}: ${impact.headline}`);
  return `${wrapWithHangingIndent('', headline, options.columns ?? stdoutWidth())}\n${text}`;
}

function byRemedy(shown: readonly MergedFinding[]): readonly (readonly MergedFinding[])[] {
  return [...groupBy(shown, ({ report }, i) => report.fix || String(i)).values()];
}

/** Prints each remedy once, below the findings that it fixes. */
function findings(groups: readonly (readonly MergedFinding[])[], columns: number, inventory: string | null): readonly string[] {
  const lines = rows(groups.flat(), columns);
  const remedies = groups.filter(([first]) => first?.report.fix !== '');
  const more = remedies.length - MAX_REMEDIES;
  const explained = new Set(remedies.slice(0, MAX_REMEDIES));
  let from = 0;
  const text = groups.flatMap((group) => {
    const groupLines = lines.slice(from, (from += group.length));
    const fix = explained.has(group) && group[0] !== undefined ? remedyText(group[0].report, inventory) : '';
    const head = group.length === 1 ? 'do: ' : `do (for all ${group.length}): `;
    return [...groupLines, ...(fix ? [wrapWithHangingIndent(`${MARGIN}${head}`, fix, columns)] : [])];
  });
  return [...text, ...(more > 0 ? [`(Fix these first. Use --json to see ${more} more suggested fixes.)`] : [])];
}

/** Formats each finding. The message goes on the same line if it fits, otherwise below. */
function rows(shown: readonly MergedFinding[], columns: number): readonly string[] {
  const heads = shown.map(({ report }) => [paint(report.status, statusLabel(report)), report.id, report.target]);
  // A dummy last column makes the table pad all other columns.
  const lines = heads.length === 0 ? [] : formatTable(heads.map((head) => [...head, '|'])).split('\n');
  return shown.map(({ report: { message }, also }, i) => {
    const head = (lines[i] ?? '').slice(0, -1);
    if (columns === 0) return head + indentContinuationLines([message, also].filter(Boolean).join('  '), MARGIN);
    const below = also === '' ? [] : [wrapWithHangingIndent(MARGIN, also, columns)];
    const beside = !message.includes('\n') && displayWidth(head) + displayWidth(message) <= columns;
    return [...(beside ? [head + message] : [head.trimEnd(), wrapWithHangingIndent(MARGIN, message, columns)]), ...below].join('\n');
  });
}

/** Labels a passing check that comes with advice as `note`, because `ok` next to a remedy would be confusing. */
const statusLabel = ({ status, fix }: CheckReport): string => (status === 'ok' && fix !== '' ? 'note' : status);

const MARGIN = ' '.repeat(9);

/** Drops the checks that --only excludes, so that they are not listed as skipped. */
const selected = (checks: readonly CheckReport[]): readonly CheckReport[] =>
  checks.filter(({ message }) => message !== CHECK_NOT_SELECTED_MESSAGE);

function countsText(checks: readonly CheckReport[]): string {
  const ok = checks.filter(({ status }) => status === 'ok').length;
  const skipped = checks.filter(({ status }) => status === 'skip').length;
  const left = skipped === 0 ? '' : `; ${pluralize(skipped, 'check')} skipped`;
  return `${ok} of ${checks.length - skipped} findings are ok${left}.`;
}

/** Suggests the first safe step of the worst finding's remedy, or `verify --explain` if there is none. */
function nextCommand([worst]: readonly CheckReport[], inventory: string | null): string | null {
  if (worst === undefined) return null;
  const { argv, host } = firstSafeStep(worst) ?? { argv: ['fams-ops', 'verify', '--explain', worst.id], host: null };
  return withInventory(host === null ? argv : ['fams-ops', 'exec', '--limit', host, '--', ...argv], inventory);
}

export const withInventoryFlag = (command: string, inventory: string | null): string =>
  inventory === null ? command : `${command} -i ${quoteShellArg(inventory)}`;

/** Width of stdout; 0 if it is not a terminal. */
export const stdoutWidth = (): number => terminalWidthOf('stdout');

const paint = (status: CheckStatus, text: string): string => painted('stdout', STATUS_COLOURS[status], text);
