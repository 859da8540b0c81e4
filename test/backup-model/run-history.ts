// Runs one history, then heals its faults and requires that backup and restore succeed again.
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { isStaging } from '../../src/model/queries/topics.js';
import { applyClusterStep, noteLiveRecords, runBackup } from './backup-step.js';
import { checkUnnamedRestore, checkUntil } from './check-selection.js';
import { damageFile } from './damage-step.js';
import { checkForget } from './forget-step.js';
import { recordsOf } from './ledger.js';
import { HOUR } from './memory-cluster.js';
import { repeatRestore, startRestore, type Attempt } from './restore-step.js';
import type { BackupStep, History, Step } from './steps.js';
import { describeExit, World } from './world.js';

const TEMPORARY_DIR = existsSync('/dev/shm') ? '/dev/shm' : tmpdir();
const RUNS_TO_RECOVER = 3;

/** As a TypeScript literal, to paste into regressions.test.ts. */
export const literalOf = (value: unknown): string =>
  inspect(JSON.parse(JSON.stringify(value)), { depth: null, breakLength: Infinity, compact: true });

class HistoryRun {
  private readonly world: World;
  private lastRestore: Attempt | undefined;

  constructor(world: World) {
    this.world = world;
    world.times.push(world.cluster.now);
  }

  async apply(step: Step): Promise<void> {
    const { world } = this;
    const { commands, cluster } = world;
    world.trace.push(`${world.times.length}. ${literalOf(step)}`);
    const records = world.workload.records;
    cluster.now += 1000;
    noteLiveRecords(world);
    if (step.do === 'backup') await runBackup(world, step);
    else if (step.do === 'damage') await damageFile(world, step);
    else if (step.do === 'restore') {
      // fams-ops never writes to a foreign cluster.
      if (!commands.isForeign) this.lastRestore = (await startRestore(world, step)) ?? this.lastRestore;
    } else if (step.do === 'restore-again') this.lastRestore &&= await repeatRestore(world, this.lastRestore, step.inFull ?? false);
    else if (step.do === 'set-local-clock') {
      // Without the cluster's time, a clock that is set back hides how long ago the last backup was.
      commands.clockAheadMs = Math.max(step.hoursAhead * HOUR, commands.isForeign ? commands.clockAheadMs : -Infinity);
      world.isDisturbed = true;
    } else applyClusterStep(world, step);
    if (world.workload.records > records) world.trace.push(`    produced r${records + 1} to r${world.workload.records}`);
    world.times.push((cluster.now += 1));
  }

  async recover(): Promise<void> {
    const { world } = this;
    world.trace.push('The faults are healed:');
    for (const topic of world.history.topics) applyClusterStep(world, { do: 'end-transactions', topic, as: 'committed' });
    if (this.lastRestore?.exit.wasInterrupted === true) await this.apply({ do: 'restore-again' });
    for (let run = 1; run <= RUNS_TO_RECOVER; run++) {
      // The operator deletes a topic whose restore cannot be finished, and any other staged one if backups keep failing.
      for (const { name, lineage } of world.ledgers.values()) {
        if (lineage === undefined || !isStaging(lineage.topic)) continue;
        if (run === 1 && recordsOf(lineage).every(({ isRestored, isTruncated }) => isRestored && !isTruncated)) continue;
        world.trace.push(`    deleted ${name}`);
        world.cluster.deleteTopic(name);
      }
      const isDamaged = world.damage.some(({ file }) => file === 'data') || world.hasLostManifest;
      const step: BackupStep = { do: 'backup', ...(isDamaged && { verify: true }), ...(isDamaged && run > 1 && { allowDataLoss: true }) };
      await this.apply(step);
      if (world.lastBackup?.status === 0) {
        await checkUnnamedRestore(world);
        await checkUntil(world);
        return checkForget(world);
      }
    }
    world.report('backups recover', world.lastBackup === null ? '' : describeExit(world.lastBackup));
  }
}

/** @param work gets the path of a backup directory that does not exist yet */
export async function inTemporaryDirectory<T>(work: (dir: string) => Promise<T>): Promise<T> {
  const root = mkdtempSync(join(TEMPORARY_DIR, 'fams-ops-model-'));
  try {
    return await work(join(root, 'backup'));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

/** @param stopsAt whether a violation of this rule ends the history */
export function runHistory(history: History, stopsAt: (rule: string) => boolean = () => true): Promise<World> {
  return inTemporaryDirectory(async (dir) => {
    const world = new World(history, dir);
    const run = new HistoryRun(world);
    await world.commands.directory.during(async () => {
      for (const step of history.steps) {
        await run.apply(step);
        if (world.violations.some(({ rule }) => stopsAt(rule))) return;
      }
      await run.recover();
    });
    return world;
  });
}
