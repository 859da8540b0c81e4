// Selects the findings that determine the exit code of a command that changes the cluster. Other findings are only displayed.
import { componentRuntimes } from '../components/live.js';
import { formatList } from '../errors/format.js';
import { componentSpecs } from '../components/specs.js';
import type { CheckReport, HealthVerdict } from '../model/check.js';
import type { DeploymentTier } from '../model/component.js';
import type { FactsByHost, ServiceFacts } from '../model/facts.js';
import { healthVerdictOf } from './verdict.js';

const STREAMING_COMPONENTS: readonly string[] = componentSpecs.filter(({ tier }) => tier === 'streaming').map(({ name }) => name);
const STREAMING_CHECKS = new Set(
  Object.values(componentRuntimes)
    .filter(({ name }) => STREAMING_COMPONENTS.includes(name))
    .flatMap(({ checks }) => checks.map(({ id }) => id)),
);

const APPLICATION_CHECKS = new Set(
  Object.values(componentRuntimes).flatMap(({ checks }) => checks.flatMap(({ id, subject }) => (subject === 'applications' ? [id] : []))),
);

/** Whether a finding concerns Spark or the streaming jobs, including host findings whose remedy is `fams-ops launch`. */
const isStreamingReport = ({ id, target, fix }: CheckReport): boolean =>
  STREAMING_CHECKS.has(id) ||
  STREAMING_COMPONENTS.some((component) => target.endsWith(`/${component}`)) ||
  fix.startsWith('Run "fams-ops launch"');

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
export function summarizeStreamingProblems(reports: readonly CheckReport[], facts: FactsByHost): string | null {
  const problems = problemsInVerdict({ checks: reports });
  const [worst] = problems;
  if (worst === undefined) return null;
  const failed = streamingServices(facts, ({ state, isRetrying }) => state === 'failed' || isRetrying === true).map(
    ({ name, failure }) => `${name} keeps crashing (${failure?.split('\n')[0] ?? 'see its log'})`,
  );
  if (failed.length > 0) return `Streaming tier: ${formatList(failed, 2)}. Fix the cause, then run "fams-ops launch".`;
  const stopped = streamingServices(facts, ({ state }) => state === 'stopped').map(({ name }) => name);
  if (stopped.length > 0) return `Streaming tier: not running: ${formatList(stopped, 3)}. To start them, run "fams-ops launch".`;
  const more = problems.length === 1 ? '' : `, and ${problems.length - 1} more`;
  const launchFixes = problems.some(({ fix }) => fix.includes('"fams-ops launch"'));
  return `Streaming tier: ${worst.target}: ${worst.message}${more}. ${launchFixes ? 'To fix this, run "fams-ops launch".' : worst.fix}`;
}

const streamingServices = (facts: FactsByHost, matches: (service: ServiceFacts) => boolean) =>
  [...facts].flatMap(([host, { services }]) =>
    componentSpecs.flatMap(({ name, tier }) => {
      const service = services[name];
      return tier === 'streaming' && service !== undefined && matches(service)
        ? [{ name: `${name} on ${host}`, failure: service.failure }]
        : [];
    }),
  );
