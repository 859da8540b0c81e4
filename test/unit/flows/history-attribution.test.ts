// Which recorded run explains a change of Kafka's metadata.
import { describe, expect, it } from 'vitest';
import { formatHistoryLine, parseHistory, truncateHistoryChanges, type HistoryLine } from '../../../src/apply/history-lines.js';
import { deriveExternalEvents } from '../../../src/flows/history/external-events.js';
import { runsFromHistoryLines } from '../../../src/flows/history/runs.js';
import { diffMetadataSnapshots, type DetectedMetadataChange, type MetadataSnapshot } from '../../../src/kafka/metadata-diff.js';
import type { ClusterChange } from '../../../src/model/history.js';

const ms = (minute: number): number => Date.UTC(2026, 11, 20, 9, minute);
const iso = (minute: number): string => new Date(ms(minute)).toISOString();
const topic = { name: 'orders', created: ms(0), assigned: ms(0), configured: ms(0), config: { 'retention.ms': '1' }, replicas: [[1, 2]] };
const baseline: MetadataSnapshot = { format: 1, at: iso(1), controller: null, brokers: [], topics: [topic] };

/** The changes that count as external after a run stored `change`. */
function externalAfter(change: ClusterChange, found: readonly DetectedMetadataChange[]): readonly string[] {
  const run = { id: 'a', ...truncateHistoryChanges([change]) };
  const lines: readonly HistoryLine[] = [
    { ...run, kind: 'begin', at: iso(49), user: 'operator', machine: 'workstation', command: 'provision', pid: 7 },
    { ...run, kind: 'end', at: iso(51), outcome: 'done', error: null },
  ];
  const runs = runsFromHistoryLines(parseHistory(lines.map(formatHistoryLine).join('\n')), () => false, ms(600));
  return deriveExternalEvents(new Map(), found, runs).flatMap(({ changes }) => changes.map(({ what }) => what));
}

describe('a change is matched with a run', () => {
  const changed = (to: Partial<MetadataSnapshot['topics'][number]>) =>
    diffMetadataSnapshots(baseline, { ...baseline, topics: [{ ...topic, ...to }] });
  const reconfigured = changed({ configured: ms(50), config: { ...topic.config, 'delete.retention.ms': '2' } });
  const moved = changed({ assigned: ms(50), replicas: [[1, 3]] });
  const recreated = changed({ created: ms(50) });
  const reworded = (found: readonly DetectedMetadataChange[]) =>
    found.map((one) => ({ ...one, changes: one.changes.map((change) => ({ ...change, what: 'other words' })) }));

  it.each([
    ['2 partitions', 'moved', moved],
    ['topic orders', 'created', recreated],
    ['topic orders', 'restored', reconfigured],
  ] as const)('by operation, whatever the wording: %s %s', (of, operation, found) => {
    expect(externalAfter({ of, what: 'new words', operation, hosts: [] }, reworded(found))).toEqual([]);
    expect(externalAfter({ of, what: 'new words', hosts: [] }, reworded(found))).toHaveLength(1);
  });

  it.each([
    ['2 partitions', 'moved', 'replicas of 1 partition moved'],
    ['topic orders', 'created', 'deleted and created anew'],
    ['topic orders', 'deleted', 'deleted'],
    ['topic orders', 'restored 5 records from a backup of shop', 'created'],
  ])('by the text that release 0.5.0 stored: %s %s', (of, what, foundText) => {
    const found = [{ at: iso(50), after: null, evidence: '', changes: [{ of: 'topic orders', what: foundText, hosts: [] }] }];
    expect(externalAfter({ of, what, hosts: [] }, found)).toEqual([]);
    expect(externalAfter({ of: 'topic other', what: 'created', hosts: [] }, found)).toHaveLength(1);
  });

  it('on Kafka 4, a topic with another id was created again, unless the earlier snapshot has no ids', () => {
    const untimed = (id?: string): MetadataSnapshot => ({
      ...baseline,
      untimed: true,
      topics: [{ ...topic, ...(id !== undefined && { id }) }],
    });
    expect(diffMetadataSnapshots(untimed('a'), untimed('b'))).toMatchObject([{ changes: [{ operation: 'recreated' }] }]);
    expect([...diffMetadataSnapshots(untimed('a'), untimed('a')), ...diffMetadataSnapshots(untimed(), untimed('b'))]).toEqual([]);
  });

  it('only if it changed the same config, not one with a similar name', () => {
    const change = { of: 'topic orders', what: 'retention.ms', to: '2', hosts: [] };
    expect(externalAfter(change, reconfigured)).toEqual(['delete.retention.ms']);
  });
});
