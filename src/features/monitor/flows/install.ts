// monitor install and uninstall. Invariant: an installed monitor keeps running as it is until its successor has passed every test.
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { AppError } from '../../../errors/app-error.js';
import { quoteShellArg, splitShellWords } from '../../../errors/shell-quote.js';
import { loadInventory } from '../../../inventory/load.js';
import type { Cluster } from '../../../model/cluster.js';
import { withConnections } from '../../../run/connections.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../../run/options.js';
import { withProgressMessage } from '../../../run/phase.js';
import { fillTemplate, readTemplate } from '../../../service-files/formats/templates.js';
import { poll } from '../../../util/poll.js';
import { DAY_MS } from '../../../util/units.js';
import { Autostart, type StartedBy } from '../live/autostart.js';
import { MonitorFiles } from '../live/files.js';
import { resticVariablesOf } from '../live/restic.js';
import { CHECK_MS, type Program, type StepOutcome } from '../live/steps.js';
import { backupTargetsOf, type BackupTarget } from '../model/jobs.js';
import { reportedProblemOf, type ReportedProblem } from '../model/message.js';
import type { Checks } from '../model/round.js';
import { monitorVariablesOf, receiverNameOf } from '../model/settings.js';
import { EMPTY_STATE, type StepError } from '../model/state.js';
import { runDueJobs } from './backups.js';
import { loadMonitored } from './check.js';
import { MonitorContext, requireVariables } from './context.js';
import { envFileVariablesOf, withEnvFileVariables } from '../live/variables.js';
import { activeEnvFileOf } from '../../../model/queries/secrets.js';

const STOP_MS = 40_000;
/** Longer than the expiry of a backup's lock. */
const LOCK_MS = 180_000;
/** They describe the machine rather than the login. */
const MACHINE_VARIABLE =
  /^(PATH|USER|LOGNAME|LANG|TZ|XDG_(STATE|CACHE|CONFIG)_HOME|NODE_EXTRA_CA_CERTS|SSL_CERT_(FILE|DIR)|(HTTPS?|NO)_PROXY)$/i;

export interface InstallResult {
  readonly startedBy: StartedBy;
  readonly directory: string;
  readonly receivers: readonly string[];
  readonly hasHeartbeat: boolean;
  readonly backups: readonly string[];
  readonly hasOffSiteCopy: boolean;
  /** What it will report unless it is fixed. */
  readonly problems: readonly ReportedProblem[];
}

export async function installMonitor(
  options: FlowOptions,
  { node, script }: Pick<Program, 'node' | 'script'>,
): Promise<Outcome<InstallResult>> {
  const { sink, signal } = options;
  const { cluster, settings } = await loadMonitored(options);
  const files = new MonitorFiles(options.inventory, options.env);
  const available = withEnvFileVariables({ ...(await savedSecretsOf(files)), ...options.env }, await envFileVariablesOf(cluster));
  requireVariables(settings, available, activeEnvFileOf(cluster));
  const autostart = new Autostart(files);
  const startedBy = await autostart.choose();
  const hasOffSiteCopy = settings.backup !== null && settings.backup.restic !== false;
  const env: NodeJS.ProcessEnv = {
    ...pick(available, [...Object.keys(available).filter((name) => MACHINE_VARIABLE.test(name)), ...monitorVariablesOf(settings)]),
    ...(hasOffSiteCopy && resticVariablesOf(available)),
    HOME: homedir(),
  };
  const state = { ...EMPTY_STATE, cluster: cluster.name, settings, peer: (await files.readState())?.peer ?? null, prunedAt: Date.now() };
  const context = new MonitorContext(state, files, { node, script, env, cwd: '/', signal }, (text) => sink({ kind: 'note', text }));

  const checks = await proveChecks(context, cluster, { ...options, env: available });
  await withProgressMessage(sink, 'Sending a test message', () => proveReceivers(context));
  const targets = backupTargetsOf(context.state, files.inventory, checks.results);
  if (targets.length > 0) await withProgressMessage(sink, 'Making a backup', () => proveBackups(context, targets));

  await withProgressMessage(sink, 'Starting the monitor', () => replaceMonitor(context, autostart, startedBy));
  return successOutcome(cluster.name, {
    startedBy,
    directory: files.dir,
    receivers: settings.receivers.map(receiverNameOf),
    hasHeartbeat: settings.heartbeatEnv !== null,
    backups: targets.map(({ directory }) => directory),
    hasOffSiteCopy,
    problems: checks.results.flatMap(({ problems }) => problems.map(reportedProblemOf)),
  });
}

const pick = (env: NodeJS.ProcessEnv, names: readonly (string | null)[]): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => names.includes(name)));

/** A later install needs only the variables that have changed. */
async function savedSecretsOf(files: MonitorFiles): Promise<NodeJS.ProcessEnv> {
  const assignments = splitShellWords(await files.read('environment.sh')).filter((word) => word.includes('='));
  return Object.fromEntries(assignments.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]));
}

function requireSuccess(error: StepError | null | undefined, signal: AbortSignal): void {
  signal.throwIfAborted();
  if (error)
    throw new AppError(error.code.startsWith('HOST') ? 'HOST_UNREACHABLE' : 'COMMAND_FAILED', `${error.message} Nothing was installed.`, {
      todo: [error.remedy],
    });
}

async function proveChecks(context: MonitorContext, cluster: Cluster, options: FlowOptions): Promise<Checks> {
  const lost = new Set<string>();
  const failures = new Map<string, AppError>();
  const checkWith = async (one: Cluster): Promise<Checks> => {
    // This login may ask about unknown host keys, which the monitor cannot.
    const login = await withConnections(one, options, (connections) => Promise.resolve(connections));
    if (login.sessions.size === 0) lost.add(one.name);
    for (const [host, error] of login.failures) failures.set(host, error);
    Object.assign(
      context.program.env,
      pick(
        options.env,
        // The checks read an envFile themselves.
        (activeEnvFileOf(one) === null ? one.hosts : []).flatMap(({ ssh }) => [ssh.passwordEnv, ssh.passphraseEnv]),
      ),
    );
    return withProgressMessage(options.sink, `Checking ${one.name} without this login's agent and variables`, () => context.check());
  };
  const own = await checkWith(cluster);
  const { peer } = context.state;
  const checks = peer === null ? own : await checkWith((await loadInventory(peer.inventory)).cluster);
  requireSuccess(checks.failed[0]?.error, options.signal);
  // One site of a pair may be lost.
  const hasPrimary = checks.results.some(({ isPrimary }) => isPrimary);
  const login = checks.results
    .flatMap(({ problems, cluster: name }) => (hasPrimary && lost.has(name) ? [] : problems))
    .find(({ check }) => check === 'host.ssh');
  // If this login fails too, its agent is not the difference.
  const failure = login && failures.get(login.target);
  if (failure !== undefined)
    throw new AppError(failure.code, `${failure.message} Nothing was installed.`, { where: failure.where, todo: failure.todo });
  const remedy =
    'The monitor has no SSH agent and no terminal. If "fams-ops verify" can log in, set ssh.identityFile to a key without a passphrase, or set ssh.passphraseEnv.';
  requireSuccess(
    login && {
      code: 'HOST_UNREACHABLE',
      message: `The monitor cannot log in to ${login.target}: ${login.message.replace(/\.$/, '')}.`,
      remedy,
    },
    options.signal,
  );
  return checks;
}

async function proveReceivers(context: MonitorContext): Promise<void> {
  const { receivers, heartbeatEnv } = context.state.settings;
  const prove = (what: string, { error }: StepOutcome<unknown>): void =>
    requireSuccess(error && { ...error, message: `${what} has failed: ${error.message}.` }, context.program.signal);
  for (const receiver of receivers)
    prove(`The test message for ${receiverNameOf(receiver)}`, await context.send(receiver, { notices: [], headlines: {}, remaining: [] }));
  if (heartbeatEnv !== null) prove(`The heartbeat (${heartbeatEnv})`, await context.sendHeartbeat(heartbeatEnv));
}

async function proveBackups(context: MonitorContext, targets: readonly BackupTarget[]): Promise<void> {
  const { signal } = context.program;
  const attempt = async (): Promise<StepError | undefined> => {
    context.update({ jobs: {} });
    await runDueJobs(context, targets, DAY_MS);
    return Object.values(context.state.jobs).flatMap(({ error }) => error ?? [])[0];
  };
  // The installed monitor may be making one.
  requireSuccess(await poll(attempt, (error) => error?.code !== 'LOCK_HELD', { timeoutMs: LOCK_MS, intervalMs: 5000, signal }), signal);
}

async function replaceMonitor({ files, program, state }: MonitorContext, autostart: Autostart, startedBy: StartedBy): Promise<void> {
  const { node, script, env, signal } = program;
  await files.write(
    'environment.sh',
    Object.entries(env)
      .map(([name, value = '']) => `export ${name}=${quoteShellArg(value)}\n`)
      .join(''),
  );
  await files.write(
    'start.sh',
    fillTemplate(readTemplate('monitor/monitor.start'), {
      log: quoteShellArg(files.path('monitor.log')),
      pid: quoteShellArg(files.path('pid')),
      environment: quoteShellArg(files.path('environment.sh')),
      command: [node, script, 'monitor', 'run', '--installed', '-i', files.inventory].map(quoteShellArg).join(' '),
    }),
  );
  await stopMonitor(files);
  const { tracks = [], incidents = [], prunedAt = 0 } = (await files.readState()) ?? {};
  await files.write('state.json', JSON.stringify({ ...state, tracks, incidents, prunedAt }));
  await autostart.enable(startedBy);
  const hasChecked = async (): Promise<boolean> =>
    typeof (await files.readState())?.checkedAt === 'number' && (await files.runningPid()) !== null;
  if (await poll(hasChecked, Boolean, { timeoutMs: 2 * CHECK_MS, intervalMs: 500, signal })) return;
  throw new AppError('SERVICE_FAILED', `The monitor is installed, but has completed no round within ${(2 * CHECK_MS) / 1000} s.`, {
    todo: [startedBy === 'cron' ? `See ${files.path('monitor.log')}.` : `See "journalctl --user -u ${autostart.unit}".`],
  });
}

async function stopMonitor(files: MonitorFiles): Promise<void> {
  const pid = await files.runningPid();
  if (pid === null) return;
  for (const signal of ['SIGTERM', 'SIGKILL']) {
    process.kill(pid, signal);
    if (await poll(async () => (await files.runningPid()) !== pid, Boolean, { timeoutMs: STOP_MS, intervalMs: 100 })) return;
  }
  throw new AppError('SERVICE_FAILED', `The monitor, process ${pid}, does not end.`, {
    todo: ["Check this machine's disks, or reboot it."],
  });
}

export interface UninstallResult {
  readonly removed: boolean;
  /** The inventories of this user's other monitors. */
  readonly others: readonly string[];
}

/** Needs no inventory. The backups stay. */
export async function uninstallMonitor({ inventory, env }: FlowOptions): Promise<Outcome<UninstallResult>> {
  const files = new MonitorFiles(inventory, env);
  const removed = existsSync(files.dir);
  const cluster = (await files.readState())?.cluster ?? null;
  await new Autostart(files).disable();
  await stopMonitor(files);
  await rm(files.dir, { recursive: true, force: true });
  return successOutcome(cluster, { removed, others: await files.otherInventories() });
}
