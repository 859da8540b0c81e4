// What is true of the two simulated clusters, by record ids that the product cannot see.
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import type { SimulatedCluster } from './cluster.js';
import { liveKeysOf, type Readable } from './log.js';
import type { World } from './world.js';
import { STREAMS } from './events.js';

export class Oracle {
  readonly world: World;
  /** The cluster that the applications use. */
  live: SimulatedCluster;

  constructor(world: World) {
    [this.world, this.live] = [world, world.east];
  }

  get standby(): SimulatedCluster {
    return this.world.peerOf(this.live);
  }

  isKeyed = (topic: string): boolean => this.live.effectiveConfigOf(topic)['cleanup.policy'] === 'compact';

  isLinked(topic: string): boolean {
    const link = this.standby.stored?.topics.find(({ name }) => name === topic)?.link;
    return (
      this.standby.stored?.role === 'standby' &&
      link?.id === this.standby.topics.get(topic)?.id &&
      link?.peerId === this.live.topics.get(topic)?.id
    );
  }

  /**
   * Whether the clusters differ in what a consumer gets, apart from the records that are not copied yet.
   * @param slackMs records that expire within this time may count either way
   */
  differs(one: PartitionId, primary: SimulatedCluster, position: number, slackMs: number): boolean {
    const standby = this.world.peerOf(primary);
    const [theirs, copies] = [primary.readable(one), standby.readable(one)];
    const [copied, later] = [theirs.filter(({ offset }) => offset < position), theirs.filter(({ offset }) => offset >= position)];
    if (this.isKeyed(one.topic)) {
      const settled = (records: readonly Readable[]): string =>
        JSON.stringify([...liveKeysOf(records.filter(({ key }) => !later.some((other) => other.key === key)))].toSorted());
      return settled(copied) !== settled(copies);
    }
    if (one.topic === STREAMS.topic) {
      const needed = this.unread(primary, STREAMS.group, one).filter(({ offset }) => offset < position);
      return needed.some(({ id }, i) => copies.at(i - needed.length)?.id !== id);
    }
    const config = primary.effectiveConfigOf(one.topic);
    const [ms, bytes] = [Number(config['retention.ms']), Number(config['retention.bytes'])];
    const [longer, shorter, trimmed] = copied.length > copies.length ? [copied, copies, standby] : [copies, copied, primary];
    const older = longer.slice(0, longer.length - shorter.length);
    if (shorter.some(({ id }, i) => longer[older.length + i]?.id !== id)) return true;
    const isFull = bytes >= 0 && trimmed.log(one).bytes >= bytes;
    return !isFull && older.some(({ time }) => ms < 0 || this.world.time - time < ms - slackMs);
  }

  positionOf = (one: PartitionId): number => (this.standby.workers.offsets.get(partitionName(one))?.offset ?? -1) + 1;

  linkedPartitions = (): readonly PartitionId[] =>
    this.standby
      .partitions()
      .filter((one) => this.isLinked(one.topic) && this.live.topics.get(one.topic)?.logs[one.partition] !== undefined);

  unread = (cluster: SimulatedCluster, group: string, one: PartitionId): readonly Readable[] =>
    cluster.readable(one, cluster.groups.get(group)?.get(partitionName(one)));

  /** The unread records that the standby has before the group's offset there. */
  skipped(group: string, one: PartitionId): readonly Readable[] {
    if (this.live.groups.get(group)?.has(partitionName(one)) !== true) return [];
    const at = this.standby.groups.get(group)?.get(partitionName(one)) ?? 0;
    const passed = new Set(this.standby.readable(one).flatMap(({ id, offset }) => (offset < at ? [id] : [])));
    const offered = new Set(this.unread(this.standby, group, one).map(({ id }) => id));
    return this.unread(this.live, group, one).filter(({ id }) => passed.has(id) && !offered.has(id));
  }

  skippingGroups(partitions: readonly PartitionId[]): readonly string[] {
    return [...this.live.groups.keys()].flatMap((group) =>
      partitions.filter((one) => this.skipped(group, one).length > 0).map((one) => `${group} in ${partitionName(one)}`),
    );
  }

  /** A config that the standby declares keeps its current value, because only `provision` applies an edit of the inventory. */
  configAfterFailover(topic: string): Readonly<Record<string, string>> {
    const { live, standby } = this;
    const declared = standby.declared.find(({ name }) => name === topic)?.config ?? {};
    const own = standby.topics.has(topic) ? Object.entries(standby.effectiveConfigOf(topic)).filter(([key]) => key in declared) : [];
    return { ...live.effectiveConfigOf(topic), ...declared, ...Object.fromEntries(own) };
  }
}
