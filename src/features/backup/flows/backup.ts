// backup: saves the records, configs, group offsets, ACLs and quotas of a running cluster to a directory. It only reads from the cluster.
import { resolve } from 'node:path';
import { openBackup, requireIntactIdentityFile, type Backup } from '../live/directory.js';
import { damagedBackupError } from '../live/files.js';
import { openWithPeers } from '../live/pair.js';
import { describeDamage } from '../live/partition-files.js';
import { BackupPartition, firstRecordsOf, timeRangeOf, type TimeRange } from '../live/partition-reader.js';
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import { pluralize } from '../../../util/text.js';
import { writeFileAtomically } from '../../../util/atomic-write.js';
import { HOUR_MS, parseDurationMs } from '../../../util/units.js';
import { withDirectoryLock } from './backup/directory-lock.js';
import { externalSource } from './backup/external-source.js';
import { confirmForget } from './backup/forget-consent.js';
import { gapNotes, unlistedFileNotes } from './backup/gaps.js';
import { inspectCopies, verifyChecksums } from './backup/repair.js';
import { runBackup, type BackupRequest } from './backup/run-backup.js';
import { inventorySource, type BackupSource } from './backup/source.js';
import { summarizeBackup, type BackupResult } from './backup/summary.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { withKafkaAdmin } from '../../../run/kafka-context.js';
import type { BackupFeatures } from './participants.js';
import type { ExternalClusterOptions } from '../../../run/external/connect.js';
import { savedEntriesOf, verifyCheckpoints } from '../live/checkpoint-files.js';
import { summarizeCheckpoints } from './backup/checkpoints.js';

export interface BackupOptions extends FlowOptions, BackupRequest {
  /** Null for the cluster in the inventory. */
  readonly external: ExternalClusterOptions | null;
  readonly metricsFile: string | null;
}

export async function backup(options: BackupOptions, features: BackupFeatures): Promise<Outcome<BackupResult>> {
  return options.external === null
    ? withKafkaAdmin(options, (context) => backUpFrom(inventorySource(context, features), options))
    : backUpFrom(await externalSource(options.external, options.signal), options);
}

export async function backUpFrom(source: BackupSource, options: BackupOptions): Promise<Outcome<BackupResult>> {
  const request = { ...options, dir: resolve(options.dir) };
  await confirmForget(source, request);
  const result = await withDirectoryLock(request.dir, () => runBackup(source, request, options));
  const outcome = outcomeOf(options.external === null ? source.name : null, result);
  if (options.metricsFile !== null && outcome.ok) await writeMetrics(options.metricsFile, source.name);
  return outcome;
}

/** Verifies every file against its checksum and the manifest. Needs no cluster. @throws AppError BACKUP_INVALID */
export async function checkBackup(dir: string, flow: FlowOptions): Promise<Outcome<BackupResult>> {
  const opened = await openWithPeers(resolve(dir), openBackup);
  let result = await checkFiles(opened, flow);
  for (const peer of opened.peers) {
    const { topics, applications, checkedFiles, missing, notes } = await checkFiles(peer, flow);
    const cluster = peer.identity.source;
    result = {
      ...result,
      topics: [...result.topics, ...topics.map((topic) => ({ ...topic, cluster }))],
      applications: [...result.applications, ...applications.map((application) => ({ ...application, cluster }))],
      checkedFiles: (result.checkedFiles ?? 0) + (checkedFiles ?? 0),
      missing: [...result.missing, ...missing.map((reason) => `${cluster}: ${reason}`)],
      notes: [...result.notes, ...notes, `${peer.dir} has the backup of ${cluster} from after a failover. A restore reads both.`],
    };
  }
  return outcomeOf(null, result);
}

async function checkFiles(opened: Backup, flow: FlowOptions): Promise<BackupResult> {
  await requireIntactIdentityFile(opened);
  const partitions = await inspectCopies(opened.dir, opened.manifest.copies);
  const { checkedFiles, damaged } = await verifyChecksums(partitions, flow);
  const entries = await savedEntriesOf(opened);
  const checkpoints = await verifyCheckpoints(opened.dir, entries, flow.signal);
  const errors = [
    ...partitions.flatMap(({ dir: path, files }) =>
      files.isIntact ? [] : [damagedBackupError(files.wrongSize[0]?.path ?? path, describeDamage(files))],
    ),
    ...damaged.map(({ error }) => error),
    ...checkpoints.errors,
  ];
  // A backup that has pruned in the meantime has not damaged anything.
  const latest = errors.length > 0 ? await openBackup(opened.dir) : opened;
  if (latest.manifest.at !== opened.manifest.at) return checkFiles(latest, flow);
  if (errors.length > 0) throw combined(errors);
  const readers = new Map<string, BackupPartition[]>(opened.manifest.copies.map(({ directory }) => [directory, []]));
  for (const { copy, files } of partitions) readers.get(copy.directory)?.push(new BackupPartition(files.segments));
  const ranges = new Map<string, TimeRange | null>();
  for (const [copy, own] of readers) ranges.set(copy, timeRangeOf(await firstRecordsOf(own), own));
  const summary = summarizeBackup(opened);
  const topics = summary.topics.map((topic) => ({ ...topic, timeRange: ranges.get(topic.copy) ?? null }));
  return {
    ...summary,
    topics,
    applications: await summarizeCheckpoints(opened.dir, entries),
    checkedFiles: checkedFiles + checkpoints.checkedFiles,
    notes: [...opened.manifest.copies.flatMap(gapNotes), ...unlistedFileNotes(partitions)],
  };
}

function combined(errors: readonly AppError[]): AppError {
  const [first, second] = errors;
  if (first !== undefined && second === undefined) return first;
  const causes = errors.map(({ code, message, where }) => new AppError(code, message, { where, todo: [] }));
  return new AppError('BACKUP_INVALID', `The backup is damaged in ${pluralize(errors.length, 'place')}.`, {
    causes,
    todo: first?.todo ?? [],
  });
}

function outcomeOf(cluster: string | null, result: BackupResult): Outcome<BackupResult> {
  const isComplete = result.missing.length === 0 && result.topics.every(({ lost }) => lost === 0);
  return { cluster, ok: isComplete, exitCode: isComplete ? 0 : 3, result };
}

const METRIC = 'fams_ops_backup_last_success_timestamp_seconds';

async function writeMetrics(file: string, cluster: string): Promise<void> {
  const lines = [
    `# HELP ${METRIC} When the last complete backup ended.`,
    `# TYPE ${METRIC} gauge`,
    `${METRIC}{cluster="${cluster}"} ${Math.floor(Date.now() / 1000)}`,
    '',
  ];
  try {
    await writeFileAtomically(file, lines.join('\n'));
  } catch (cause) {
    throw new AppError('OUTPUT_FAILED', `The backup is complete, but the metrics file could not be written: ${errorReasonOf(cause)}.`, {
      where: { file },
      todo: ['Make its directory writable, or choose another path with --metrics-file.'],
      cause,
    });
  }
}

/** Refuses `m`, which users read as months, and less than an hour, which is more likely a typo. @throws AppError USAGE */
export function parseBackupDuration(flag: string, text: string): number {
  const ms = parseDurationMs(text);
  if (ms >= HOUR_MS && !text.endsWith('m')) return ms;
  throw new AppError('USAGE', `${flag} ${text} is not a valid duration.`, { todo: ['Use hours, days or weeks, such as 48h, 30d or 8w.'] });
}
