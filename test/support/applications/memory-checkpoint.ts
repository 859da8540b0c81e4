// The flows' access to an in-memory host, in place of src/features/applications/flows/checkpoints.ts.
import { text } from 'node:stream/consumers';
import { isApplied, LAST_OFFSET, type Move, type OffsetRun } from '../../../src/features/applications/model/changes.js';
import type { ApplicationCheckpoint, CheckpointSite, StoredCheckpoint } from '../../../src/features/applications/model/checkpoint.js';
import { copyDirOf, isOnDisk } from '../../../src/features/applications/model/places.js';
import type { StoredQuery } from '../../../src/features/applications/model/queries.js';
import type { FileToSave } from '../../../src/features/backup/model/checkpoints.js';
import { APPLICATION, directoryAt, progressAt, queriesOf, recordAt, writeRecord, type MemoryHost } from './memory-host.js';

export type Mistranslation = (run: OffsetRun) => OffsetRun;

/** Faults that a model must notice. */
export const MISTRANSLATIONS: Readonly<Record<string, Mistranslation>> = {
  'not translated': () => [0, LAST_OFFSET, 0, LAST_OFFSET],
  'one too low': ([first, last, target, records]) => [first, last, Math.max(0, target - 1), records],
  'one too high': ([first, last, target, records]) => [first, last, target + 1, records],
};

export interface HostConnection {
  /** Carries one request to the host, and may fail before or after it. */
  readonly send: <T>(effect: () => T) => Promise<T>;
  /** Called with the path and version of each file whose content leaves the host. */
  readonly onDownload: (file: string) => void;
  readonly mistranslate: Mistranslation | undefined;
}

function read(host: MemoryHost): StoredCheckpoint {
  const { location, stamp, changes, hasReport } = host;
  const install = changes.find((change) => change.kind === 'install') ?? null;
  const record = install !== null || isOnDisk(location) || hasReport ? recordAt(host, install?.from) : {};
  return {
    location: install?.from ?? location,
    record,
    queries: queriesOf(host, record, install?.queries),
    moves: changes.filter((change) => change.kind === 'move').filter(({ id }) => install !== null || !isApplied(id, record)),
    install,
    lost: [],
    hasRun: stamp !== null,
    isOutdated: install === null && (stamp === null ? isOnDisk(location) : stamp !== 'current'),
    isOfEarlierLauncher: false,
  };
}

const copyFrom =
  (host: MemoryHost, { send, onDownload }: HostConnection): CheckpointSite['copy'] =>
  ({ location, record, moves, queries }, isKnown) => {
    const copied: StoredQuery[] = [];
    async function* download({ path, version }: Omit<FileToSave, 'content'>, content: string): AsyncGenerator<Buffer> {
      onDownload(`${path} ${version}`);
      yield await send(() => Buffer.from(content));
    }
    async function* files(): AsyncGenerator<FileToSave> {
      for (const query of queries) {
        const [progress, listed] = isOnDisk(query.location)
          ? await send(() => [progressAt(host, query.location), [...directoryAt(host, query.location)]] as const)
          : [query, []];
        for (const [name, content] of listed) {
          const file = { path: `${copyDirOf(query.place)}/${name}`, size: content.length, version: progress.id };
          yield { ...file, content: isKnown(file) ? null : download(file, content) };
        }
        copied.push({ ...query, ...progress });
      }
    }
    return { files: files(), description: () => ({ location, record, moves, queries: copied }) };
  };

const stageOn =
  (host: MemoryHost, { send }: HostConnection): CheckpointSite['stage'] =>
  async ({ record, queries, moves }, files) => {
    const location = `/incoming/${queries.map(({ id, batchId }) => `${id}-${batchId}`).join('-')}`;
    if (await send(() => directoryAt(host, location).size === 0)) {
      for await (const { path, content } of files()) {
        const [dir = '', ...name] = path.split('/');
        directoryAt(host, `${location}/${dir}`).set(name.join('/'), await text(content));
      }
      await send(() => writeRecord(host, record, location));
    }
    const staged = (query: StoredQuery): StoredQuery =>
      isOnDisk(query.location) ? { ...query, ...progressAt(host, `${location}/${copyDirOf(query.place)}`) } : query;
    return { location, record, moves, queries: queries.map(staged) };
  };

export function memoryCheckpointOf(host: MemoryHost, connection: HostConnection): ApplicationCheckpoint {
  const { send, mistranslate = (run) => run } = connection;
  const received = (move: Move): Move => ({
    ...move,
    partitions: Object.fromEntries(Object.entries(move.partitions).map(([partition, runs]) => [partition, runs.map(mistranslate)])),
  });
  const site: CheckpointSite = {
    host: 'n1',
    location: host.location,
    isShared: false,
    locationOf: (place) => place,
    activityAt: () => Promise.resolve(null),
    chosen: () => send(() => ({ start: '', at: 0 })),
    read: () => send(() => read(host)),
    copy: copyFrom(host, connection),
    stage: stageOn(host, connection),
    request: (_clusterId, changes) =>
      send(() => {
        host.stamp ??= changes.some(({ kind }) => kind === 'install') ? 'requested' : 'current';
        host.changes = changes.map((change) => (change.kind === 'move' ? received(change) : change));
      }),
  };
  const markOutdated = (): void => {
    if (host.stamp === null) return;
    host.stamp = 'failover';
    host.changes = [];
  };
  return {
    name: APPLICATION,
    id: APPLICATION,
    mayHaveQueries: true,
    program: null,
    isCache: false,
    isWorking: false,
    isScheduled: false,
    isHostReachable: true,
    current: site,
    next: site,
    markOutdated: () => send(markOutdated).then(() => true),
    // The other hosts record it, so it needs no connection to this one.
    countFailover: () => Promise.resolve().then(markOutdated),
  };
}
