// Starts an application with two counting queries on an in-memory host. See CheckpointChanges.java and Checkpoint.java.
import { isApplied, translateOffsets, type Install, type Move } from '../../../src/features/applications/model/changes.js';
import { offsetsIn, type SourceOffset } from '../../../src/features/applications/model/queries.js';
import { partitionName } from '../../../src/model/plan/replicas.js';
import {
  directoryAt,
  formatOffsets,
  PLACES,
  progressAt,
  queriesOf,
  queryLocationOf,
  recordAt,
  volumeOf,
  writeRecord,
  type MemoryHost,
} from './memory-host.js';

interface InputRecord {
  readonly offset: number;
  readonly id: string;
}

export interface InputPartition {
  readonly start: number;
  /** The last stable offset. */
  readonly end: number;
  /** The committed ones before `end`, including those that were deleted before `start`. */
  readonly records: readonly InputRecord[];
}

export interface Input {
  readonly topics: readonly { readonly name: string; readonly id: string; readonly partitions: readonly InputPartition[] }[];
  readonly hasGroupOffsets: boolean;
}

export type Hold = 'missing' | 'outdated' | 'other topic' | 'beyond the end';

/** Spark fails at a deleted record until the operator skips it, so that is no silent loss. The state notes the decision. */
export const skippedByOperator = (id: string): string => `skipped:${id}`;

export class ModelLauncher {
  private queryIds = 0;

  /** Commits one batch of each query. @param sizes the offsets that each query reads of each partition; by default, all */
  launch(host: MemoryHost, input: Input, sizes: readonly number[] = []): Hold | null {
    this.applyChanges(host);
    host.hasReport = true;
    const hold = holdOf(host, input);
    if (hold !== null) return hold;
    host.stamp = 'current';
    for (const [i, place] of PLACES.entries()) {
      if (recordAt(host)[`query.${place}:id`] === undefined) this.assignId(host, place, input.topics);
      commitBatch(host, queryLocationOf(host, place), input, sizes[i] ?? Infinity);
    }
    return null;
  }

  private applyChanges(host: MemoryHost): void {
    for (const change of host.changes) {
      if (isApplied(change.id, recordAt(host))) continue;
      if (change.kind === 'install') this.install(host, change);
      else if (!this.move(host, change)) continue;
      const record = recordAt(host);
      writeRecord(host, { ...record, changes: `${record['changes'] ?? ''},${change.id}` });
    }
    host.changes = [];
  }

  private install(host: MemoryHost, { from, queries }: Install): void {
    writeRecord(host, recordAt(host, from));
    for (const [place, source] of Object.entries(queries)) {
      volumeOf(host, host.location).set(queryLocationOf(host, place), new Map(directoryAt(host, source)));
      this.assignId(host, place, []);
    }
    for (const location of host.disk.keys()) if (location.startsWith('/incoming/')) host.disk.delete(location);
    host.stamp = 'current';
  }

  private move(host: MemoryHost, { topic, fromTopicId, toTopicId, partitions, place: only, unlessAfter }: Move): boolean {
    if (unlessAfter !== undefined && recordAt(host)['changes']?.includes(`,${unlessAfter}`) === true) return false;
    let hasMoved = false;
    for (const {
      place,
      location,
      batchId,
      topicIds,
      positions: [position = {}],
    } of queriesOf(host)) {
      const offsets = translateOffsets(position[topic] ?? {}, partitions);
      if (topicIds[topic] !== fromTopicId || (only ?? place) !== place || offsets === null) continue;
      directoryAt(host, location).set(`offsets/${batchId}`, formatOffsets({ ...position, [topic]: offsets }));
      this.assignId(host, place, [{ name: topic, id: toTopicId }]);
      hasMoved = true;
    }
    return hasMoved;
  }

  private assignId(host: MemoryHost, place: string, topics: readonly { readonly name: string; readonly id: string }[]): void {
    const id = `query${(this.queryIds += 1)}`;
    directoryAt(host, queryLocationOf(host, place)).set('metadata', id);
    const topicIds = Object.fromEntries(topics.map((topic) => [`query.${place}:topic.${topic.name}`, topic.id]));
    writeRecord(host, { ...recordAt(host), ...topicIds, [`query.${place}:id`]: id });
  }
}

function holdOf(host: MemoryHost, { topics, hasGroupOffsets }: Input): Hold | null {
  const queries = queriesOf(host);
  if (queries.length === 0) return hasGroupOffsets || host.stamp !== null ? 'missing' : null;
  if (host.stamp === 'failover' || host.stamp === 'requested') return 'outdated';
  if (queries.some(({ topicIds }) => topics.some(({ name, id }) => topicIds[name] !== id))) return 'other topic';
  const endOf = ({ topic, partition }: SourceOffset): number => topics.find(({ name }) => name === topic)?.partitions[partition]?.end ?? -1;
  return queries.some(({ positions }) => offsetsIn(positions).some((one) => one.offset > endOf(one))) ? 'beyond the end' : null;
}

function commitBatch(host: MemoryHost, location: string, { topics }: Input, size: number): void {
  const { batchId, positions } = progressAt(host, location);
  const position: Record<string, Record<string, number>> = {};
  const counted: string[] = [];
  for (const { name, partitions } of topics)
    for (const [partition, { start, end, records }] of partitions.entries()) {
      const from = positions[0]?.[name]?.[partition] ?? (batchId < 0 ? start : 0);
      const to = Math.min(end, Math.max(from, start) + size);
      for (const { offset, id } of records) if (from <= offset && offset < to) counted.push(offset < start ? skippedByOperator(id) : id);
      (position[name] ??= {})[partition] = to;
    }
  directoryAt(host, location)
    .set(`offsets/${batchId + 1}`, formatOffsets(position))
    .set(`state/0/0/${batchId + 2}.delta`, counted.join(' '));
}

/** What the launcher commits for the application's consumer group: the position of the slowest query. */
export function groupOffsetsOf(host: MemoryHost): readonly SourceOffset[] {
  const offsets = offsetsIn(queriesOf(host).flatMap(({ positions }) => positions)).toSorted((a, b) => b.offset - a.offset);
  return [...new Map(offsets.map((one) => [partitionName(one), one])).values()];
}
