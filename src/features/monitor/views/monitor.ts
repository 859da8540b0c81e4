// The output of the monitor's commands.
import { formatLocalTime } from '../../../util/local-time.js';
import { toSingleLine } from '../../../views/terminal/sanitize.js';
import type { InstallResult, UninstallResult } from '../flows/install.js';
import type { MonitorStatus, SilenceResult } from '../flows/status.js';
import type { ReportedProblem } from '../model/message.js';

const timeOf = (iso: string | null): string => (iso === null ? 'never' : formatLocalTime(Date.parse(iso)));

const section = (title: string, problems: readonly ReportedProblem[]): readonly string[] => [
  ...(problems.length === 0 ? [] : ['', title]),
  ...problems.flatMap(({ cluster, severity, check, target, message, remedy }) => [
    toSingleLine(`  ${severity}  ${cluster}  ${check}  ${target}  ${message}`),
    ...(remedy === '' ? [] : [toSingleLine(`    ${remedy}`)]),
  ]),
];

export const formatInstall = ({
  startedBy,
  directory,
  receivers,
  hasHeartbeat,
  backups,
  hasOffSiteCopy,
  problems,
}: InstallResult): string =>
  [
    `The monitor is running, and ${startedBy} starts it again after a crash or a reboot. This machine must stay on.`,
    `A test message went to ${receivers.join(', ')}.`,
    ...backups.map((backup) => `${backup} has a complete backup${hasOffSiteCopy ? ', with an off-site copy' : ''}.`),
    `Its secrets are saved in ${directory}, which only this user can read.`,
    ...(hasOffSiteCopy ? ["Keep restic's password and keys in a second place. Without them, nobody can read the copy."] : []),
    ...(hasHeartbeat ? [] : ['Nobody would notice the loss of this machine. Set monitor.heartbeatEnv for that.']),
    ...section('It will report these, unless you fix them or list their checks in monitor.skip:', problems),
  ].join('\n');

export function formatStatus(status: MonitorStatus): string {
  const { state, pid, startedBy, log, clusters, checkedAt, heartbeatAt, silencedUntil, receivers, backups, incidents, pending } = status;
  const withFailure = (line: string, failure: string | null): string =>
    toSingleLine(failure === null ? line : `${line}; failing: ${failure}`);
  return [
    `The monitor of ${clusters.join(' and ')} is ${state}${pid === null ? '' : ` (process ${pid})`}. After a crash or a reboot, ${startedBy ?? 'nothing'} starts it.`,
    ...(state === 'running' ? [] : ['Nobody gets its alerts. Run "fams-ops monitor install".']),
    `Last round: ${timeOf(checkedAt)}`,
    `Last heartbeat: ${timeOf(heartbeatAt)}`,
    ...backups.map(({ target, succeededAt, failure }) => withFailure(`Last backup (${target}): ${timeOf(succeededAt)}`, failure)),
    ...receivers.map(({ name, failure }) => withFailure(`Receiver: ${name}`, failure)),
    ...(log === null ? [] : [`Log: ${log}`]),
    ...(silencedUntil === null ? [] : [formatSilence(status)]),
    ...incidents.flatMap(({ since, problems }) =>
      problems.length === 0
        ? ['', `The incident of ${timeOf(since)} seems over. It is resolved unless its fault returns.`]
        : section(`Open incident since ${timeOf(since)}:`, problems),
    ),
    ...section('Not reported yet:', pending),
  ].join('\n');
}

export const formatSilence = ({ silencedUntil }: SilenceResult): string =>
  silencedUntil === null
    ? 'The monitor sends messages again.'
    : `The monitor sends no messages until ${timeOf(silencedUntil)}, and then reports what is still wrong. "fams-ops monitor silence 0" ends that.`;

export const formatUninstall = ({ removed, others }: UninstallResult): string =>
  [
    removed
      ? 'The monitor and its saved secrets are removed. Its backups stay, and its heartbeat has ended.'
      : 'This user has no monitor of this inventory on this machine.',
    ...others.map((inventory) => `The monitor of ${inventory} is still installed.`),
  ].join('\n');
