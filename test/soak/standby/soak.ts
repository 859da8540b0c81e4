// The soak of a pair: provisions both clusters, runs steps, moves the clients and the application, and checks the logs and totals.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { checkTotals, expectNewTotals, installPython, lastBatchOn, writeScript } from '../application/application.js';
import { APPLICATION } from '../application/inventory.js';
import { expectService, writeSoakService } from '../application/service.js';
import { checkMirroredLog, checkMovedGroup, describeAnomaly, type NumberedRecord } from '../checker.js';
import { describeResult, hasSucceeded, type CommandResult } from '../cli.js';
import { Clients, expectNewRecords, readLog } from '../clients.js';
import { Convergence } from '../converge.js';
import { TOPIC } from '../inventory.js';
import { SoakRun, type RunOptions } from '../run.js';
import { bootSoakBed, Site } from '../site.js';
import {
  applicationOn,
  HOSTS,
  INITIAL_STATE,
  otherSide,
  pairInventoryText,
  PARTITIONS,
  serviceHostsOn,
  SIDES,
  type PairState,
  type Side,
} from './inventory.js';
import { issuePassword, type PairCommand } from './operations.js';
import { pairStepsOf, type PairScheduleOptions, type PairStep } from './schedule.js';

const RECORD_PAUSE_MS = 250;
/** How long the mirror gets for the last records. */
const CATCH_UP = { reads: 6, pauseMs: 20_000 };

const failoverSchema = z.object({ applications: z.array(z.object({ name: z.string(), isCarried: z.boolean() })) });

/** The service has no files, so it is never carried. */
const hasLeftCheckpoint = ({ result }: CommandResult): boolean =>
  failoverSchema.safeParse(result).data?.applications.some(({ name, isCarried }) => name === APPLICATION && !isCarried) === true;

type PairOptions = PairScheduleOptions & RunOptions;

export class PairSoak extends SoakRun<PairStep> {
  private readonly site: Readonly<Record<Side, Site>>;
  private readonly convergence: Readonly<Record<Side, Convergence>>;
  /** Each start of the clients. */
  private readonly sessions: Clients[] = [];
  /** The cluster on which the clients last started. */
  private primary = INITIAL_STATE.primary;
  private lastBatch = -1;

  /** The caller must call `stop`. */
  static async boot(options: PairOptions): Promise<PairSoak> {
    const shared = await bootSoakBed(HOSTS.east.length + HOSTS.west.length, options.reportDir);
    const site = { east: new Site(shared, 'east', HOSTS.east), west: new Site(shared, 'west', HOSTS.west) };
    for (const side of SIDES) await site[side].prepareHosts();
    return new PairSoak(site, options);
  }

  private constructor(site: Readonly<Record<Side, Site>>, options: PairOptions) {
    super(options, [site.east, site.west], pairStepsOf(options));
    this.site = site;
    const convergenceOf = (side: Side): Convergence => new Convergence(site[side], (line) => this.log(`  ${side}: ${line}`));
    this.convergence = { east: convergenceOf('east'), west: convergenceOf('west') };
  }

  get remediesRun(): readonly string[] {
    return SIDES.flatMap((side) => this.convergence[side].remediesRun.map((remedy) => `${remedy} on ${side}`));
  }

  async provision(): Promise<void> {
    this.log(`provision east on ${HOSTS.east.length} hosts, and its standby west on ${HOSTS.west.length}`);
    await this.writeInventories(INITIAL_STATE);
    for (const write of [writeScript, writeSoakService]) write(this.site.east, applicationOn('east'));
    await this.site.east.downloadSoftware();
    for (const side of SIDES) {
      await installPython(this.site[side], applicationOn(side).host);
      await this.convergence[side].repeat(['provision']);
      await this.runCommand(issuePassword(side), null);
    }
    await this.startClients(INITIAL_STATE.primary);
    await this.clients.expectProgress(PARTITIONS);
    await this.convergence[this.primary].repeat(['launch']);
    await this.expectHealthy();
  }

  async check(): Promise<readonly string[]> {
    const { clients } = this;
    // After a failed failover, the consumer is gone, and the records that it has not read count as skipped.
    if (clients.isRunning) await (clients.isConsuming ? clients.stop() : clients.handOver());
    const [primary, standby] = [this.site[this.primary], this.site[otherSide(this.primary)]];
    const log = await readLog(primary, TOPIC);
    const copy = await readCaughtUpLog(standby, log.length);
    const wrongTotals = await checkTotals(primary, log);
    this.log(`totals: ${wrongTotals.length === 0 ? 'equal to' : 'different from'} those of the log`);
    for (const { name, cli, reportDir } of [primary, standby])
      await cli.succeed('diag', '--output', join(reportDir, `diag-${name}.tar.gz`));
    await this.saveAllLogs();
    const { files, leaks } = primary.canaries.search(primary.reportDir);
    const counts = (['acknowledged', 'blocked', 'consumed'] as const).map(
      (kind) => `${this.sessions.reduce((sum, one) => sum + one.count(kind), 0)} ${kind}`,
    );
    const stored = `${log.length} on ${primary.name}, ${copy.length} on ${standby.name}`;
    this.log(`records: ${counts.join(', ')}, ${stored}; searched ${files} files for secrets`);
    const sessions = this.sessions.map(({ events }) => events);
    return [
      ...checkMirroredLog(sessions, log, copy).map((anomaly) => `${primary.name}: ${describeAnomaly(anomaly)}`),
      ...checkMirroredLog(sessions, copy, log).map((anomaly) => `${standby.name}: ${describeAnomaly(anomaly)}`),
      ...checkMovedGroup(sessions).map(describeAnomaly),
      ...wrongTotals,
      ...leaks,
    ];
  }

  protected async runStep(step: PairStep, hasFault: boolean): Promise<void> {
    const { state, commands, rebuildsCluster } = step.operation;
    if (rebuildsCluster) this.monitor?.useNewBackupDirectory();
    await this.writeInventories(state);
    for (const [index, command] of commands.entries())
      await this.runCommand(command, hasFault && index === step.moment.command ? step : null);
  }

  protected get primarySite(): Site {
    return this.site[this.primary];
  }

  protected async verifyFully(): Promise<void> {
    for (const side of SIDES) await this.convergence[side].repeat(['verify']);
  }

  private get clients(): Clients {
    const clients = this.sessions.at(-1);
    if (clients === undefined) throw new Error('the clusters are not provisioned');
    return clients;
  }

  private async writeInventories(state: PairState): Promise<void> {
    for (const side of SIDES) await this.site[side].writeInventoryText(pairInventoryText(side, state, this.site[side].bed.address));
  }

  private async startClients(side: Side): Promise<void> {
    const firstNumber = this.sessions.flatMap(({ events }) => events).reduce((next, { number }) => Math.max(next, number + 1), 0);
    this.log(`  start the clients on ${side}, with record ${firstNumber}`);
    this.primary = side;
    this.sessions.push(await Clients.start(this.site[side], { firstNumber, pauseMs: RECORD_PAUSE_MS }));
  }

  /** @param step the step whose fault strikes this command, if any */
  private async runCommand(command: PairCommand, step: PairStep | null): Promise<void> {
    const site = this.site[command.side];
    if (command.clients === 'failover') await this.clients.prepareForFailover();
    if (command.clients === 'restart') {
      await this.clients.expectProgress(PARTITIONS);
      await this.clients.handOver();
    }
    await command.prepare?.(site);
    const args = command.args(site);
    if (command.killAfter !== undefined) return this.runAndKill(site, args, command.killAfter);
    const first = step === null ? null : await this.runWithFault(site, args, step);
    const results: CommandResult[] = [];
    const isDone = (result: CommandResult): boolean => {
      results.push(result);
      return (command.isDone ?? hasSucceeded)(result);
    };
    if (first === null || !isDone(first)) await this.convergence[command.side].repeat(args, isDone);
    await command.confirm?.(site);
    if (command.clients === undefined) return;
    if (this.clients.isRunning) await this.clients.handOver();
    if (results.some(hasLeftCheckpoint)) {
      if (step === null) throw new Error('a failover without a fault has left the checkpoint behind');
      this.log('  the checkpoint has stayed behind: fail back and over again');
      for (const side of [otherSide(command.side), command.side]) await this.convergence[side].repeat(args);
    }
    await this.startClients(command.side);
  }

  /** The topic keeps all records, so only the batch ids tell a query that has continued from one that has counted anew. */
  private async expectApplicationContinues(): Promise<void> {
    const site = this.site[this.primary];
    const application = applicationOn(this.primary);
    await expectNewTotals(site, application, PARTITIONS);
    const batch = await lastBatchOn(site, application);
    if (batch <= this.lastBatch) throw new Error(`the application is at batch ${batch} on ${site.name}, after batch ${this.lastBatch}`);
    this.lastBatch = batch;
    await expectService(site, application, serviceHostsOn(this.primary));
  }

  private async runAndKill({ cli }: Site, args: readonly string[], lines: number): Promise<void> {
    const running = cli.start(args);
    await running.progress(lines);
    const position = running.position() ?? 'the end of the command';
    running.kill();
    this.log(`  ${args[0] ?? ''}: ${describeResult(await running.ended)}, at: ${position}`);
  }

  /** The mirror comes first, so that no remedy for another finding can have restarted it. */
  protected async expectHealthy(): Promise<void> {
    const standby = otherSide(this.primary);
    await this.clients.expectProgress(PARTITIONS);
    await expectNewRecords(this.site[standby]);
    this.log(`  ${standby} gets new records in every partition`);
    await this.convergence[standby].repeat(['verify', '--only', 'mirror']);
    await this.expectApplicationContinues();
    for (const side of SIDES) {
      await this.convergence[side].expectNoChanges();
      await this.convergence[side].repeat(['verify', '--fast']);
      await this.site[side].learnKeys(HOSTS[side]);
    }
  }
}

/** @returns the standby's log once it has this many records, or as it is after the last try */
async function readCaughtUpLog(standby: Site, records: number): Promise<readonly NumberedRecord[]> {
  for (let reads = 1; ; reads++) {
    const log = await readLog(standby, TOPIC);
    if (log.length >= records || reads === CATCH_UP.reads) return log;
    await sleep(CATCH_UP.pauseMs);
  }
}
