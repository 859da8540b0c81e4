// Nagios plugin output: a status line with performance data, then one line per finding. Exit codes are 0 to 3.
import { escapeInvisibleChars } from '../util/text.js';
import { consumerGroupsSource, metadata, zookeeperStatus } from '../kafka/live.js';
import { instancesOf, majorityOf, quorumComponent, quorumMembersOf } from '../model/queries/instances.js';
import { lagOf, withoutConsoleGroups } from '../model/queries/consumer-lag.js';
import { isPartitionOffline, isUnderReplicated, activeTopics } from '../model/queries/topics.js';
import type { AppError } from '../errors/app-error.js';
import type { VerifyOutcome } from '../flows/verify.js';
import type { CheckStatus } from '../model/check.js';
import { sumOf } from '../util/collections.js';

export interface NagiosOutput {
  readonly text: string;
  readonly exitCode: 0 | 1 | 2 | 3;
}

const STATE_NAMES = ['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'] as const;
const CODES = { ok: 0, warn: 1, crit: 2, unknown: 3 } as const;
/** Exit code when no host is reachable. The Nagios plugin guidelines require CRITICAL for this, not UNKNOWN. */
const EXIT_UNREACHABLE = 4;
/** Nagios keeps only 8 KB of output. The worst findings come first. */
const MAX_FINDINGS = 25;
const MAX_LINE = 250;

export function toNagiosOutput(outcome: VerifyOutcome): NagiosOutput {
  const { result, exitCode } = outcome;
  const code = exitCode === EXIT_UNREACHABLE ? CODES.crit : CODES[result.status];
  const summary = result.status === 'ok' ? result.sentence : result.impact.headline;
  const sentence = exitCode === EXIT_UNREACHABLE ? 'All hosts are unreachable.' : summary;
  const problems = result.checks.filter(({ status }) => status !== 'ok' && status !== 'skip');
  const lines = problems.slice(0, MAX_FINDINGS).map(({ status, id, target, message }) => sanitize(`${status} ${id} ${target}: ${message}`));
  const more = problems.length > lines.length ? [`and ${problems.length - lines.length} more`] : [];
  return toOutput(code, sentence, [...lines, ...more], perfValues(outcome).join(' '));
}

export function errorToNagiosOutput({ exitCode, message, todo, problems, causes }: AppError): NagiosOutput {
  const lines = [
    ...problems.map(({ file, line, column, path, message: problem }) => `${file}:${line}:${column} ${path} ${problem}`),
    ...causes.map((cause) => cause.message),
    ...todo,
  ];
  return toOutput(exitCode === EXIT_UNREACHABLE ? CODES.crit : CODES.unknown, message, lines.map(sanitize), '');
}

function toOutput(exitCode: NagiosOutput['exitCode'], sentence: string, lines: readonly string[], perfdata: string): NagiosOutput {
  const first = `FAMS-OPS ${STATE_NAMES[exitCode]}: ${sanitize(sentence)}${perfdata === '' ? '' : ` | ${perfdata}`}`;
  return { text: [first, ...lines].join('\n'), exitCode };
}

/** Removes `|`, which starts the performance data, and line breaks, which start the next finding. */
function sanitize(text: string): string {
  const line = text.replaceAll('|', '/').replace(/\s+/g, ' ').trim();
  return line.length > MAX_LINE ? `${line.slice(0, MAX_LINE - 3)}...` : line;
}

interface PerfValue {
  readonly label: string;
  readonly value: number;
  readonly unit?: string;
  /** Nagios threshold ranges: `3:` alerts below 3, `0` alerts above 0. */
  readonly warn?: string;
  readonly crit?: string;
  readonly max?: number;
}

/** `'label'=value[UOM];warn;crit;min;max` */
const perfdata = ({ label, value, unit = '', warn = '', crit = '', max }: PerfValue): string =>
  `'${label.replace(/['=]/g, '_')}'=${value}${unit};${warn};${crit};0;${max === undefined ? '' : String(max)}`;

function perfValues(outcome: VerifyOutcome): readonly string[] {
  const countOf = (status: CheckStatus): PerfValue => ({
    label: status,
    value: outcome.result.checks.filter((report) => report.status === status).length,
  });
  const statuses: readonly CheckStatus[] = ['ok', 'warn', 'crit', 'unknown', 'skip'];
  const run: PerfValue = { label: 'duration', value: outcome.result.ms / 1000, unit: 's' };
  const values = [run, ...statuses.map(countOf), ...quorumPerfValues(outcome), ...brokerPerfValues(outcome), ...groupPerfValues(outcome)];
  return values.map(perfdata);
}

function quorumPerfValues({ evidence, resolved }: VerifyOutcome): readonly PerfValue[] {
  const answers = evidence.hosts(zookeeperStatus);
  const members = quorumMembersOf(resolved).length;
  if (answers.size === 0) return [];
  const serving = [...answers.values()].filter((read) => read.ok && read.value.mode !== null).length;
  const label = `${quorumComponent(resolved.specs)}_serving`;
  return [{ label, value: serving, warn: `${members}:`, crit: `${majorityOf(members)}:`, max: members }];
}

function brokerPerfValues({ evidence, resolved }: VerifyOutcome): readonly PerfValue[] {
  const observed = evidence.cluster(metadata);
  if (!observed.ok) return [];
  const expected = instancesOf(resolved, 'kafka').length;
  const partitions = activeTopics(observed.value).flatMap((topic) => topic.partitions);
  return [
    { label: 'brokers', value: observed.value.brokers.length, warn: `${expected}:` },
    { label: 'partitions', value: partitions.length },
    { label: 'under_replicated', value: partitions.filter(isUnderReplicated).length, warn: '0' },
    { label: 'offline', value: partitions.filter((partition) => isPartitionOffline(observed.value, partition)).length, crit: '0' },
  ];
}

/** Total lag per group, over the partitions whose end offset is known. */
function groupPerfValues({ evidence }: VerifyOutcome): readonly PerfValue[] {
  const observed = evidence.cluster(consumerGroupsSource);
  if (!observed.ok) return [];
  return withoutConsoleGroups(observed.value.groups).map(({ name, partitions }) => ({
    label: `lag ${escapeInvisibleChars(name).replaceAll('|', '_')}`,
    value: sumOf(partitions, (partition) => lagOf(partition) ?? 0),
  }));
}
