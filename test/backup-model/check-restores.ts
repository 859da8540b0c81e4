// Compares what restores into an empty cluster give with what the ledgers expect.
import { isStaging } from '../../src/model/queries/topics.js';
import { partitionName } from '../../src/model/plan/replicas.js';
import { recordsOf, type Ledger } from './ledger.js';
import type { MemoryTopic } from './memory-cluster.js';
import { isCommitted } from './partition-log.js';
import { idsOf, journalOf, keyStateOf, without } from './records.js';
import { REPARTITION_TOPIC } from './steps.js';
import { describeExit, type Probe, type World } from './world.js';

/** The ids of the copies by topic; null if backup --check fails. */
export async function listCopies(world: World): Promise<ReadonlyMap<string, readonly string[]> | null> {
  const check = await world.commands.check();
  const { topics } = check.result ?? {};
  if (topics !== undefined)
    return new Map(topics.map(({ name }) => [name, topics.flatMap((one) => (one.name === name ? [one.copy] : []))]));
  if (check.status !== 'BACKUP_INVALID' || (world.hasManifest && world.damage.length === 0))
    world.report('restorable', `--check: ${describeExit(check)}`);
  return null;
}

export async function checkAllTopics(world: World): Promise<void> {
  // Without the newest manifest, an older one may describe the directory.
  const copies = world.damage.some(({ file }) => file === 'manifest') ? null : await listCopies(world);
  if (copies === null) return;
  for (const ledger of world.ledgers.values()) {
    const ids = copies.get(ledger.name) ?? [];
    const probe = await world.probe(ledger.name);
    if (probe.result === null && ids.length > 0) world.report('restorable', `${ledger.name}: ${describeExit(probe)}`);
    else {
      checkDefaultRestore(world, ledger, probe);
      checkReachable(world, ledger, await probeCopies(world, ledger.name, ids, probe));
    }
  }
}

/** @param known a restore that need not be repeated */
export async function probeCopies(world: World, name: string, copies: readonly string[], known: Probe): Promise<readonly Probe[]> {
  const probes = [known];
  for (const copy of copies.filter((id) => id !== known.copy)) {
    const probe = await world.probe(name, { copy });
    if (probe.copy !== copy) world.report('--copy selects a copy', `${name} ${copy}: ${describeExit(probe)}, copy ${probe.copy ?? 'none'}`);
    checkRecords(world, probe.topic);
    probes.push(probe);
  }
  return probes;
}

function checkReachable(world: World, { name, reachable, prunable, lost }: Ledger, probes: readonly Probe[]): void {
  const found = idsOf(probes.flatMap(({ records }) => records));
  const isCopyIgnored = new Set(probes.map(({ copy }) => copy)).size < probes.length;
  if (!isCopyIgnored) world.reportAny('never worse', `no copy of ${name} has`, without(reachable, found, prunable, lost));
  reachable.clear();
  for (const id of found) reachable.add(id);
}

/** Each record is one that a producer committed, unchanged, in its partition and order, and only once. */
export function checkRecords(world: World, topic: MemoryTopic | undefined): void {
  const produced = world.cluster.allTopics.flatMap(journalOf).filter((record) => !record.isRestored && isCommitted(record));
  const originals = new Map(produced.map((record) => [record.id, record]));
  for (const [partition, log] of topic?.partitions.entries() ?? []) {
    const subject = partitionName({ topic: topic?.name ?? '', partition });
    const records = log.readable().filter(({ id }) => id !== null);
    const ids = records.map(({ id }) => id ?? '');
    const changed = records.filter(({ id, key, content, time }) => {
      const original = originals.get(id);
      return (
        original?.content.equals(content) !== true ||
        key?.slice(1) !== String(partition) ||
        (time !== original.time && !world.cluster.isLegacy)
      );
    });
    const repeated = ids.filter((id, i) => ids.indexOf(id) < i);
    world.reportAny('only committed records, unchanged', subject, [...idsOf(changed)]);
    world.reportAny('no record twice', subject, repeated);
    if (repeated.length === 0 && ids.some((id, i) => Number(id.slice(1)) < Number(ids[i - 1]?.slice(1))))
      world.reportAny('in order', subject, ids);
  }
}

/** @param damaged records that may be missing, because the restore has accepted their loss */
export function checkDefaultRestore(world: World, ledger: Ledger, probe: Probe, damaged?: ReadonlySet<string>): void {
  const { name, expected, prunable, lost } = ledger;
  const found = idsOf(probe.records);
  const own = expected.lineage === null ? [] : recordsOf(expected.lineage);
  checkRecords(world, probe.topic);
  const absent = without(expected.required, found, idsOf(own.filter(({ isTruncated }) => isTruncated)));
  const lacking = without(absent, prunable, lost, damaged ?? new Set());
  world.reportAny('complete', `${name} lacks`, lacking);
  const pruned = without(absent, lost, damaged ?? new Set()).filter((id) => expected.live.has(id) && prunable.has(id));
  world.reportAny('--keep prunes no record that Kafka has', `${name} lacks`, pruned);
  if (expected.allowed !== null) world.reportAny('no truncated or earlier records', `${name} has`, without(found, expected.allowed));
  const leftOut = [...absent, ...(name === REPARTITION_TOPIC ? [] : without(expected.missed, found))];
  if (lacking.length === 0 && probe.result !== null && probe.notes.length === 0 && !world.hasLostManifest)
    world.reportAny('pruned and lost records are named', `no note, but ${name} lacks`, leftOut);
  if (damaged !== undefined) return;
  checkKeys(world, ledger, probe);
  checkGroups(world, ledger, probe);
  checkConfigs(world, ledger, probe);
  // Saved records stay in the default restore, even if that run has failed.
  if (!ledger.isCompacted) for (const id of idsOf(own)) if (found.has(id)) expected.required.add(id);
}

function checkKeys(world: World, { name, expected: { keys } }: Ledger, { records }: Probe): void {
  if (keys === null) return;
  const state = keyStateOf(records);
  for (const key of new Set([...keys.keys(), ...state.keys()])) {
    const [value, acceptable] = [state.get(key) ?? null, keys.get(key) ?? new Set([null])];
    const rule = acceptable.has(null) ? 'no deleted key returns' : 'every live key';
    if (!acceptable.has(value))
      world.report(rule, `${name} has ${String(key)}=${String(value)}, not ${[...acceptable].map(String).join(' or ')}`);
  }
}

function checkGroups(world: World, { name, expected, prunable }: Ledger, { cluster, topic }: Probe): void {
  // --keep prunes the offsets with the last copy of a deleted topic.
  if (topic === undefined && prunable.size > 0) return;
  for (const { group, partition, metadata, unread } of expected.groups) {
    const subject = `${group} on ${partitionName({ topic: name, partition })}`;
    const restored = cluster.groups.get(group)?.offsets.get(partitionName({ topic: name, partition }));
    const log = topic?.partitions[partition];
    if (restored === undefined || log === undefined || restored.offset > log.end) world.report('group offsets are restored', subject);
    else {
      const passed = idsOf(log.readable().filter(({ offset }) => offset < restored.offset));
      const skipped = [...passed].filter((id) => unread.has(id));
      world.reportAny('at least once', `${subject} skips`, skipped);
      if ((restored.metadata ?? '') !== metadata) world.report('commit metadata is kept', `${subject}: "${restored.metadata ?? ''}"`);
    }
  }
}

function checkConfigs(world: World, { name, isCompacted, expected: { retentionMs } }: Ledger, { cluster, topic, notes }: Probe): void {
  if (retentionMs === null || topic === undefined) return;
  if (isStaging(topic) || cluster.isCompacted(topic) !== isCompacted)
    world.report('configs are restored', `${name}: ${JSON.stringify(topic.config)}`);
  const restored = cluster.setting(topic, 'retention.ms');
  if (!isCompacted && restored !== retentionMs && !notes.some((note) => /retention/i.test(note)))
    world.report('a different retention is named', `${name} had ${retentionMs} and gets ${restored}`);
}
