// The soak of one cluster: provisions the cluster, starts the clients, runs steps, and checks the outcome.
import { join } from 'node:path';
import { checkTotals, expectNewTotals, installPython } from './application/application.js';
import { expectService } from './application/service.js';
import { checkHistory, checkRestore, describeAnomaly } from './checker.js';
import { hasSucceeded } from './cli.js';
import { Clients, readLog } from './clients.js';
import { SoakCluster } from './cluster.js';
import { Convergence } from './converge.js';
import { hostsOf, TOPIC, USER, type DesiredState } from './inventory.js';
import { issuePassword, type Command } from './operations.js';
import { SoakRun, type RunOptions } from './run.js';
import { scheduleOf, type Schedule, type ScheduleOptions, type Step } from './schedule.js';

const RESTORED_TOPIC = `${TOPIC}-restored`;

type SoakOptions = ScheduleOptions & RunOptions;

export class Soak extends SoakRun<Step> {
  readonly cluster: SoakCluster;
  private readonly convergence: Convergence;
  private readonly schedule: Schedule;
  private startedClients: Clients | null = null;

  /** The caller must call `stop`. */
  static async boot(options: SoakOptions): Promise<Soak> {
    return new Soak(await SoakCluster.boot(options.reportDir), options);
  }

  private constructor(cluster: SoakCluster, options: SoakOptions) {
    const schedule = scheduleOf(options);
    super(options, [cluster], schedule.steps);
    this.cluster = cluster;
    this.schedule = schedule;
    this.convergence = new Convergence(cluster, (line) => this.log(`  ${line}`));
  }

  get remediesRun(): readonly string[] {
    return this.convergence.remediesRun;
  }

  get clients(): Clients {
    if (this.startedClients === null) throw new Error('the cluster is not provisioned');
    return this.startedClients;
  }

  /** The inventory after the latest step. */
  get state(): DesiredState {
    return this.history.at(-1)?.step.state ?? this.schedule.initial;
  }

  async provision(): Promise<void> {
    const { cluster } = this;
    const state = this.schedule.initial;
    this.log(`provision Kafka ${state.release} on ${hostsOf(state).length} of 4 hosts`);
    await cluster.writeInventory(state);
    if (state.hasConnect) {
      await cluster.downloadSoftware();
      await cluster.pipeline.createDatabases();
    }
    if (state.application !== null) {
      await cluster.downloadSoftware();
      await installPython(cluster, state.application.host);
    }
    await this.convergence.repeat(['provision']);
    await this.runCommand(issuePassword(state, USER), null);
    await cluster.learnKeys(hostsOf(state));
    this.startedClients = await Clients.start(cluster);
    await this.clients.expectProgress(state.partitions);
    if (state.hasConnect) await cluster.pipeline.start((line) => this.log(`  ${line}`));
    if (state.application !== null) {
      await this.convergence.repeat(['launch']);
      await expectNewTotals(cluster, state.application, state.partitions);
    }
    // Every later backup must then continue this one, across all operations in between.
    await cluster.cli.succeed('backup', cluster.backupDir);
  }

  protected async runStep(step: Step, hasFault: boolean): Promise<void> {
    for (const [index, command] of step.operation.commands.entries()) {
      await this.runCommand(command, hasFault && index === step.moment.command ? step : null);
    }
    await this.cluster.writeInventory(step.state);
  }

  protected get primarySite(): SoakCluster {
    return this.cluster;
  }

  protected verifyFully(): Promise<void> {
    return this.convergence.repeat(['verify']);
  }

  async check(): Promise<readonly string[]> {
    const { cli, backupDir, canaries, reportDir } = this.cluster;
    const pipelineProblems = this.state.hasConnect ? await this.cluster.pipeline.check() : [];
    await this.clients.stop();
    const log = await readLog(this.cluster, TOPIC);
    const wrongTotals = this.state.application === null ? [] : await checkTotals(this.cluster, log);
    if (this.state.application !== null) this.log(`totals: ${wrongTotals.length === 0 ? 'equal to' : 'different from'} those of the log`);
    await cli.succeed('backup', backupDir);
    await cli.succeed('restore', backupDir, '--topics', TOPIC, '--as', RESTORED_TOPIC, '--yes');
    const restored = await readLog(this.cluster, RESTORED_TOPIC);
    await cli.succeed('diag', '--output', join(reportDir, 'diag.tar.gz'));
    await this.cluster.saveAllLogs();
    const { files, leaks } = canaries.search(reportDir);
    const counts = `${this.clients.count('acknowledged')} acknowledged, ${this.clients.count('consumed')} consumed`;
    this.log(`records: ${counts}, ${log.length} in the log, ${restored.length} restored; searched ${files} files for secrets`);
    const anomalies = [...checkHistory(this.clients.events, log), ...checkRestore(log, restored)];
    return [...anomalies.map(describeAnomaly), ...pipelineProblems, ...wrongTotals, ...leaks];
  }

  override async stop(): Promise<void> {
    await this.cluster.pipeline.remove();
    await super.stop();
  }

  /** @param step the step whose fault strikes this command, if any */
  private async runCommand(command: Command, step: Step | null): Promise<void> {
    await this.cluster.writeInventory(command.state);
    await command.prepare?.(this.cluster);
    const args = command.args(this.cluster);
    const isDone = command.isDone ?? hasSucceeded;
    const first = step === null ? null : await this.runWithFault(this.cluster, args, step);
    if (first === null || !isDone(first)) await this.convergence.repeat(args, isDone);
    await command.confirm?.(this.cluster);
  }

  protected async expectHealthy(): Promise<void> {
    const { state } = this;
    await this.convergence.expectNoChanges();
    await this.convergence.repeat(['verify', '--fast']);
    await this.cluster.certificates.expectServedBy(hostsOf(state));
    await this.clients.expectProgress(state.partitions);
    if (state.hasConnect) await this.cluster.pipeline.expectProgress();
    if (state.application !== null) await expectNewTotals(this.cluster, state.application, state.partitions);
    if (state.application !== null) await expectService(this.cluster, state.application);
    await this.cluster.learnKeys(hostsOf(state));
  }
}
