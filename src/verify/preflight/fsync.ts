// host.fsync: what flushing each batch costs on the brokers' disks.
import { errorReasonOf } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { Finding } from '../../model/check.js';
import { check, defineHostDataSource, facts, ok, okFindingWithAdvice, unknown } from '../../model/checks/check.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import type { ReadResult } from '../../model/observed.js';
import { dataDisksOf } from '../../model/queries/disks.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import type { HostSession } from '../../model/session.js';

const WRITES_PER_ROUND = 20;
/** /proc/uptime counts hundredths of a second. */
const RESOLUTION_MS = 10 / WRITES_PER_ROUND;
/** An SSD is faster, and a spinning disk slower. */
const SLOW_MS = 5;
const PROBE_MS = 30_000;
const FIX = 'See host.disk and host.directories, then run the check again.';

/** @returns the milliseconds of one synced write in the fastest round, which other writers have disturbed least */
export async function measureFsync(session: HostSession, dir: string, signal: AbortSignal): Promise<number> {
  const outcome = await session.run(loadRemoteScript('fsync-time'), [dir, String(WRITES_PER_ROUND)], { deadlineMs: PROBE_MS, signal });
  const { stdout } = requireScriptSuccess(session, outcome, `time a write to ${dir}`);
  const rounds = [...stdout.matchAll(/^([\d.]+) ([\d.]+)$/gm)].map(([, before, after]) => Number(after) - Number(before));
  if (rounds.length === 0) throw new Error(`unexpected output: ${stdout.slice(0, 200)}`);
  return Math.round(Math.min(...rounds) * 100) * RESOLUTION_MS;
}

/** By the first log directory of each file system. */
const fsyncTimeSource = defineHostDataSource<ReadonlyMap<string, ReadResult<number>>>({
  id: 'fsyncTimes',
  what: 'the time of an fsync',
  fix: () => FIX,
  deadlineMs: facts.deadlineMs + PROBE_MS + 2000,
  read: async (host, context) => {
    const { resolved, live } = context;
    const observed = await context.each(facts).get(host);
    if (observed?.ok !== true) throw new Error('the host facts are unavailable');
    const disks = dataDisksOf({ placed: placedInstancesOf(resolved, KAFKA_COMPONENT) }, new Map([[host, observed.value]]));
    const timeOf = (path: string): Promise<ReadResult<number>> =>
      measureFsync(live.session(host), path, live.signal).then(
        (value) => ({ ok: true, value }),
        (error: unknown) => ({ ok: false, reason: errorReasonOf(error) }),
      );
    return new Map(await Promise.all(disks.map(async ({ dirs: [{ path }] }) => [path, await timeOf(path)] as const)));
  },
});

export const hostFsync = check({
  id: 'host.fsync',
  title: 'Log directories flush quickly',
  phase: 'before',
  needs: { times: fsyncTimeSource },
  explain:
    'By default, each replica flushes a batch to disk before the producer gets its acknowledgement. The check times small synced ' +
    `writes to a temporary file on each file system with a log directory. Above ${SLOW_MS} ms, as on a spinning disk, it says what ` +
    'that costs. The cluster works all the same, so this is no warning.',
  judge: ({ times }, { cluster }) =>
    [...times].flatMap(([host, byDir]) =>
      [...byDir].map(([dir, read]) => (read.ok ? judgeFsyncTime(host, dir, read.value, cluster) : unknown(host, read.reason, FIX))),
    ),
});

export function judgeFsyncTime(host: HostName, dir: string, ms: number, { durability }: Pick<Cluster, 'durability'>): Finding {
  const measured = `an fsync in ${dir} takes ${ms < RESOLUTION_MS ? `less than ${RESOLUTION_MS}` : ms} ms`;
  if (ms <= SLOW_MS || durability === 'replicate') return ok(host, ms, measured);
  // The leader flushes first, and then its followers.
  const cost = `each replicated write waits at least ${2 * ms} ms, and a partition takes at most ${Math.ceil(1000 / ms)} batches per second`;
  const advice = 'Put the log directory on an SSD. If the hosts cannot lose power together, set kafka.durability to replicate.';
  return okFindingWithAdvice(host, ms, `${measured}, so ${cost}`, advice);
}
