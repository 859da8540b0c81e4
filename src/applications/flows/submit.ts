// submit: runs a user's Spark application, attached to its driver. Takes no lock: it may run for days and leaves the cluster unchanged.
import { randomUUID } from 'node:crypto';
import { inspectApplicationJar, type ApplicationJar } from '../live/submit/application-jar.js';
import { javaReleaseOf } from '../../util/class-file.js';
import { pluralize } from '../../util/text.js';
import { RESERVED_SPARK_CONF, sparkDriverCommand, submittedAppsDir } from './submit/driver-command.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { querySparkMasters, summarizeSparkMasters } from '../../streaming/live.js';
import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import { loadInventory } from '../../inventory/load.js';
import { validateHeap } from '../../inventory/schema/fields.js';
import type { HostName } from '../../model/cluster.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { ScriptOutputChunk, HostSession } from '../../model/session.js';
import { withConnections, type HostConnections } from '../../run/connections.js';
import { observeCluster, type ClusterObservation } from '../../run/observe.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { requireHostsInInventory } from '../../run/scope.js';
import { chooseSparkCoreCount, chooseDriverHost, requireDriverMemory, requireJavaVersion } from './submit/placement.js';
import { runSparkDriver, collectSparkDriverStatus, type SparkDriverResult } from './submit/driver.js';

export interface SubmitOptions extends FlowOptions {
  readonly jar: string;
  readonly mainClass: string;
  readonly arguments: readonly string[];
  /** Null picks a calculator host, or else any host with Spark. */
  readonly on: HostName | null;
  /** Null uses all free cores. */
  readonly cores: number | null;
  readonly driverMemory: string;
  readonly executorMemory: string;
  /** Null uses the class name. A name set in the application's code takes precedence. */
  readonly name: string | null;
  /** Spark properties as `KEY=VALUE`. */
  readonly conf: readonly string[];
  readonly onOutput: (chunk: ScriptOutputChunk) => Promise<void>;
}

export interface SubmitResult {
  readonly host: HostName;
  readonly mainClass: string;
  readonly jarSha256: string;
  /** Working directory on the host. */
  readonly directory: string;
  readonly cores: number;
  /** Application id assigned by the master; null if it was never accepted. */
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
  'This application is stateful, so its checkpoint must be on shared storage such as NFS or HDFS. With a checkpoint on local disks, the query fails as soon as a worker is lost';
const REQUEST_TIMEOUT_MS = 10_000;
const PREPARE_TIMEOUT_MS = 60_000;
const UPLOAD_TIMEOUT_MS = 60_000;

export async function submit(options: SubmitOptions): Promise<Outcome<SubmitResult>> {
  const conf = parseSparkConf(options);
  const { cluster } = await loadInventory(options.inventory);
  const { scala, sharesFiles } = sparkGenerationOf(cluster).submitted;
  const program = await inspectApplicationJar(options.jar, options.mainClass, scala, options.signal);
  if (program.isStateful && !sharesFiles) options.sink({ kind: 'note', text: CHECKPOINT_WARNING });
  requireHostsInInventory(cluster, [...options.limit, ...(options.on === null ? [] : [options.on])]);
  return withConnections(cluster, options, async (connections) => {
    const observation = await observeCluster(cluster, connections, null, options);
    const placed = chooseDriverHost(observation.resolved, observation.facts, options);
    const session = connections.live.session(placed.instance.host.name);
    const cores = await checkSubmission(program, placed, observation, connections, options);
    return runSubmission(session, { program, placed, observation, cores, conf }, options);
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

/** Runs the preflight checks and returns the number of cores to use. @throws AppError NOT_READY, USAGE, HOST_UNFIT */
async function checkSubmission(
  program: ApplicationJar,
  placed: PlacedInstance,
  { resolved, facts }: ClusterObservation,
  { live }: HostConnections,
  options: SubmitOptions,
): Promise<number> {
  requireJavaVersion(resolved, placed, javaReleaseOf(program.classVersion));
  const { active, detail } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS));
  if (active === null)
    throw new AppError('NOT_READY', `No Spark master is active: ${detail}.`, {
      todo: ['Run "fams-ops launch". If no master becomes active, check "fams-ops logs spark-master".'],
    });
  const cores = chooseSparkCoreCount(active, { ...options, usesReceiver: program.usesReceiver });
  const host = facts.get(placed.instance.host.name);
  if (host !== undefined) requireDriverMemory(host, options.driverMemory);
  return cores;
}

interface Submission {
  readonly program: ApplicationJar;
  readonly placed: PlacedInstance;
  readonly observation: ClusterObservation;
  readonly cores: number;
  readonly conf: ReadonlyMap<string, string>;
}

async function runSubmission(
  session: HostSession,
  { program, placed, observation, cores, conf }: Submission,
  options: SubmitOptions,
): Promise<Outcome<SubmitResult>> {
  const { signal, sink, onOutput, mainClass } = options;
  const submitted = submittedAppsDir(placed.instance, observation.resolved);
  const id = randomUUID();
  const places = { work: `${submitted}/home/${mainClass}`, run: `${submitted}/run/${id}` };
  const jar = `${submitted}/jars/${program.sha256.slice(0, 32)}/${safeJarName(program.name)}`;
  await uploadJar(session, program, [submitted, jar, program.sha256, mainClass, id], options);
  const submission = { ...options, jar, cores, conf, runDir: places.run, name: options.name ?? mainClass };
  const { argv, environment } = sparkDriverCommand(placed.instance, observation.resolved, submission);
  sink({ kind: 'note', text: `Running ${mainClass} on ${session.host} with ${pluralize(cores, 'core')} in ${places.work}` });
  const startedAt = performance.now();
  const { end, stdout, stderr } = await runSparkDriver(session, { ...places, args: argv, environment, onOutput, signal }).catch(
    explainLostConnection(session.host),
  );
  const ms = Math.round(performance.now() - startedAt);
  const record = await collectSparkDriverStatus(session, places.run);
  if (signal.aborted) throw driverInterruptedError(session.host, end);
  const failure = failureOf(end, record);
  const result: SubmitResult = {
    host: session.host,
    mainClass,
    jarSha256: program.sha256,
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

/** Skips the upload if an identical jar is already on the host. */
async function uploadJar(session: HostSession, program: ApplicationJar, places: readonly string[], options: SubmitOptions): Promise<void> {
  const { signal, sink } = options;
  const [, jar = ''] = places;
  const script = `${loadRemoteScript('placing')}\n${loadRemoteScript('submit-prepare')}`;
  const outcome = await session.run(script, places, { deadlineMs: PREPARE_TIMEOUT_MS, signal });
  const { stdout } = requireScriptSuccess(session, outcome, `prepare the directories for ${program.name}`);
  if (stdout.trim() === 'there') return;
  sink({ kind: 'note', text: `Uploading ${program.name} to ${session.host}` });
  await session.put(program.path, jar, { sha256: program.sha256, mode: 0o600, deadlineMs: UPLOAD_TIMEOUT_MS, signal });
}

/** Spark turns the file name into a URI, and recognizes a jar by its extension. */
const safeJarName = (name: string): string => name.replaceAll(/[^A-Za-z0-9._-]/g, '_').replace(/(\.jar)?$/i, '.jar');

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
function failureOf(end: SparkDriverResult['end'], record: ReadonlyMap<string, string>): string | null {
  if (end.kind === 'aborted') return 'fams-ops stopped waiting for the driver';
  const refused = record.get('refused');
  if (refused !== undefined) return refused;
  const killed = record.get('killed');
  const ended = record.get('ended');
  if (killed !== undefined) return `Spark killed it: ${killed}`;
  if (end.signal !== undefined) return `the driver was killed by ${end.signal}`;
  if (ended !== undefined) return `the driver stopped itself: ${ended}`;
  if (end.code === 0) return null;
  const accepted = record.has('application') ? '' : ' before the Spark master accepted an application';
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
