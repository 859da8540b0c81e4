// Uploads a copy of a checkpoint to the host, from where the launcher installs it.
import type { StreamedFile } from '../../../backup/model/checkpoints.js';
import { formatPropertyLines } from '../../../../service-files/formats/properties.js';
import { sha256 } from '../../../../util/sha256.js';
import type { CheckpointDescription } from '../../model/checkpoint.js';
import { copyDirOf, isOnDisk } from '../../model/places.js';
import { RECORD_FILE, type StoredQuery } from '../../model/queries.js';
import { TAR_BLOCK, tarPaddingOf } from './download.js';
import { checkpointError, readProgress, readTexts, REPORT_FILE, type HostAccess } from './read.js';
import { ScriptStream } from './script-stream.js';

/** The launcher deletes it once it has installed a copy. */
const INCOMING = '.fams-ops-incoming';

export interface StagingArea {
  /** A directory of the application, if possible on the file system of its checkpoint. */
  readonly dir: string;
  /** A directory that must exist. */
  readonly mount: string;
}

export async function stageCheckpoint(
  access: HostAccess,
  { dir, mount }: StagingArea,
  { record, queries, moves }: CheckpointDescription,
  files: () => AsyncIterable<StreamedFile>,
): Promise<CheckpointDescription> {
  const location = `${dir}/${INCOMING}/${sha256(JSON.stringify(queries.map(({ id, batchId }) => [id, batchId]))).slice(0, 16)}`;
  const [existing] = await readTexts(access, [`${location}/${RECORD_FILE}`]);
  if (existing === null) {
    const texts = {
      [REPORT_FILE]: JSON.stringify({ format: 1, record, queries: Object.fromEntries(queries.map((query) => [query.place, query])) }),
      [RECORD_FILE]: `${formatPropertyLines(Object.entries(record))}\n`,
    };
    const input = archiveOf(access, files(), texts);
    const stream = new ScriptStream(access, { script: 'checkpoint-stage', args: [location, mount], input, step: `write ${location}` });
    await stream.finish().finally(() => stream.close());
  }
  const staged: StoredQuery[] = [];
  for (const query of queries) {
    const [progress = query] = isOnDisk(query.location) ? await readProgress(access, [`${location}/${copyDirOf(query.place)}`]) : [];
    if (progress.id !== query.id) throw checkpointError(access, `${location} is incomplete`, 'Delete it, then run the same command again.');
    staged.push({ ...query, ...progress });
  }
  return { location, record, moves, queries: staged };
}

async function* archiveOf(
  access: HostAccess,
  files: AsyncIterable<StreamedFile>,
  texts: Readonly<Record<string, string>>,
): AsyncGenerator<Buffer> {
  const { Header } = await import('tar');
  async function* entry(path: string, size: number, content: AsyncIterable<Buffer> | readonly Buffer[]): AsyncGenerator<Buffer> {
    const block = Buffer.alloc(TAR_BLOCK);
    const needsPax = new Header({ path, size, type: 'File', mode: 0o640, uid: 0, gid: 0, mtime: new Date(0) }).encode(block);
    if (needsPax)
      throw checkpointError(access, `The file ${path} of the checkpoint has over 8 GB or too long a name`, 'Copy the checkpoint by hand.');
    yield block;
    yield* content;
    yield Buffer.alloc(tarPaddingOf(size));
  }
  for await (const { path, size, content } of files) yield* entry(path, size, content);
  for (const [path, text] of Object.entries(texts)) yield* entry(path, Buffer.byteLength(text), [Buffer.from(text)]);
  yield Buffer.alloc(2 * TAR_BLOCK);
}
