// Plans the moves that empty a broker's retiring log directories, and that leave the same share of each of its file systems free.
// Invariants: applied in order, no move leaves its target less than MIN_FREE_SHARE free, and a plan for the result has no moves.
import type { LogDirMove, LogDirReplica, LogDirUsage } from '../../model/log-dirs.js';
import { partitionName } from '../../model/plan/replicas.js';
import { hasRoomFor } from '../../model/queries/log-dirs.js';
import { groupBy, sumOf } from '../../util/collections.js';

/** Free space changes all the time, so balancing starts only if it moves this share of the data of an average disk, and MIN_BYTES. */
const TOLERANCE = 0.05;
const MIN_BYTES = 1_000_000;
/** Moving a replica of less than this share of the average size makes no difference. */
const NEGLIGIBLE_SHARE = 0.01;
/** Up to twice the ideal size would help. With this margin, a little growth does not send a replica back. */
const MAX_OVERSHOOT = 1.5;

export interface LogDirPlan {
  readonly moves: readonly LogDirMove[];
  /** The replicas in retiring directories for which no other directory has room. */
  readonly stuck: readonly LogDirReplica[];
}

interface Disk {
  readonly sizeBytes: number;
  freeBytes: number;
}

interface Directory {
  readonly path: string;
  readonly disk: Disk;
  readonly acceptsReplicas: boolean;
  readonly replicas: Set<LogDirReplica>;
}

type Move = Omit<LogDirMove, 'broker'>;

export function planLogDirMoves(broker: number, usage: readonly LogDirUsage[], retiring: readonly string[]): LogDirPlan {
  const dirs = directoriesOf(usage, retiring);
  const leaving = dirs.filter(({ path }) => retiring.includes(path));
  const required = [...resumeRunningMoves(usage, dirs), ...evacuate(leaving, dirs)];
  const stuck = leaving.flatMap(({ replicas }) => [...replicas]);
  const optional = stuck.length === 0 ? balance(dirs) : [];
  return { moves: [...required, ...optional].map((move) => ({ broker, ...move })), stuck };
}

const bytesOf = (items: Iterable<{ readonly bytes: number }>): number => sumOf([...items], ({ bytes }) => bytes);
const futuresIn = ({ replicas }: LogDirUsage): readonly LogDirReplica[] => replicas.filter(({ isFuture }) => isFuture);
const freeShare = ({ freeBytes, sizeBytes }: Disk, addedBytes = 0): number => (freeBytes - addedBytes) / sizeBytes;

/** The state without the unfinished copies, and after the broker has deleted what earlier moves left behind. */
const directoriesOf = (usage: readonly LogDirUsage[], retiring: readonly string[]): readonly Directory[] =>
  [...groupBy(usage, ({ device }) => device).values()].flatMap((sharing) => {
    const [{ sizeBytes, freeBytes }] = sharing;
    const disk = { sizeBytes, freeBytes: freeBytes + sumOf(sharing, (dir) => dir.deletingBytes + bytesOf(futuresIn(dir))) };
    return sharing.map(({ path, isCordoned, replicas }) => ({
      path,
      disk,
      acceptsReplicas: !isCordoned && !retiring.includes(path),
      replicas: new Set(replicas.filter(({ isFuture }) => !isFuture)),
    }));
  });

function transfer(replica: LogDirReplica, from: Directory, to: Directory): Move {
  const { topic, partition, bytes } = replica;
  from.replicas.delete(replica);
  from.disk.freeBytes += bytes;
  to.replicas.add(replica);
  to.disk.freeBytes -= bytes;
  return { topic, partition, from: from.path, to: to.path, bytes };
}

/** Keeps the moves that the broker is working on, and cancels those whose target is retiring or too full. */
function resumeRunningMoves(usage: readonly LogDirUsage[], dirs: readonly Directory[]): readonly Move[] {
  const targets = new Map(usage.flatMap((dir) => futuresIn(dir).map((future) => [partitionName(future), dir.path] as const)));
  return replicasIn(dirs).flatMap(({ replica, from }): readonly Move[] => {
    const to = dirs.find(({ path }) => path === targets.get(partitionName(replica)));
    if (to === undefined) return [];
    if (to.acceptsReplicas && hasRoomFor(replica.bytes, to.disk)) return [transfer(replica, from, to)];
    return [{ topic: replica.topic, partition: replica.partition, from: to.path, to: from.path, bytes: 0 }];
  });
}

/** Largest first. */
const replicasIn = (dirs: readonly Directory[]): readonly { readonly replica: LogDirReplica; readonly from: Directory }[] =>
  dirs.flatMap((from) => [...from.replicas].map((replica) => ({ replica, from }))).toSorted((a, b) => b.replica.bytes - a.replica.bytes);

/** The directories with room for a replica of this size, best first. */
const targetsFor = (bytes: number, dirs: readonly Directory[]): readonly Directory[] =>
  dirs
    .filter(({ acceptsReplicas, disk }) => acceptsReplicas && hasRoomFor(bytes, disk))
    .toSorted((a, b) => freeShare(b.disk, bytes) - freeShare(a.disk, bytes) || a.replicas.size - b.replicas.size);

const evacuate = (leaving: readonly Directory[], dirs: readonly Directory[]): readonly Move[] =>
  replicasIn(leaving).flatMap(({ replica, from }) => {
    const [to] = targetsFor(replica.bytes, dirs);
    return to === undefined ? [] : [transfer(replica, from, to)];
  });

/** Ends because each move lowers the sum of freeBytes² / sizeBytes over the disks. */
function balance(dirs: readonly Directory[]): readonly Move[] {
  const all = dirs.flatMap(({ replicas }) => [...replicas]);
  const minBytes = (bytesOf(all) / all.length) * NEGLIGIBLE_SHARE;
  const moves: Move[] = [];
  for (let move = nextBalancingMove(dirs, minBytes); move !== null; move = nextBalancingMove(dirs, minBytes)) moves.push(move);
  const disks = new Set(dirs.filter(({ acceptsReplicas }) => acceptsReplicas).map(({ disk }) => disk));
  const average = bytesOf(all) / disks.size;
  return bytesOf(moves) >= Math.max(MIN_BYTES, average * TOLERANCE) ? moves : [];
}

function nextBalancingMove(dirs: readonly Directory[], minBytes: number): Move | null {
  for (const from of dirs.toSorted((a, b) => freeShare(a.disk) - freeShare(b.disk)))
    for (const to of targetsFor(0, dirs)) {
      const replica = bestReplicaToMove(from, to.disk, minBytes);
      if (replica !== undefined) return transfer(replica, from, to);
    }
  return null;
}

/** The one whose size comes closest to evening out the two disks. */
function bestReplicaToMove({ disk: source, replicas }: Directory, target: Disk, minBytes: number): LogDirReplica | undefined {
  const idealBytes = (freeShare(target) - freeShare(source)) / (1 / target.sizeBytes + 1 / source.sizeBytes);
  return [...replicas]
    .filter(({ bytes }) => bytes > minBytes && bytes <= idealBytes * MAX_OVERSHOOT && hasRoomFor(bytes, target))
    .toSorted((a, b) => Math.abs(a.bytes - idealBytes) - Math.abs(b.bytes - idealBytes) || a.bytes - b.bytes)
    .at(0);
}
