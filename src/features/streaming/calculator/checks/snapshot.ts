import { pluralize } from '../../../../util/text.js';
import { check, facts, CLUSTER_FINDING_TARGET, ok, unknown, warn } from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import type { HostFacts } from '../../../../model/facts.js';
import type { PlacedInstance } from '../../../../model/resolved.js';
import type { StreamingJobState } from '../../../../model/streaming.js';
import { ageByHostClockMs, jobStateOf } from '../../job-state.js';
import { msSinceLastBatch, totalCalculatorLag } from '../active-calculators.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';
import { flatMapWithFacts } from '../../../../model/queries/instances.js';

export const calculatorSnapshot = check({
  id: 'calculator.snapshot',
  title: "The calculator's progress is committed",
  needs: { facts },
  of: HOT_LIST_JOB,
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  transient: true,
  impact: { warn: 'hot-list-stale' },
  limits: { warnSeconds: 60 },
  explain:
    'The calculator commits its totals and offsets as one snapshot after a batch with new records: after every such batch if there ' +
    'are few pages, and at least every five minutes with a million pages. An old snapshot is normal on an idle topic. Warns if there ' +
    'are unprocessed records, the snapshot is older than warnSeconds, and no batch has finished in that time. After a failover, the ' +
    'new calculator resumes from the snapshot, so records that retention has deleted by then are missing from the hot list. The check ' +
    'uses the newest snapshot that any calculator reports.',
  judge: ({ facts }, _resolved, placed, limits) => {
    const snapshots = placed.flatMap((placement) => reportedSnapshot(placement, facts.get(placement.instance.host.name)));
    const newest = snapshots.reduce<ReportedSnapshot | null>(
      (best, snapshot) => (best === null || snapshotRank(snapshot) > snapshotRank(best) ? snapshot : best),
      null,
    );
    return [newest === null ? judgeNoSnapshot(placed, facts) : judgeSnapshot(newest, limits.warnSeconds * 1000)];
  },
});

interface ReportedSnapshot {
  readonly host: HostFacts;
  readonly state: StreamingJobState;
  readonly at: string;
}

const snapshotRank = ({ state, at }: ReportedSnapshot): number => (state.epoch ?? 0) * 1e15 + Date.parse(at);

function reportedSnapshot(placement: PlacedInstance, host: HostFacts | undefined): readonly ReportedSnapshot[] {
  const state = host && jobStateOf(placement, host);
  return host && state?.snapshotAt !== undefined ? [{ host, state, at: state.snapshotAt }] : [];
}

/** The finding if no calculator reports a snapshot (its saved totals and offsets), as after a start or before the first record. */
function judgeNoSnapshot(placed: readonly PlacedInstance[], facts: ReadonlyMap<string, HostFacts>): Finding {
  const states = flatMapWithFacts(placed, facts, (placement, host) => jobStateOf(placement, host) ?? []);
  const hasLag = states.some((state) => (totalCalculatorLag(state) ?? 0) > 0);
  if (states.some(({ state }) => state === 'counting') && !hasLag) return ok(CLUSTER_FINDING_TARGET, null, 'nothing to commit yet');
  const fix = 'See the calculator.counts check. A calculator reports its snapshot after its first batch.';
  return unknown(CLUSTER_FINDING_TARGET, 'no calculator has reported a snapshot', fix);
}

function judgeSnapshot({ host, state, at }: ReportedSnapshot, warnMs: number): Finding {
  const target = `${host.host}/${HOT_LIST_JOB}`;
  const age = ageByHostClockMs(at, host);
  const lag = totalCalculatorLag(state);
  const seconds = Math.round(age / 1000);
  const message = `the last snapshot (${at}, offset ${state.snapshotOffset ?? '?'}) is ${seconds} s old`;
  const idleMs = state.state === 'counting' ? msSinceLastBatch(state, host) : age;
  if (age <= warnMs || (idleMs !== null && idleMs <= warnMs)) return ok(target, seconds, message);
  if (lag === 0 && state.state === 'counting') return ok(target, seconds, `${message}, and no records have arrived since`);
  const lagDetail = lag === null ? 'the lag is unknown' : `the last reported lag is ${pluralize(lag, 'record')}`;
  const fix = 'Fix calculator.counts first. Make sure that the topic retains its records until then (retention.ms).';
  return warn(target, seconds, `${message}, and ${lagDetail}`, fix);
}
