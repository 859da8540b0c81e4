// The structured queries of an application, from the record in its checkpoint and from Spark's files. See QueryRecords.java.
import { z } from 'zod';
import { tryParseJson } from '../../../util/json.js';

export const RECORD_FILE = 'fams-ops.properties';

/** The next offsets of one Kafka source, by topic and partition. */
const positionSchema = z.record(z.string().regex(/^[\w.-]+$/), z.record(z.string().regex(/^\d{1,9}$/), z.int()));

const progressSchema = z.object({
  location: z.string(),
  /** Empty if there is no checkpoint. */
  id: z.string(),
  /** The last committed batch; -1 for none. */
  batchId: z.int(),
  isStateful: z.boolean(),
  positions: z.array(positionSchema).readonly(),
  /** Where the uncommitted batch ends; empty if there is none. */
  planned: z.array(positionSchema).readonly(),
});

const recordedSchema = z.object({
  place: z.string(),
  id: z.string(),
  name: z.string(),
  /** 0.9.0 recorded no sink. */
  sink: z.enum(['kafka', 'files', 'delta', 'iceberg', 'foreach', 'other']).catch('other'),
  /** The directory of a file sink. */
  output: z.string().nullable(),
  /** Whether all its Kafka sources are known to have isolation.level=read_committed. */
  readsCommitted: z.boolean(),
  topicIds: z.record(z.string(), z.string()),
});

export const storedQuerySchema = recordedSchema.extend(progressSchema.shape);

export type Position = Readonly<z.output<typeof positionSchema>>;
export type QueryProgress = Readonly<z.output<typeof progressSchema>>;
export type RecordedQuery = Readonly<z.output<typeof recordedSchema>> & { readonly isNew: boolean; readonly isUnused: boolean };
export type StoredQuery = Readonly<z.output<typeof storedQuerySchema>>;
export type CheckpointRecord = Readonly<Record<string, string>>;

/** A query without a name of its own goes by its directory. */
const nameOf = (place: string, recorded = 'query'): string =>
  recorded === 'query' ? (/\/([^/]+)\/$/.exec(place)?.[1] ?? recorded) : recorded;

export function recordedQueriesOf(record: CheckpointRecord): readonly RecordedQuery[] {
  const places = Object.keys(record).flatMap((key) => /^query\.(.*\/):id$/s.exec(key)?.[1] ?? []);
  return places.toSorted().map((place) => {
    const valueOf = (key: string): string | undefined => record[`query.${place}:${key}`];
    const prefix = `query.${place}:topic.`;
    const topics = Object.entries(record).flatMap(([key, id]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), id] as const] : []));
    return {
      place,
      id: valueOf('id') ?? '',
      name: nameOf(place, valueOf('name')),
      sink: recordedSchema.shape.sink.parse(valueOf('sink')),
      output: valueOf('output') ?? null,
      topicIds: Object.fromEntries(topics.toSorted(([a], [b]) => a.localeCompare(b, 'en'))),
      readsCommitted: valueOf('readsCommitted') === 'true',
      isUnused: valueOf('isUnused') !== undefined,
      isNew: valueOf('isNew') !== undefined,
    };
  });
}

/** The Kafka sources in a file of the offset log, or of starting offsets; null for an unknown format. See OffsetsFile.java. */
export function parseOffsetsFile(text: string): readonly Position[] | null {
  const [version = '', ...lines] = text.split('\n');
  if (!['v1', 'v2', '\0v1'].includes(version)) return null;
  return lines
    .slice(version === '\0v1' ? 0 : 1)
    .map((line) => positionSchema.safeParse(tryParseJson(version === 'v2' ? line.slice(line.indexOf(':') + 1) : line)).data)
    .filter((position) => position !== undefined);
}

export interface SourceOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

export const offsetsIn = (positions: readonly Position[]): readonly SourceOffset[] =>
  positions
    .flatMap((position) => Object.entries(position))
    .flatMap(([topic, partitions]) =>
      Object.entries(partitions).map(([partition, offset]) => ({ topic, partition: Number(partition), offset })),
    );

/** The file run/app-NAME.queries; see QueryReport.java. */
const reportSchema = z.object({
  format: z.literal(1),
  record: z.record(z.string(), z.string()),
  /** By place. */
  queries: z.record(z.string(), progressSchema).default({}),
});

export type QueryReport = Readonly<z.output<typeof reportSchema>>;

export const parseQueryReport = (text: string | null): QueryReport | null => reportSchema.safeParse(tryParseJson(text ?? '')).data ?? null;

export type ReportedQuery = StoredQuery & { readonly isUnused: boolean };

export const reportedQueriesOf = (report: QueryReport | null): readonly ReportedQuery[] =>
  recordedQueriesOf(report?.record ?? {}).flatMap((recorded) => {
    const progress = report?.queries[recorded.place];
    return progress === undefined ? [] : [{ ...recorded, ...progress }];
  });
