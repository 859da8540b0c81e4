// Two simulated clusters with producers and consumers, the real provision, verify and failover, and the invariants.
import assert from 'node:assert/strict';
import { failoverParticipantOf } from '../../src/features/applications/flows/failover.js';
import type { ApplicationCheckpoint } from '../../src/features/applications/model/checkpoint.js';
import type { FailoverMode, FailoverReport } from '../../src/features/mirror/flows/failover/decision.js';
import type { Pause, Wait } from '../../src/features/mirror/model/member.js';
import { AppError } from '../../src/errors/app-error.js';
import type { ReconcileDecision } from '../../src/run/reconcile/reconcile.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import type { RiskName } from '../../src/model/plan/action.js';
import { APPLICATION, SimulatedCluster } from './cluster.js';
import * as flows from './flows.js';
import { marker, type Entry, type Log } from './log.js';

/** `after` counts the moments before and after each request. */
export interface Fault {
  readonly kind: 'kill' | 'own-down' | 'peer-down';
  readonly after: number;
}

const MOMENT_MS = 50;
const MAX_POLLS = 60;
export const GROUPS = ['fast', 'slow'];

export class World {
  /** In ms. */
  time = 1_000_000;
  readonly east = new SimulatedCluster('east', () => this.time);
  readonly west = new SimulatedCluster('west', () => this.time);
  /** Whether a user has run --source-lost, which gives up exactly-once and the single writable cluster. */
  hasDeclaredLoss = false;
  isProducing = true;
  /** The only cluster that producers try; null for both. */
  producesOn: SimulatedCluster | null = null;
  /** With large records, `verify` and `failover` cannot read whole topics. */
  recordBytes = 10;
  /** The topics in which somebody has deleted or truncated records, which is a fair reason for doubt. */
  readonly damagedTopics = new Set<string>();
  /** The moments in the last command. */
  ticks = 0;
  applicationsOn: (cluster: SimulatedCluster, tick: () => void) => readonly ApplicationCheckpoint[] = () => [];
  /** Called before a failover acts. */
  onFailover: (plan: FailoverReport) => void = () => undefined;
  private seed: number;
  private nextId = 0;
  /** Every record that a cluster has accepted, by partition name. It counts as acknowledged once it is committed. */
  private readonly produced = new Map<string, Entry[]>();
  private readonly consumed = new Map<string, number[]>();
  private transactions: { readonly log: Log; readonly entry: Entry }[] = [];
  /** Writes that were authorized and are not appended yet. */
  private inFlight: (() => void)[] = [];
  private violation: string | null = null;

  constructor(seed: number) {
    this.seed = seed;
    this.west.mirror = { from: 'east.yaml', topics: ['orders*'] };
    this.east.createTopic('orders', 2);
    [this.east.peer, this.west.peer] = [this.west, this.east];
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
      this.time += MOMENT_MS;
      for (const append of this.inFlight.splice(0)) append();
      this.transactions = this.transactions.filter(({ log, entry }) => {
        // The event `end-transactions` may have committed it already.
        if (entry.state !== 'open') return false;
        if (this.pick(6) > 0) return true;
        entry.state = this.pick(3) === 0 ? 'gone' : 'committed';
        log.push(marker(this.time));
        return false;
      });
      for (const cluster of [this.east, this.west]) {
        const partitions = cluster.partitions();
        const one = partitions[this.pick(partitions.length)];
        const isTried = this.isProducing && (this.producesOn ?? cluster) === cluster;
        if (isTried && cluster.isUp && one !== undefined && this.pick(5) === 0 && this.isWritable(cluster, one.topic))
          this.produce(cluster, one);
        if (this.pick(3) === 0) cluster.workers.run(this.peerOf(cluster), this.pick);
      }
      const split = this.east.partitions().find(({ topic }) => this.isWritable(this.east, topic) && this.isWritable(this.west, topic));
      if (split !== undefined && !this.hasDeclaredLoss) this.violation ??= `both clusters accept writes to ${split.topic}`;
    }
  }

  /** A committed record with a timestamp that is slightly out of order. */
  newRecord(cluster: SimulatedCluster, { topic }: PartitionId): Entry {
    const keyed = cluster.effectiveConfigOf(topic)['cleanup.policy'] === 'compact' && {
      key: this.pick(60),
      isTombstone: this.pick(4) === 0,
    };
    const time = this.time - MOMENT_MS * this.pick(10);
    return { id: (this.nextId += 1), value: this.pick(3), time, bytes: this.recordBytes, state: 'committed', ...keyed };
  }

  private produce(cluster: SimulatedCluster, partition: PartitionId): void {
    const log = cluster.log(partition);
    const entry: Entry = { ...this.newRecord(cluster, partition), ...(this.pick(3) === 0 && { state: 'open' }) };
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

  private readonly pause: Pause = (seconds = 1) => {
    this.advance(Math.ceil(20 * seconds));
    return Promise.resolve();
  };

  /** @returns the error if the command fails or is killed */
  private async command<T>(
    cluster: SimulatedCluster,
    fault: Fault | null,
    allow: readonly RiskName[],
    work: (command: flows.Command) => Promise<T>,
  ): Promise<T | Error> {
    const peer = this.peerOf(cluster);
    const run = { ticks: 0, isOver: false };
    const tick = (): void => {
      run.isOver ||= fault?.kind === 'kill' && run.ticks >= fault.after;
      if (run.isOver) throw new AppError('INTERRUPTED', 'killed', { todo: [] });
      if (run.ticks === fault?.after) (fault.kind === 'own-down' ? cluster : peer).isUp = false;
      this.ticks = run.ticks += 1;
      this.advance();
    };
    const pairMembers: flows.Command['pairMembers'] = () => [
      cluster.member(tick),
      (peer.isUp || peer.isFrozen) && peer.hasSsh ? peer.member(tick) : 'it is down',
    ];
    // A wait that retries a killed command's requests ends at once.
    const pause: Pause = (seconds) => this.pause(seconds).then(() => void (this.time += run.isOver ? 600_000 : 0));
    const result = await work({ cluster, pairMembers, tick, allow, pause, wait: this.wait }).catch((error: unknown) => {
      if (error instanceof AppError && error.code !== 'BUG') return error;
      throw error;
    });
    run.isOver = true;
    assert.equal(this.violation, null);
    return result;
  }

  plan(cluster: SimulatedCluster): Promise<ReconcileDecision | Error> {
    return this.command(cluster, null, [], flows.plan);
  }

  /** Asserts that a cluster which can know that it is the standby accepts no write, wherever the run is killed. */
  async start(cluster: SimulatedCluster, killedAfter: number | null = null): Promise<ReconcileDecision | Error> {
    const { stored } = cluster;
    const peer = this.peerOf(cluster);
    const seesTakeover = peer.isUp && peer.hasSsh && peer.stored?.role === 'primary' && peer.stored.epoch > (stored?.epoch ?? 0);
    const known = stored?.topics.map(({ name }) => name) ?? [];
    const recorded = stored?.role === 'standby' ? known : [];
    const selected = [...cluster.topics.keys()].filter((topic) => topic.startsWith('orders'));
    const topics = stored?.role === 'primary' && seesTakeover ? [...known, ...selected] : recorded;
    cluster.hasSsh = true;
    const result = await this.command(cluster, killedAfter === null ? null : { kind: 'kill', after: killedAfter }, [], flows.start);
    const writable = topics.filter((topic) => cluster.isUp && this.isWritable(cluster, topic));
    assert.deepEqual(writable, [], `${cluster.name} was started without a write block`);
    return result;
  }

  restoreHostFiles(cluster: SimulatedCluster): Promise<readonly string[] | Error> {
    return this.command(cluster, null, [], flows.restoreHostFiles);
  }

  verify(cluster: SimulatedCluster, comparesWhole = false, deadline?: AbortSignal): Promise<readonly flows.Report[] | Error> {
    return this.command(cluster, null, [], (command) => flows.verify(command, comparesWhole, deadline));
  }

  /** @returns the number of changes */
  provision(cluster: SimulatedCluster, fault: Fault | null = null, allow: readonly RiskName[] = []): Promise<number | Error> {
    this.hasDeclaredLoss ||= allow.includes('unblock-writes');
    return this.command(cluster, fault, allow, flows.provision);
  }

  failover(
    cluster: SimulatedCluster,
    mode: FailoverMode = 'planned',
    fault: Fault | null = null,
    allow: readonly RiskName[] = [],
  ): Promise<FailoverReport | Error> {
    return this.command(cluster, fault, allow, (command) => {
      const participant = failoverParticipantOf(
        this.applicationsOn(cluster, command.tick),
        this.applicationsOn(this.peerOf(cluster), command.tick),
      );
      return flows.failover(command, mode, participant, (plan) => {
        this.hasDeclaredLoss ||= mode === 'source-lost';
        this.onFailover(plan);
      });
    });
  }

  /** Stops the producers, and lets the mirror copy what it can. */
  drain(): void {
    this.isProducing = false;
    const state = (): string =>
      JSON.stringify([this.east, this.west].map(({ workers }) => [...workers.offsets.values()].map(({ offset }) => offset)));
    for (let [before, i] = ['', 0]; i < 200 && (before !== state() || this.transactions.length > 0); i++) {
      before = state();
      this.advance(60);
    }
  }

  /** Stops the producers, lets the mirror and the groups catch up, and checks what was acknowledged against both logs and the groups. */
  assertNothingLost(primary: SimulatedCluster): void {
    const standby = this.peerOf(primary);
    const ids = (cluster: SimulatedCluster, one: PartitionId): readonly number[] => cluster.readable(one).map(({ id }) => id);
    this.drain();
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
