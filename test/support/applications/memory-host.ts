// What an application has on one host and on S3, in memory. The state of a query is the ids of the records that it has counted.
import { z } from 'zod';
import type { CheckpointChange } from '../../../src/features/applications/model/changes.js';
import { isOnDisk } from '../../../src/features/applications/model/places.js';
import {
  parseOffsetsFile,
  recordedQueriesOf,
  type CheckpointRecord,
  type Position,
  type QueryProgress,
  type StoredQuery,
} from '../../../src/features/applications/model/queries.js';

export const APPLICATION = 'totals';
export const PLACES = ['/fast/', '/slow/'] as const;

type Directory = Map<string, string>;
/** By location. */
export type Volume = Map<string, Directory>;

export interface MemoryHost {
  /** FAMS_OPS_CHECKPOINT. */
  readonly location: string;
  readonly disk: Volume;
  readonly bucket: Volume;
  /** `requested` and `failover` refuse the checkpoint that is there. */
  stamp: 'current' | 'requested' | 'failover' | null;
  changes: readonly CheckpointChange[];
  hasReport: boolean;
}

export const emptyHost = (location: string, bucket: Volume = new Map()): MemoryHost => ({
  location,
  disk: new Map(),
  bucket,
  stamp: null,
  changes: [],
  hasReport: false,
});

export const checkpointLocationOf = (cluster: string, isOnS3: boolean): string =>
  `${isOnS3 ? 's3a://bucket' : ''}/${cluster}/${APPLICATION}`;

export const queryLocationOf = ({ location }: MemoryHost, place: string): string => location + place.slice(0, -1);

export const volumeOf = ({ disk, bucket }: MemoryHost, location: string): Volume => (isOnDisk(location) ? disk : bucket);

export function directoryAt(host: MemoryHost, location: string): Directory {
  const directory = volumeOf(host, location).get(location) ?? new Map<string, string>();
  volumeOf(host, location).set(location, directory);
  return directory;
}

const recordSchema = z.record(z.string(), z.string());

export const recordAt = (host: MemoryHost, location = host.location): CheckpointRecord =>
  recordSchema.parse(JSON.parse(directoryAt(host, location).get('record') ?? '{}'));

export function writeRecord(host: MemoryHost, record: CheckpointRecord, location = host.location): void {
  directoryAt(host, location).set('record', JSON.stringify(record));
}

export const formatOffsets = (position: Position): string => `v1\n{}\n${JSON.stringify(position)}`;

export function progressAt(host: MemoryHost, location: string): QueryProgress {
  const files = directoryAt(host, location);
  const batchId = [...files.keys()].filter((path) => path.startsWith('offsets/')).length - 1;
  const positions = parseOffsetsFile(files.get(`offsets/${batchId}`) ?? '') ?? [];
  return { location, id: files.get('metadata') ?? '', batchId, isStateful: true, positions, planned: [] };
}

export const queriesOf = (
  host: MemoryHost,
  record = recordAt(host),
  locations: Readonly<Record<string, string>> = {},
): readonly StoredQuery[] =>
  recordedQueriesOf(record).map((query) => ({
    ...query,
    ...progressAt(host, locations[query.place] ?? queryLocationOf(host, query.place)),
  }));

export const stateOf = (host: MemoryHost, place: string): readonly string[] =>
  [...directoryAt(host, queryLocationOf(host, place))].flatMap(([path, ids]) =>
    path.startsWith('state/') && ids !== '' ? ids.split(' ') : [],
  );
