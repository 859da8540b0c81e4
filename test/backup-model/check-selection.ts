// Checks which copies a restore selects with --until, and without --topics.
import { isStaging } from '../../src/model/queries/topics.js';
import { listCopies, probeCopies } from './check-restores.js';
import type { Ledger } from './ledger.js';
import { MemoryCluster, type MemoryTopic } from './memory-cluster.js';
import { isCommitted, type LogRecord } from './partition-log.js';
import { idsOf, journalOf, keyStateOf, readableOf, without } from './records.js';
import { describeExit, type Probe, type World } from './world.js';

const TIMES_CHECKED = 4;

const cutAt = ({ topic }: Probe, until: number): readonly LogRecord[] =>
  topic?.partitions.flatMap((log) => {
    const records = log.readable();
    const later = records.findIndex(({ time }) => time > until);
    return later < 0 ? records : records.slice(0, later);
  }) ?? [];

/** Right after a successful backup of all topics. */
export async function checkUnnamedRestore(world: World): Promise<void> {
  const cluster = new MemoryCluster(world.cluster.isLegacy);
  cluster.now = world.cluster.now;
  const exit = await world.commands.restore(cluster, {});
  if (exit.result === null) {
    world.report('restorable', `without --topics: ${describeExit(exit)}`);
    return;
  }
  for (const { name, lineage, expected, prunable, lost } of world.ledgers.values()) {
    const found = idsOf(readableOf(cluster.topics.get(name)));
    const isDeleted = lineage === undefined || (lineage.restore === null && !lineage.isAmbiguous && journalOf(lineage.topic).length === 0);
    if (isDeleted) world.reportAny('a deleted topic is restored only by name', name, [...found]);
    else if (expected.lineage === lineage && !world.ledger(name).isCompacted)
      world.reportAny('complete', `without --topics, ${name} lacks`, without(idsOf(readableOf(lineage.topic)), found, prunable, lost));
  }
}

export async function checkUntil(world: World): Promise<void> {
  const { cluster, history, times } = world;
  if (cluster.isLegacy || history.steps.some((step) => step.do === 'damage' || step.do === 'set-local-clock')) return;
  const copies = await listCopies(world);
  for (const name of history.topics) {
    const topics = cluster.allTopics.filter((topic) => topic.name === name);
    const journal = topics.flatMap(journalOf);
    // After a truncation or a restore, several copies describe the same time.
    const wasRestored = Boolean(world.ledger(name).lineage?.restore) || journal.some(({ isRestored }) => isRestored);
    if (copies?.has(name) !== true || topics.some(isStaging) || wasRestored || journal.some(({ isTruncated }) => isTruncated)) continue;
    const probes = await probeCopies(world, name, copies.get(name) ?? [], await world.probe(name));
    for (const until of times.filter((_, i) => i % Math.ceil(times.length / TIMES_CHECKED) === 0)) {
      const topic = topics.find(({ createdAt, deletedAt }) => createdAt <= until && until < deletedAt);
      if (topic !== undefined) await checkOneTime(world, world.ledger(name), topic, probes, until);
    }
  }
}

async function checkOneTime(world: World, ledger: Ledger, topic: MemoryTopic, copies: readonly Probe[], until: number): Promise<void> {
  const { name, isCompacted } = ledger;
  const own = idsOf(journalOf(topic));
  const cuts = copies.filter(({ records }) => without(idsOf(records), own).length === 0).map((copy) => cutAt(copy, until));
  // Only a saved record proves that the topic existed at that time.
  if (cuts.every((cut) => idsOf(cut).size === 0)) return;
  const probe = await world.probe(name, { until });
  const subject = `${name} until step ${world.times.indexOf(until)}`;
  if (probe.result === null) {
    world.report('restorable', `${subject}: ${describeExit(probe)}`);
    return;
  }
  const found = idsOf(probe.records);
  world.reportAny('--until selects the topic of that time', `${subject} has`, without(found, own));
  const chosen = copies.find(({ copy }) => copy === probe.copy);
  if (chosen !== undefined) {
    const prefix = idsOf(cutAt(chosen, until));
    world.reportAny('--until gives a prefix', subject, [...without(found, prefix), ...without(prefix, found)]);
    if (probe.notes.length === 0) world.reportAny('records after --until are named', subject, without(idsOf(chosen.records), found));
  }
  // A timestamp from a fast clock leaves the state at that time undefined.
  const isOrdered = topic.partitions.every(({ journal }) => journal.every(({ time }, i) => time >= (journal[i - 1]?.time ?? 0)));
  if (isCompacted && !isOrdered) return;
  const state = keyStateOf(journalOf(topic).filter((record) => record.time <= until && isCommitted(record)));
  // If compaction has removed a current value or tombstone before any backup, no copy shows that the older value is outdated.
  const saved = cuts.map(keyStateOf);
  if (isCompacted && [...state].some(([key, id]) => !saved.some((values) => values.get(key) === id))) return;
  const correctIn = (records: readonly LogRecord[]): ReadonlySet<string> => {
    const values = keyStateOf(records);
    return isCompacted
      ? new Set([...state].flatMap(([key, id]) => ((values.get(key) ?? null) === id ? [String(key)] : [])))
      : idsOf(records);
  };
  const correct = correctIn(probe.records);
  const better = cuts.map(correctIn).find((other) => other.size > correct.size && without(correct, other).length === 0);
  world.reportAny('--until selects the most complete copy', `${subject} lacks`, without(better ?? [], correct));
}
