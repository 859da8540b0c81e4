// Runs Kafka's command-line tools on a host, in the environment that an operator would use, with a timeout enforced on the host.
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import type { LiveCluster } from '../../model/live.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { ScriptOutcome } from '../../model/session.js';

export type ConsoleToolScript = 'console-produce' | 'console-consume' | 'console-4-produce' | 'console-4-consume' | 'feature-defaults';

/** Extra time for the tool to exit after its timeout, and for network latency. */
const SLACK_MS = 20_000;

interface ToolRun {
  readonly script: ConsoleToolScript;
  readonly args: readonly string[];
  /** The tool is terminated on the host after this time. */
  readonly seconds: number;
  /** Omit if the tool must not be interrupted. */
  readonly signal?: AbortSignal;
}

export function runKafkaTool(
  { instance, layout }: PlacedInstance,
  live: LiveCluster,
  { script, args, seconds, signal }: ToolRun,
): Promise<ScriptOutcome> {
  const [software] = layout.bundles;
  if (software === undefined) throw new Error(`no bundle for ${instance.component} on ${instance.host.name}`);
  const text = `${loadRemoteScript('kafka-tool')}\n${loadRemoteScript(script)}`;
  const common = [software.dir, `${layout.service.base}/conf/tools.env`, String(seconds)];
  const deadlineMs = seconds * 1000 + SLACK_MS;
  return live.session(instance.host.name).run(text, [...common, ...args], { deadlineMs, ...(signal && { signal }) });
}

export type KafkaToolResult =
  | { readonly kind: 'done' }
  /** The tool ran, but reported an error or timed out. */
  | { readonly kind: 'failed'; readonly output: string }
  /** Inconclusive: the tool could not start, was killed, or its exit status is unknown. */
  | { readonly kind: 'not-run'; readonly output: string };

const EXIT_TIMED_OUT = 124;
const EXIT_COULD_NOT_RUN = 75;
/** Matches the output of a JVM that could not start or continue because of a problem on its host. */
const JVM_FAILURE =
  /Java Virtual Machine|initialization of VM|Java Runtime Environment to continue|Unrecognized (?:VM )?option|Could not find or load main class|UnsupportedClassVersionError|NoClassDefFoundError|OutOfMemoryError|No space left on device|Read-only file system/;
/** Matches log lines and exceptions of Kafka's own code, which prove that the tool ran. */
const KAFKA_OUTPUT =
  /\((?:kafka|org\.apache\.(?:kafka|zookeeper)|org\.I0Itec)\.[\w.$]+\)|\b(?:kafka|org\.apache\.(?:kafka|zookeeper)|org\.I0Itec)\.[\w.$]*(?:Exception|Error)\b/;

/** Classifies the outcome of a script that ran a Kafka tool. The exit codes are set by `conclude` in kafka-tool.sh. */
export function toKafkaToolResult(outcome: ScriptOutcome): KafkaToolResult {
  const output = toolOutputTail(outcome);
  if (outcome.kind !== 'exit' || outcome.signal !== undefined || outcome.code === EXIT_COULD_NOT_RUN) return { kind: 'not-run', output };
  if (outcome.code === 0) return { kind: 'done' };
  const text = `${outcome.stdout}\n${outcome.stderr}`;
  if (JVM_FAILURE.test(text)) return { kind: 'not-run', output };
  return outcome.code === EXIT_TIMED_OUT || KAFKA_OUTPUT.test(text) ? { kind: 'failed', output } : { kind: 'not-run', output };
}

/** The last lines of a tool's output, without JVM notices and stack frames. */
export function toolOutputTail(outcome: ScriptOutcome, lines = 3): string {
  const printed = `${outcome.stdout}\n${outcome.stderr}`.split('\n');
  const relevant = printed.filter((line) => line.trim() !== '' && !/^(NOTE: Picked up|Picked up|OpenJDK .* warning|\s+at )/.test(line));
  const last = relevant.slice(-lines).join(' | ').trim();
  switch (outcome.kind) {
    case 'exit':
      return last === '' ? `no output (exit code ${outcome.code})` : last;
    case 'timed-out':
      return `timed out after ${Math.round(outcome.afterMs / 1000)} s${last && `: ${last}`}`;
    case 'lost':
    case 'refused':
      return `${outcome.kind}: ${outcome.reason}`;
    case 'aborted':
      return 'interrupted';
  }
}
