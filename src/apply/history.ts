// Records which run changed what. The history is stored on the lock hosts and written while the cluster lock is held.
// `reconcile` records every run that changes something; a new action kind only needs an entry in CHANGES in src/plan/changes.ts.
import { randomBytes } from 'node:crypto';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { concatRemoteScripts, requireScriptSuccess } from '../hosts/session/scripts.js';
import type { HostName } from '../model/cluster.js';
import type { ClusterChange } from '../model/history.js';
import {
  truncateHistoryChanges,
  mergeRunHistories,
  truncateText,
  formatHistoryLine,
  type HistoryBeginLine,
  type HistoryEndLine,
  type HistoryLine,
} from './history-lines.js';
import { diffMetadataSnapshots, parseMetadataSnapshot, newestSnapshot, type MetadataSnapshot } from '../kafka/index.js';
import type { LockHolder } from './lock/holder.js';
import { withLogin, type LockHost } from './lock/host-lock.js';

export interface RunStartRecord {
  readonly holder: LockHolder;
  /** The command and its scope, such as `restart --limit 192.168.1.2`. */
  readonly command: string;
  /** ISO 8601 UTC. All history times use the hosts' clocks. */
  readonly at: string;
  /** Planned changes. */
  readonly changes: readonly ClusterChange[];
  /** Kafka metadata at the start of the run; null if it cannot be read. */
  readonly snapshot: MetadataSnapshot | null;
}

export interface RunEndRecord extends Pick<HistoryEndLine, 'at' | 'outcome' | 'error'> {
  /** Applied changes. */
  readonly changes: readonly ClusterChange[];
  /** Kafka metadata at the end of the run; if null, the metadata recorded at the start of the run is kept. */
  readonly snapshot: MetadataSnapshot | null;
}

export interface RunRecorder {
  /** Hosts on which the entry could not be written, with the reason. */
  readonly failures: ReadonlyMap<HostName, string>;
  /** Never rejects: a history error must not fail the run. */
  end(result: RunEndRecord): Promise<void>;
}

const DEADLINE_MS = 10_000;
const MAX_OUTPUT = 8 << 20;

/**
 * Records the start of a run, so that a killed run still appears in the history. Never rejects.
 * @param places hosts of the cluster lock, which must be held until the end is recorded
 */
export async function recordRun(places: readonly LockHost[], start: RunStartRecord): Promise<RunRecorder> {
  const { holder, command, at, changes, snapshot } = start;
  const { user, machine, login, pid } = withLogin(holder, places);
  const operator = { user, machine, ...(login !== undefined && { login }) };
  const id = randomBytes(8).toString('hex');
  const line: HistoryBeginLine = { kind: 'begin', id, at, ...operator, command, pid, ...truncateHistoryChanges(changes) };
  const begun = await runOnAll(places, 'begin', [formatHistoryLine(line)]);
  const before = newestSnapshot([...begun.answers.values()].flatMap(({ rest }) => parseMetadataSnapshot(rest) ?? []));
  const found = before === null || snapshot === null ? [] : diffMetadataSnapshots(before, snapshot);
  const findings = found.map(({ at, after, evidence, changes }, number): HistoryLine => {
    return { kind: 'found', id, number, at, after, evidence, ...truncateHistoryChanges(changes) };
  });
  return {
    failures: begun.failures,
    end: async (result) => {
      const { at, outcome, error, changes } = result;
      const last: HistoryEndLine = {
        kind: 'end',
        id,
        at,
        outcome,
        error: error && truncateText(error),
        ...truncateHistoryChanges(changes),
      };
      const latest = result.snapshot ?? snapshot;
      // The run may have freed a disk that had no room for its start.
      const missed = begun.answers.size === 0 ? [line] : [];
      const lines = [...missed, ...findings, last].map(formatHistoryLine).join('\n');
      const { answers } = await runOnAll(places, 'end', [lines, ...(latest === null ? [] : [JSON.stringify(latest)])]);
      const withHistory = places.filter((place) => answers.get(place)?.sum !== null && answers.has(place));
      if (new Set(withHistory.map((place) => answers.get(place)?.sum)).size > 1) await syncHistories(withHistory);
    },
  };
}

/** Writes the merged history to every host. Needed when a host was offline or is new. */
async function syncHistories(places: readonly LockHost[]): Promise<void> {
  const { answers } = await runOnAll(places, 'get', []);
  const texts = [...answers.values()].flatMap(({ sum, rest }) => (sum === null ? [] : [rest]));
  await runOnAll(places, 'put', [mergeRunHistories(texts)]);
}

interface HistoryReply {
  /** Checksum of the history; null if the host no longer has one. */
  readonly sum: string | null;
  /** The history script's output after its first line. */
  readonly rest: string;
}

async function runOnAll(places: readonly LockHost[], command: string, args: readonly string[]) {
  const answers = new Map<LockHost, HistoryReply>();
  const failures = new Map<HostName, string>();
  await Promise.all(
    places.map(async (place) => {
      try {
        answers.set(place, await runHistoryScript(place, command, args));
      } catch (error) {
        failures.set(place.session.host, errorMessageOf(error));
      }
    }),
  );
  return { answers, failures };
}

/** Takes no abort signal, so that the end of a run is recorded after Ctrl-C too. */
async function runHistoryScript({ session, base }: LockHost, command: string, args: readonly string[]): Promise<HistoryReply> {
  const script = concatRemoteScripts('placing', 'history');
  const outcome = await session.run(script, [command, base, ...args], { deadlineMs: DEADLINE_MS, maxOutput: MAX_OUTPUT });
  const { stdout } = requireScriptSuccess(session, outcome, 'update the cluster history');
  const end = stdout.indexOf('\n');
  const first = stdout.slice(0, end);
  if (first === 'gone') return { sum: null, rest: '' };
  if (first.startsWith('kept ')) return { sum: first.slice('kept '.length), rest: stdout.slice(end + 1) };
  const problem = first.replace(/^failed /, '') || 'the script returned no result';
  throw new AppError('COMMAND_FAILED', problem, { where: { host: session.host }, todo: [] });
}
