// submit: runs a user's Spark application, attached to its driver. Takes no lock, because it may run for days.
import { randomUUID } from 'node:crypto';
import { probePython } from '../live/software/host-python.js';
import type { Program } from '../model/settings.js';
import { instancesOf } from '../../../model/queries/instances.js';
import { javaReleaseOf } from '../../../util/class-file.js';
import { pluralize } from '../../../util/text.js';
import {
  installedRuntimeOf,
  RESERVED_SPARK_CONF,
  sparkDriverCommand,
  submittedAppsDir,
  withPackagesOnPythonPath,
} from './submit/driver-command.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { querySparkMasters, summarizeSparkMasters } from '../../streaming/live.js';
import { AppError } from '../../../errors/app-error.js';
import { loadInventory } from '../../../inventory/load.js';
import { validateHeap } from '../../../inventory/schema/fields.js';
import type { HostName } from '../../../model/cluster.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import type { SparkMasterStatus } from '../../../model/streaming.js';
import type { ScriptOutputChunk, HostSession } from '../../../model/session.js';
import { withConnections, type HostConnections } from '../../../run/connections.js';
import { observeCluster, type ClusterObservation } from '../../../run/observe.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { requireHostsInInventory } from '../../../run/scope.js';
import { chooseSparkCoreCount, chooseDriverHost, hasSparkCluster, requireDriverMemory, requireJavaVersion } from './submit/placement.js';
import { runSparkDriver, collectSparkDriverStatus, type SparkDriverResult } from './submit/driver.js';
import { inspectJob, obtainJobBundles, programOf, type Job, type JobBundles, type ProgramFlags } from './submit/job.js';
import { anonymousLoginOf, createKafkaLogin, requireUser, type KafkaLogin } from './submit/kafka-login.js';
import { localModeSettings, localRuntimeOf } from './submit/local-mode.js';
import { requirePython } from './submit/python.js';
import { kafkaSettings, mergeSettings, pythonSettings, storageSettings, type JobSettings } from './submit/settings.js';
import { uploadJob } from './submit/upload.js';

export interface SubmitOptions extends FlowOptions, ProgramFlags {
  /** The inventory user whose ACLs the application gets. */
  readonly user: string | null;
  readonly arguments: readonly string[];
  /** Null picks a calculator host, or else any host with Spark; in local mode, the first host. */
  readonly on: HostName | null;
  /** Null uses all free cores, or two in local mode. */
  readonly cores: number | null;
  readonly driverMemory: string;
  readonly executorMemory: string;
  /** Null uses the name of the class or script. A name set in the application's code takes precedence. */
  readonly name: string | null;
  /** Spark properties as `KEY=VALUE`. */
  readonly conf: readonly string[];
  readonly onOutput: (chunk: ScriptOutputChunk) => Promise<void>;
}

export interface SubmitResult {
  readonly host: HostName;
  /** For Python, the file name of the script. */
  readonly mainClass: string;
  /** Of the jar or the script. */
  readonly jarSha256: string;
  /** Working directory on the host. */
  readonly directory: string;
  readonly cores: number;
  /** Application id assigned by the master; null if it was never accepted, and without a Spark cluster. */
  readonly application: string | null;
  /** Exit code of the driver; null if it was killed by a signal. */
  readonly exitCode: number | null;
  /** Reason for the failure, which is possible even with exit code 0; null on success. */
  readonly failure: string | null;
  /** Tails of the driver's output. */
  readonly stdout: string;
  readonly stderr: string;
  readonly truncated: boolean;
  readonly ms: number;
}

const CHECKPOINT_WARNING =
  'This application is stateful, so its checkpoint must be on storage that all Spark hosts share, such as spark.storage. With a checkpoint on a local disk, it fails as soon as an executor runs on another host than the driver';
const PACKAGES_NOTE =
  "spark.jars.packages makes the driver's host download the packages. With --packages, this machine does, and locks their checksums";
const REQUEST_TIMEOUT_MS = 10_000;

export async function submit(options: SubmitOptions): Promise<Outcome<SubmitResult>> {
  const program = programOf(options);
  const conf = parseSparkConf(options);
  const { cluster } = await loadInventory(options.inventory);
  const job = await inspectJob(program, cluster, options.signal);
  if (options.user !== null) requireUser(cluster, options.user);
  const storage = storageSettings(cluster, options.env);
  const hasSharedFiles =
    !hasSparkCluster(cluster) || sparkGenerationOf(cluster).submitted.sharesFiles || cluster.sparkStorage !== undefined;
  if (job.jar?.isStateful === true && !hasSharedFiles) options.sink({ kind: 'note', text: CHECKPOINT_WARNING });
  if (conf.has('spark.jars.packages')) options.sink({ kind: 'note', text: PACKAGES_NOTE });
  requireHostsInInventory(cluster, [...options.limit, ...(options.on === null ? [] : [options.on])]);
  return withConnections(cluster, options, async (connections) => {
    const observation = await observeCluster(cluster, connections, null, options);
    const placed = chooseDriverHost(observation.resolved, observation.facts, options);
    const session = connections.live.session(placed.instance.host.name);
    if (job.jar === null) await checkPython(program, session.host, observation, connections);
    else requireJavaVersion(observation.resolved, placed, javaReleaseOf(job.jar.classVersion));
    // A first download can take minutes, so the free cores are counted after it.
    const bundles = await obtainJobBundles(job, cluster, session.host, options);
    const cores = await checkResources(job, placed, observation, connections, options);
    const login =
      options.user === null ? anonymousLoginOf(cluster) : await createKafkaLogin(options.user, observation, connections.live, options);
    return runSubmission(session, { job, bundles, storage, login, placed, observation, cores, conf }, options);
  });
}

/** @throws AppError USAGE for a property that fams-ops manages, or an invalid memory size */
function parseSparkConf({ conf, driverMemory, executorMemory }: SubmitOptions): ReadonlyMap<string, string> {
  for (const [flag, size] of [
    ['--driver-memory', driverMemory],
    ['--executor-memory', executorMemory],
  ] as const) {
    const fault = validateHeap(size);
    if (fault !== undefined)
      throw new AppError('USAGE', `${flag} ${size} ${fault.message}.`, { todo: [fault.hint ?? 'Use a size such as 512m or 2g.'] });
  }
  const pairs = conf.map((text, i): readonly [string, string] => {
    const [, key, value] = /^(spark\.[^\s=]+)=(.*)$/s.exec(text) ?? [];
    if (key === undefined || value === undefined)
      throw new AppError('USAGE', `${describeConfArg(text, i)} is not a Spark property.`, {
        todo: ["Use --conf spark.KEY=VALUE. Pass the application's own settings as arguments after --."],
      });
    const instead = RESERVED_SPARK_CONF[key];
    if (instead !== undefined)
      throw new AppError('USAGE', `${key} cannot be set with --conf: ${instead}.`, { todo: ['Remove it from --conf.'] });
    return [key, value];
  });
  return new Map(pairs);
}

/** Identifies a --conf argument by its key, or by its position if it has none. The value may be a secret. */
function describeConfArg(text: string, i: number): string {
  const key = /^([\w.-]+)=/.exec(text)?.[1];
  return key === undefined ? `--conf argument ${i + 1}` : `--conf ${key}=...`;
}

/** @throws AppError HOST_UNFIT */
async function checkPython(
  { python }: Program,
  driver: HostName,
  { resolved }: ClusterObservation,
  { live }: HostConnections,
): Promise<void> {
  const workers = instancesOf(resolved, 'spark-worker').map(({ host }) => host.name);
  const hosts = [...new Set([driver, ...workers.filter((host) => live.isReachable(host))])];
  requirePython(
    python,
    resolved.cluster.software.spark.version,
    await Promise.all(hosts.map(async (host) => [host, await probePython(live, host, python)] as const)),
  );
}

/** Returns the number of cores to use. @throws AppError NOT_READY, USAGE, HOST_UNFIT */
async function checkResources(
  { jar }: Job,
  placed: PlacedInstance,
  { resolved, facts }: ClusterObservation,
  { live }: HostConnections,
  options: SubmitOptions,
): Promise<number> {
  const active = hasSparkCluster(resolved.cluster) ? await requireActiveMaster(resolved, live) : null;
  const cores = chooseSparkCoreCount(active, { ...options, usesReceiver: jar?.usesReceiver ?? false });
  const host = facts.get(placed.instance.host.name);
  if (host !== undefined) requireDriverMemory(host, options.driverMemory);
  return cores;
}

/** @throws AppError NOT_READY */
async function requireActiveMaster(resolved: ResolvedCluster, live: HostConnections['live']): Promise<SparkMasterStatus> {
  const { active, detail } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS));
  if (active === null)
    throw new AppError('NOT_READY', `No Spark master is active: ${detail}.`, {
      todo: ['Run "fams-ops launch". If no master becomes active, check "fams-ops logs spark-master".'],
    });
  return active;
}

interface Submission {
  readonly job: Job;
  readonly bundles: JobBundles;
  readonly storage: JobSettings;
  readonly login: KafkaLogin | null;
  readonly placed: PlacedInstance;
  readonly observation: ClusterObservation;
  readonly cores: number;
  readonly conf: ReadonlyMap<string, string>;
}

async function runSubmission(
  session: HostSession,
  { job, bundles, storage, login, placed, observation, cores, conf }: Submission,
  options: SubmitOptions,
): Promise<Outcome<SubmitResult>> {
  const { signal, sink, onOutput } = options;
  const { name, program } = job;
  const submitted = submittedAppsDir(placed.instance, observation.resolved);
  const id = randomUUID();
  const places = { work: `${submitted}/home/${name}`, run: `${submitted}/run/${id}` };
  const isLocal = !hasSparkCluster(observation.resolved.cluster);
  const { texts, ...merged } = mergeSettings([
    storage,
    ...(isLocal ? [localModeSettings(placed.instance, observation.resolved, { ...places, cores })] : []),
    ...(program.kind === 'pyspark' ? [pythonSettings(job, bundles, places.run, isLocal)] : []),
    ...(login === null ? [] : [kafkaSettings(login, places.run)]),
  ]);
  const runtime = isLocal ? localRuntimeOf(bundles, places.run) : installedRuntimeOf(placed.instance, observation.resolved);
  const uploaded = await uploadJob(session, { job, bundles, submitted, runId: id, jobsJar: runtime.jobsJar, texts }, options);
  const settings = withPackagesOnPythonPath(merged, uploaded.jars);
  const submission = { ...options, ...uploaded, settings, cores, conf, runDir: places.run, name: options.name ?? name };
  const { argv, environment } = sparkDriverCommand(placed.instance, observation.resolved, {
    ...submission,
    ...(isLocal && { local: runtime }),
  });
  if (isLocal) sink({ kind: 'note', text: 'No host has a Spark role, so the application runs in one JVM' });
  sink({ kind: 'note', text: `Running ${name} on ${session.host} with ${pluralize(cores, 'core')} in ${places.work}` });
  const startedAt = performance.now();
  const { end, stdout, stderr } = await runSparkDriver(session, { ...places, args: argv, environment, onOutput, signal }).catch(
    explainLostConnection(session.host),
  );
  const ms = Math.round(performance.now() - startedAt);
  const record = await collectSparkDriverStatus(session, places.run);
  if (signal.aborted) throw driverInterruptedError(session.host, end);
  const failure = failureOf(end, record, isLocal);
  const result: SubmitResult = {
    host: session.host,
    mainClass: name,
    jarSha256: job.sha256,
    directory: places.work,
    cores,
    application: record.get('application') ?? null,
    exitCode: end.kind === 'exit' && end.signal === undefined ? end.code : null,
    failure,
    stdout: stdout.text(),
    stderr: stderr.text(),
    truncated: stdout.truncated || stderr.truncated,
    ms,
  };
  return { cluster: observation.resolved.cluster.name, ok: failure === null, exitCode: failure === null ? 0 : 1, result };
}

/** Adds a hint to a lost-connection error: the Spark driver exits on its own once fams-ops is no longer attached. */
const explainLostConnection =
  (host: HostName) =>
  (error: unknown): never => {
    if (!(error instanceof AppError) || error.code !== 'HOST_LOST') throw error;
    throw new AppError('HOST_LOST', error.message, {
      where: { host },
      todo: [
        'The driver exits and frees its cores one minute after losing its connection to fams-ops. Resubmit the application after that.',
      ],
      cause: error,
    });
  };

/** The exit code is not enough: a Spark 1.3.1 driver exits with 0 when the master rejects or removes the application. */
function failureOf(end: SparkDriverResult['end'], record: ReadonlyMap<string, string>, isLocal: boolean): string | null {
  if (end.kind === 'aborted') return 'fams-ops stopped waiting for the driver';
  const refused = record.get('refused');
  if (refused !== undefined) return refused;
  const killed = record.get('killed');
  const ended = record.get('ended');
  if (killed !== undefined) return `Spark killed it: ${killed}`;
  if (end.signal !== undefined) return `the driver was killed by ${end.signal}`;
  if (ended !== undefined) return `the driver stopped itself: ${ended}`;
  if (end.code === 0) return null;
  const accepted = isLocal || record.has('application') ? '' : ' before the Spark master accepted an application';
  return `the driver exited with code ${end.code}${accepted}`;
}

function driverInterruptedError(host: HostName, end: SparkDriverResult['end']): AppError {
  const stopped = end.kind === 'exit';
  const state = stopped ? 'has exited' : 'was asked to stop but was still running after 25 s';
  const hint = stopped
    ? 'Its cores have been released. Resubmit the application to run it again.'
    : `Check "ps" on ${host}: the driver may be stuck in a shutdown hook.`;
  return new AppError('INTERRUPTED', `Interrupted; the driver on ${host} ${state}.`, { where: { host }, todo: [hint] });
}
