// Runs a history of commands and of the events around them, and judges each result against what the two simulated clusters hold.
import assert from 'node:assert/strict';
import type { FailoverReport } from '../../src/features/mirror/flows/failover/decision.js';
import { AppError } from '../../src/errors/app-error.js';
import { partitionName } from '../../src/model/plan/replicas.js';
import { bootBoth } from './boot.js';
import type { SimulatedCluster } from './cluster.js';
import { applyEvent, GROUP_TYPES, setUpTopics } from './events.js';
import type { Report } from './flows.js';
import { liveKeysOf } from './log.js';
import { Oracle } from './oracle.js';
import { PROCESSORS } from './processors.js';
import type { Step } from './step.js';
import { succeed, World, type Fault } from './world.js';

const MIRROR_TOPICS = ['orders*'];

export class History extends Oracle {
  /** How often each outcome was seen, so that a test can tell that it has exercised something. */
  readonly seen = new Map<string, number>();

  constructor(seed: number) {
    super(new World(seed));
    this.world.producesOn = this.live;
    if (seed % 2 === 1) this.world.recordBytes = 300_000;
    // With the default limits, no group of such a short history would be moved forward.
    if (seed % 4 < 2) this.live.thresholds = this.standby.thresholds = { 'mirror.groups': { warnRecords: 0, warnSeconds: 0 } };
    setUpTopics(this.world);
  }

  private count(outcome: string): void {
    this.seen.set(outcome, (this.seen.get(outcome) ?? 0) + 1);
  }

  async run(steps: readonly Step[]): Promise<this> {
    this.world.advance(60);
    await succeed(this.world.provision(this.world.west));
    for (const step of steps) {
      this.world.isProducing = true;
      this.world.advance(40);
      await this.apply(step);
    }
    await this.converge();
    return this;
  }

  private async apply(step: Step): Promise<void> {
    const { world } = this;
    switch (step.kind) {
      case 'verify':
      case 'compare':
        return this.verify(step.kind === 'compare');
      case 'provision':
        return this.provision(step.onStandby ? this.standby : this.live, step.fault);
      case 'start':
        if (!this.standby.isUp) await world.start(this.standby, step.killedAfter);
        return;
      case 'boot':
        if (bootBoth(this.world, this.live, this.standby)) this.count('old primary fenced');
        return;
      case 'failover':
        return this.failOver(step.fault);
      case 'source-lost':
        return this.takeOver(step.lost);
      case 'move-key': {
        world.east.mirror = world.west.mirror = undefined;
        await this.provision(step.removesOnStandby ? this.standby : this.live, null);
        const holder = step.addsOnStandby ? this.standby : this.live;
        holder.mirror = { from: `${world.peerOf(holder).name}.yaml`, topics: MIRROR_TOPICS };
        this.heal();
        return this.provision(holder, null);
      }
      default:
        applyEvent(step, world, this.live);
    }
  }

  private heal(): void {
    applyEvent({ kind: 'heal' }, this.world, this.live);
  }

  private async verify(comparesWhole: boolean): Promise<void> {
    const { world } = this;
    const before = this.linkedPartitions().map((one) => ({
      one,
      position: this.positionOf(one),
      differs: this.differs(one, this.live, this.positionOf(one), 0),
    }));
    const waiting = (topic: string): number =>
      before.reduce(
        (sum, { one }) =>
          sum + (one.topic === topic ? this.live.log(one).readable(this.positionOf(one), this.live.log(one).end).length : 0),
        0,
      );
    const written = new Map(before.map(({ one }) => [one.topic, waiting(one.topic)]));
    const reports = await world.verify(this.live, comparesWhole);
    if (reports instanceof Error) return;
    this.judgeAdvice(reports.map(({ fix }) => fix).join('\n'));
    const about = (target: string, ...ids: readonly string[]): readonly Report[] =>
      reports.filter((one) => one.target === target && ids.includes(one.id));
    if (reports.some(({ id, target, status }) => target === 'cluster' && id !== 'mirror.topics' && status !== 'ok')) return;
    for (const [topic, count] of written) {
      const partitions = before.filter(({ one }) => one.topic === topic);
      const differsNow = (slackMs: number): boolean =>
        partitions.some(({ one }) => this.differs(one, this.live, this.positionOf(one), slackMs));
      const [records] = about(`topic ${topic}`, 'mirror.records');
      const isHealthy = about(`topic ${topic}`, 'mirror.records', 'mirror.topics', 'mirror.lag').every(({ status }) => status === 'ok');
      if (partitions.some(({ differs }) => differs) && differsNow(SLACK_MS)) {
        assert.ok(!isHealthy, `verify is healthy although ${topic} differs`);
        this.count('difference reported');
      }
      const isEqual = partitions.every(({ differs }) => !differs) && !differsNow(0);
      if (isEqual && !this.world.damagedTopics.has(topic) && records !== undefined && !records.message.includes('keeps less')) {
        const isDoubt =
          records.message.startsWith('the logs may differ') && !comparesWhole && /tombstones|before they were copied/.test(records.message);
        assert.ok(records.status === 'ok' || isDoubt, `false alarm for ${topic}: ${records.message}`);
        this.count('equal');
      }
      const [lag] = about(`topic ${topic}`, 'mirror.lag');
      if (partitions.every(({ one, position }) => position === this.positionOf(one)) && lag !== undefined)
        assert.ok(Number(lag.value) >= count, `${count} acknowledged records of ${topic} are not copied, but: ${lag.message}`);
    }
    for (const group of this.live.groups.keys()) this.judgeGroup(group, about(`group ${group}`, 'mirror.groups')[0], reports);
  }

  private judgeGroup(group: string, report: Report | undefined, reports: readonly Report[]): void {
    const isCompared = (topic: string): boolean => reports.some(({ id, target }) => id === 'mirror.records' && target === `topic ${topic}`);
    const partitions = this.linkedPartitions().filter(
      (one) => isCompared(one.topic) && this.live.groups.get(group)?.has(partitionName(one)) === true,
    );
    if (partitions.length === 0 || partitions.some(({ topic }) => this.world.damagedTopics.has(topic))) return;
    assert.ok(report !== undefined, `verify does not name group ${group}`);
    const skips = partitions.some((one) => this.skipped(group, one).length > 0);
    if (skips && this.world.recordBytes < 1000)
      assert.notEqual(report.status, 'ok', `group ${group} would skip records, but: ${report.message}`);
    if (skips) this.count('skip reported');
    else assert.doesNotMatch(report.message, /further ahead/, `false alarm for group ${group}`);
  }

  private judgeAdvice(text: string): void {
    assert.doesNotMatch(text, new RegExp(`topics delete \\S+ -i ${this.live.name}`), 'the advice deletes from the live cluster');
  }

  private async provision(cluster: SimulatedCluster, fault: Fault | null): Promise<void> {
    const { world, live } = this;
    const writable = live.partitions().filter((one) => world.isWritable(live, one.topic) && live.readable(one).length > 0);
    const policies = (): string => JSON.stringify(live.partitions().filter(({ topic }) => this.isKeyed(topic)));
    const before = policies();
    // An old primary brings its own offsets into the pair, which `verify` judges.
    const linked = this.linkedPartitions();
    const skipping = this.skippingGroups(linked);
    const result = await world.provision(cluster, fault, (world.east.mirror ?? world.west.mirror) === undefined ? ['unblock-writes'] : []);
    if (result instanceof AppError) this.judgeAdvice(JSON.stringify(result.toDocument()));
    assert.deepEqual(
      writable.filter(({ topic }) => !world.isWritable(live, topic)),
      [],
      'provision has blocked the live cluster',
    );
    if (before !== '[]') assert.equal(policies(), before, 'provision has reset a config of the live cluster');
    assert.deepEqual(
      this.skippingGroups(linked).filter((one) => !skipping.includes(one)),
      [],
      'provision has moved a group past its unread records',
    );
    if (fault !== null) this.heal();
  }

  private async failOver(fault: Fault | null): Promise<void> {
    const { world, live: old, standby: target } = this;
    if (target.stored?.role !== 'standby' || old.stored?.role !== 'primary' || old.stored.epoch !== target.stored.epoch) return;
    const configs = new Map([...old.topics.keys()].map((topic) => [topic, this.configAfterFailover(topic)]));
    const before = await world.plan(target);
    const wasConverged = !(before instanceof Error) && before.stages.length === 0 && fault === null;
    let result: FailoverReport | Error = await world.failover(target, 'planned', fault);
    if (fault !== null || (result instanceof AppError && result.code === 'HOST_LOST')) {
      this.heal();
      result = await world.failover(target);
    }
    if (result instanceof Error) {
      if (old.stored.phase !== null || target.stored.phase !== null) {
        assert.notEqual(fault, null, `a refused failover has left writes blocked: ${result.message}`);
        await succeed(world.failover(target, 'abort'));
      }
      assert.ok(
        old.partitions().every(({ topic }) => world.isWritable(old, topic)),
        'writes are still blocked',
      );
      this.count(`failover refused with ${result instanceof AppError ? result.code : ''}`);
      return;
    }
    this.live = world.producesOn = target;
    this.count('failover');
    this.judgeFailover(old, result, configs);
    if (!wasConverged || target.declared.some(({ config }) => Object.keys(config).length > 0)) return;
    const { stages } = await succeed(world.plan(target));
    const pending = stages.flatMap(({ actions }) => actions.map(({ summary }) => summary));
    assert.deepEqual(
      pending.filter((summary) => !summary.includes(' group ')),
      [],
      'a failover leaves changes for provision',
    );
  }

  private judgeFailover(
    old: SimulatedCluster,
    report: FailoverReport,
    configs: ReadonlyMap<string, Readonly<Record<string, string>>>,
  ): void {
    const { live } = this;
    for (const { group, changelog } of PROCESSORS) {
      if (!report.groups.some(({ name }) => name === group) || !old.topics.has(changelog)) continue;
      assert.ok(
        report.topics.some(({ name }) => name === changelog),
        `the offsets of ${group} have moved without ${changelog}`,
      );
      this.count('state moved');
    }
    for (const one of old.partitions().filter(({ topic }) => report.topics.some(({ name }) => name === topic))) {
      assert.ok(!this.differs(one, old, Infinity, SLACK_MS), `after a failover, ${partitionName(one)} differs`);
      assert.deepEqual(live.effectiveConfigOf(one.topic), configs.get(one.topic), `the configs of ${one.topic}`);
      for (const [group, offsets] of old.groups) {
        if (!offsets.has(partitionName(one))) continue;
        // The reverse mirror has already copied a group that only the new primary had.
        if (report.keptGroups?.includes(group) === true && !report.groups.some(({ name }) => name === group)) continue;
        const [wanted, gets] = [this.unread(old, group, one), this.unread(live, group, one)];
        const { reread } = report.groups.find(({ name }) => name === group) ?? assert.fail(`the result does not name group ${group}`);
        const needed = this.isKeyed(one.topic) ? [...liveKeysOf(wanted).values()] : wanted.map(({ id }) => id);
        assert.deepEqual(
          needed.filter((id) => !gets.some((record) => record.id === id)),
          [],
          `group ${group} skips records of ${partitionName(one)}`,
        );
        assert.ok(gets.length <= wanted.length + reread || this.isKeyed(one.topic), `group ${group} reads more again than the result says`);
        if (GROUP_TYPES[group] !== undefined) live.groupTypes.set(group, GROUP_TYPES[group]);
      }
    }
  }

  private async takeOver(lost: 'primary' | 'ssh' | 'network' | 'frozen'): Promise<void> {
    const { world, live: old, standby: target } = this;
    if (target.stored?.role !== 'standby') return;
    [old.hasSsh, old.isUp, target.isCutOff] = [
      lost === 'frozen',
      old.isUp && (lost === 'ssh' || lost === 'network'),
      target.isCutOff || lost === 'network',
    ];
    old.isFrozen = lost === 'frozen';
    const isRunning = old.isFrozen || (old.isUp && !target.isCutOff && target.workers.connectors.size > 0);
    const result = await world.failover(target, 'source-lost');
    old.isFrozen = false;
    this.count(result instanceof Error ? 'takeover refused' : 'takeover');
    if (result instanceof Error) return;
    assert.ok(!isRunning, '--source-lost is accepted although the brokers of the primary can be seen to run');
    for (const [group, offsets] of target.groups)
      if (offsets.size > 0) assert.ok(JSON.stringify(result).includes(`"${group}"`), `--source-lost does not name group ${group}`);
    this.live = world.producesOn = target;
    for (const { topic } of old.partitions()) world.damagedTopics.add(topic);
  }

  /** An operator who only follows the remedies gets a healthy pair with equal logs. */
  private async converge(): Promise<void> {
    const { world, live, standby } = this;
    this.heal();
    applyEvent({ kind: 'end-transactions' }, world, live);
    for (const processor of PROCESSORS) if (live.topics.has(processor.changelog)) applyEvent({ kind: 'process', processor }, world, live);
    for (const cluster of [live, standby])
      cluster.declared = cluster.declared.map((topic) => ({ ...topic, config: {} })).filter(({ name }) => name !== 'orders');
    [live.mirror, standby.mirror] = [undefined, { from: `${live.name}.yaml`, topics: MIRROR_TOPICS }];
    // A safe offset allows for the records in flight, so no remedy meets limits of 0.
    live.thresholds = standby.thresholds = {};
    let problems: readonly Report[] = [];
    for (let round = 0; round < 5; round++) {
      const result = await world.provision(standby);
      const advice = result instanceof AppError ? JSON.stringify(result.toDocument()) : '';
      world.drain();
      problems = (await succeed(world.verify(live, true))).filter(({ status }) => status !== 'ok');
      if (problems.length === 0 && advice === '') break;
      const text = [advice, ...problems.map(({ fix }) => fix)].join('\n');
      this.judgeAdvice(text);
      for (const [, topic = ''] of text.matchAll(/(?:topics delete|backup DIR --topics|Cannot mirror topic) ([\w-]+)/g))
        standby.deleteTopic(topic);
      for (const [, group = ''] of text.matchAll(/groups delete (\w+)/g)) standby.groups.delete(group);
      if (text.includes('catch up on the primary'))
        for (const group of live.groups.keys()) for (const one of live.partitions()) live.commit(group, one, live.log(one).end);
    }
    assert.deepEqual(
      problems.map(({ id, target, message }) => `${id} ${target} ${message}`),
      [],
      'the remedies do not help',
    );
    // Only its own inventory applies the topics that a cluster has declared.
    if (live.declared.length > 0) await succeed(world.provision(live));
    assert.equal(await succeed(world.provision(live)), 0, 'provision does not converge');
    for (const one of live.partitions())
      assert.ok(!this.differs(one, live, Infinity, SLACK_MS), `in the end, ${partitionName(one)} differs`);
  }
}

/** A tenth of the retention, and the time that a command takes. */
const SLACK_MS = 120_000;
