// Two simulated clusters with producers and consumers, the real planner and failover, and the invariants.
import assert from 'node:assert/strict';
import { decideFailover, type FailoverMode, type FailoverReport } from '../../src/connect/mirror/decide.js';
import { observePair, planMirror, type MirrorPlan } from '../../src/connect/mirror/plan.js';
import type { MirrorSide, Wait } from '../../src/connect/mirror/side.js';
import { readMirrorStatus, type MirrorStatus } from '../../src/connect/mirror/status.js';
import { applyMirrorStep } from '../../src/connect/mirror/steps.js';
import { AppError } from '../../src/errors/app-error.js';
import { throwIfRefused } from '../../src/errors/refusal.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import { APPLICATION, marker, SimulatedCluster, type Entry } from './cluster.js';

/** `after` counts the moments before and after each request. */
export interface Fault {
  readonly kind: 'kill' | 'own-down' | 'peer-down';
  readonly after: number;
}

class Killed extends Error {}

const MAX_POLLS = 60;
export const GROUPS = ['fast', 'slow'];

export class World {
  readonly east = new SimulatedCluster('east');
  readonly west = new SimulatedCluster('west');
  /** Whether a user has run --source-lost, which gives up exactly-once and the single writable side. */
  hasDeclaredLoss = false;
  isProducing = true;
  /** The moments in the last command. */
  ticks = 0;
  private seed: number;
  private nextId = 0;
  /** Every record that a cluster has accepted, by partition name. It counts as acknowledged once it is committed. */
  private readonly produced = new Map<string, Entry[]>();
  private readonly consumed = new Map<string, number[]>();
  private transactions: { readonly log: Entry[]; readonly entry: Entry }[] = [];
  /** Writes that were authorized and are not appended yet. */
  private inFlight: (() => void)[] = [];
  private violation: string | null = null;

  constructor(seed: number) {
    this.seed = seed;
    this.west.mirror = { from: 'east.yaml', topics: ['orders*'] };
    this.east.createTopic('orders', 2);
  }

  readonly pick = (below: number): number => {
    this.seed = (Math.imul(this.seed, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.seed / 2 ** 32) * below);
  };

  peerOf(cluster: SimulatedCluster): SimulatedCluster {
    return cluster === this.east ? this.west : this.east;
  }

  isWritable(cluster: SimulatedCluster, topic = 'orders'): boolean {
    return cluster.topics.has(topic) && cluster.may(APPLICATION, 'Write', topic);
  }

  /** Producers try both clusters all the time. */
  advance(moments = 1): void {
    for (let i = 0; i < moments; i++) {
      for (const append of this.inFlight.splice(0)) append();
      this.transactions = this.transactions.filter(({ log, entry }) => {
        if (this.pick(6) > 0) return true;
        entry.state = this.pick(3) === 0 ? 'gone' : 'committed';
        log.push(marker());
        return false;
      });
      for (const cluster of [this.east, this.west]) {
        const partitions = cluster.partitions();
        const one = partitions[this.pick(partitions.length)];
        if (this.isProducing && cluster.isUp && one !== undefined && this.pick(5) === 0 && this.isWritable(cluster, one.topic))
          this.produce(cluster, one);
        if (this.pick(3) === 0) cluster.runMirror(this.peerOf(cluster), this.pick);
      }
      const split = this.east.partitions().find(({ topic }) => this.isWritable(this.east, topic) && this.isWritable(this.west, topic));
      if (split !== undefined && !this.hasDeclaredLoss) this.violation ??= `both clusters accept writes to ${split.topic}`;
    }
  }

  private produce(cluster: SimulatedCluster, partition: PartitionId): void {
    const [log, id] = [cluster.log(partition), (this.nextId += 1)];
    const entry: Entry = { id, digest: this.pick(3), time: id + this.pick(20), state: this.pick(3) === 0 ? 'open' : 'committed' };
    this.inFlight.push(() => {
      log.push(entry);
      this.produced.set(partitionName(partition), [...(this.produced.get(partitionName(partition)) ?? []), entry]);
      if (entry.state === 'open') this.transactions.push({ log, entry });
    });
  }

  /** Consumers run between commands, on the cluster that last became the primary. It may be blocked. */
  consume(group: string, count: number): void {
    const [cluster] = [this.east, this.west]
      .filter(({ stored }) => stored?.role === 'primary')
      .toSorted((a, b) => (b.stored?.epoch ?? 0) - (a.stored?.epoch ?? 0));
    for (const one of cluster?.partitions() ?? []) {
      const records = cluster?.readable(one, cluster.groups.get(group)?.get(partitionName(one))).slice(0, count) ?? [];
      const [key, last] = [`${group} ${partitionName(one)}`, records.at(-1)];
      this.consumed.set(key, [...(this.consumed.get(key) ?? []), ...records.map(({ id }) => id)]);
      if (last !== undefined) cluster?.commit(group, one, last.offset + 1);
    }
  }

  private readonly wait: Wait = async (waitsFor, poll) => {
    for (let i = 0; i < MAX_POLLS; i++) {
      const { done } = await poll().catch((error: unknown) =>
        error instanceof AppError ? { done: false } : Promise.reject(error as Error),
      );
      if (done) return;
      this.advance(5);
    }
    throw new AppError('GATE_TIMEOUT', `Timed out waiting for ${waitsFor}`, { todo: [] });
  };

  private readonly pause = (): Promise<void> => {
    this.advance(20);
    return Promise.resolve();
  };

  /** @returns the error if the command fails or is killed */
  private async command<T>(
    cluster: SimulatedCluster,
    fault: Fault | null,
    work: (sides: () => readonly [MirrorSide, MirrorSide | string]) => Promise<T>,
  ): Promise<T | Error> {
    const peer = this.peerOf(cluster);
    const run = { ticks: 0, isOver: false };
    const tick = (): void => {
      run.isOver ||= fault?.kind === 'kill' && run.ticks >= fault.after;
      if (run.isOver) throw new Killed();
      if (run.ticks === fault?.after) (fault.kind === 'own-down' ? cluster : peer).isUp = false;
      this.ticks = run.ticks += 1;
      this.advance();
    };
    const result = await work(() => [cluster.side(tick), peer.isUp ? peer.side(tick) : 'it is down']).catch((error: unknown) => {
      if (error instanceof AppError || error instanceof Killed) return error;
      throw error;
    });
    run.isOver = true;
    assert.equal(this.violation, null);
    return result;
  }

  plan(cluster: SimulatedCluster): Promise<MirrorPlan | Error> {
    return this.command(cluster, null, async (sides) => planMirror(await observePair(...sides())));
  }

  status(cluster: SimulatedCluster): Promise<MirrorStatus | Error> {
    return this.command(cluster, null, (sides) => readMirrorStatus(...sides(), 0, this.pause));
  }

  /** As in the flow, the second stage is planned after the first. @returns the number of steps */
  provision(cluster: SimulatedCluster, fault: Fault | null = null): Promise<number | Error> {
    return this.command(cluster, fault, async (sides) => {
      let count = 0;
      for (const isLast of [false, true]) {
        const [own, peer] = sides();
        const { block, rest, refusals } = await planMirror(await observePair(own, peer));
        throwIfRefused(refusals);
        for (const { step, side } of [...block, ...(isLast ? rest : [])]) {
          await applyMirrorStep(step, side, side !== own ? own : typeof peer === 'string' ? null : peer, this.wait);
          count += 1;
        }
      }
      return count;
    });
  }

  failover(cluster: SimulatedCluster, mode: FailoverMode = 'planned', fault: Fault | null = null): Promise<FailoverReport | Error> {
    return this.command(cluster, fault, async (sides) => {
      const { plan, run } = await decideFailover(...sides(), mode, [], this.pause);
      this.hasDeclaredLoss ||= mode === 'source-lost' && run !== null;
      return run === null ? plan : run({ allow: [], wait: this.wait, now: () => 0, step: (_title, work) => work() });
    });
  }

  /** Stops the producers, lets the mirror and the groups catch up, and checks what was acknowledged against both logs and the groups. */
  assertNothingLost(primary: SimulatedCluster): void {
    const standby = this.peerOf(primary);
    this.isProducing = false;
    const ids = (cluster: SimulatedCluster, one: PartitionId): readonly number[] => cluster.readable(one).map(({ id }) => id);
    const isBehind = (): boolean => primary.partitions().some((one) => ids(standby, one).length < ids(primary, one).length);
    for (let i = 0; i < 200 && (i < 3 || this.transactions.length > 0 || isBehind()); i++) this.advance(10);
    for (const group of GROUPS) this.consume(group, Infinity);
    for (const one of primary.partitions()) {
      const [name, log] = [partitionName(one), ids(primary, one)];
      assert.deepEqual(
        [this.isWritable(primary, one.topic), this.isWritable(standby, one.topic)],
        [true, false],
        `who accepts writes to ${name}`,
      );
      assert.deepEqual(ids(standby, one), log, `the copy of ${name}`);
      assert.equal(new Set(log).size, log.length, `duplicates in ${name}`);
      const acknowledged = (this.produced.get(name) ?? []).filter(({ state }) => state === 'committed').map(({ id }) => id);
      if (!this.hasDeclaredLoss) assert.deepEqual(log, acknowledged, `the records of ${name}`);
      for (const group of GROUPS) {
        const read = this.consumed.get(`${group} ${name}`) ?? [];
        if (this.hasDeclaredLoss)
          assert.deepEqual(
            log.filter((id) => !read.includes(id)),
            [],
            `what ${group} has skipped in ${name}`,
          );
        else assert.deepEqual(read, log, `what ${group} has read of ${name}`);
      }
    }
    assert.equal(this.violation, null);
  }
}

export async function succeed<T>(command: Promise<T | Error>): Promise<T> {
  const result = await command;
  if (result instanceof Error)
    throw new Error(`the command failed: ${result instanceof AppError ? JSON.stringify(result.toDocument()) : result.message}`);
  return result;
}

/** A pair whose groups have different lags. */
export async function mirroredWorld(seed: number): Promise<World> {
  const world = new World(seed);
  world.advance(40);
  await succeed(world.provision(world.west));
  world.advance(40);
  world.consume('fast', Infinity);
  world.consume('slow', 2);
  return world;
}
