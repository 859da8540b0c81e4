// The state that the launcher reports once a second; see jobs/common/src/main/java/fams/application/Status.java.
import { z } from 'zod';
import type { HostFacts } from '../../../model/facts.js';
import { tryParseJson } from '../../../util/json.js';

const querySchema = z.object({
  name: z.string(),
  /** The last committed batch; -1 for none. */
  batchId: z.number(),
  /** The trigger interval; 0 without one. */
  intervalMs: z.number(),
  /** How long its source may wait for minOffsetsPerTrigger. */
  maxDelayMs: z.number().exactOptional(),
  /** The directory or URL that the query really uses. */
  checkpoint: z.string().exactOptional(),
  batchMs: z.number().exactOptional(),
  rowsPerSecond: z.number().exactOptional(),
  committedAt: z.string().exactOptional(),
  /** The records in Kafka that no committed batch has covered. */
  lag: z.number().exactOptional(),
  /** Since when the query has had work without committing a batch. */
  waitingSince: z.string().exactOptional(),
  /** The unread records that Kafka had deleted when the query started, if it has gone on without them. */
  skipped: z.number().exactOptional(),
  hasTemporaryCheckpoint: z.boolean().exactOptional(),
});

const scheduleSchema = z.object({
  everyMs: z.number(),
  /** When the next run is due. If a run is overdue, a restart does not change it. */
  nextAt: z.string(),
  /** The start of the current or last run of this version. */
  startedAt: z.string().exactOptional(),
  succeededAt: z.string().exactOptional(),
  /** Why the last run has failed. It stays until one succeeds. */
  failure: z.string().exactOptional(),
  /** The exception with which the output of the last run that exited with 0 has ended. */
  finalException: z.string().exactOptional(),
});

const resourcesSchema = z.object({
  /** In cores. */
  cpu: z.number(),
  memoryBytes: z.number(),
  /** The size of the files that the application has written, excluding its log. */
  diskBytes: z.number().nullable().default(null),
  memoryLimitBytes: z.number().nullable().default(null),
});

const stateSchema = z.object({
  /** `held`: the application must not work, for `cause`. `waiting`: for its next run. */
  state: z.enum(['starting', 'running', 'stopping', 'held', 'waiting']),
  pid: z.number(),
  at: z.string(),
  /** The hash of the secrets file on the host when the process started. */
  secretsSha256: z.string().exactOptional(),
  cause: z.enum(['unavailable', 'unassigned', 'checkpoint', 'disk']).exactOptional(),
  /** What is wrong with the checkpoint; see Hold.java. */
  problem: z.string().exactOptional(),
  topic: z.string().exactOptional(),
  /** Deleting this file accepts a host that has gone back to a snapshot. */
  acceptFile: z.string().exactOptional(),
  reason: z.string().exactOptional(),
  /** For how long the probe of `ready` has been failing, for `reason`. */
  unreadyMs: z.number().exactOptional(),
  /** Whether the program has exited with 0 while others of its processes were running, which were then stopped. */
  hasLeftProcesses: z.boolean().exactOptional(),
  /** Whether a plain program has run for a minute at a time, in this version or in one that it has replaced. */
  hasRunLong: z.boolean().exactOptional(),
  /** The exception with which the output of a plain program has ended. */
  lastException: z.string().exactOptional(),
  /** How many of the processes that a plain program has started with are missing, and for how long; see Workers.java. */
  lostWorkers: z.object({ count: z.number(), ms: z.number() }).exactOptional(),
  /** How many rounds of a script's loop have failed in a row, and the last error; see FailingLoop.java. */
  failingLoop: z.object({ failures: z.number(), cause: z.string() }).exactOptional(),
  /** A file that a plain program no longer changes, and one of that name that it has begun; see SupersededFile.java. */
  supersededFile: z.object({ earlier: z.string(), current: z.string() }).exactOptional(),
  /** A file outside its directories that has gone between two runs, and the one whose deletion accepts that; see StrayState.java. */
  lostFile: z.object({ path: z.string(), acceptFile: z.string() }).exactOptional(),
  /** The type of the exception that has ended a thread, and for how long that is missing; see LostThread.java. */
  lostThread: z.object({ exception: z.string(), ms: z.number() }).exactOptional(),
  /** The application.id and the stores of each Kafka Streams client; see StreamsWatch.java. */
  streams: z.array(z.object({ id: z.string(), stores: z.array(z.string()) })).exactOptional(),
  /** For how long a Java program has had only idle executors; see IdleWatch.java. */
  idleMs: z.number().exactOptional(),
  resources: resourcesSchema.exactOptional(),
  webUrl: z.string().exactOptional(),
  /** A directory with the state of an earlier query, which no query of this process has. */
  unusedCheckpoint: z.string().exactOptional(),
  /** A file of a plain program's state that it still has open, although it was deleted. */
  deletedFile: z.string().exactOptional(),
  /** An installed file that the program has changed. */
  changedFile: z.string().exactOptional(),
  /** The names of some files that the program has created in its working directory and beside its code, and the path of one elsewhere. */
  written: z
    .object({ work: z.string().exactOptional(), code: z.string().exactOptional(), elsewhere: z.string().exactOptional() })
    .exactOptional(),
  schedule: scheduleSchema.exactOptional(),
  queries: z.array(querySchema).default([]),
});

export type ScheduleState = Readonly<z.infer<typeof scheduleSchema>>;
export type Resources = Readonly<z.infer<typeof resourcesSchema>>;
export type QueryState = Readonly<z.infer<typeof querySchema>>;
export type ApplicationState = Readonly<z.infer<typeof stateSchema>>;

export const parseApplicationState = (text: string): ApplicationState | null => stateSchema.safeParse(tryParseJson(text)).data ?? null;

export const isReady = (state: ApplicationState | null): boolean => state?.state === 'running' && state.unreadyMs === undefined;

/** The written files without a query's checkpoint in the working directory, which a backup has and a move guards. */
export function writtenBesidesCheckpoints(state: ApplicationState | null, workDir: string): ApplicationState['written'] {
  if (state?.written?.work === undefined) return state?.written;
  const { work, ...rest } = state.written;
  const names = work.split(', ').filter((name) => !state.queries.some(({ checkpoint }) => checkpoint === `${workDir}/${name}`));
  return names.length === 0 ? rest : { ...rest, work: names.join(', ') };
}

export function textOnHost(facts: HostFacts | undefined, path: string): string | null {
  const file = facts?.files[path];
  return file?.kind === 'file' ? file.text : null;
}

/** An exception of the application. */
export interface Failure {
  readonly summary: string;
  /** The traceback or stack trace; may be empty. */
  readonly details: string;
}

export function parseFailure(text: string): Failure {
  const [summary = '', ...details] = text.trim().split('\n');
  return { summary, details: details.join('\n') };
}

/** The first line of the file names the version. */
export const parseRejection = (text: string): Failure => parseFailure(text.slice(text.indexOf('\n') + 1));

/** The failure for which an update was reverted; null without the file `pinned`, and while the update is under way. */
export const parseRevertedUpdate = (pinned: string | null): Failure | null =>
  pinned?.trimEnd().includes('\n') === true ? parseRejection(pinned) : null;
