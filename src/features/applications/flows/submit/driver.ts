// Runs the driver of a submitted Spark application: streams its output, sends heartbeats and waits for it to exit.
import { combineAbortSignals, whenAborted } from '../../../../util/signals.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { ScriptOutputChunk, StreamedScriptOutcome, HostSession } from '../../../../model/session.js';
import { OutputTail } from '../../../../run/output-tail.js';
import { systemClock } from '../../../../util/clock.js';
import { SparkSecretMasker } from '../../../../util/spark-secret.js';

/** The driver exits after one minute without a heartbeat. */
const HEARTBEAT_MS = 5000;
/** Time allowed for the driver to stop; its shutdown hooks get 15 s. */
const STOP_TIMEOUT_MS = 25_000;
const STATUS_TIMEOUT_MS = 20_000;

export interface SparkDriverSpec {
  /** The Spark driver's working directory. `run` below is the directory for the files of this submission. */
  readonly work: string;
  readonly run: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly onOutput: (chunk: ScriptOutputChunk) => Promise<void>;
  /** Fires on Ctrl-C. The driver is then asked to stop, and `runSparkDriver` waits for it. */
  readonly signal: AbortSignal;
}

export interface SparkDriverResult {
  readonly end: StreamedScriptOutcome;
  readonly stdout: OutputTail;
  readonly stderr: OutputTail;
}

/** @throws AppError HOST_LOST, COMMAND_FAILED */
export async function runSparkDriver(session: HostSession, driver: SparkDriverSpec): Promise<SparkDriverResult> {
  const { work, run, args, environment, onOutput, signal } = driver;
  const tails = { stdout: new OutputTail(), stderr: new OutputTail() };
  const maskers = { stdout: new SparkSecretMasker(), stderr: new SparkSecretMasker() };
  const forward = async (stream: ScriptOutputChunk['stream'], bytes: Buffer): Promise<void> => {
    if (bytes.length === 0) return;
    tails[stream].add(bytes);
    await onOutput({ stream, bytes });
  };
  const finished = new AbortController();
  const stopTimeout = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const startStopTimer = (): void => {
    timer = setTimeout(() => stopTimeout.abort(), STOP_TIMEOUT_MS);
  };
  whenAborted(signal, startStopTimer);
  const script = `${loadRemoteScript('placing')}\n${loadRemoteScript('submit')}`;
  const input = heartbeats(combineAbortSignals(signal, finished.signal));
  const output = session
    .follow(script, [work, run, ...args], { signal: stopTimeout.signal, env: environment, input })
    [Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await output.next();
      if (next.done === true) return { end: next.value, ...tails };
      await forward(next.value.stream, maskers[next.value.stream].add(next.value.bytes));
    }
  } finally {
    finished.abort();
    clearTimeout(timer);
    signal.removeEventListener('abort', startStopTimer);
    await output.return?.();
    await forward('stdout', maskers.stdout.end());
    await forward('stderr', maskers.stderr.end());
  }
}

/** Yields heartbeats until aborted. The driver's watchdog on the host takes EOF on stdin to mean that fams-ops has exited. */
async function* heartbeats(signal: AbortSignal): AsyncGenerator<Uint8Array> {
  while (!signal.aborted) {
    yield Buffer.from('\n');
    await systemClock.sleep(HEARTBEAT_MS, signal);
  }
}

/** Reads the key-value status of a driver run and removes its directory. */
export async function collectSparkDriverStatus(session: HostSession, run: string): Promise<ReadonlyMap<string, string>> {
  const outcome = await session.run(loadRemoteScript('submit-end'), [run], { deadlineMs: STATUS_TIMEOUT_MS });
  const { stdout } = requireScriptSuccess(session, outcome, `read the driver status in ${run}`);
  const lines = stdout.split('\n').flatMap((line): readonly (readonly [string, string])[] => {
    const at = line.indexOf(' ');
    return at < 0 ? [] : [[line.slice(0, at), line.slice(at + 1)]];
  });
  return new Map(lines);
}
