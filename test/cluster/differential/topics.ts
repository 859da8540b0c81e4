// Compares `topics`, `topics show` and `topics tail` with kafka-get-offsets.sh, kafka-log-dirs.sh, kafka-configs.sh and kcat.
import { beforeAll, describe, expect, it } from 'vitest';
import type { KcatRecord } from '../../support/clients/kcat.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import { DEADLINE_MS, ORDERS, sum, type SharedCluster, type TailedRecord } from '../commands/shared-cluster.js';
import { logDirs, offsets, topicConfigs, type ConfigEntry, type LogDir, type Offset } from './kafka-tool-output.js';

/** One topic from the inventory, plus topics created by applications and by Kafka Streams. */
const SHOWN = [ORDERS, 'codecs', 'payments', 'profiles', 'views', 'word-count-counts-changelog'];
/** Kafka's coordinators can write to their internal topics at any time. */
const isIdleTopic = (topic: string): boolean => !topic.startsWith('__') && !topic.startsWith('fams-ops-');

const byPosition = (a: TailedRecord, b: TailedRecord): number => a.partition - b.partition || a.offset - b.offset;
const byKey = (a: { readonly key: string }, b: { readonly key: string }): number => a.key.localeCompare(b.key);
const withHeaders = (record: TailedRecord): TailedRecord => ({ headers: [], ...record });

function asTailed({ partition, offset, ts, key, payload, headers = [] }: KcatRecord): TailedRecord {
  const pairs = headers.flatMap((name, i) => (i % 2 === 0 ? [{ key: name ?? '', value: headers[i + 1] ?? null }] : []));
  return { partition, offset, key, value: payload, time: new Date(ts).toISOString(), headers: pairs };
}

export function describeTopics(cluster: () => SharedCluster): void {
  describe('topics', () => {
    let first: readonly Offset[];
    let end: readonly Offset[];
    let dirs: readonly LogDir[];
    let configs: ReadonlyMap<string, readonly ConfigEntry[]>;
    beforeAll(async () => {
      const { kcat, tools } = cluster();
      await waitUntil('profiles to be compacted', DEADLINE_MS, async () => {
        const left = (await kcat.records('profiles')).map(({ offset }) => offset).join();
        return left === '0,5,6,7' || `offsets ${left}`;
      });
      [first, end, configs] = await Promise.all([offsets(tools, 'earliest'), offsets(tools, 'latest'), topicConfigs(tools)]);
      // Read last, so that the followers have compacted their replicas too.
      dirs = await logDirs(tools);
    });

    const offsetsOf = (all: readonly Offset[], name: string): readonly number[] =>
      all
        .filter(({ topic }) => topic === name)
        .toSorted((a, b) => a.partition - b.partition)
        .map(({ offset }) => offset);
    const replicasOf = (topic: string, partition: number): readonly { readonly broker: number; readonly bytes: number }[] =>
      dirs
        .flatMap(({ broker, partitions }) =>
          partitions.filter((one) => one.partition === `${topic}-${partition}`).map(({ size }) => ({ broker, bytes: size })),
        )
        .toSorted((a, b) => a.broker - b.broker);
    const configOf = (topic: string, name: string): string | undefined => configs.get(topic)?.find(({ key }) => key === name)?.value;
    const limitOf = (topic: string, name: string): number | null => (configOf(topic, name) === '-1' ? null : Number(configOf(topic, name)));

    it('the workload used both log directories and all five config sources', () => {
      expect(dirs.map(({ partitions }) => partitions.length > 0)).toEqual([true, true, true, true, true, true]);
      expect(new Set([...configs.values()].flat().map(({ source }) => source))).toEqual(
        new Set([
          'DYNAMIC_TOPIC_CONFIG',
          'DYNAMIC_BROKER_CONFIG',
          'DYNAMIC_DEFAULT_BROKER_CONFIG',
          'STATIC_BROKER_CONFIG',
          'DEFAULT_CONFIG',
        ]),
      );
    });

    it('lists every topic with its records, bytes and effective retention', async () => {
      const { topics } = (await cluster().fams.succeed('topics')).result;
      expect(topics.map(({ name }) => name).toSorted()).toEqual([...new Set(end.map(({ topic }) => topic))].toSorted());
      for (const topic of topics) {
        const { name } = topic;
        const ends = offsetsOf(end, name);
        const cleanup = configOf(name, 'cleanup.policy');
        const limits = cleanup?.includes('delete') ? { ms: limitOf(name, 'retention.ms'), bytes: limitOf(name, 'retention.bytes') } : {};
        expect.soft(topic, name).toMatchObject({ partitions: ends.length, retention: { cleanup, ...limits } });
        if (!isIdleTopic(name)) continue;
        const bytes = sum(ends.flatMap((_, partition) => replicasOf(name, partition).map((replica) => replica.bytes)));
        expect.soft(topic, name).toMatchObject({ records: sum(ends) - sum(offsetsOf(first, name)), bytes });
      }
    });

    it.each(SHOWN)('show %s reports the offsets, the size of each replica, and every config with its source', async (topic) => {
      const { result } = await cluster().fams.succeed('topics', 'show', topic);
      const partitions = result.partitions.map((one) => ({ ...one, copies: one.copies.toSorted((a, b) => a.broker - b.broker) }));
      expect.soft(partitions).toMatchObject(
        offsetsOf(end, topic).map((endOffset, partition) => ({
          partition,
          firstOffset: offsetsOf(first, topic)[partition],
          endOffset,
          copies: replicasOf(topic, partition),
        })),
      );
      expect(result.effectiveConfig.toSorted(byKey)).toMatchObject(configs.get(topic)?.toSorted(byKey) ?? ['a topic that Kafka lists']);
    });

    it.each([
      ['codecs', 100],
      ['payments', 12],
      ['profiles', 4],
      ['views', 17],
    ])('tail %s prints the records that kcat reads, with their headers', async (topic, count) => {
      const expected = (await cluster().kcat.records(topic)).map(asTailed).toSorted(byPosition);
      expect(expected).toHaveLength(count);
      expect((await cluster().tail(topic, '--from', 'earliest')).map(withHeaders).toSorted(byPosition)).toEqual(expected);
    });

    it.each(['payments', 'profiles'])('tail -n counts the records of %s, not markers or gaps', async (topic) => {
      const records = (await cluster().kcat.records(topic)).map(asTailed);
      const expected = offsetsOf(end, topic).flatMap((_, partition) => records.filter((one) => one.partition === partition).slice(-4));
      expect((await cluster().tail(topic, '-n', '4')).map(withHeaders).toSorted(byPosition)).toEqual(expected);
    });
  });
}
