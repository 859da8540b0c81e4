// Runs a history with an application through backup and restore, and judges what its queries have counted.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BackupResult } from '../../src/features/backup/flows/backup/summary.js';
import { CountOracle } from '../support/applications/count-oracle.js';
import { memoryCheckpointOf, type Mistranslation } from '../support/applications/memory-checkpoint.js';
import { APPLICATION, checkpointLocationOf, emptyHost, type MemoryHost } from '../support/applications/memory-host.js';
import { groupOffsetsOf, ModelLauncher, type Input } from '../support/applications/model-launcher.js';
import type { ApplicationHistory, ApplicationStep, CheckpointDamageStep, LossStep, SaveStep } from './application-steps.js';
import { Commands, type RestoreFlags } from './commands.js';
import { HOUR, type MemoryCluster, type MemoryTopic } from './memory-cluster.js';
import { isCommitted } from './partition-log.js';
import { idsOf, readableOf, without } from './records.js';
import { inTemporaryDirectory, literalOf } from './run-history.js';
import { isCompactedName, Workload } from './workload.js';
import { describeExit } from './world.js';

class ApplicationRun {
  readonly oracle = new CountOracle();
  readonly trace: string[] = [];
  readonly commands: Commands;
  private readonly history: ApplicationHistory;
  private readonly workload: Workload;
  private readonly cluster: MemoryCluster;
  private readonly launcher = new ModelLauncher();
  private host: MemoryHost;
  /** Every record that has been readable, except those after the backup to which a restore has gone back. */
  private produced = new Set<string>();
  /** A query may never have seen these. */
  private readonly compacted = new Set<string>();
  private readonly backups: { readonly endedAt: number; readonly produced: ReadonlySet<string> }[] = [];
  private downloads: string[] = [];
  private lastDownloads: readonly string[] = [];
  private hasLaunchedSinceBackup = false;
  private checkpoints = 0;
  /** The application needs a decision of the operator, as the command has said. */
  private isOver = false;
  private readonly losses = new Set<LossStep['what']>();
  /** New hosts cannot tell a plan whether a checkpoint on S3 has got the offsets of an earlier restore. */
  private isPositionUnknown = false;

  constructor(history: ApplicationHistory, dir: string, mistranslate: Mistranslation | undefined) {
    this.history = history;
    this.workload = new Workload({ cluster: 'kafka-4', topics: [history.topic], partitions: 2, inherits: false, steps: [] });
    this.cluster = this.workload.cluster;
    this.host = emptyHost(checkpointLocationOf('fams', history.isOnS3));
    this.commands = new Commands(dir, this.cluster, false);
    this.commands.applications = (send) => [
      memoryCheckpointOf(this.host, { send, mistranslate, onDownload: (file) => void this.downloads.push(file) }),
    ];
  }

  async run(): Promise<void> {
    this.launch([2, 1]);
    for (const step of this.history.steps) {
      this.trace.push(literalOf(step));
      this.noteProduced();
      this.cluster.now += 1000;
      await this.apply(step);
      if (this.isOver) return;
    }
    this.judge([]);
  }

  private async apply(step: ApplicationStep): Promise<void> {
    if (step.do === 'launch') this.launch(step.sizes);
    else if (step.do === 'backup') await this.backUp(step, null);
    else if (step.do === 'lose') await this.recover(step);
    else if (step.do === 'damage') await this.damage(step);
    else if (step.do === 'new-directory') this.discardBackups();
    else this.workload.apply(step);
  }

  private discardBackups(): void {
    rmSync(this.commands.directory.path, { recursive: true });
    this.backups.length = 0;
    this.lastDownloads = [];
    this.checkpoints = 0;
  }

  private get topic(): MemoryTopic {
    return this.cluster.topics.get(this.history.topic) ?? assert.fail('the topic is not restored');
  }

  private get input(): Input {
    const partitions = this.topic.partitions.map((log) => {
      const records = [...log.journal.filter((one) => one.offset < log.start && isCommitted(one)), ...log.readable()];
      return { start: log.start, end: log.lastStable, records: records.flatMap(({ offset, id }) => (id === null ? [] : [{ offset, id }])) };
    });
    return { topics: [{ ...this.topic, partitions }], hasGroupOffsets: this.cluster.groups.has(APPLICATION) };
  }

  private noteProduced(): void {
    const readable = idsOf(readableOf(this.topic));
    if (isCompactedName(this.topic.name)) for (const id of without(this.produced, readable)) this.compacted.add(id);
    for (const id of readable) this.produced.add(id);
  }

  private launch(sizes: readonly number[]): void {
    assert.equal(this.launcher.launch(this.host, this.input, sizes), null);
    this.cluster.commit(APPLICATION, groupOffsetsOf(this.host), 'member');
    this.hasLaunchedSinceBackup = true;
  }

  private judge(warnings: readonly string[]): void {
    this.noteProduced();
    const hold = this.oracle.judge(this.host, this.input, without(this.produced, this.compacted), warnings);
    this.isOver = hold !== null;
    this.oracle.note({ held: this.isOver });
    if (hold !== null && !this.isPositionUnknown)
      assert.ok(/be held|does not have its state/.test(warnings.join()), `held without a warning: ${hold}`);
  }

  private async backUp({ keepHours, killAt, batchAt }: SaveStep, checkEveryMs: number | null): Promise<void> {
    const flags = {
      topics: [],
      exclude: [],
      keepMs: keepHours === undefined ? null : keepHours * HOUR,
      checkEveryMs,
      allowDataLoss: false,
    };
    const beforeRequest = (count: number): void => {
      if (count !== batchAt) return;
      this.workload.apply({ do: 'produce', topic: this.history.topic, keys: 'a b' });
      this.launch([100, 1]);
    };
    if (killAt !== undefined)
      this.oracle.note({ 'killed backup': (await this.commands.backup(flags, { killAt }, undefined)).status === 'killed' });
    this.downloads = [];
    this.hasLaunchedSinceBackup = false;
    const exit = await this.commands.backup(flags, { beforeRequest }, undefined);
    const { applications, missing, notes }: BackupResult = exit.result ?? assert.fail(describeExit(exit));
    this.trace.push(`    ${[describeExit(exit), ...missing, ...notes].join(' | ')}`);
    assert.deepEqual(
      this.downloads.filter((file) => this.lastDownloads.includes(file)),
      [],
      'files are transferred again',
    );
    this.lastDownloads = [...this.downloads];
    assert.notEqual((await this.commands.check()).result, null, '--check fails after a backup');
    this.oracle.note({ 'pruned checkpoint': keepHours !== undefined && (applications[0]?.checkpoints ?? 0) < this.checkpoints });
    this.checkpoints = applications[0]?.checkpoints ?? 0;
    this.backups.push({ endedAt: (this.cluster.now += 1), produced: new Set(this.produced) });
  }

  private lose(what: LossStep['what']): void {
    const { cluster, host, topic } = this;
    if (what === 'host' || what === 'cluster') this.host = emptyHost(host.location, host.bucket);
    if (what === 'cluster') cluster.restoreRecordsFile = '';
    if (what === 'records' && !isCompactedName(topic.name))
      for (const log of topic.partitions) {
        log.endTransaction('aborted', cluster.now);
        log.deleteBefore(log.end);
      }
    else if (what !== 'host') cluster.deleteTopic(topic.name);
  }

  private async recover({ what, back, killAt }: LossStep): Promise<void> {
    const { isOnS3, topic } = this.history;
    const backup = this.backups.at(-1 - (back ?? 0));
    if (backup === undefined || (isOnS3 && what === 'host')) return;
    const cases = {
      [`lost ${what}`]: true,
      '--until': back !== undefined,
      compacted: this.compacted.size > 0,
      transactional: readableOf(this.topic).some(({ transaction }) => transaction !== null),
      'restore before a launch': this.host.changes.length > 0,
    };
    this.lose(what);
    this.isPositionUnknown = isOnS3 && !this.host.hasReport && this.losses.size > 0;
    this.losses.add(what);
    if (what !== 'host') this.produced = new Set([...backup.produced].filter((id) => this.produced.has(id)));
    const selection = what === 'host' ? { applications: [APPLICATION] } : { topics: what === 'cluster' ? [] : [topic] };
    const warnings = await this.restore({ ...selection, until: back === undefined ? null : backup.endedAt }, killAt);
    if (warnings !== null) this.judge(warnings);
    this.isOver ||= warnings === null;
    const hasRuns = this.host.changes.some(
      (change) => change.kind === 'move' && Object.values(change.partitions).some((runs) => runs.length > 1),
    );
    if (!this.isOver)
      this.oracle.note({ ...cases, 'S3 has gone on': isOnS3 && what === 'cluster' && this.hasLaunchedSinceBackup && hasRuns });
  }

  /** @returns the warnings of the plans; null if the restore is refused for a valid reason */
  private async restore(selection: RestoreFlags, killAt: number | undefined): Promise<readonly string[] | null> {
    const warnings = new Set<string>();
    const flags: RestoreFlags = {
      ...selection,
      showPlan: ({ applications }) => applications.flatMap((one) => one.warnings).forEach((warning) => warnings.add(warning)),
    };
    const first = await this.commands.restore(this.cluster, flags, { killAt });
    const exit = killAt === undefined ? first : await this.commands.restore(this.cluster, flags);
    this.trace.push(`    ${[describeExit(first), describeExit(exit), ...warnings].join(' | ')}`);
    this.oracle.note({ 'killed restore': first.status === 'killed' });
    if (exit.result !== null) return this.cluster.topics.has(this.history.topic) ? [...warnings] : null;
    assert.ok(exit.status === 'DATA_REFUSED' || (exit.status === 'USAGE' && selection.until !== null), describeExit(exit));
    return first.result === null ? null : [...warnings];
  }

  private async damage({ how, index }: CheckpointDamageStep): Promise<void> {
    if (this.backups.length === 0 || this.history.isOnS3) return;
    const dir = join(this.commands.directory.path, 'applications', APPLICATION);
    const names = readdirSync(dir)
      .filter((name) => /\.(?:data|json)$/.test(name))
      .toSorted();
    const path = join(dir, names[index % names.length] ?? '');
    const bytes = readFileSync(path);
    if (how === 'remove') rmSync(path);
    else writeFileSync(path, how === 'shorten' ? bytes.subarray(1) : bytes.fill(bytes.readUInt8(0) ^ 1, 0, 1));
    assert.equal((await this.commands.check()).status, 'BACKUP_INVALID', '--check misses the damage');
    this.lastDownloads = [];
    await this.backUp({ do: 'backup' }, how === 'remove' ? null : 0);
    await this.recover({ do: 'lose', what: 'host' });
    this.oracle.note({ 'repaired damage': true });
  }
}

/** @returns the cases that it has reached */
export const runApplicationHistory = (history: ApplicationHistory, mistranslate?: Mistranslation): Promise<ReadonlySet<string>> =>
  inTemporaryDirectory(async (dir) => {
    const run = new ApplicationRun(history, dir, mistranslate);
    await run.commands.directory
      .during(() => run.run())
      .catch((cause: unknown) => {
        throw new Error([String(cause), `${history.topic}${history.isOnS3 ? ', on S3' : ''}`, ...run.trace].join('\n'), { cause });
      });
    return run.oracle.seen;
  });
