// Polls consumer groups for the dashboard. Keeps earlier snapshots in memory to tell whether lag is growing.
import { CONSOLE_GROUP_PATTERN } from '../../model/queries/consumer-lag.js';
import { hotListJobGroupId } from '../../model/queries/jobs.js';
import { createAdmin, readOffsetSamples } from '../../kafka/live.js';
import type { LiveCluster } from '../../model/live.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import { partitionName } from '../../model/plan/replicas.js';
import { timeLagMs, LAG_GRACE_MS, type LagSnapshot } from '../groups/judge.js';
import { summarizeGroup, type GroupSummary } from '../groups/summary.js';
import { readGroupsWithTiming } from '../groups/read.js';
import type { ObservedCluster } from '../../model/resolved.js';

interface Snapshot {
  /** When the snapshot was taken, in epoch ms by the hosts' clocks. */
  readonly at: number;
  readonly groups: ReadonlyMap<string, LagSnapshot>;
}

const MIN_INTERVAL_MS = 60_000;
/** The hosts sample offsets once a minute. */
const SAMPLE_INTERVAL_MS = 60_000;

export class ConsumerGroupPoller {
  /** Lag snapshots, oldest first. Kept for twice the lag grace period, so that one is always old enough to compare with. */
  private snapshots: readonly Snapshot[] = [];
  private cachedSamples: { readonly at: number; readonly read: OffsetSamples } | null = null;

  /** Omits temporary groups. @throws Error if the metadata cannot be read */
  async poll({ resolved, facts, metadata }: ObservedCluster, live: LiveCluster, env: NodeJS.ProcessEnv): Promise<readonly GroupSummary[]> {
    if (!metadata.ok) throw new Error(metadata.reason);
    const at = performance.now();
    const fresh = this.cachedSamples !== null && at - this.cachedSamples.at < SAMPLE_INTERVAL_MS ? this.cachedSamples : null;
    const sampling = fresh === null ? readOffsetSamples(resolved, live, '2 hours') : Promise.resolve(fresh.read);
    const kafka = { admin: createAdmin(resolved, live), resolved, metadata: metadata.value, facts, live };
    const { groups, timing } = await readGroupsWithTiming(kafka, env, sampling);
    this.cachedSamples = fresh ?? { at, read: await sampling };
    const { now, samples: available } = timing;
    // The calculators use their group only for leader election. It commits no offsets, so it has no lag to show.
    const listed = groups.filter(({ name }) => !CONSOLE_GROUP_PATTERN.test(name) && name !== hotListJobGroupId(resolved.cluster));
    const before = this.snapshots.findLast(({ at }) => now - at >= LAG_GRACE_MS);
    const summaries = listed.map((group) =>
      summarizeGroup(group, { now, samples: available, earlier: before?.groups.get(group.name) ?? null }),
    );
    if (now - (this.snapshots.at(-1)?.at ?? -Infinity) >= MIN_INTERVAL_MS) {
      const entries = listed.map((group): readonly [string, LagSnapshot] => {
        const committed = new Map(
          group.partitions.flatMap((state) => (state.committed === null ? [] : [[partitionName(state), state.committed]])),
        );
        return [group.name, { at: now, behindMs: timeLagMs(group, { now, samples: available, earlier: null }), committed }];
      });
      this.snapshots = [...this.snapshots, { at: now, groups: new Map(entries) }].filter(({ at }) => now - at <= 2 * LAG_GRACE_MS);
    }
    return summaries;
  }
}
