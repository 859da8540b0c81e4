// Everything that one history runs on, and the violations that it has found.
import type { RestoreResult } from '../../src/features/backup/flows/restore.js';
import { Commands, type Exit, type RestoreFlags } from './commands.js';
import { Ledger } from './ledger.js';
import { MemoryCluster, type MemoryTopic } from './memory-cluster.js';
import type { LogRecord } from './partition-log.js';
import { readableOf } from './records.js';
import type { DamageStep, History } from './steps.js';
import { Workload } from './workload.js';

export interface Violation {
  readonly rule: string;
  readonly detail: string;
}

/** A restore into a new, empty cluster. */
export interface Probe extends Exit<RestoreResult> {
  readonly cluster: MemoryCluster;
  readonly topic: MemoryTopic | undefined;
  readonly records: readonly LogRecord[];
  readonly copy: string | undefined;
  readonly notes: readonly string[];
}

export interface Damage extends Pick<DamageStep, 'file' | 'how'> {
  /** For a data file, its topic and records. */
  readonly topic: string | null;
  readonly ids: ReadonlySet<string>;
}

export class World {
  readonly history: History;
  readonly workload: Workload;
  readonly cluster: MemoryCluster;
  readonly commands: Commands;
  readonly ledgers = new Map<string, Ledger>();
  readonly violations: Violation[] = [];
  /** The steps so far, for the failure message. */
  readonly trace: string[] = [];
  /** The cluster's time after each step. */
  readonly times: number[] = [];
  /** Damage that no successful backup has dealt with yet. */
  damage: readonly Damage[] = [];
  hasLostManifest = false;
  /** Whether the next backup has a reason not to exit with 0. */
  isDisturbed = false;
  backups = 0;
  lastBackup: Exit<object> | null = null;
  hasManifest = false;

  constructor(history: History, dir: string) {
    this.history = history;
    this.workload = new Workload(history);
    this.cluster = this.workload.cluster;
    this.commands = new Commands(dir, this.cluster, history.cluster === 'foreign');
    for (const name of history.topics) this.ledger(name);
  }

  ledger(name: string): Ledger {
    const ledger = this.ledgers.get(name) ?? new Ledger(name, this.cluster);
    this.ledgers.set(name, ledger);
    return ledger;
  }

  report(rule: string, detail: string): void {
    this.violations.push({ rule, detail });
    this.trace.push(`    VIOLATES "${rule}": ${detail}`);
  }

  /** Reports a violation unless `offenders` is empty. */
  reportAny(rule: string, subject: string, offenders: readonly string[]): void {
    if (offenders.length > 0) this.report(rule, `${subject}: ${offenders.join(' ')}`);
  }

  async probe(name: string, flags: RestoreFlags = {}): Promise<Probe> {
    const cluster = new MemoryCluster(this.cluster.isLegacy);
    cluster.now = this.cluster.now;
    const exit = await this.commands.restore(cluster, { topics: [name], ...flags });
    const topic = cluster.topics.get(name);
    const copy = exit.result?.topics.find((restored) => restored.name === name)?.copy;
    return { ...exit, cluster, topic, records: readableOf(topic), copy, notes: exit.result?.notes ?? [] };
  }
}

export const describeExit = ({ status, message }: Exit<object>): string =>
  typeof status === 'number' ? `exit code ${status}` : `${status} ${message}`.trim();
