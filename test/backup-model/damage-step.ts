// Damages a file of the backup, and checks that no restore hides it.
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { rawRecordsOf, splitBatches } from '../../src/wire/kafka-4/raw-batch.js';
import { checkDefaultRestore } from './check-restores.js';
import type { Ledger } from './ledger.js';
import { keyAndIdOf } from './partition-log.js';
import { journalOf } from './records.js';
import type { DamageStep } from './steps.js';
import { describeExit, type World } from './world.js';

const FILES = { data: /\.log$/, manifest: /^manifest-/, identity: /^backup\.json$/ };

/** Contents that are damaged already. Flipping a byte again would repair one. */
const damagedContents = new WeakMap<World, Buffer[]>();

export async function damageFile(world: World, { file, how, index }: DamageStep): Promise<void> {
  const dir = world.commands.directory.path;
  // Nothing is left from which to rebuild the one or the other.
  const wouldLoseBoth = file !== 'data' && world.damage.some((other) => other.file !== 'data');
  if (!world.hasManifest || !existsSync(dir) || wouldLoseBoth) return;
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' }).filter((name) => FILES[file].test(name));
  const name = names.toSorted()[index % names.length];
  if (name === undefined) return;
  const path = join(dir, name);
  const bytes = readFileSync(path);
  const known = damagedContents.get(world) ?? [];
  if (bytes.length === 0 || known.some((content) => content.equals(bytes))) return;
  const topic = file === 'data' ? (name.split(sep)[1] ?? '') : null;
  const records = topic === null ? [] : splitBatches(bytes).flatMap(rawRecordsOf);
  const ids = new Set(records.flatMap(({ content }) => keyAndIdOf(content).id ?? []));
  // backup.json has no checksum, so the flipped byte is one that breaks its syntax.
  const at = file === 'identity' ? 0 : bytes.length >> 1;
  const damaged =
    how === 'shorten' ? bytes.subarray(0, bytes.length >> 1) : Buffer.from(bytes).fill(bytes.readUInt8(at) ^ 0x10, at, at + 1);
  if (how === 'remove') rmSync(path);
  else writeFileSync(path, damaged);
  damagedContents.set(world, [...known, damaged]);
  world.trace.push(`    ${name.slice(0, 70)} ${[...ids].join(' ')}`);
  world.damage = [...world.damage, { file, how, topic, ids }];
  world.isDisturbed ||= topic === null || how === 'flip' || !canFetchAgain(world, topic);
  if (file === 'manifest') {
    world.hasLostManifest = true;
    for (const ledger of world.ledgers.values()) ledger.forget();
  }
  if (topic !== null) await checkDamagedTopic(world, world.ledger(topic));
}

function canFetchAgain(world: World, name: string): boolean {
  const [topic, ...others] = world.cluster.allTopics.filter((one) => one.name === name);
  return (
    topic?.deletedAt === Infinity &&
    others.length === 0 &&
    !world.ledger(name).isCompacted &&
    topic.partitions.every(({ start }) => start === 0) &&
    journalOf(topic).every(({ isTruncated, isRestored }) => !isTruncated && !isRestored)
  );
}

async function checkDamagedTopic(world: World, ledger: Ledger): Promise<void> {
  const probe = await world.probe(ledger.name);
  if (probe.result !== null) checkDefaultRestore(world, ledger, probe);
  else if (probe.status === 'BACKUP_INVALID' && world.damage.every(({ file }) => file === 'data')) {
    if ((await world.commands.check()).result !== null) world.report('--check finds damage', `${ledger.name}: ${describeExit(probe)}`);
    if (world.damage.every(({ how }) => how !== 'flip')) {
      const rest = await world.probe(ledger.name, { allowDataLoss: true });
      const damaged = new Set(world.damage.flatMap(({ ids }) => [...ids]));
      if (rest.notes.length === 0)
        world.report('--allow-data-loss restores the rest, with a note', `${ledger.name}: ${describeExit(rest)}`);
      else checkDefaultRestore(world, ledger, rest, damaged);
    }
  }
  // Any file of a compacted topic may hold the latest value of a key, or its tombstone.
  if (ledger.isCompacted) ledger.forget();
  else ledger.expected = { ...ledger.expected, groups: [] };
}
