// Runs a history with an application through failovers, and judges what its queries have counted.
import assert from 'node:assert/strict';
import type { ApplicationCheckpoint } from '../../src/features/applications/model/checkpoint.js';
import { AppError } from '../../src/errors/app-error.js';
import { CountOracle } from '../support/applications/count-oracle.js';
import { memoryCheckpointOf, type Mistranslation } from '../support/applications/memory-checkpoint.js';
import {
  APPLICATION,
  checkpointLocationOf,
  emptyHost,
  queriesOf,
  type MemoryHost,
  type Volume,
} from '../support/applications/memory-host.js';
import { groupOffsetsOf, ModelLauncher, type Hold, type Input } from '../support/applications/model-launcher.js';
import type { SimulatedCluster } from './cluster.js';
import { applyEvent, setUpTopics, type WorldEvent } from './events.js';
import { liveKeysOf } from './log.js';
import { succeed, World, type Fault } from './world.js';

export type ApplicationStep =
  | WorldEvent
  | { readonly kind: 'launch'; readonly sizes: readonly number[] }
  /** After the fault, the operator repeats the command, or aborts it if that is still possible. */
  | { readonly kind: 'failover'; readonly fault: Fault | null; readonly aborts: boolean }
  /** A failover in which the application's host on the standby responds to only so many requests, and the failback that it advises. */
  | { readonly kind: 'stranded'; readonly requests: number };

const INPUT_TOPICS = ['orders', 'orders-keys'];

const inputOf = ({ topics, groups }: SimulatedCluster): Input => ({
  hasGroupOffsets: groups.has(APPLICATION),
  topics: [...topics]
    .filter(([name]) => INPUT_TOPICS.includes(name))
    .map(([name, { id, logs }]) => ({
      name,
      id,
      partitions: logs.map(({ start, stable, entries }) => ({
        start,
        end: stable,
        records: entries
          .slice(0, stable)
          .flatMap((entry, offset) => (entry.state === 'committed' ? [{ offset, id: String(entry.id) }] : [])),
      })),
    })),
});

export class ApplicationHistory {
  service: Partial<Pick<ApplicationCheckpoint, 'isScheduled' | 'isWorking' | 'isHostReachable'>> = { isScheduled: false, isWorking: false };
  private readonly oracle = new CountOracle();
  private readonly launcher = new ModelLauncher();
  private readonly world: World;
  private readonly hosts: ReadonlyMap<SimulatedCluster, MemoryHost>;
  private live: SimulatedCluster;
  private requestsLeft = Infinity;
  /** Of the last plan that has named the application. */
  private warnings: readonly string[] = [];

  constructor(seed: number, isOnS3: boolean, mistranslate?: Mistranslation) {
    const world = new World(seed);
    const bucket: Volume = new Map();
    this.world = world;
    this.live = world.producesOn = world.east;
    this.hosts = new Map(
      [world.east, world.west].map((cluster) => [cluster, emptyHost(checkpointLocationOf(cluster.name, isOnS3), bucket)]),
    );
    this.oracle.note({ S3: isOnS3 });
    setUpTopics(world);
    world.applicationsOn = (cluster, tick) => [{ ...this.checkpointOn(cluster, tick, mistranslate), ...this.service }];
    world.onFailover = ({ applications }) => void (this.warnings = applications[0]?.warnings ?? this.warnings);
  }

  /** Ends with the loss of the primary. @returns the cases that it has reached */
  async run(steps: readonly ApplicationStep[]): Promise<ReadonlySet<string>> {
    const { world } = this;
    world.advance(200);
    this.launch([4, 1]);
    await succeed(world.provision(world.west));
    for (const step of steps) {
      world.advance(40);
      if (step.kind === 'launch') this.launch(step.sizes);
      else if (step.kind === 'failover') await this.failOver(step.fault, step.aborts);
      else if (step.kind === 'stranded') await this.strand(step.requests);
      else applyEvent(step, world, this.live);
    }
    assert.equal(this.judge([]), null);
    await this.takeOver();
    return this.oracle.seen;
  }

  private get standby(): SimulatedCluster {
    return this.world.peerOf(this.live);
  }

  private hostOf(cluster: SimulatedCluster): MemoryHost {
    return this.hosts.get(cluster) ?? assert.fail();
  }

  private checkpointOn(cluster: SimulatedCluster, tick: () => void, mistranslate: Mistranslation | undefined): ApplicationCheckpoint {
    const send = <T>(effect: () => T): Promise<T> =>
      cluster.request(tick, () => {
        if (cluster === this.standby && (this.requestsLeft -= 1) < 0) throw new AppError('HOST_LOST', 'its host is down', { todo: [] });
        return effect();
      });
    const onDownload = (): void => {
      assert.ok(
        INPUT_TOPICS.every((topic) => this.world.isWritable(cluster, topic)),
        'a checkpoint is copied while writes are blocked',
      );
      this.oracle.note({ copied: true });
    };
    return memoryCheckpointOf(this.hostOf(cluster), { send, onDownload, mistranslate });
  }

  private launch(sizes: readonly number[]): void {
    const { live } = this;
    assert.equal(this.launcher.launch(this.hostOf(live), inputOf(live), sizes), null);
    for (const one of groupOffsetsOf(this.hostOf(live))) live.commit(APPLICATION, one, one.offset);
  }

  private judge(warnings: readonly string[]): Hold | null {
    const { live, standby } = this;
    const orders = [live, standby].flatMap((cluster) => inputOf(cluster).topics.filter(({ name }) => name === 'orders'));
    const ids = orders.flatMap(({ partitions }) => partitions).flatMap(({ records }) => records.map(({ id }) => id));
    // Compaction may remove any other record before a query reads it.
    const latest = [...liveKeysOf(live.readable({ topic: 'orders-keys', partition: 0 })).values()].map(String);
    return this.oracle.judge(this.hostOf(live), inputOf(live), new Set([...ids, ...latest]), warnings);
  }

  private async failOver(fault: Fault | null, aborts: boolean): Promise<void> {
    const { world, live: old, standby: target } = this;
    const hasLaunched = this.hostOf(old).changes.length === 0;
    await world.provision(target);
    let result = await world.failover(target, 'planned', fault);
    applyEvent({ kind: 'heal' }, world, old);
    if (fault !== null && result instanceof Error) {
      const isAborted = aborts && !((await world.failover(target, 'abort')) instanceof Error) && target.stored?.role === 'standby';
      this.oracle.note({
        aborted: isAborted,
        'repeated while writes are blocked': !world.isWritable(old) && target.stored?.role === 'standby',
      });
      if (!isAborted) result = await world.failover(target);
    }
    this.oracle.note({ 'refused for a schedule': result instanceof Error && result.message.includes('go on running') });
    if (result instanceof Error) await world.failover(target, 'abort');
    else {
      this.live = world.producesOn = target;
      this.oracle.note({ [`failback ${hasLaunched ? 'after' : 'without'} a launch`]: target === world.east });
    }
    assert.equal(this.judge(result instanceof Error ? [] : this.warnings), null, `held after: ${this.warnings.join(' ')}`);
  }

  private async strand(requests: number): Promise<void> {
    const { world, live: old, standby: target } = this;
    this.requestsLeft = requests;
    const result = await world.failover(target);
    this.requestsLeft = Infinity;
    if (result instanceof Error) return;
    this.live = world.producesOn = target;
    const hold = this.judge(this.warnings);
    if (result.applications[0]?.isCarried === true) {
      assert.equal(hold, null);
      return;
    }
    assert.match(result.applications[0]?.warnings.join() ?? '', /Its state stays on/);
    await succeed(world.failover(old, 'planned', null, ['data-loss']));
    this.live = world.producesOn = old;
    assert.equal(this.judge(this.warnings), null, 'the failback does not bring the state back');
    this.oracle.note({ stranded: true });
  }

  private async takeOver(): Promise<void> {
    const { world, live, standby } = this;
    const host = this.hostOf(standby);
    live.isUp = live.hasSsh = false;
    await succeed(world.failover(standby, 'source-lost', null, ['data-loss']));
    assert.match(this.warnings.join(), new RegExp(`Its state and position stay on ${live.name}`));
    if (queriesOf(host).length + host.changes.length === 0) return;
    assert.notEqual(this.launcher.launch(host, inputOf(standby)), null, 'an outdated copy is used');
    this.oracle.note({ 'held after --source-lost': true });
  }
}
