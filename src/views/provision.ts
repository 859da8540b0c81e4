// Output of `provision`: either the plan, or the result (health, endpoints, topics, skipped work and the suggested next command).
import { labelledBootstrapAddresses } from '../kafka/index.js';
import type { DeployResult } from '../flows/provision/result.js';
import { pluralize } from '../util/text.js';
import type { HealthVerdict } from '../model/check.js';
import type { ActionKind } from '../model/plan/action.js';
import { LAUNCH_COMMAND } from '../run/reconcile/next-command.js';
import { formatTable } from './terminal/table.js';
import { verdictForTier, verdictWithoutStreaming } from '../verify/tier.js';
import { changeCountText, formatChangesApplied } from './actions.js';
import { webUiLines } from './web-uis.js';
import { formatRunNotes, formatSupersededInventory } from './notes.js';
import { summarizeSimilarNotes } from '../model/plan/similar-notes.js';
import { formatDeployPlan } from './plan.js';
import { formatPostChangeVerdict } from './run-verdict.js';
import { withInventoryFlag } from './verdict.js';
import { verdictForApplications } from '../verify/application-findings.js';

export interface ProvisionOutputOptions {
  /** List every action instead of summarizing by kind. */
  readonly showAll: boolean;
  /** Inventory path to pass with -i in the next command; null for the default. */
  readonly inventory: string | null;
  /** For a run that checks only a part of the cluster: the summary if that part is healthy. */
  readonly healthy?: string;
}

/** Limits the topic list, so that the final lines stay on the screen. */
const MAX_TOPICS = 10;

export const DEFAULT_PROVISION_OUTPUT: ProvisionOutputOptions = { showAll: false, inventory: null };

export function formatProvisionResult(full: DeployResult, { showAll, inventory, healthy }: ProvisionOutputOptions): string {
  const result = showAll ? full : { ...full, notes: summarizeSimilarNotes(full.notes, 'Use --all to list each.') };
  const { changes, verify, next } = result;
  if (verify === null && changes === 0) return formatDeployPlan(result, showAll);
  if (verify === null) return `${formatDeployPlan(result, showAll)}\nNext: ${withInventoryFlag(next, inventory)}`;
  if (healthy !== undefined) {
    const verdict = formatPostChangeVerdict(verify, verify, { inventory, healthy });
    return [...formatRunNotes(result.notes), formatChangesApplied(changes), verdict, ...skippedLines(result)].join('\n');
  }
  const hasNextStep = isAvailable(verdictForExitCode(result, verify)) && isSetupUnfinished(result);
  const text = deploySummaryText(result, inventory, hasNextStep);
  return hasNextStep ? `${text}\n\nNext: ${withInventoryFlag(next, inventory)}` : text;
}

/** True if the streaming tier is still to be launched, or if this run has installed and started a tier that is yet to be used. */
function isSetupUnfinished({ next, actions }: DeployResult): boolean {
  const hasDone = (wanted: ActionKind): boolean => actions.some(({ kind, outcome }) => kind === wanted && outcome === 'changed');
  return next === LAUNCH_COMMAND || (hasDone('bundle') && hasDone('service-start'));
}

/** If the cluster is unavailable, the suggested next command comes from the failed checks instead of from `provision`. */
const isAvailable = ({ status }: HealthVerdict): boolean => status === 'ok' || status === 'warn';

/** Returns the findings that decided the exit code. Findings about Spark and the jobs are excluded if `aside` summarizes them. */
export const verdictForExitCode = (
  { aside, applications }: Pick<DeployResult, 'aside' | 'applications'>,
  verify: HealthVerdict,
): HealthVerdict => verdictForApplications(applications, verdictForTier(aside === null ? 'streaming' : 'storage', verify));

function finalVerdictText(
  result: Pick<DeployResult, 'aside' | 'clients' | 'applications'>,
  verify: NonNullable<DeployResult['verify']>,
  inventory: string | null,
  hasNextStep: boolean,
): string {
  const deciding = verdictForExitCode(result, verify);
  const options = { inventory, next: !hasNextStep || !isAvailable(deciding) };
  if (result.applications !== undefined) {
    const sentences = result.applications.map(({ name, host }) => `Application ${name} is ${host === null ? 'not installed' : 'healthy'}.`);
    const healthy = [...new Set(sentences)].join(' ');
    return formatPostChangeVerdict(verify, deciding, { ...options, healthy, ignored: 'the rest of the cluster' });
  }
  if (result.aside === null) return formatPostChangeVerdict(verify, deciding, options);
  // Print the one-line summary in `result.aside` instead of the individual findings about Spark and the streaming jobs.
  return `${formatPostChangeVerdict(verdictWithoutStreaming(verify), deciding, { ...options, healthy: 'Kafka is healthy.' })}\n${result.aside}`;
}

/** @param hasNextStep the caller suggests what to do next, so a warning's remedy is not suggested as well */
export function deploySummaryText(result: Omit<DeployResult, 'next'>, inventory: string | null, hasNextStep = true): string {
  const { changes, notes, warnings = [], verify } = result;
  return [
    // A run that changes something has printed this before its first action.
    ...(changes === 0 ? formatSupersededInventory(warnings) : []),
    ...formatRunNotes(notes),
    formatChangesApplied(changes),
    ...(verify === null ? [] : [finalVerdictText(result, verify, inventory, hasNextStep)]),
    '',
    ...clusterSummaryLines(result),
    ...skippedLines(result),
  ].join('\n');
}

function clusterSummaryLines({ clients, consoles }: Pick<DeployResult, 'clients' | 'consoles'>): readonly string[] {
  if (clients === null) return [];
  const topics = clients.topics
    .slice(0, MAX_TOPICS)
    .map((topic) => `${topic.name} (${pluralize(topic.partitions, 'partition')}, replication factor ${topic.replicationFactor})`);
  const more = clients.topics.length - topics.length;
  const rows = [
    ...labelledBootstrapAddresses(clients).map(([title, addresses]) => [`  ${title}`, addresses]),
    ...[...topics, ...(more > 0 ? [`and ${more} more`] : [])].map((topic, i) => [i === 0 ? '  Topics' : '', topic]),
  ];
  return ['Cluster summary:', formatTable(rows), ...webUiLines(consoles)];
}

/** Lists unreachable hosts and changes skipped by --limit, which the user might assume were applied. */
function skippedLines({ unreachable, actions }: Pick<DeployResult, 'unreachable' | 'actions'>): readonly string[] {
  const skipped = actions.filter(({ outcome }) => outcome === 'skipped');
  const hosts = [...new Set(skipped.map(({ host }) => host))];
  const lines = [
    ...unreachable.map((host) => `  ${host}: unreachable`),
    ...hosts.map((host) => `  ${host}: ${changeCountText(skipped.filter((action) => action.host === host).length)} excluded by --limit`),
  ];
  return lines.length === 0 ? [] : ['', 'Skipped:', ...lines];
}
