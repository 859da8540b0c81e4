// Reads the checkpoint that an application's next start will use. One on S3 is known only from the launcher's report.
import { AppError } from '../../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { HostSession } from '../../../../model/session.js';
import { readProperties } from '../../../../service-files/formats/properties-parser.js';
import { isString, parseJsonObject } from '../../../../util/json.js';
import { isPending, parseChanges, type Install } from '../../model/changes.js';
import type { CheckpointActivity, StoredCheckpoint } from '../../model/checkpoint.js';
import { parseFailovers } from '../../model/failovers.js';
import type { ApplicationPaths } from '../../model/paths.js';
import { isOnDisk, locationOf, type PlaceRoots } from '../../model/places.js';
import {
  parseOffsetsFile,
  parseQueryReport,
  RECORD_FILE,
  recordedQueriesOf,
  storedQuerySchema,
  type CheckpointRecord,
  type QueryProgress,
  type QueryReport,
} from '../../model/queries.js';
import { parseStamp, type Stamp } from '../../model/stamp.js';
import { parseApplicationState } from '../../model/state.js';

const READ_MS = 60_000;
const MAX_OUTPUT = 64 << 20;

export interface HostAccess {
  readonly session: HostSession;
  readonly signal: AbortSignal;
}

export const checkpointError = ({ session }: HostAccess, problem: string, todo = 'Run the same command again.'): AppError =>
  new AppError('NOT_READY', `${problem}.`, { where: { host: session.host }, todo: [todo] });

const unknownFormat = (access: HostAccess, path: string): AppError =>
  checkpointError(access, `${path} is damaged or has an unknown format`, 'If a later release has written it, update fams-ops.');

async function readSections(
  access: HostAccess,
  kind: 'files' | 'queries',
  paths: readonly string[],
): Promise<readonly (readonly string[])[]> {
  if (paths.length === 0) return [];
  const { session, signal } = access;
  const outcome = await session.run(loadRemoteScript('checkpoint-read'), [kind, ...paths], {
    deadlineMs: READ_MS,
    maxOutput: MAX_OUTPUT,
    signal,
  });
  const sections = requireScriptSuccess(session, outcome, 'read a checkpoint')
    .stdout.split(/^end\n/m)
    .slice(0, -1);
  if (sections.length !== paths.length) throw checkpointError(access, `${session.host} has described only a part of a checkpoint`);
  return sections.map((section) => section.split('\n'));
}

export const contentsOf = (label: string, lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => (line.startsWith(`${label} `) ? [Buffer.from(line.slice(label.length + 1), 'base64').toString()] : []));

export const readTexts = async (access: HostAccess, paths: readonly string[]): Promise<readonly (string | null)[]> =>
  (await readSections(access, 'files', paths)).map((lines) => contentsOf('content', lines)[0] ?? null);

/** What a request is bound to: the id of the application's last start, and the end of the current second by the host's clock. */
export async function readLastStart(access: HostAccess, stamp: string): Promise<Install['chosen']> {
  const [lines = []] = await readSections(access, 'files', [stamp]);
  const { start = '', isMoved = false } = parseStamp(contentsOf('content', lines)[0] ?? null) ?? {};
  return { start: isMoved ? '' : start, at: (numberOf('time', lines) + 1) * 1000 };
}

export async function readStamp(access: HostAccess, stamp: string): Promise<Stamp | null> {
  const [lines = []] = await readSections(access, 'files', [stamp]);
  return parseStamp(contentsOf('content', lines)[0] ?? null);
}

const numberOf = (label: string, lines: readonly string[]): number =>
  Number(lines.find((line) => line.startsWith(`${label} `))?.slice(label.length + 1));

/** @param lines the output of `describe` in checkpoint-functions.sh */
export function parseProgress(access: HostAccess, location: string, lines: readonly string[]): QueryProgress {
  const batchId = numberOf('batch', lines);
  const positionsIn = (label: string): QueryProgress['positions'] =>
    contentsOf(label, lines).flatMap((text) => parseOffsetsFile(text) ?? []);
  const [offsets] = contentsOf('offsets', lines);
  if (offsets !== undefined && parseOffsetsFile(offsets) === null) throw unknownFormat(access, `${location}/offsets/${batchId}`);
  const id = parseJsonObject(contentsOf('metadata', lines)[0] ?? '')?.['id'];
  return {
    location,
    id: isString(id) && (batchId < 0 || offsets !== undefined) ? id : '',
    batchId,
    isStateful: lines.includes('stateful'),
    positions: positionsIn(batchId < 0 ? 'starting' : 'offsets'),
    planned: positionsIn('planned'),
  };
}

export const readProgress = async (access: HostAccess, locations: readonly string[]): Promise<readonly QueryProgress[]> =>
  (await readSections(access, 'queries', locations)).map((lines, i) => parseProgress(access, locations[i] ?? '', lines));

async function readRecord(access: HostAccess, location: string): Promise<CheckpointRecord> {
  const [text] = await readTexts(access, [`${location}/${RECORD_FILE}`]);
  return Object.fromEntries(readProperties(text ?? ''));
}

/** A launcher of 0.10.0 writes no heartbeat, so the batches count too. See Heartbeat.java. */
export async function readActivity(access: HostAccess, roots: PlaceRoots): Promise<CheckpointActivity | null> {
  const record = isOnDisk(roots.checkpoint) ? await readRecord(access, roots.checkpoint) : {};
  const { cluster: clusterId, start } = record;
  if (clusterId === undefined) return null;
  const locations = recordedQueriesOf(record).map(({ place }) => locationOf(place, roots));
  const batches = (await readSections(access, 'queries', locations.filter(isOnDisk))).map((lines) => numberOf('batch', lines));
  return { clusterId, progress: JSON.stringify([start, batches, await readTexts(access, [`${roots.checkpoint}/.fams-ops-heartbeat/id`])]) };
}

export interface CheckpointPlace {
  readonly paths: ApplicationPaths;
  readonly roots: PlaceRoots;
  readonly address: string;
  readonly isShared: boolean;
  /** The cluster's count; see failovers.ts. */
  readonly failovers: number;
}

/** The request is read before the record, so that a change that the launcher applies meanwhile counts once. */
export async function readCheckpoint(access: HostAccess, place: CheckpointPlace): Promise<StoredCheckpoint> {
  const { paths, roots } = place;
  const [request = null, reset = null, stampText = null, reportText = null, state = null] = await readTexts(access, [
    paths.changes,
    paths.resetRequest,
    paths.stamp,
    paths.queries,
    paths.state,
  ]);
  const changes = parseChanges(request, place.failovers);
  if (changes === null) throw unknownFormat(access, paths.changes);
  const report = parseQueryReport(reportText);
  const stamp = parseStamp(stampText);
  const own = reset !== null ? {} : isOnDisk(roots.checkpoint) ? await readRecord(access, roots.checkpoint) : (report?.record ?? {});
  const install = changes.filter((change) => change.kind === 'install').find((change) => isPending(change, own)) ?? null;
  const record = install === null ? own : await readRecord(access, install.from);
  const moves = changes.filter((change) => change.kind === 'move').filter((move) => install !== null || isPending(move, record));
  const locate = (name: string): string => (install === null ? locationOf(name, roots) : (install.queries[name] ?? ''));
  const known = install === null ? report : parseQueryReport((await readTexts(access, [`${install.from}/${REPORT_FILE}`]))[0] ?? null);
  // The files of a plain program that were installed after its last start have a record without one.
  const isInstalled = 'format' in record && !('start' in record);
  const isAssignedElsewhere = !place.isShared && !isInstalled && parseApplicationState(state ?? '')?.cause === 'unassigned';
  const isChosen = install !== null || moves.some(({ chosen }) => chosen !== undefined);
  return {
    location: install?.from ?? roots.checkpoint,
    record,
    ...(await readQueries(access, record, locate, known)),
    moves,
    install,
    hasRun: stamp !== null,
    isOutdated: !isChosen && (isAssignedElsewhere || isOutdated(stamp, record, place)),
    isOfEarlierLauncher: report === null && state !== null,
  };
}

/** In a staged copy, it describes the queries that stay on S3. */
export const REPORT_FILE = 'queries.json';

async function readQueries(
  access: HostAccess,
  record: CheckpointRecord,
  locate: (place: string) => string,
  report: QueryReport | null,
): Promise<Pick<StoredCheckpoint, 'queries' | 'lost'>> {
  const recorded = recordedQueriesOf(record).filter(({ place, isUnused }) => !isUnused && locate(place) !== '');
  const onDisk = await readProgress(access, recorded.map(({ place }) => locate(place)).filter(isOnDisk));
  const all = recorded.map(({ isNew, ...query }) => {
    const location = locate(query.place);
    const reported = report?.queries[query.place];
    const found = onDisk.find((one) => one.location === location) ?? reported;
    const isIntact = found?.id === query.id && (isNew || found.batchId >= 0);
    return { queries: isIntact ? [storedQuerySchema.parse({ ...query, ...found })] : [], lost: isIntact || isNew ? [] : [location] };
  });
  return { queries: all.flatMap(({ queries }) => queries), lost: all.flatMap(({ lost }) => lost) };
}

/** See `requireLatestCopy` in Checkpoint.java. A move takes the stamp away, and leaves a local checkpoint behind. */
function isOutdated(stamp: Stamp | null, record: CheckpointRecord, { address, isShared, failovers }: CheckpointPlace): boolean {
  const hasBatches = recordedQueriesOf(record).some(({ isNew }) => !isNew);
  if ((stamp !== null || hasBatches) && 'format' in record && parseFailovers(record['failovers']) < failovers) return true;
  if (stamp === null) return !isShared && hasBatches;
  return stamp.isMoved === true && (stamp.start === 'lost' ? record['host'] === address : stamp.start !== record['start']);
}
