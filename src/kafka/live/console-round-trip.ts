// The 2015 tutorial's end-to-end test: Kafka's console producer on one host, and its console consumer on another.
import { randomBytes } from 'node:crypto';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { AppError } from '../../errors/app-error.js';
import { combineAbortSignals } from '../../util/signals.js';
import type { HostName } from '../../model/cluster.js';
import type { LiveCluster } from '../../model/live.js';
import type { ProduceConsumeResult } from '../../model/observed.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { toKafkaToolResult, runKafkaTool, type KafkaToolResult, type ConsoleToolScript } from './run-tool.js';
import { featureResourcesOf } from '../../model/feature-resources.js';

export interface ConsoleRoundTripParams {
  readonly topic: string;
  readonly token: string;
  /** The tools are given only the addresses of brokers and ZooKeeper servers on these hosts. */
  readonly reachable: readonly HostName[];
}

export interface ConsoleTools {
  readonly produce: ConsoleToolScript;
  readonly consume: ConsoleToolScript;
  /** Whether the brokers accept connections from the console tools when those run on this broker's host. */
  readonly canConnectFrom: (broker: PlacedInstance, resolved: ResolvedCluster) => boolean;
  readonly args: (
    tool: 'produce' | 'consume',
    on: PlacedInstance,
    probe: ConsoleRoundTripParams,
    resolved: ResolvedCluster,
  ) => readonly string[];
}

/** Time limit for each tool on its host. A JVM starts in 2 s, or ten times that on a busy host. */
const TOOL_TIMEOUT_S = 35;

/** Produces a record to `topic` (null: the probe topic) and consumes it on another host. Throws if no broker host is reachable. */
export async function runConsoleRoundTrip(
  tools: ConsoleTools,
  resolved: ResolvedCluster,
  live: LiveCluster,
  reachable: readonly HostName[],
  topic: string | null,
): Promise<ProduceConsumeResult> {
  if (topic !== null) featureResourcesOf(resolved).requireWritesAllowed(topic);
  const [from, to] = pickHosts(tools, resolved, reachable);
  const probe = { topic: topic ?? PROBE_TOPIC, token: `fams-ops-${new Date().toISOString()}-${randomBytes(6).toString('hex')}`, reachable };
  const startedAt = performance.now();
  const run = async (tool: 'produce' | 'consume', on: PlacedInstance, seconds: number, signal: AbortSignal): Promise<KafkaToolResult> =>
    toKafkaToolResult(await runKafkaTool(on, live, { script: tools[tool], args: tools.args(tool, on, probe, resolved), seconds, signal }));
  const toRoundTrip = (result: KafkaToolResult, tool: string, on: PlacedInstance): ProduceConsumeResult => ({
    topic: probe.topic,
    from: from.instance.host.name,
    to: to.instance.host.name,
    token: probe.token,
    outcome: result.kind === 'done' ? 'seen' : result.kind === 'failed' ? 'lost' : 'not-run',
    ms: Math.round(performance.now() - startedAt),
    toolOutput: result.kind === 'done' ? '' : `console ${tool} on ${on.instance.host.name}: ${result.output}`,
  });
  const cancelConsumer = new AbortController();
  // The consumer reads from the beginning, so it can start alongside the producer. On one host they run in turn, to save memory.
  const consuming = from === to ? null : run('consume', to, 2 * TOOL_TIMEOUT_S, combineAbortSignals(live.signal, cancelConsumer.signal));
  consuming?.catch(() => undefined);
  const sent = await run('produce', from, TOOL_TIMEOUT_S, live.signal);
  if (sent.kind !== 'done') {
    cancelConsumer.abort();
    return toRoundTrip(sent, 'producer', from);
  }
  return toRoundTrip(await (consuming ?? run('consume', to, TOOL_TIMEOUT_S, live.signal)), 'consumer', to);
}

/** Picks two different hosts if possible. A host that is not provisioned, or whose certificate the brokers reject, is a last resort. */
function pickHosts(
  tools: ConsoleTools,
  resolved: ResolvedCluster,
  reachable: readonly HostName[],
): readonly [PlacedInstance, PlacedInstance] {
  const placed = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => reachable.includes(instance.host.name));
  const usable = placed.filter((broker) => broker.onDisk !== null && tools.canConnectFrom(broker, resolved));
  const [from, to = from] = usable.length > 0 ? usable : placed;
  if (from !== undefined && to !== undefined) return [from, to];
  throw new AppError('HOST_UNREACHABLE', 'No broker host can be reached', { todo: ['See the host.ssh check.'] });
}
