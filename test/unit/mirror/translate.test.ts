// Tests the translation of group offsets between logs that markers, compaction and retention have made different.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { translateGroups, type Translation } from '../../../src/features/mirror/live/translate.js';
import { SimulatedCluster } from '../../mirror-model/cluster.js';
import { digestOf, marker } from '../../mirror-model/log.js';

const PARTITION = { topic: 'orders', partition: 0 };

const copy = fc.record({ markers: fc.nat(2), isRemoved: fc.nat(5).map((n) => n === 0) });
const records = fc.array(fc.record({ value: fc.nat(2), time: fc.nat(10), source: copy, target: copy }), { maxLength: 60 });

type Records = typeof records extends fc.Arbitrary<infer T> ? T : never;

async function translate(
  all: Records,
  position: number,
  removes: boolean,
): Promise<Translation & Record<'wanted' | 'gets' | 'kept', readonly number[]>> {
  const clusterOf = (name: 'source' | 'target'): SimulatedCluster => {
    const cluster = new SimulatedCluster(name);
    cluster.createTopic('orders', 1);
    for (const [
      id,
      {
        value,
        time,
        [name]: { markers, isRemoved },
      },
    ] of all.entries())
      cluster
        .log(PARTITION)
        .push({ id, value, time, state: removes && isRemoved ? 'gone' : 'committed' }, ...Array.from({ length: markers }, () => marker()));
    return cluster;
  };
  const [source, target] = [clusterOf('source'), clusterOf('target')];
  const committed = position % (source.log(PARTITION).end + 1);
  source.commit('billing', PARTITION, committed);
  const [from, to] = [source.member(() => undefined), target.member(() => undefined)];
  const [result] = await translateGroups(
    from,
    to,
    [{ name: 'orders', id: '', partitions: 1, config: {}, effective: {} }],
    await from.groups(),
  );
  if (result === undefined) throw new Error('the group was not translated');
  const digests = (cluster: SimulatedCluster, offset?: number): readonly number[] => cluster.readable(PARTITION, offset).map(digestOf);
  const unread = new Set(source.readable(PARTITION, committed).map(({ id }) => id));
  const kept = target.readable(PARTITION).filter(({ id }) => unread.has(id));
  return {
    ...result,
    wanted: digests(source, committed),
    gets: digests(target, result.offsets[0]?.offset),
    kept: kept.map(digestOf),
  };
}

const isSubsequence = (part: readonly number[], whole: readonly number[]): boolean =>
  whole.reduce((found, one) => (part[found] === one ? found + 1 : found), 0) === part.length;

describe('translateGroups', () => {
  it('is exact if only the markers differ', () =>
    fc.assert(
      fc.property(records, fc.nat(), async (all, position) => {
        const { wanted, gets, unread, reread, missing } = await translate(all, position, false);
        expect([gets, unread, reread, missing]).toEqual([wanted, wanted.length, 0, 0]);
      }),
      { seed: 1 },
    ));

  it('never skips a record that the target has, and counts the others, if records were removed from either log', () =>
    fc.assert(
      fc.property(records, fc.nat(), async (all, position) => {
        const { wanted, gets, kept, reread, missing } = await translate(all, position, true);
        expect(isSubsequence(kept, gets)).toBe(true);
        expect(gets.length).toBe(wanted.length - missing + reread);
      }),
      { seed: 1, numRuns: 300 },
    ));
});
