// monitor status and silence. They read only this machine's files, so they work with an invalid inventory too.
import { rm } from 'node:fs/promises';
import { AppError } from '../../../errors/app-error.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../../run/options.js';
import { DAY_MS, parseDurationMs } from '../../../util/units.js';
import { Autostart, type StartedBy } from '../live/autostart.js';
import { MonitorFiles } from '../live/files.js';
import { CHECK_MS } from '../live/steps.js';
import { currentProblemsOf, isPresent } from '../model/incidents.js';
import { OFF_SITE } from '../model/jobs.js';
import { isoTimeOf, reportedIncidentOf, reportedProblemOf, type ReportedIncident, type ReportedProblem } from '../model/message.js';
import { receiverNameOf } from '../model/settings.js';
import type { MonitorState } from '../model/state.js';

const MAX_SILENCE_MS = 7 * DAY_MS;

export interface MonitorStatus {
  /** `stalled`: its process has completed no round for too long. */
  readonly state: 'running' | 'stalled' | 'stopped';
  readonly pid: number | null;
  /** Null if nothing would start it again. */
  readonly startedBy: StartedBy | null;
  /** A file or a command; null in the foreground. */
  readonly log: string | null;
  readonly clusters: readonly string[];
  readonly checkedAt: string | null;
  readonly heartbeatAt: string | null;
  readonly silencedUntil: string | null;
  readonly receivers: readonly { readonly name: string; readonly failure: string | null }[];
  readonly backups: readonly { readonly target: string; readonly succeededAt: string | null; readonly failure: string | null }[];
  /** One without problems is resolved once they have stayed away. */
  readonly incidents: readonly ReportedIncident[];
  /** The problems that have not lasted long enough. */
  readonly pending: readonly ReportedProblem[];
}

async function requireState(files: MonitorFiles): Promise<MonitorState> {
  const state = await files.readState();
  if (state !== null) return state;
  const others = (await files.otherInventories()).map((path) => `There is one for -i ${quoteShellArg(path)}.`);
  throw new AppError('NOT_READY', 'This user has no monitor of this inventory on this machine.', {
    where: { file: files.inventory },
    todo: [...others, 'Run this command as the user and on the machine of the monitor, or start one with "fams-ops monitor install".'],
  });
}

/** Exits with 1 if the monitor does not run, and with 3 if it has an open incident or cannot do all its work. */
export async function monitorStatus({ inventory, env }: FlowOptions): Promise<Outcome<MonitorStatus>> {
  const files = new MonitorFiles(inventory, env);
  const { cluster, peer, settings, checkedAt, heartbeatAt, failures, jobs, tracks, incidents } = await requireState(files);
  const autostart = new Autostart(files);
  const [pid, startedBy] = await Promise.all([files.runningPid(), autostart.current()]);
  const isStalled = checkedAt !== null && Date.now() - checkedAt > settings.everyMs + 2 * CHECK_MS;
  const { backup } = settings;
  const result: MonitorStatus = {
    state: pid === null ? 'stopped' : isStalled ? 'stalled' : 'running',
    pid,
    startedBy,
    log: startedBy && { cron: files.path('monitor.log'), systemd: `journalctl --user -u ${autostart.unit}` }[startedBy],
    clusters: [cluster, ...(peer === null ? [] : [peer.name])],
    checkedAt: isoTimeOf(checkedAt),
    heartbeatAt: isoTimeOf(heartbeatAt),
    silencedUntil: isoTimeOf(await files.silencedUntil()),
    receivers: settings.receivers.map(receiverNameOf).map((name) => ({ name, failure: failures[name]?.reason ?? null })),
    backups: Object.entries(jobs)
      .filter(
        ([target]) => backup !== null && (target === OFF_SITE ? backup.restic !== false : `${target}/`.startsWith(`${backup.directory}/`)),
      )
      .map(([target, { succeededAt, error }]) => ({ target, succeededAt: isoTimeOf(succeededAt), failure: error?.message ?? null })),
    incidents: incidents.flatMap((one) =>
      one.resolvedAt === null ? [reportedIncidentOf({ ...one, problems: currentProblemsOf(tracks.filter(isPresent), one.id) })] : [],
    ),
    pending: tracks.flatMap((track) =>
      isPresent(track) && (track.incident ?? track.mentionedIn) === null ? [reportedProblemOf(track.problem)] : [],
    ),
  };
  const isDegraded = checkedAt === null || result.incidents.length + result.pending.length + Object.keys(failures).length > 0;
  const exitCode = result.state === 'running' ? (isDegraded ? 3 : 0) : 1;
  return { cluster, ok: exitCode === 0, exitCode, result };
}

export interface SilenceResult {
  /** Null once the silence has been ended. */
  readonly silencedUntil: string | null;
}

export async function silenceMonitor(duration: string, { inventory, env }: FlowOptions): Promise<Outcome<SilenceResult>> {
  const ms = duration === '0' || duration === 'off' ? 0 : parseDurationMs(duration);
  if (!(ms <= MAX_SILENCE_MS))
    throw new AppError('USAGE', `${duration} is not a duration of at most 7 days.`, {
      todo: ['Use one such as 30m or 2h. 0 ends a silence.'],
    });
  const files = new MonitorFiles(inventory, env);
  const { cluster } = await requireState(files);
  const now = Date.now();
  await (ms === 0 ? rm(files.path('silence'), { force: true }) : files.write('silence', `${now} ${now + ms}`));
  return successOutcome(cluster, { silencedUntil: isoTimeOf(ms === 0 ? null : now + ms) });
}
