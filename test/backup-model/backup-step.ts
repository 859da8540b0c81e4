// Runs a backup, tells the ledgers what it was obliged and allowed to do, and checks the result.
import { isStaging } from '../../src/model/queries/topics.js';
import { checkAllTopics } from './check-restores.js';
import type { Exit } from './commands.js';
import type { Ledger, Snapshot } from './ledger.js';
import { HOUR } from './memory-cluster.js';
import { readableOf } from './records.js';
import type { BackupStep, ClusterStep } from './steps.js';
import { describeExit, type World } from './world.js';

/** A backup cannot know the time of a foreign cluster, so only the local clock counts there. */
const timeOf = ({ commands, cluster }: World): number => (commands.isForeign ? commands.now : cluster.now);

/** A restored record counts only once a backup has seen it: before, nothing tells the backup that Kafka has it again. */
export function noteLiveRecords(world: World): void {
  for (const ledger of world.ledgers.values()) {
    const produced = readableOf(world.cluster.topics.get(ledger.name)).filter(({ isRestored }) => !isRestored);
    ledger.noteLive(produced, timeOf(world));
  }
}

export function applyClusterStep(world: World, step: ClusterStep): void {
  const logs = [...world.cluster.topics.values()].flatMap(({ partitions }) => partitions);
  const starts = logs.map(({ start }) => start);
  noteLiveRecords(world);
  world.workload.apply(step);
  const hasDeleted = step.do !== 'purge' && logs.some(({ start }, i) => start !== starts[i]);
  world.isDisturbed ||= hasDeleted || step.do === 'unclean-election' || step.do === 'cold-copy';
  // Once a topic is gone or needs a second copy, the files of a killed first run look like a backup that has lost its manifest.
  world.isDisturbed ||= !world.hasManifest && world.backups > 0 && ['delete-topic', 'recreate', 'clean'].includes(step.do);
  // Kafka may no longer have the records of a damaged file.
  world.isDisturbed ||= world.damage.length > 0 && step.do !== 'produce';
}

export async function runBackup(world: World, step: BackupStep): Promise<void> {
  const { cluster, commands } = world;
  // A pattern that matches no topic is a usage error.
  const existing = (name: string | undefined): readonly string[] => (name !== undefined && cluster.topics.has(name) ? [name] : []);
  const topics = existing(step.only);
  const exclude = cluster.topics.size > 1 ? existing(step.exclude) : [];
  const selected = [...world.ledgers.values()].filter(
    ({ name }) => (topics.length === 0 || topics.includes(name)) && !exclude.includes(name),
  );
  const keepMs = step.keepHours === undefined ? null : step.keepHours * HOUR;
  const snapshots = new Map(selected.map((ledger) => [ledger, ledger.snapshot()]));
  const mustFail = [...snapshots].some(([ledger, before]) => before !== undefined && ledger.hasForeignWriteInPartialRestore(before));
  const isBlocked = [...cluster.topics.values()].some(
    (topic) => isStaging(topic) || topic.partitions.some((log) => log.hasOpenTransaction),
  );
  const startedAt = timeOf(world);
  const wasDisturbed = world.isDisturbed;
  const beforeRequest = (count: number): void => {
    if (count !== step.during?.request) return;
    for (const event of step.during.steps) applyClusterStep(world, event);
  };
  const flags = { topics, exclude, keepMs, checkEveryMs: step.verify ? 0 : null, allowDataLoss: step.allowDataLoss ?? false };
  const exit = await commands.backup(flags, { killAt: step.killAt, timeoutAt: step.timeoutAt, beforeRequest }, step.unreadable);
  world.trace.push(`    ${[describeExit(exit), ...(exit.result?.missing ?? []), ...(exit.result?.notes ?? [])].join(' | ')}`);
  world.backups += 1;
  world.hasManifest ||= exit.result !== null;
  world.lastBackup = exit;

  const isFull = selected.length === world.ledgers.size;
  const isCalm = !exit.wasInterrupted && step.during === undefined && step.unreadable === undefined;
  if (exit.status === 'crashed' && !exit.wasInterrupted && step.during === undefined) world.report('no crash', describeExit(exit));
  if (exit.status !== 0 && isFull && isCalm && !wasDisturbed && !isBlocked)
    world.report('an undisturbed backup succeeds', describeExit(exit));
  if (exit.status === 0 && mustFail && step.during === undefined)
    world.report('a foreign write into a partial restore is reported', 'exit code 0');
  if (exit.status === 0 && isFull && step.during === undefined) world.isDisturbed = false;
  // A partition that was replaced during the run may look truncated to the next one.
  world.isDisturbed ||= [...snapshots].some(([ledger, before]) => ledger.lineage !== before?.lineage);

  const hasUnknownConfigs = ({ name }: Ledger): boolean =>
    step.unreadable?.what === 'configs' && step.unreadable.topic === name && cluster.topics.has(name) && step.during === undefined;
  for (const [ledger, before] of snapshots) {
    if (exit.status === 0 && step.during === undefined) ledger.noteLive(before?.readable ?? [], startedAt);
    if (!hasUnknownConfigs(ledger)) ledger.allowPruning(startedAt - (keepMs ?? Infinity));
  }
  settleDamage(world, step, exit, snapshots);
  for (const [ledger, before] of snapshots) ledger.recordBackup(before, exit.status === 0);
  await checkAllTopics(world);
}

function settleDamage(world: World, step: BackupStep, exit: Exit<object>, selected: ReadonlyMap<Ledger, Snapshot | undefined>): void {
  const hasLostManifest = world.damage.some(({ file }) => file === 'manifest');
  for (const { topic, ids } of world.damage) {
    const ledger = topic === null ? undefined : world.ledger(topic);
    // Compaction removes old values from a range that is fetched again. Without a manifest, a missing file may go unnoticed.
    if (ledger !== undefined && (step.allowDataLoss === true || ledger.isCompacted || hasLostManifest))
      for (const id of ids) ledger.lost.add(id);
  }
  if (exit.status !== 0) return;
  world.damage = world.damage.filter(
    ({ topic, how }) => topic !== null && (!selected.has(world.ledger(topic)) || (how === 'flip' && step.verify !== true)),
  );
  world.isDisturbed ||= world.damage.length > 0;
}
