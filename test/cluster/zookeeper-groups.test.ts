// Consumer groups on a real Kafka 0.8 broker while their offsets migrate from ZooKeeper to Kafka.
// @module-tag mvn
import { setMaxListeners } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createAdmin } from '../../src/kafka/live/generations.js';
import { readGroupsWithOffsets } from '../../src/kafka/live/consumer-groups.js';
import type { GroupWithOffsets, ConsumerGroup } from '../../src/model/observed.js';
import { append } from '../support/clients/append.js';
import { topic } from '../support/fixtures/evidence.js';
import { LoopbackCluster } from '../support/bed/loopback-cluster.js';
import { loopbackLive, type LoopbackLive } from '../support/bed/loopback-live.js';
import { waitUntil } from '../support/runner/wait-until.js';

const TIMEOUT_MS = 180_000;
const EVENTS = 'events';
const RECORDS = 60;
const controller = new AbortController();
setMaxListeners(0, controller.signal);
const dir = mkdtempSync(join(tmpdir(), 'fams-ops-groups-'));
let cluster: LoopbackCluster;
let bed: LoopbackLive;

beforeAll(async () => {
  cluster = await LoopbackCluster.start({ nodes: 1 });
  bed = await loopbackLive(cluster, [topic(EVENTS, 1, 1)], controller.signal);
  await cluster.createTopic(EVENTS, 1, 1);
  const texts = Array.from({ length: RECORDS }, (_, i) => ({ value: String(i) }));
  await append(cluster, { topic: EVENTS, partition: 0 }, texts);
}, TIMEOUT_MS);
afterAll(async () => {
  bed.close();
  await cluster.stop();
  rmSync(dir, { recursive: true, force: true });
});

/** Runs Kafka's console consumer, which reads `count` records, commits and exits. */
async function consume(
  group: string,
  count: number,
  config: Readonly<Record<string, string>>,
  more: readonly string[] = [],
): Promise<void> {
  const file = join(dir, `${group}.properties`);
  writeFileSync(
    file,
    Object.entries({ 'group.id': group, ...config })
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  );
  const output = await cluster.tool('kafka.tools.ConsoleConsumer', [
    ...['--zookeeper', cluster.connectString, '--topic', EVENTS, '--consumer.config', file, '--max-messages', String(count)],
    ...more,
  ]);
  expect(output).toContain(`Consumed ${count} messages`);
}

const groups = async (): Promise<readonly ConsumerGroup[]> => {
  const admin = createAdmin(bed.resolved, bed.live);
  return (await readGroupsWithOffsets(admin, await admin.metadata(), 'registered')).groups;
};

const offsetOf = async (name: string): Promise<unknown> => {
  const [partition] = (await groups()).find((group) => group.name === name)?.partitions ?? [];
  return { committed: partition?.committed, storage: partition?.storage, latest: partition?.latest, reason: partition?.reason };
};
const at = (committed: number, storage: string) => ({ committed, storage, latest: RECORDS, reason: '' });

it('reads offsets stored in ZooKeeper without creating the offsets topic', { timeout: TIMEOUT_MS }, async () => {
  await consume('moving', 10, {}, ['--from-beginning']);
  await consume('staying', 15, {}, ['--from-beginning']);
  expect(await offsetOf('moving')).toEqual(at(10, 'zookeeper'));
  const { topics } = await createAdmin(bed.resolved, bed.live).metadata();
  expect(topics.map(({ name }) => name)).toEqual([EVENTS]);
});

it('reads the offsets of a migrated group from Kafka and ignores the stale ones in ZooKeeper', { timeout: TIMEOUT_MS }, async () => {
  await consume('moving', 10, { 'offsets.storage': 'kafka', 'dual.commit.enabled': 'true' });
  await consume('moving', 25, { 'offsets.storage': 'kafka', 'dual.commit.enabled': 'false' });
  await waitUntil('the group coordinator', 60_000, async () => {
    const seen = JSON.stringify(await offsetOf('moving'));
    return seen === JSON.stringify(at(45, 'kafka')) || seen;
  });
  expect(await offsetOf('staying')).toEqual(at(15, 'zookeeper'));
});

const seen = async (name: string): Promise<GroupWithOffsets | undefined> => {
  const admin = createAdmin(bed.resolved, bed.live);
  const { groups, missing } = await admin.groups();
  expect(missing).toEqual([]);
  return groups.find((group) => group.name === name);
};

/** A group of a client that stores its offsets in Kafka and does not register in ZooKeeper. */
const KAFKA_ONLY_GROUP: GroupWithOffsets = {
  name: 'afar',
  members: null,
  partitions: [{ topic: EVENTS, partition: 0, owner: null, committed: 1, committedAt: null, storage: 'kafka', reason: '' }],
};

it('finds and deletes a group that exists only in Kafka', { timeout: TIMEOUT_MS }, async () => {
  const admin = createAdmin(bed.resolved, bed.live);
  expect(await admin.commitOffsets(KAFKA_ONLY_GROUP, [{ topic: EVENTS, partition: 0, offset: 30 }])).toEqual([null]);
  expect(await seen('afar')).toMatchObject({ members: null, partitions: [{ committed: 30, storage: 'kafka' }] });
  const isAmong = async (which: 'recent' | 'registered') => (await admin.groups(which)).groups.some(({ name }) => name === 'afar');
  expect([await isAmong('recent'), await isAmong('registered')]).toEqual([true, false]);
  await admin.deleteGroup(KAFKA_ONLY_GROUP, null);
  expect(await seen('afar')).toBeUndefined();
});

it('a consumer with dual commit resumes from the offset that was written', { timeout: TIMEOUT_MS }, async () => {
  const admin = createAdmin(bed.resolved, bed.live);
  const group = await seen('moving');
  if (group === undefined) throw new Error('group not found');
  expect(await admin.commitOffsets(group, [{ topic: EVENTS, partition: 0, offset: 5 }])).toEqual([null]);
  await consume('moving', 7, { 'offsets.storage': 'kafka', 'dual.commit.enabled': 'true' });
  expect((await seen('moving'))?.partitions[0]).toMatchObject({ committed: 12, storage: 'kafka' });
});
