// A soak run: provisions the cluster, starts the clients, runs steps, and checks the outcome.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkHistory, checkRestore, describeAnomaly } from './checker.js';
import { describeResult, hasSucceeded, type CommandResult } from './cli.js';
import { Clients } from './clients.js';
import { SoakCluster } from './cluster.js';
import { Convergence, type Log } from './converge.js';
import { hostsOf, TOPIC, USER, type DesiredState } from './inventory.js';
import { issuePassword, type Command } from './operations.js';
import { scheduleOf, type Schedule, type ScheduleOptions, type Step } from './schedule.js';

const RESTORED_TOPIC = `${TOPIC}-restored`;
const RETRY_MS = 300;

export interface SoakOptions extends ScheduleOptions {
  readonly reportDir: string;
  readonly print: Log;
}

export class Soak {
  readonly cluster: SoakCluster;
  /** The steps that were begun, and whether their fault found its target. */
  readonly history: { readonly step: Step; isInjected: boolean }[] = [];
  readonly convergence: Convergence;
  private readonly options: SoakOptions;
  private readonly schedule: Schedule;
  private readonly began = performance.now();
  private startedClients: Clients | null = null;

  /** The caller must call `stop`. */
  static async boot(options: SoakOptions): Promise<Soak> {
    return new Soak(await SoakCluster.boot(options.reportDir), options);
  }

  private constructor(cluster: SoakCluster, options: SoakOptions) {
    this.cluster = cluster;
    this.options = options;
    this.schedule = scheduleOf(options);
    this.convergence = new Convergence(cluster, (line) => this.log(`  ${line}`));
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
    if (state.hasConnect) await cluster.downloadSoftware();
    await this.convergence.repeat(['provision']);
    await this.runCommand(issuePassword(state, USER), null);
    await cluster.learnKeys(hostsOf(state));
    this.startedClients = await Clients.start(cluster.bed, cluster.clientProperties(USER), cluster.reportDir);
    await this.clients.expectProgress(state.partitions);
    // Every later backup must then continue this one, across all operations in between.
    await cluster.cli.succeed('backup', cluster.backupDir);
  }

  /** Begins steps until the time is up, and completes the last one. @throws at the first step that does not converge */
  async run(minutes: number, maxSteps = Infinity): Promise<void> {
    const end = performance.now() + minutes * 60_000;
    while (performance.now() < end && this.history.length < maxSteps) {
      const step = this.schedule.steps.next().value;
      this.history.push({ step, isInjected: false });
      this.log(describeStep(step));
      for (const [index, command] of step.operation.commands.entries()) {
        await this.runCommand(command, index === step.moment.command ? step : null);
      }
      await this.cluster.writeInventory(step.state);
      await this.expectHealthy(step.state);
    }
    // The steps leave out its slow round trip with the console tools.
    await this.convergence.repeat(['verify']);
  }

  /** Stops the clients. @returns the problems that the checker found */
  async check(): Promise<readonly string[]> {
    const { cli, backupDir, canaries, reportDir } = this.cluster;
    await this.clients.stop();
    const log = await this.clients.readLog(TOPIC);
    await cli.succeed('backup', backupDir);
    await cli.succeed('restore', backupDir, '--topics', TOPIC, '--as', RESTORED_TOPIC, '--yes');
    const restored = await this.clients.readLog(RESTORED_TOPIC);
    await cli.succeed('diag', '--output', join(reportDir, 'diag.tar.gz'));
    await this.cluster.saveAllLogs();
    const { files, leaks } = canaries.search(reportDir);
    const counts = `${this.clients.count('acknowledged')} acknowledged, ${this.clients.count('consumed')} consumed`;
    this.log(`records: ${counts}, ${log.length} in the log, ${restored.length} restored; searched ${files} files for secrets`);
    const anomalies = [...checkHistory(this.clients.events, log), ...checkRestore(log, restored)];
    return [...anomalies.map(describeAnomaly), ...leaks];
  }

  stop(): Promise<void> {
    return this.cluster.bed.stop();
  }

  log(line: string): void {
    const seconds = Math.round((performance.now() - this.began) / 1000);
    const clock = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    const text = `seed ${this.options.seed} step ${this.history.length} [${clock}] ${line}`;
    this.cluster.cli.record(`# ${text}`);
    this.options.print(text);
  }

  /** @param step the step whose fault strikes this command, if any */
  private async runCommand(command: Command, step: Step | null): Promise<void> {
    await this.cluster.writeInventory(command.state);
    await command.prepare?.(this.cluster);
    const args = command.args(this.cluster);
    const isDone = command.isDone ?? hasSucceeded;
    const first = step === null ? null : await this.runWithFault(args, step);
    if (first === null || !isDone(first)) await this.convergence.repeat(args, isDone);
    await command.confirm?.(this.cluster);
  }

  private async runWithFault(args: readonly string[], { fault, moment }: Step): Promise<CommandResult> {
    const running = this.cluster.cli.start(args);
    const disturb = async (): Promise<void> => {
      await running.progress(moment.line);
      await sleep(moment.delayMs);
      let heal = await fault.inject(this.cluster, running);
      // The target may not exist yet: an SSH session that is being opened, or a service that is restarting.
      while (heal === null && running.position() !== null) {
        await sleep(RETRY_MS);
        heal = await fault.inject(this.cluster, running);
      }
      const position = running.position() ?? 'the end of the command';
      this.log(heal === null ? `  fault found no target at: ${position}` : `  fault injected at: ${position}`);
      if (heal === null) return;
      for (const entry of this.history.slice(-1)) entry.isInjected = true;
      await sleep(fault.seconds * 1000);
      await heal();
      if (fault.seconds > 0) this.log('  fault healed');
    };
    const [run] = await Promise.all([running.ended, disturb()]);
    this.log(`  ${args[0] ?? ''} with the fault: ${describeResult(run)}`);
    return run;
  }

  private async expectHealthy(state: DesiredState): Promise<void> {
    await this.convergence.expectNoChanges();
    await this.convergence.repeat(['verify', '--fast']);
    await this.cluster.certificates.expectServedBy(hostsOf(state));
    await this.clients.expectProgress(state.partitions);
    await this.cluster.learnKeys(hostsOf(state));
  }
}

export function describeStep({ operation, fault, moment }: Step): string {
  const duration = fault.seconds > 0 ? ` (${fault.seconds} s)` : '';
  return `${operation.title}; ${fault.title}${duration}, ${moment.delayMs} ms after line ${moment.line} of command ${moment.command + 1}`;
}
