// What the mirror's source connector does, for the simulated one of test/mirror-model and the real one alike.
import { expect, it } from 'vitest';
import type { Position } from '../../../src/features/mirror/model/positions.js';

/** Each has one partition. Values are numbers, and so are the keys of the compacted topic. */
export const CONTRACT_TOPICS = {
  'orders-plain': {},
  'orders-gap': {},
  'orders-shorter': {},
  'orders-regrown': {},
  'orders-recreated': {},
  'orders-limited': {},
  'orders-keyed': { 'cleanup.policy': 'compact', 'delete.retention.ms': '2000', 'segment.ms': '1000', 'min.cleanable.dirty.ratio': '0.01' },
} as const;

export type ContractTopic = keyof typeof CONTRACT_TOPICS;

export interface ContractRecord {
  readonly key?: number;
  /** Null: a tombstone. */
  readonly value: number | null;
  readonly bytes?: number;
}

export interface ContractPair {
  produce(topic: ContractTopic, records: readonly ContractRecord[], transaction?: 'committed' | 'aborted'): Promise<unknown>;
  deleteRecords(topic: ContractTopic, before: number): Promise<unknown>;
  /** Empties the primary's logs, so that their offsets start again. The topics keep their ids. */
  truncate(topics: readonly ContractTopic[]): Promise<unknown>;
  /** Deletes the primary's topic, and creates it again. */
  recreate(topic: ContractTopic): Promise<unknown>;
  /** Writes the key `filler` until compaction has removed every record of `key` on the primary. */
  compactAway(topic: ContractTopic, key: number, filler: number): Promise<void>;
  setStandbyLimit(topic: ContractTopic, bytes: number): Promise<unknown>;
  setWorkers(state: 'running' | 'stopped'): Promise<unknown>;
  /** The standby's committed values. */
  copies(topic: ContractTopic): Promise<readonly (number | null)[]>;
  position(topic: ContractTopic): Promise<Position | undefined>;
  /** Lets the mirror work until the assertions hold. */
  eventually(assertions: () => Promise<void>): Promise<void>;
}

const values = (...all: readonly number[]): readonly ContractRecord[] => all.map((value) => ({ value }));

/** The cases run in order, and share one outage of the workers. */
export function mirrorContract(pair: ContractPair): void {
  const expectCopies = (topic: ContractTopic, ...expected: readonly (number | null)[]): Promise<void> =>
    pair.eventually(async () => expect(await pair.copies(topic), topic).toEqual(expected));
  const incidentsOf = async (topic: ContractTopic): Promise<readonly string[]> =>
    Object.keys((await pair.position(topic)) ?? {}).filter((key) => key.endsWith('At'));

  it('copies committed records only, and stores the offset of the last one', async () => {
    await pair.produce('orders-plain', values(1, 2), 'committed');
    await pair.produce('orders-plain', values(3, 4), 'aborted');
    await pair.produce('orders-plain', values(5), 'committed');
    await expectCopies('orders-plain', 1, 2, 5);
    expect([(await pair.position('orders-plain'))?.offset, await incidentsOf('orders-plain')]).toEqual([6, []]);
  });

  it('waits at a record that the standby would reject, and copies the other topics', async () => {
    await pair.setStandbyLimit('orders-limited', 1000);
    await pair.produce('orders-limited', [{ value: 1 }, { value: 2, bytes: 5000 }, { value: 3 }]);
    for (const topic of ['orders-gap', 'orders-shorter', 'orders-regrown', 'orders-recreated'] as const)
      await pair.produce(topic, values(1, 2, 3));
    await pair.produce('orders-keyed', [{ key: 1, value: 1 }]);
    for (const topic of ['orders-gap', 'orders-shorter', 'orders-regrown', 'orders-recreated'] as const) await expectCopies(topic, 1, 2, 3);
    await expectCopies('orders-limited', 1);
    await pair.setStandbyLimit('orders-limited', 1_000_000);
    await expectCopies('orders-limited', 1, 2, 3);
    await expectCopies('orders-keyed', 1);
  });

  it('continues after an outage without a duplicate or an incident', async () => {
    await pair.setWorkers('stopped');
    await pair.produce('orders-plain', values(6));
    await pair.produce('orders-gap', values(4, 5, 6, 7));
    await pair.deleteRecords('orders-gap', 6);
    await pair.truncate(['orders-shorter', 'orders-regrown']);
    await pair.recreate('orders-recreated');
    await pair.produce('orders-recreated', values(11, 12, 13, 14));
    await pair.produce('orders-shorter', values(11));
    await pair.produce('orders-regrown', values(11, 12, 13, 14));
    await pair.produce('orders-keyed', [{ key: 1, value: null }]);
    await pair.compactAway('orders-keyed', 1, 9);
    await pair.setWorkers('running');
    await expectCopies('orders-plain', 1, 2, 5, 6);
    expect(await incidentsOf('orders-plain')).toEqual([]);
  });

  it('passes over deleted records, and notes their offsets', async () => {
    await expectCopies('orders-gap', 1, 2, 3, 7);
    expect([await pair.position('orders-gap'), await incidentsOf('orders-gap')]).toMatchObject([{ gapFrom: 3, gapTo: 6 }, ['gapAt']]);
  });

  it('starts again in a log that has become shorter, and notes the truncation', async () => {
    await expectCopies('orders-shorter', 1, 2, 3, 11);
    expect(await incidentsOf('orders-shorter')).toEqual(['truncatedAt']);
  });

  it('notes a truncation after which the log has grown past its position', async () => {
    await expectCopies('orders-regrown', 1, 2, 3, 13, 14);
    expect(await incidentsOf('orders-regrown')).toEqual(['truncatedAt']);
  });

  it('does not append a topic that was created again to its old copy', () => expectCopies('orders-recreated', 1, 2, 3));

  it('misses a tombstone that has expired, and notes the delay', async () => {
    await pair.eventually(async () => expect(await incidentsOf('orders-keyed')).toEqual(['tombstonesAt']));
    expect([(await pair.copies('orders-keyed')).at(0), await pair.copies('orders-keyed')]).toEqual([1, expect.not.arrayContaining([null])]);
  });
}
