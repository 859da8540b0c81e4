// Selects the findings that determine the exit code of a command that changes the cluster. Other findings are only displayed.
import { remedy, ops, conditional } from '../model/checks/remedy.js';
import { componentRuntimes } from '../registry/live.js';
import { componentTierFilter } from '../plan/component-filter.js';
import { formatList } from '../util/text.js';
import { componentSpecs } from '../registry/specs.js';
import type { CheckReport, HealthVerdict, Remedy, RemedyCommand } from '../model/check.js';
import type { DeploymentTier } from '../model/component.js';
import type { FactsByHost, ServiceFacts } from '../model/facts.js';
import { healthVerdictOf } from './verdict.js';

const COMPONENT_OF_CHECK = new Map(
  Object.values(componentRuntimes).flatMap(({ name, checks }) => checks.map(({ id }) => [id, name] as const)),
);

const APPLICATION_CHECKS = new Set(
  Object.values(componentRuntimes).flatMap(({ checks }) => checks.flatMap(({ id, subject }) => (subject === 'applications' ? [id] : []))),
);

const isStreaming = componentTierFilter(componentSpecs, 'streaming');

/** The tier of the check's component. For a host check, that of the component in a `host/component` target, otherwise Kafka's. */
export function tierOf(checkId: string, target: string): DeploymentTier {
  const component = COMPONENT_OF_CHECK.get(checkId) ?? target.split('/')[1];
  return isStreaming(component ?? '') ? 'streaming' : 'storage';
}

const isStreamingReport = ({ tier }: CheckReport): boolean => tier === 'streaming';

export const streamingCheckReports = ({ checks }: Pick<HealthVerdict, 'checks'>): readonly CheckReport[] =>
  checks.filter(isStreamingReport);

export const verdictWithoutStreaming = ({ checks }: Pick<HealthVerdict, 'checks'>): HealthVerdict =>
  healthVerdictOf(checks.filter((report) => !isStreamingReport(report)));

/** Keeps the findings that set the exit code. Drops those about client applications and, for a Kafka-only change, about Spark and jobs. */
export const verdictForTier = (tier: DeploymentTier, { checks }: Pick<HealthVerdict, 'checks'>): HealthVerdict =>
  healthVerdictOf(checks.filter((report) => !APPLICATION_CHECKS.has(report.id) && (tier === 'streaming' || !isStreamingReport(report))));

export const problemsInVerdict = ({ checks }: Pick<HealthVerdict, 'checks'>): readonly CheckReport[] =>
  checks.filter(({ status }) => status !== 'ok' && status !== 'skip');

/** Summarizes the problems of Spark and the streaming jobs in one line, with cause and remedy. Returns null if there are none. */
export function summarizeStreamingProblems(reports: readonly CheckReport[], facts: FactsByHost): Remedy | null {
  const problems = problemsInVerdict({ checks: reports });
  const [worst] = problems;
  if (worst === undefined) return null;
  const failed = streamingServices(facts, ({ state, isRetrying }) => state === 'failed' || isRetrying === true).map(
    ({ name, failure }) => `${name} keeps crashing (${failure?.split('\n')[0] ?? 'see its log'})`,
  );
  if (failed.length > 0) return remedy`${formatList(failed, 2)}. Fix the cause, then run ${conditional(ops.launch)}.`;
  const stopped = streamingServices(facts, ({ state, isFinished }) => state === 'stopped' && isFinished !== true).map(({ name }) => name);
  if (stopped.length > 0) return remedy`Not running: ${formatList(stopped, 3)}. To start them, run ${ops.launch}.`;
  const more = problems.length === 1 ? '' : `, and ${problems.length - 1} more`;
  const needsRestore = problems.find(({ commands }) => commands.some(isRestore));
  if (needsRestore !== undefined) return remedy`${needsRestore.target}: ${needsRestore.message}${more}. ${needsRestore}`;
  const launchFixes = problems.some(({ commands }) => commands.some((command) => isLaunch(command) && !command.conditional));
  return remedy`${worst.target}: ${worst.message}${more}. ${launchFixes ? remedy`To fix this, run ${ops.launch}.` : worst}`;
}

export const isLaunch = ({ argv }: RemedyCommand): boolean => argv.join(' ') === 'fams-ops launch';

const streamingServices = (facts: FactsByHost, matches: (service: ServiceFacts) => boolean) =>
  [...facts].flatMap(([host, { services }]) =>
    Object.entries(services).flatMap(([name, service]) =>
      isStreaming(name) && matches(service) ? [{ name: `${name} on ${host}`, failure: service.failure }] : [],
    ),
  );
const isRestore = ({ argv }: RemedyCommand): boolean => argv.join(' ') === 'fams-ops restore DIR';
