// The state of a plain program: its files in FAMS_OPS_CHECKPOINT and in its working directory, and the offsets that belong with them.
import { posix } from 'node:path';
import { z } from 'zod';
import type { FileToSave, StreamedFile } from '../../backup/model/checkpoints.js';
import { sumOf } from '../../../util/collections.js';
import { savedProgramGroupSchema, type GroupAccess } from './program-groups.js';
import { RECORD_FILE } from './queries.js';

/** A backup stores it beside the parts of the archive. */
export const programDescriptionSchema = z.object({
  kind: z.literal('program'),
  host: z.string().optional(),
  /** A file of the program that the archive lacks. */
  elsewhere: z.string().optional(),
  /** Other parts of its state that the archive lacks, in words. */
  unsaved: z.array(z.string()).readonly().optional(),
  groups: z.array(savedProgramGroupSchema).readonly(),
});

export type ProgramDescription = Readonly<z.output<typeof programDescriptionSchema>>;

export interface FileListing {
  /** Each path starts with `checkpoint/./` or `work/./`, as in the archive. */
  readonly files: readonly { readonly path: string; readonly size: number }[];
  /** The symbolic links that lead out of FAMS_OPS_CHECKPOINT. */
  readonly links: readonly string[];
}

export interface ProgramFiles {
  /** Whether there is a file outside the caches. */
  readonly hasState: boolean;
  readonly bytes: number;
  /** The directories that the program rebuilds from changelog topics. Each is named after its consumer group. */
  readonly caches: readonly string[];
  /** The RocksDB stores of Kafka Streams in those directories, each with the topic from which it would be rebuilt. */
  readonly stores: readonly { readonly name: string; readonly changelog: string }[];
  readonly links: readonly string[];
}

/** The files of a plain program on one host. All methods throw AppError. */
export interface ProgramSite {
  list(): Promise<FileListing>;
  /**
   * The parts of an archive of the files as a crash would leave them. Consume each before the next.
   * @param whilePaused runs while the program can neither write nor commit
   */
  copy(
    files: ProgramFiles,
    whilePaused: () => Promise<void>,
    isKnown: (file: Omit<FileToSave, 'content'>) => boolean,
  ): AsyncIterable<FileToSave>;
  /** Unpacks an archive beside the state. @param parts null stages an empty FAMS_OPS_CHECKPOINT, and no working directory */
  stage(parts: AsyncIterable<StreamedFile> | null): Promise<void>;
  /** Replaces the state with the staged one, and takes it from all other hosts. The program must not be working, and then waits for `elsewhere`. */
  install(options: { readonly hasState: boolean; readonly elsewhere?: string | undefined }): Promise<void>;
  /** Keeps the program from starting until an install or a reset. @param start for the stamp */
  hold(start: string): Promise<void>;
}

export interface PlainProgram {
  /** As far as the launcher has reported. */
  readonly hasWritten: boolean;
  /** Names of files that it has written beside its code, where they are not copied. */
  readonly besideCode?: string | undefined;
  /** The path of one outside its directories. */
  readonly elsewhere?: string | undefined;
  readonly access: GroupAccess;
  /** On the hosts of the checkpoint's sites. */
  readonly current: ProgramSite;
  readonly next: ProgramSite;
}

/** Kafka Streams writes it to STATE_DIR/APPLICATION_ID. */
const STREAMS_FILE = 'kafka-streams-process-metadata';

/** A cache has the offsets of its changelog, which a restore and a failover change, so a copy of it would be wrong. */
export function classifyFiles({ files, links }: FileListing, topics: Iterable<string>): ProgramFiles {
  const quixGroups = new Set([...topics].flatMap((topic) => /^changelog__(.+?)--/.exec(topic)?.[1] ?? []));
  const cacheOf = (path: string): readonly string[] => {
    const names = path.split('/');
    const last = names.at(-1) === STREAMS_FILE ? names.length - 2 : names.findIndex((name, i) => i > 1 && quixGroups.has(name));
    return last > 1 && last < names.length - 1 ? [names.slice(0, last + 1).join('/')] : [];
  };
  const caches = [...new Set(files.flatMap(({ path }) => cacheOf(path)))].toSorted();
  const own = files.filter(({ path }) => !isOfLauncher(path) && !caches.some((dir) => path.startsWith(`${dir}/`)));
  return { hasState: own.length > 0, bytes: sumOf(own, ({ size }) => size), caches, stores: storesIn(files, caches), links };
}

/** Below the directory of its task, a key-value store is in rocksdb/NAME, and a segment of a window store in NAME/NAME.NUMBER. */
const STORE_FILE = /^\d+_\d+\/(?:rocksdb\/([^/]+)|([^/]+)\/\2[.:]\d+)\/CURRENT$/;

const storesIn = (files: FileListing['files'], caches: readonly string[]): ProgramFiles['stores'] =>
  caches.flatMap((dir) => {
    const matches = files.map(({ path }) => (path.startsWith(`${dir}/`) ? STORE_FILE.exec(path.slice(dir.length + 1)) : null));
    const names = new Set(matches.flatMap((match) => match?.[1] ?? match?.[2] ?? []));
    return [...names].map((name) => ({ name, changelog: `${posix.basename(dir)}-${name}-changelog` }));
  });

/** No copy of their files is made, and nothing else can bring them back. */
export const storesWithoutChangelog = ({ stores }: ProgramFiles, hasTopic: (name: string) => boolean): readonly string[] =>
  stores.filter(({ changelog }) => !hasTopic(changelog)).map(({ name }) => name);

/** The parts of its state that no copy has, apart from a file elsewhere. */
export const unsavedStateOf = (
  { besideCode }: PlainProgram,
  files: ProgramFiles,
  hasTopic: (name: string) => boolean,
): readonly string[] => [
  ...storesWithoutChangelog(files, hasTopic).map((store) => `its store ${store}`),
  ...files.links.map((link) => `the files behind its link ${link}`),
  ...(besideCode === undefined ? [] : [`${besideCode} from beside its code`]),
];

const isOfLauncher = (path: string): boolean => path === `checkpoint/./${RECORD_FILE}` || path.startsWith('checkpoint/./.fams-ops-');

export const cachedGroupsOf = ({ caches }: ProgramFiles): readonly string[] => caches.map((dir) => posix.basename(dir));
