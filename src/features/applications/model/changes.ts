// The file run/app-NAME.changes: what the launcher does to the checkpoint at its next start, in order. See CheckpointChanges.java.
// Only the launcher changes a checkpoint, because only it reaches S3 and knows that no query is running.
import { z } from 'zod';
import { tryParseJson } from '../../../util/json.js';
import type { CheckpointRecord, Position, StoredQuery } from './queries.js';

/** Maps each offset from `first` to `last` to `target + min(offset - first, records)`. */
const runSchema = z.tuple([z.int(), z.int(), z.int(), z.int()]).readonly();

/** The operator has chosen the checkpoint as it was after this start. The change is void after a later one. */
const chosenSchema = z.object({ start: z.string(), at: z.int() });

/** Replaces the checkpoint with a copy. */
const installSchema = z.object({
  kind: z.literal('install'),
  id: z.string(),
  chosen: chosenSchema,
  /** Completes `the checkpoint ...`. */
  origin: z.string(),
  /** The directory with the copy's record. */
  from: z.string(),
  /** The directory of each query's copy, by place. */
  queries: z.record(z.string(), z.string()),
  /** Whether a query that the copy lacks keeps its checkpoint. */
  keepsOthers: z.boolean().optional(),
});

/** Sets the position in one topic, for the queries that have the offsets of `fromTopicId`. */
export const moveSchema = z.object({
  kind: z.literal('move'),
  id: z.string(),
  chosen: chosenSchema.optional(),
  /** Absent for all queries. */
  place: z.string().optional(),
  /** The last batch of the checkpoint for which the position was chosen. */
  batchId: z.int().optional(),
  /** The move does not apply after a change whose id starts with this. */
  unlessAfter: z.string().optional(),
  topic: z.string(),
  fromTopicId: z.string(),
  toTopicId: z.string(),
  partitions: z.record(z.string(), z.array(runSchema).readonly()),
});

const requestSchema = z.object({
  format: z.literal(1),
  clusterId: z.string(),
  /** The request is void once the cluster has a higher count; see failovers.ts. */
  failovers: z.int().default(0),
  changes: z.array(z.discriminatedUnion('kind', [installSchema, moveSchema])),
});

export type OffsetRun = readonly [first: number, last: number, target: number, records: number];
export type Install = Readonly<z.output<typeof installSchema>>;
export type Move = Readonly<z.output<typeof moveSchema>>;
export type CheckpointChange = Install | Move;

export const LAST_OFFSET = Number.MAX_SAFE_INTEGER;

export const formatChanges = (clusterId: string, changes: readonly CheckpointChange[], failovers = 0): string =>
  `${JSON.stringify({ format: 1, clusterId, ...(failovers > 0 && { failovers }), changes })}\n`;

/** Null for an unknown format. */
export function parseChanges(text: string | null, failovers = 0): readonly CheckpointChange[] | null {
  if (text === null) return [];
  const request = requestSchema.safeParse(tryParseJson(text)).data;
  return request === undefined ? null : request.failovers < failovers ? [] : request.changes;
}

export const isApplied = (id: string, record: CheckpointRecord): boolean => (record['changes'] ?? '').split(',').includes(id);

/** See `hasStartedSince` in Checkpoint.java. */
export function isPending({ id, chosen }: CheckpointChange, record: CheckpointRecord): boolean {
  const { start = chosen?.start, startedAt } = record;
  const isVoid =
    chosen !== undefined && chosen.start !== start && (startedAt === undefined ? chosen.start !== '' : Number(startedAt) > chosen.at);
  return !isVoid && !isApplied(id, record);
}

/** Null if an offset is in no run. A partition without runs does not exist in the new topic. */
export function translateOffsets(offsets: Position[string], partitions: Move['partitions']): Position[string] | null {
  const translated: Record<string, number> = {};
  for (const [partition, runs] of Object.entries(partitions)) {
    const offset = offsets[partition] ?? 0;
    const run = runs.findLast(([first, last]) => first <= offset && offset <= last);
    if (run !== undefined) translated[partition] = run[2] + Math.min(offset - run[0], run[3]);
    else if (partition in offsets) return null;
  }
  return translated;
}

function moved(
  query: StoredQuery,
  { place = query.place, batchId = query.batchId, topic, fromTopicId, toTopicId, partitions }: Move,
): StoredQuery {
  if (place !== query.place || batchId !== query.batchId || query.topicIds[topic] !== fromTopicId) return query;
  const positions: Position[] = [];
  for (const position of query.positions) {
    const offsets = position[topic] && translateOffsets(position[topic], partitions);
    if (offsets === null) return query;
    positions.push({ ...position, ...(offsets && { [topic]: offsets }) });
  }
  return { ...query, positions, planned: [], topicIds: { ...query.topicIds, [topic]: toTopicId } };
}

/** The queries as they will be at the next start. */
export const afterMoves = ({
  queries,
  moves,
}: {
  readonly queries: readonly StoredQuery[];
  readonly moves: readonly Move[];
}): readonly StoredQuery[] => queries.map((query) => moves.reduce(moved, query));

/** The runs that translate exactly these offsets. */
export const pointRuns = (targets: Iterable<readonly [offset: number, target: number]>): readonly OffsetRun[] =>
  [...targets].map(([offset, target]) => [offset, offset, target, 0]);

/** The file run/app-NAME.reset. */
export const formatResetRequest = (location: string, { start, at }: Install['chosen']): string => `${location}\n${start}\n${at}\n`;
