// The invariant: a restore never gives a source offsets beyond the records that it has restored.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Manifest, SavedConnector, TopicCopy } from '../../../src/features/backup/model/manifest.js';
import { EMPTY_PARTITION } from '../../../src/features/backup/model/copies.js';
import { mergeConnectors } from '../../../src/features/connect/flows/backup.js';
import { planConnectorRestore, type ConnectorWriter } from '../../../src/features/connect/flows/restore.js';
import { savedTopicsOf } from '../../../src/features/backup/flows/participants.js';

const TOPICS = ['a', 'b', 'c'];

const copyOf = (topic: string, lastBackup: number): TopicCopy => ({
  topic,
  directory: '0'.repeat(16),
  topicId: null,
  firstBackup: 0,
  lastBackup,
  closedAt: null,
  failures: [],
  replicationFactor: 1,
  config: {},
  partitions: [],
  groups: [],
  hotList: null,
});

const workerWith = (state: string, offsets: string | null): ConnectorWriter => ({
  connectors: () => Promise.resolve([{ name: 'db', type: 'source', config: {}, state, worker: null, trace: null, tasks: [] }]),
  exportOffsets: () => Promise.resolve(offsets),
  importOffsets: () => Promise.resolve(),
});

interface Restore {
  readonly connect?: ConnectorWriter;
  readonly isFinished?: boolean;
  readonly until?: number;
}

function plan(connectors: readonly SavedConnector[], copies: readonly TopicCopy[], restored: readonly TopicCopy[], restore: Restore = {}) {
  const { connect = workerWith('STOPPED', null), isFinished = false, until = null } = restore;
  const manifest: Manifest = { at: 0, copies: [...copies], connectors: [...connectors], acls: [], quotas: [], missing: [] };
  const topics = restored.map((copy) => ({ name: copy.topic, copy, isFinished }));
  return planConnectorRestore(manifest, topics, { until, staging: false }, { connect, declared: ['db'] });
}

it('keeps the earlier offsets if an open transaction holds back records of the topic', () => {
  const [earlier, read] = [1, 2].map((at) => [{ name: 'db', at, offsets: String(at), topics: ['a'] }]);
  const copies = [{ ...copyOf('a', 2), partitions: [{ ...EMPTY_PARTITION, heldBack: 5 }] }];
  expect(mergeConnectors(earlier ?? [], read ?? [], { existing: ['a'], ...savedTopicsOf(copies, 2) })).toEqual({
    connectors: earlier,
    notes: ['The offsets of connector db were not saved, because this run did not save a completely.'],
  });
});

it('never restores offsets that are ahead of a topic', async () => {
  let restoredOffsets = 0;
  const step = fc.record({ written: fc.subarray(TOPICS), saved: fc.oneof(fc.constant(TOPICS), fc.subarray(TOPICS)), isRead: fc.boolean() });
  const property = fc.property(
    fc.array(step, { maxLength: 6 }),
    fc.oneof(fc.constant(TOPICS), fc.subarray(TOPICS)),
    async (steps, selected) => {
      const writes: (readonly [topic: string, at: number])[] = [];
      const copies = new Map<string, TopicCopy>();
      let connectors: readonly SavedConnector[] = [];
      for (const [at, { written, saved, isRead }] of steps.entries()) {
        writes.push(...written.map((topic) => [topic, at] as const));
        const read = { name: 'db', at, offsets: String(at), topics: [...new Set(writes.map(([topic]) => topic))] };
        ({ connectors } = mergeConnectors(connectors, isRead ? [read] : [], { existing: TOPICS, saved: new Set(saved) }));
        for (const topic of saved) copies.set(topic, copyOf(topic, at));
      }
      const restored = [...copies.values()].filter(({ topic }) => selected.includes(topic));
      for (const { offsets } of (await plan(connectors, [...copies.values()], restored)).connectors) {
        restoredOffsets += 1;
        const isRestored = (topic: string, at: number): boolean => restored.some((copy) => copy.topic === topic && copy.lastBackup >= at);
        expect(writes.filter(([topic, at]) => at <= Number(offsets) && !isRestored(topic, at))).toEqual([]);
      }
    },
  );
  await fc.assert(property, { seed: 51, numRuns: 500 });
  expect(restoredOffsets).toBeGreaterThan(50);
});

describe('the plan of a restore', () => {
  const copies = [copyOf('a', 5)];
  const planOne = (restore: Restore) => plan([{ name: 'db', at: 5, offsets: '{}', topics: ['a'] }], copies, copies, restore);

  it('refuses while the connector runs', () =>
    expect(planOne({ connect: workerWith('RUNNING', null) })).rejects.toMatchObject({ code: 'NOT_READY' }));

  it('does not move a connector back that has continued after the restore', async () => {
    expect((await planOne({ connect: workerWith('RUNNING', '{}'), isFinished: true })).connectors).toEqual([]);
  });

  it('sets the offsets of a connector that was added after the restore', async () => {
    expect((await planOne({ isFinished: true })).connectors).toHaveLength(1);
  });

  it('leaves them out with --until, and says so', async () => {
    expect(await planOne({ until: 3 })).toEqual({ connectors: [], notes: [expect.stringContaining('--until leaves out')] });
  });
});
