// monitor run: the loop. It loads little code, and leaves the inventory and the cluster to its child processes.
import { AppError } from '../../../errors/app-error.js';
import { systemClock } from '../../../util/clock.js';
import { installedBuild } from '../live/build.js';
import { MonitorFiles } from '../live/files.js';
import { CHECK_MS, runStep, type Program } from '../live/steps.js';
import { advance, isPresent, noticesFor, withAccepted } from '../model/incidents.js';
import { backupTargetsOf } from '../model/jobs.js';
import { titleOf } from '../model/message.js';
import { hasOutage, HEARTBEAT, observationsOf, STATE_FILE, unreachableHostsOf, type Checks } from '../model/round.js';
import { receiverNameOf, type Receiver } from '../model/settings.js';
import { configurationSchema, EMPTY_STATE, type Message } from '../model/state.js';
import { resumeJob, runDueJobs } from './backups.js';
import { MonitorContext, requireVariables } from './context.js';
import { withEnvFileVariables } from '../live/variables.js';

/** A receiver that keeps failing is tried less often, because a server may lock an account out. */
const RETRY = { quickAttempts: 10, laterMs: 120_000 };

/** Nothing was sent to such a receiver, so it is tried as soon as it answers. */
const UNREACHABLE = 'its server cannot be reached';

export interface RunOptions {
  readonly inventory: string;
  /** Whether systemd or cron starts it again. */
  readonly isInstalled: boolean;
  readonly log: (line: string) => void;
}

/** Returns the cluster's name after a signal. @throws AppError if it cannot start */
export async function runMonitor(options: RunOptions, program: Program): Promise<string> {
  const build = installedBuild();
  const context = await start(options, program);
  let jobs: Promise<void> | undefined;
  let lastEndMs = systemClock.now();
  let previous: Checks = { results: [], failed: [] };
  for (;;) {
    const startMs = systemClock.now();
    const { checks, silent } = await look(context, previous);
    if (program.signal.aborted || !(await context.files.claim().catch(() => true))) break;
    const targets = backupTargetsOf(context.state, context.files.inventory, checks.results);
    for (const { cluster, directory } of targets)
      if (hasOutage(cluster, previous) && !hasOutage(cluster, checks)) resumeJob(context, directory);
    previous = checks;
    const isSilenced = (await context.files.silencedUntil()) !== null;
    const now = Date.now();
    const endMs = systemClock.now();
    const round = {
      now,
      elapsedMs: endMs - lastEndMs,
      durationMs: endMs - startMs,
      isSilenced,
      ...observationsOf(context.state, checks, targets, now),
    };
    lastEndMs = endMs;
    context.update({ checkedAt: now, ...advance(context.state, round, context.state.settings) });
    // A child reports another build if a link has moved, and none if this loop cannot read its output any more.
    const builds = [installedBuild(), ...checks.results.map(({ version }) => version)];
    const isOutdated = options.isInstalled && jobs === undefined && builds.some((one) => one !== '' && one !== build);
    if (!isOutdated) jobs ??= runDueJobs(context, targets).then(() => void (jobs = undefined));
    await notify(context, checks, silent, isSilenced);
    if (isOutdated) break;
    await systemClock.sleep(Math.max(0, startMs + context.state.settings.everyMs - systemClock.now()), program.signal);
  }
  await jobs;
  if ((await context.files.runningPid()) === process.pid) await context.save();
  return context.state.cluster;
}

/**
 * While hosts are unreachable, the monitor's own network may be the cause. A receiver that did not answer before the check therefore
 * gets nothing from it: had the network returned meanwhile, it would be told of an outage that never was.
 * @returns with the checks, the URL variables of those receivers
 */
async function look(context: MonitorContext, previous: Checks): Promise<{ readonly checks: Checks; readonly silent: readonly string[] }> {
  const before = unreachableHostsOf(previous).length > 0 ? await context.probeReceivers() : undefined;
  const checks = await context.check();
  if (unreachableHostsOf(checks).length === 0) return { checks, silent: [] };
  const { silent, areAllSilent } = before ?? (await context.probeReceivers());
  return { checks: { ...checks, isCutOff: areAllSilent }, silent };
}

/** With its last settings, it starts even if the inventory is invalid, and then reports that. */
async function start({ inventory, isInstalled, log }: RunOptions, program: Program): Promise<MonitorContext> {
  const files = new MonitorFiles(inventory, program.env);
  const { value, error } = await runStep(
    { kind: 'settings' },
    configurationSchema,
    { inventory: files.inventory, deadlineMs: CHECK_MS },
    program,
  );
  const stored = await files.readState();
  if (stored === null && (await files.read('state.json')) !== '')
    log(`${files.path('state.json')} is damaged: open incidents will be reported again`);
  const state = value === null ? stored : { ...EMPTY_STATE, ...stored, cluster: value.cluster, settings: value.settings };
  if (state === null) throw new AppError('USAGE', error?.message ?? '', { where: { file: inventory }, todo: [error?.remedy ?? ''] });
  const env = withEnvFileVariables(program.env, value?.secrets ?? null);
  // An installed monitor goes on with its other receivers, and tells them.
  if (!isInstalled) requireVariables(state.settings, env, value?.envFile);
  if (!(await files.claim()))
    throw new AppError('LOCK_HELD', `A monitor of this inventory is running as process ${(await files.runningPid()) ?? '?'}.`, {
      todo: ['See "fams-ops monitor status".'],
    });
  log(`monitoring ${state.cluster} for ${state.settings.receivers.map(receiverNameOf).join(', ')}`);
  return new MonitorContext({ ...state, failures: {} }, files, { ...program, env }, log);
}

const isStopping = ({ program }: MonitorContext): boolean => program.signal.aborted;

async function notify(context: MonitorContext, { results, failed }: Checks, silent: readonly string[], isSilenced: boolean): Promise<void> {
  const { receivers, heartbeatEnv } = context.state.settings;
  const names = receivers.map(receiverNameOf);
  const known = [...names, STATE_FILE, ...(heartbeatEnv === null ? [] : [HEARTBEAT])];
  for (const name of Object.keys(context.state.failures)) if (!known.includes(name)) context.setFailure(name, null);
  const headlines = Object.fromEntries(results.map(({ cluster, headline }) => [cluster, headline]));
  const ready = receivers.filter(({ urlEnv }) => !silent.includes(urlEnv));
  for (const receiver of receivers) if (!ready.includes(receiver)) context.setFailure(receiverNameOf(receiver), UNREACHABLE);
  if (!isSilenced) await Promise.all(ready.map((receiver) => deliver(context, receiver, headlines)));
  const isWorking =
    failed.length === 0 && results.some(({ isReachable }) => isReachable) && !names.some((name) => name in context.state.failures);
  // Maintenance may take all hosts down, and the heartbeat's own alert would defeat the silence.
  if (heartbeatEnv !== null && (isWorking || isSilenced) && !isStopping(context)) {
    const reason = (await context.sendHeartbeat(heartbeatEnv)).error?.message ?? null;
    if (!isStopping(context)) context.setFailure(HEARTBEAT, reason);
    if (reason === null) context.update({ heartbeatAt: Date.now() });
  }
  await context.save();
}

async function deliver(context: MonitorContext, receiver: Receiver, headlines: Message['headlines']): Promise<void> {
  const { cluster, settings, tracks, failures } = context.state;
  const { env } = context.program;
  const name = receiverNameOf(receiver);
  const { reason, count = 0, at = 0 } = failures[name] ?? {};
  const notices = noticesFor(name, context.state, Date.now(), settings.remindMs);
  if (notices.length === 0) {
    const unset = [receiver.urlEnv, receiver.secretEnv].find((variable) => variable !== undefined && !env[variable]);
    context.setFailure(name, unset === undefined ? null : `${unset} is not set`);
    return;
  }
  if (reason !== UNREACHABLE && count >= RETRY.quickAttempts && Math.abs(Date.now() - at) < RETRY.laterMs) return;
  const remaining = tracks.filter(
    (track) => isPresent(track) && track.problem.target !== name && !notices.some(({ id }) => id === track.incident),
  );
  const { value, error } = await context.send(receiver, { notices, headlines, remaining: remaining.map(({ problem }) => problem) });
  context.setFailure(name, error?.message ?? null);
  if (value === null) return;
  const accepted = notices.filter(({ id }) => value.accepted.includes(id));
  context.update({ incidents: withAccepted(context.state.incidents, name, accepted, Date.now()) });
  await context.save();
  context.logEvent(`sent to ${name}: ${titleOf({ cluster, headlines, notices })}`);
}
