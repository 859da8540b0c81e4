// Runs a restore into the cluster that is being backed up, and tells the ledger what the topic now holds.
import { isRestoreUnfinished, isStaging } from '../../src/model/queries/topics.js';
import { checkRecords } from './check-restores.js';
import type { Exit, RestoreFlags } from './commands.js';
import { recordsOf, type Ledger, type Lineage } from './ledger.js';
import type { LogRecord } from './partition-log.js';
import type { Interruptions } from './process.js';
import { idsOf, journalOf, readableOf, without } from './records.js';
import type { RestoreStep, TopicName } from './steps.js';
import { describeExit, type Probe, type World } from './world.js';

/** A restore that can be run again. */
export interface Attempt {
  readonly topic: TopicName;
  readonly flags: Required<Pick<RestoreFlags, 'as' | 'until' | 'staging'>>;
  readonly lineage: Lineage | undefined;
  readonly copy: string | undefined;
  readonly exit: Exit<object>;
  /** Whether nothing but an interruption could make it fail. */
  readonly wasPossible: boolean;
  /** The number of backups before it. */
  readonly backups: number;
}

export async function startRestore(world: World, step: RestoreStep): Promise<Attempt | undefined> {
  const { cluster, times } = world;
  const until = step.until === undefined ? null : (times[Math.floor(((times.length - 1) * step.until) / 100)] ?? null);
  const flags = { as: step.into === 'another' ? `${step.topic}-restored` : null, until, staging: step.staging ?? false };
  const wanted = await world.probe(step.topic, { until });
  if (wanted.copy === undefined) return undefined;
  // A copy whose configs could not be read comes back with the default cleanup.policy, and the oracle assumes that the policy never changes.
  if (
    wanted.status === 3 &&
    wanted.topic !== undefined &&
    wanted.cluster.isCompacted(wanted.topic) !== world.ledger(step.topic).isCompacted
  )
    return undefined;
  const topic = cluster.topics.get(step.topic);
  if (step.into === 'deleted' || (step.into === 'emptied' && world.ledger(step.topic).isCompacted)) cluster.deleteTopic(step.topic);
  else if (step.into === 'emptied') {
    for (const log of topic?.partitions ?? []) {
      log.endTransaction('aborted', cluster.now);
      log.deleteBefore(log.end);
    }
    world.isDisturbed = true;
  }
  const { lineage } = world.ledger(flags.as ?? step.topic);
  const isPossible = lineage === undefined || (lineage.restore === null && !lineage.isAmbiguous && isEmpty(lineage));
  return run(world, { topic: step.topic, flags, wasPossible: isPossible }, wanted, step);
}

export async function repeatRestore(world: World, last: Attempt, inFull: boolean): Promise<Attempt> {
  const flags = inFull ? { ...last.flags, until: null, staging: false } : last.flags;
  const wanted = await world.probe(last.topic, { until: flags.until });
  if (wanted.copy === undefined) return last;
  const { lineage, prunable, lost } = world.ledger(flags.as ?? last.topic);
  const source = world.ledger(last.topic);
  const isUntouched =
    lineage !== undefined &&
    lineage === last.lineage &&
    recordsOf(lineage).every(({ isRestored, isTruncated }) => isRestored && !isTruncated) &&
    readableOf(lineage.topic).length === recordsOf(lineage).length;
  // A backup may start a new copy from a finished restore, or from the source of --as, but not from an unfinished restore.
  const isUnfinished = lineage !== undefined && isStaging(lineage.topic);
  const mustKeepCopy = flags.as === null && isUnfinished && flags.until === last.flags.until && !lineage.isAmbiguous;
  const hasSameSource = mustKeepCopy || (wanted.copy === last.copy && (isUnfinished || world.backups === last.backups));
  const isIntact = [prunable, lost, source.prunable, source.lost].every(({ size }) => size === 0) && !world.hasLostManifest;
  const isPossible = lineage === undefined || (last.wasPossible && isUntouched && hasSameSource && isIntact);
  return run(world, { topic: last.topic, flags, wasPossible: isPossible }, wanted, {});
}

const isEmpty = ({ topic }: Lineage): boolean => topic.partitions.every(({ start, end }) => start === end);

/** @param wanted the result of the same restore in an empty cluster */
async function run(
  world: World,
  request: Pick<Attempt, 'topic' | 'flags' | 'wasPossible'>,
  wanted: Probe,
  interruptions: Interruptions,
): Promise<Attempt> {
  const { cluster } = world;
  const { topic, flags, wasPossible } = request;
  const ledger = world.ledger(flags.as ?? topic);
  const source = flags.until === null ? wanted : await world.probe(topic);
  const before = ledger.lineage;
  const earlier = new Set(journalOf(before?.topic));
  const wasEmpty = before === undefined || isEmpty(before);
  const [offsets, file] = [offsetsOf(world, topic), cluster.restoreRecordsFile];
  const exit = await world.commands.restore(cluster, { topics: [topic], ...flags }, interruptions);
  world.trace.push(`    ${describeExit(exit)}`);
  const target = cluster.topics.get(ledger.name);
  const written = journalOf(target).filter((record) => !earlier.has(record));
  const hasBegun = target !== undefined && (written.length > 0 || exit.result !== null || isStaging(target));
  if (hasBegun && (wasEmpty || exit.status !== 'DATA_REFUSED')) {
    if (startsAnew(before, wasEmpty, written)) ledger.startLineage(target, earlier);
    recordSource(ledger, wanted, source, flags.as !== null || world.damage.length > 0);
  } else if (ledger.lineage !== undefined && file !== cluster.restoreRecordsFile) ledger.lineage.isAmbiguous = true;

  checkRecords(world, target);
  if (
    target !== undefined &&
    written.length > 0 &&
    exit.result === null &&
    !flags.staging &&
    isStaging(target) &&
    !isRestoreUnfinished(target)
  )
    world.report('verify sees an unfinished restore', describeExit(exit));
  if (target !== undefined && exit.result !== null && isRestoreUnfinished(target))
    world.report('verify accepts a finished restore', describeExit(exit));
  if (target !== undefined && exit.result !== null && written.length > 0 && !cluster.isCompacted(target)) {
    const retentionMs = Number(cluster.setting(target, 'retention.ms'));
    const oldest = target.partitions.flatMap((log) => log.readable().slice(0, 1));
    const expired = oldest.filter(({ time }) => retentionMs >= 0 && time < cluster.now - retentionMs);
    world.reportAny('retention keeps what a restore has written', ledger.name, [...idsOf(expired)]);
  }
  if (flags.as !== null && offsetsOf(world, topic) !== offsets) world.report('--as leaves the groups alone', offsetsOf(world, topic));
  if (flags.as !== null && offsetsOf(world, flags.as) !== '') world.report('--as leaves the groups alone', offsetsOf(world, flags.as));
  if (wasPossible && !exit.wasInterrupted && world.damage.length === 0) {
    if (exit.result === null) world.report('a restore finishes', describeExit(exit));
    else if (exit.status !== wanted.status && wanted.status === 0)
      world.report('a restore without running groups exits with 0', describeExit(exit));
  }
  if (exit.result !== null && wasPossible)
    world.reportAny('complete', `restored ${ledger.name} lacks`, without(idsOf(wanted.records), idsOf(journalOf(target))));
  return { ...request, lineage: ledger.lineage, copy: wanted.copy, exit, backups: world.backups };
}

/** A restore into a topic that an earlier one has filled continues it, unless it writes the same records again. */
function startsAnew(before: Lineage | undefined, wasEmpty: boolean, written: readonly LogRecord[]): boolean {
  if (!before?.restore) return wasEmpty;
  const known = idsOf(recordsOf(before));
  return wasEmpty && written.some(({ id }) => id !== null && known.has(id));
}

function recordSource({ lineage }: Ledger, wanted: Probe, source: Probe, isAmbiguous: boolean): void {
  if (lineage === undefined) return;
  const copy = wanted.copy ?? '';
  // If --until has selected an earlier copy, either that one or the newest may remain the default.
  lineage.isAmbiguous ||= isAmbiguous || source.copy !== copy || (lineage.restore?.copy ?? copy) !== copy;
  lineage.restore = { copy, source: source.records };
}

const offsetsOf = ({ cluster }: World, name: string): string =>
  [...cluster.groups]
    .flatMap(([group, { offsets }]) =>
      [...offsets].flatMap(([partition, { topic, offset }]) => (topic === name ? [`${group} ${partition} ${offset}`] : [])),
    )
    .join(', ');
