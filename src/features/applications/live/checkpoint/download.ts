// Streams the files of a checkpoint from its host, as they were after one committed batch of each query.
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { FileToSave } from '../../../backup/model/checkpoints.js';
import type { CheckpointCopy, CheckpointDescription, CheckpointSite } from '../../model/checkpoint.js';
import { copyDirOf, isOnDisk } from '../../model/places.js';
import type { StoredQuery } from '../../model/queries.js';
import { isPartOfBatch, missingFileOf } from '../../model/query-files.js';
import { checkpointError, contentsOf, parseProgress, type HostAccess } from './read.js';
import { ScriptStream } from './script-stream.js';

export const TAR_BLOCK = 512;
const MAX_ATTEMPTS = 3;
const MAX_FILES = 500_000;

export const tarPaddingOf = (size: number): number => (TAR_BLOCK - (size % TAR_BLOCK)) % TAR_BLOCK;

type IsKnown = Parameters<CheckpointSite['copy']>[1];

export function copyCheckpoint(
  access: HostAccess,
  { location, record, moves, queries }: CheckpointDescription,
  isKnown: IsKnown,
): CheckpointCopy {
  const copied: StoredQuery[] = [];
  async function* files(): AsyncGenerator<FileToSave> {
    for (const query of queries) {
      let result = isOnDisk(query.location) ? '' : query;
      for (let attempt = 0; typeof result === 'string' && attempt < MAX_ATTEMPTS; attempt += 1)
        result = yield* copyQuery(access, query, isKnown);
      if (typeof result === 'string') throw checkpointError(access, `${query.location} ${result}`);
      copied.push(result);
    }
  }
  return { files: files(), description: () => ({ location, record, moves, queries: copied }) };
}

/** @returns the query at the copied batch, or why it has yielded nothing */
async function* copyQuery(access: HostAccess, query: StoredQuery, isKnown: IsKnown): AsyncGenerator<FileToSave, StoredQuery | string> {
  const { location, place, id } = query;
  const input = new PassThrough();
  const stream = new ScriptStream(access, { script: 'checkpoint-copy', args: [location], input, step: `copy ${location}` });
  try {
    const lines: string[] = [];
    for (let line = await stream.line(); line !== 'end'; line = await stream.line())
      if (lines.push(line) > MAX_FILES)
        throw checkpointError(access, `${location} has more than ${MAX_FILES} files`, 'Lower spark.sql.streaming.minBatchesToRetain.');
    const progress = parseProgress(access, location, lines);
    if (progress.id !== id) return 'was changed during the copy';
    if (lines.includes('expired')) return 'drops its batches faster than they can be copied; raise spark.sql.streaming.minBatchesToRetain';
    const dir = copyDirOf(place);
    const listed = lines.flatMap((line) => {
      const [, size, time = '', name] = /^file (\d+) (-?\d+) \.\/(.+)$/.exec(line) ?? [];
      return name === undefined ? [] : [{ name, path: `${dir}/${name}`, size: Number(size), version: `${id} ${time}` }];
    });
    const missing = missingFileOf(
      listed.map(({ name }) => name),
      progress.batchId,
      contentsOf('offsets', lines)[0] ?? '',
    );
    if (missing !== null) return `lacks ${missing}`;
    const files = listed.filter(({ name }) => isPartOfBatch(name, progress.batchId)).toSorted((a, b) => (a.name < b.name ? -1 : 1));
    const wanted = new Set(files.filter((file) => !isKnown(file)));
    input.end([...wanted].map(({ name }) => `${name}\n`).join(''));
    for (const file of files) {
      // An SST file of the next batch may have grown since it was listed.
      const size = wanted.has(file) ? await readHeader(access, stream, file.name) : file.size;
      yield { ...file, size, content: wanted.has(file) ? stream.bytes(size) : null };
      if (wanted.has(file)) await buffer(stream.bytes(tarPaddingOf(size)));
    }
    await stream.finish();
    return { ...query, ...progress, planned: [] };
  } finally {
    input.end();
    await stream.close();
  }
}

/** Skips the end of an archive, and the entries with long names, because the files come in the requested order. @returns the file's size */
async function readHeader(access: HostAccess, stream: ScriptStream, name: string): Promise<number> {
  const { Header } = await import('tar');
  for (;;) {
    const { type, path = '', size = 0, cksumValid, nullBlock } = new Header(await buffer(stream.bytes(TAR_BLOCK)));
    if (nullBlock) continue;
    if (cksumValid && type === 'File' && name.startsWith(path)) return size;
    if (!cksumValid || !['NextFileHasLongPath', 'ExtendedHeader'].includes(type))
      throw checkpointError(access, `${access.session.host} could not read the file ${name} of a checkpoint`);
    await buffer(stream.bytes(size + tarPaddingOf(size)));
  }
}
