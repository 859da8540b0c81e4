// The log directories of one broker. Time passes with each reading: copies grow, are swapped in, and their originals are deleted later.
import type { LogDirAdmin, LogDirMove, LogDirUsage } from '../../../src/model/log-dirs.js';
import { sumOf } from '../../../src/util/collections.js';

export interface FakeDisk {
  readonly sizeBytes: number;
  /** Taken by files that are not Kafka's. */
  otherBytes: number;
  readonly paths: readonly string[];
}

export interface FakeReplica {
  readonly bytes: number;
  path: string;
  future?: { readonly path: string; bytes: number } | undefined;
}

const DELETE_AFTER_TICKS = 6;

export class LogDirBroker implements LogDirAdmin {
  readonly disks: readonly FakeDisk[];
  /** Partition i of the topic `t`. */
  readonly replicas: readonly FakeReplica[];
  rate: number | null = null;
  unthrottledBytes = 0;
  /** The least share of a disk that was free after a copy had written to it. */
  lowestFreeShare = 1;
  private deleting: { readonly path: string; readonly bytes: number; readonly due: number }[] = [];
  private ticks = 0;

  constructor(disks: readonly FakeDisk[], replicas: readonly FakeReplica[]) {
    this.disks = disks;
    this.replicas = replicas;
  }

  get isMoving(): boolean {
    return this.replicas.some(({ future }) => future !== undefined);
  }

  snapshot(): readonly LogDirUsage[] {
    const logs = this.replicas.flatMap(({ path, bytes, future }, partition) => [
      { topic: 't', partition, path, bytes, isFuture: false },
      ...(future === undefined ? [] : [{ topic: 't', partition, ...future, isFuture: true }]),
    ]);
    return this.disks.flatMap(({ sizeBytes, otherBytes, paths }, device) => {
      const freeBytes = sizeBytes - otherBytes - sumOf([...logs, ...this.deleting], (log) => (paths.includes(log.path) ? log.bytes : 0));
      return paths.map((path) => ({
        path,
        isOnline: true,
        isCordoned: false,
        replicas: logs.filter((log) => log.path === path),
        device: String(device),
        sizeBytes,
        freeBytes,
        deletingBytes: sumOf(this.deleting, (log) => (log.path === path ? log.bytes : 0)),
      }));
    });
  }

  contents(): Promise<readonly LogDirUsage[]> {
    return Promise.resolve(this.snapshot());
  }

  usage(): Promise<readonly LogDirUsage[]> {
    this.ticks += 1;
    this.deleting = this.deleting.filter(({ due }) => due > this.ticks);
    for (const replica of this.replicas) this.copy(replica);
    return this.contents();
  }

  move(_broker: number, moves: readonly LogDirMove[]): Promise<void> {
    for (const { partition, to } of moves) {
      const replica = this.replicas[partition];
      if (replica === undefined || replica.future?.path === to) continue;
      if (replica.future !== undefined) this.deleteLater(replica.future);
      replica.future = replica.path === to ? undefined : { path: to, bytes: 0 };
    }
    return Promise.resolve();
  }

  throttle(_broker: number, rate: number | null): Promise<void> {
    this.rate = rate;
    return Promise.resolve();
  }

  private copy(replica: FakeReplica): void {
    const { future } = replica;
    if (future === undefined) return;
    const step = Math.min(replica.bytes - future.bytes, Math.ceil(replica.bytes / 3));
    future.bytes += step;
    if (this.rate === null) this.unthrottledBytes += step;
    for (const { path, freeBytes, sizeBytes } of this.snapshot())
      if (path === future.path) this.lowestFreeShare = Math.min(this.lowestFreeShare, freeBytes / sizeBytes);
    if (future.bytes < replica.bytes) return;
    this.deleteLater(replica);
    replica.path = future.path;
    replica.future = undefined;
  }

  private deleteLater({ path, bytes }: FakeReplica): void {
    this.deleting.push({ path, bytes, due: this.ticks + DELETE_AFTER_TICKS });
  }
}
