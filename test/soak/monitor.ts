// The monitor beside the soak, with its default waits: what it may send, its backups and its memory.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { MonitorFiles } from '../../src/features/monitor/live/files.js';
import { MONITOR_URLS, MonitorObserver, URL_TOKEN } from '../support/monitor/observer.js';
import { Random } from '../world/random.js';
import type { Log } from './converge.js';
import { SERVICE_PATTERNS, signal } from './faults.js';
import { judgeMemory, judgeMessages, type Period } from './monitor-judge.js';
import { namesOf, shuffledRounds } from './schedule.js';
import type { Site } from './site.js';

/** The promise for a critical fault. */
const ALERT_MS = 240_000;
/** Longer than `wait.critical`, so that a late consequence could become a second alert. */
const ROUNDS_AFTER_ALERT = 4;
const SAMPLE_MS = 10_000;

type Action = (site: Site, host: number) => Promise<unknown>;

const LASTING_FAULTS = {
  'power off': [({ bed }, host) => bed.powerCut(host), ({ bed }, host) => bed.boot(host)],
  disconnect: [({ bed }, host) => bed.cut(host), ({ bed }, host) => bed.heal(host)],
  'freeze the broker of': [
    (site, host) => signal(site, host, 'STOP', SERVICE_PATTERNS.broker),
    (site, host) => signal(site, host, 'CONT', SERVICE_PATTERNS.broker),
  ],
} as const satisfies Record<string, readonly [inject: Action, heal: Action]>;

export class SoakMonitor {
  private readonly site: Site;
  private readonly log: Log;
  private readonly env: Readonly<Record<string, string>>;
  private readonly observer: MonitorObserver;
  private readonly random: Random;
  private readonly faults: Iterator<keyof typeof LASTING_FAULTS, never>;
  private readonly rssMb: number[] = [];
  private readonly problems: string[] = [];
  private backups = 0;
  private child: ChildProcess | undefined;

  constructor(site: Site, seed: number, log: Log) {
    this.site = site;
    this.log = log;
    this.env = { ...MONITOR_URLS, XDG_STATE_HOME: join(site.bed.home, 'monitor') };
    this.observer = new MonitorObserver(() => new MonitorFiles(site.fams.inventory, this.env).read('state.json'));
    this.random = new Random(seed);
    this.faults = shuffledRounds(namesOf(LASTING_FAULTS), this.random);
    site.canaries.add("the monitor's URL", Buffer.from(URL_TOKEN));
    this.useNewBackupDirectory();
  }

  /** From the next write of the inventory on. */
  useNewBackupDirectory(): void {
    this.backups += 1;
    const backup = { directory: this.backupDir, every: '2m', reserve: '100MB' };
    this.site.monitorSection = stringify({
      monitor: { notify: [{ type: 'webhook', urlEnv: 'HOOK_URL' }], heartbeatEnv: 'HEARTBEAT_URL', backup },
    });
  }

  async start(): Promise<void> {
    const { bed, fams, reportDir } = this.site;
    const record = (text: string | Buffer): void => appendFileSync(join(reportDir, 'monitor.log'), text);
    await this.observer.listen(bed, ({ title, text }) => {
      this.log(title);
      record(`${text}\n`);
    });
    const child = bed.spawnOperator(fams.argv('monitor', 'run'), { env: { ...fams.env, ...this.env } });
    for (const output of [child.stdout, child.stderr]) output.on('data', record);
    const sampler = setInterval(() => {
      const kb = /^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${child.pid ?? 0}/status`, 'utf8'))?.[1];
      this.rssMb.push(Math.round((Number(kb) * 1024) / 1e6));
    }, SAMPLE_MS);
    child.once('exit', () => clearInterval(sampler));
    this.child = child;
    await this.observer.waitForRounds(0);
  }

  /** Judges the messages since the previous period, once the cluster is healthy. */
  async endPeriod(period: Period): Promise<void> {
    await this.observer.waitForQuiet();
    const posts = this.observer.take();
    const problems = judgeMessages(period, posts);
    this.log(problems[0] ?? `${period}: ${posts.length} messages, ${this.rssMb.at(-1) ?? '?'} MB`);
    this.problems.push(...problems);
  }

  /** Keeps a fault until it has been reported, and then heals it. */
  async injectLastingFault(): Promise<void> {
    const name = this.faults.next().value;
    const host = this.random.between(1, 3);
    const [inject, heal] = LASTING_FAULTS[name];
    this.log(`lasting fault: ${name} host ${host}`);
    await inject(this.site, host);
    try {
      await this.observer.waitForAlert(ALERT_MS);
      await this.observer.waitForRounds(ROUNDS_AFTER_ALERT);
      if ((await this.observer.state()).incidents.every(({ resolvedAt }) => resolvedAt !== null))
        this.problems.push(`the monitor has resolved "${name} host ${host}" while it lasted`);
    } finally {
      await heal(this.site, host);
    }
  }

  async expectNewBackup(primary: Site): Promise<void> {
    const dir = primary === this.site ? this.backupDir : join(this.backupDir, `cluster-${primary.name}`);
    await this.observer.waitForJob(dir);
    await primary.cli.succeed('backup', dir, '--check');
    this.log(`${primary.name} has a new backup`);
  }

  /** @returns the problems of the whole run */
  async stop(): Promise<readonly string[]> {
    if (this.child?.kill('SIGTERM') !== true) return [...this.problems, 'the monitor is not running'];
    await once(this.child, 'exit', { signal: AbortSignal.timeout(ALERT_MS) });
    this.log(`${this.observer.heartbeats} heartbeats; RSS from ${Math.min(...this.rssMb)} to ${Math.max(...this.rssMb)} MB`);
    return [...this.problems, ...judgeMemory(this.rssMb)];
  }

  private get backupDir(): string {
    return join(this.site.bed.home, `monitor-backup-${this.backups}`);
  }
}
