// Shared steps for changing a consumer group: read it, ask for confirmation, apply the change under the cluster lock, record it.
import { readGroupsWithOffsets, readOffsetSamples, type GroupsWithOffsets, type OffsetSampleWindow } from '../../kafka/live.js';
import { escapeInvisibleChars } from '../../util/text.js';
import type { ClusterChange } from '../../model/history.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import { HOUR_MS } from '../../util/units.js';
import { applyAndRecordChange } from '../../run/reconcile/recorded-change.js';
import { withProgressMessage } from '../../run/phase.js';
import type { FlowOptions } from '../../run/options.js';
import { SKIP_UNREACHABLE } from '../../run/connections.js';
import { withCommandRun, type Run } from '../../run/run.js';
import { requireClusterMetadata } from '../../run/kafka-context.js';
import { requireGroup } from './lookup.js';
import { dependentStateOf, type DependentState } from './dependent-state.js';
import type { ObservedGroup } from './summary.js';
import { medianHostTime } from '../../model/checks/cluster-clock.js';
import type { FindGroupOwner, FindKeptState, GroupOwner } from './owner.js';

export interface GroupChangeContext {
  readonly group: ObservedGroup;
  readonly owner?: GroupOwner;
  readonly admin: KafkaAdmin;
  readonly state: DependentState;
  /** Returns the current time by the hosts' clocks, in epoch ms. */
  readonly now: () => number;
  /** Reads the offset samples of a topic, going back to `at` (epoch ms). */
  readonly samplesSince: (at: number, topic: string) => Promise<OffsetSamples>;
  /** Reads the group again. Null if it no longer exists. */
  readonly reload: () => Promise<ObservedGroup | null>;
  /** Runs `work` under the cluster lock and records `changes` in the cluster history. */
  readonly change: (changes: readonly ClusterChange[], work: () => Promise<void>) => Promise<void>;
}

interface GroupCommand {
  readonly command: string;
  readonly group: string;
  readonly findOwner?: FindGroupOwner;
  readonly findKeptState?: FindKeptState | undefined;
}

/** @throws AppError USAGE for an unknown group, NOT_READY if the metadata cannot be read, LOCK_HELD, or any error from `work` */
export function withGroupChangeContext<R>(
  { command, group: name, findOwner, findKeptState }: GroupCommand,
  options: FlowOptions,
  work: (context: GroupChangeContext, cluster: string) => Promise<R>,
): Promise<R> {
  return withCommandRun(
    { command, subject: [escapeInvisibleChars(name)], installs: null, hostPolicy: SKIP_UNREACHABLE },
    options,
    async (run) => work(await loadGroupChangeContext(run, name, findOwner, findKeptState), run.cluster.name),
  );
}

export async function loadGroupChangeContext(
  run: Run,
  name: string,
  findOwner?: FindGroupOwner,
  findKeptState?: FindKeptState,
): Promise<GroupChangeContext> {
  const { options } = run;
  const observation = await run.observe(options);
  const { resolved, facts } = observation;
  const metadata = requireClusterMetadata(observation);
  const live = { ...run.connections.live, signal: options.signal };
  const admin = run.dependencies.createAdmin(resolved, live, undefined, metadata);
  const read = (): Promise<GroupsWithOffsets> => readGroupsWithOffsets(admin, metadata, 'all', observation);
  const owner = await findOwner?.(name, { resolved, facts, live, admin, metadata });
  const group = owner?.group ?? requireGroup(name, await withProgressMessage(options.sink, 'Querying brokers', read));
  const clockSkewMs = medianHostTime(facts) - Date.now();
  return {
    group,
    ...(owner && { owner }),
    admin,
    state: {
      ...dependentStateOf(group, metadata, observation),
      keptOn: await findKeptState?.(name, { resolved, facts, live, admin, metadata }),
    },
    now: () => Date.now() + clockSkewMs,
    samplesSince: (at, topic) => readOffsetSamples(resolved, live, sampleSpanFor(Date.now() + clockSkewMs - at), { topic }),
    reload: async () => (await read()).groups.find((one) => one.name === group.name) ?? null,
    change: (changes, apply) => applyAndRecordChange(run, { changes, clockOffsetMs: clockSkewMs }, apply),
  };
}

/** Picks the shortest retention window of offset samples (and so the finest resolution) that covers the last `age` ms. */
const sampleSpanFor = (age: number): OffsetSampleWindow => (age < 2 * HOUR_MS ? '2 hours' : age < 48 * HOUR_MS ? '2 days' : '5 weeks');
