// Formats a plan. Large plans are summarized by action kind, but risky actions are always listed in full.
import type { DeployResult } from '../flows/provision/result.js';
import type { ActionKind, ActionReport } from '../model/plan/action.js';
import { describeConfigValue } from '../model/queries/config-units.js';
import { indentContinuationLines } from './terminal/sanitize.js';
import type { TextStyle } from './terminal/style.js';
import { formatTable } from './terminal/table.js';
import { colorize as painted } from './terminal/terminal.js';
import { formatConsequences, formatRunNotes, formatSupersededInventory } from './notes.js';
import { FEATURE_ACTION_LABELS } from '../registry/views.js';
import { formatList, pluralize } from '../util/text.js';

/** A plan with more actions than this would not fit on a screen, so it is summarized. */
const MAX_LISTED = 15;

/** The kinds that stop, remove or move something have no label, because they are always listed in full. */
const SUMMARY_LABELS: Readonly<Partial<Record<ActionKind, string>>> = {
  ...FEATURE_ACTION_LABELS,
  dir: 'directories to create',
  bundle: 'software bundles to install',
  file: 'files to write',
  identity: 'identity files to write',
  secret: 'secrets to write',
  certificate: 'certificates to issue',
  format: 'data directories to format',
  'disk-reserve': 'disk reserves to set',
  'service-start': 'services to start',
  'service-boot': 'services to enable at boot',
  'service-supervisor': 'supervisors to update',
  'topic-create': 'topics to create',
};

type ShownPlan = Pick<DeployResult, 'changes' | 'actions' | 'notes' | 'warnings' | 'unreachable' | 'pendingRemovals'>;

export function formatDeployPlan(
  { changes, actions, notes, warnings = [], unreachable, pendingRemovals }: ShownPlan,
  showAll: boolean,
): string {
  const canSummarize = ({ kind, risks }: ActionReport): boolean => SUMMARY_LABELS[kind] !== undefined && risks.length === 0;
  const summarized = showAll || actions.length <= MAX_LISTED ? [] : actions.filter(canSummarize);
  const shown = actions.filter((action) => !summarized.includes(action));
  const hosts = (subset: readonly ActionReport[]): readonly string[] => [...new Set(subset.map(({ host }) => host))];
  const blocks = hosts(shown).map((host) =>
    [bold(host), ...shown.filter((action) => action.host === host).flatMap(actionLines)].join('\n'),
  );
  const unchanged =
    pendingRemovals === undefined
      ? 'No changes needed.'
      : `No changes planned, but the inventory no longer declares access that ${formatList(pendingRemovals, 5)} can still use.`;
  const count = changes === 0 ? unchanged : `${pluralize(changes, 'change')} on ${pluralize(hosts(actions).length, 'host')}.`;
  return [
    ...formatSupersededInventory(warnings),
    ...(summarized.length === 0 ? [] : [summary(summarized)]),
    ...blocks,
    ...formatRunNotes(notes.filter((note) => !warnings.some(({ kind, text }) => kind !== 'other' && text === note))),
    ...formatConsequences(warnings),
    ...unreachable.map((host) => `${host} is unreachable, so its changes could not be planned.`),
    summarized.length === 0 ? count : `${count} Use --all to list every change with its diff.`,
  ].join('\n\n');
}

function summary(actions: readonly ActionReport[]): string {
  const kinds = [...new Set(actions.map(({ kind }) => kind))];
  return formatTable(
    kinds.map((kind) => {
      const same = actions.filter((action) => action.kind === kind);
      const hosts = [...new Set(same.map(({ host }) => host))];
      const where = hosts.length > 3 ? `on ${hosts.length} hosts` : `on ${hosts.join(', ')}`;
      return [String(same.length).padStart(4), SUMMARY_LABELS[kind] ?? kind, where];
    }),
  );
}

function actionLines(action: ActionReport): readonly string[] {
  const outcome = action.outcome === undefined || action.outcome === 'changed' ? '' : `  (${action.outcome})`;
  return [
    `  ${indentContinuationLines(action.summary, '    ')}${outcome}`,
    ...action.risks.map((risk) => paint('yellow', `    risk ${risk.name}: ${indentContinuationLines(risk.detail, '      ')}`)),
    ...(action.diff === undefined ? [] : action.diff.split('\n').map(diffLine)),
  ];
}

function diffLine(line: string): string {
  const colour = line.startsWith('+') ? 'green' : line.startsWith('-') ? 'red' : undefined;
  return `    ${colour === undefined ? line : paint(colour, withUnit(line))}`;
}

/** Turns `+log.retention.hours=720` into `+log.retention.hours=720 (30 d)`. */
function withUnit(line: string): string {
  const [, key, value] = /^[-+]([\w.]+)=(-?\d+)$/.exec(line) ?? [];
  return key === undefined || value === undefined ? line : `${line.slice(0, -value.length)}${describeConfigValue(key, value)}`;
}

const paint = (style: TextStyle, text: string): string => painted('stdout', style, text);
const bold = (text: string): string => paint('bold', text);
