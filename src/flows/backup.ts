// backup: saves the records, configs, group offsets, ACLs and quotas of a running cluster to a directory. It only reads from the cluster.
import { rename, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { openBackup } from '../backup/directory.js';
import { sumOver } from '../backup/manifest.js';
import { partitionDirOf, readSegment, segmentsOf } from '../backup/segments.js';
import { AppError } from '../errors/app-error.js';
import { errorMessageOf } from '../errors/reason.js';
import { freeBuffers } from '../wire/free-buffers.js';
import { withDirectoryLock } from './backup/directory-lock.js';
import { externalSource, type ExternalSourceOptions } from './backup/external-source.js';
import { runBackup, type BackupRequest } from './backup/run-backup.js';
import { inventorySource, type BackupSource } from './backup/source.js';
import { summarizeBackup, type BackupResult } from './backup/summary.js';
import { forEachInParallel, progressReporter } from './backup/transfer.js';
import type { FlowOptions, Outcome } from './run/options.js';
import { withProgressMessage } from './run/phase.js';
import { withKafkaAdmin } from './topics/kafka-context.js';

export interface BackupOptions extends FlowOptions, BackupRequest {
  /** Null for the cluster in the inventory. */
  readonly external: ExternalSourceOptions | null;
  readonly metricsFile: string | null;
}

export async function backup(options: BackupOptions): Promise<Outcome<BackupResult>> {
  return options.external === null
    ? withKafkaAdmin(options, (context) => backUpFrom(inventorySource(context), options))
    : backUpFrom(await externalSource(options.external, options.signal), options);
}

export async function backUpFrom(source: BackupSource, options: BackupOptions): Promise<Outcome<BackupResult>> {
  const request = { ...options, dir: resolve(options.dir) };
  const result = await withDirectoryLock(request.dir, () => runBackup(source, request, options));
  const outcome = outcomeOf(options.external === null ? source.name : null, result);
  if (options.metricsFile !== null && outcome.ok) await writeMetrics(options.metricsFile, source.name);
  return outcome;
}

/** Verifies every file against its checksum and the manifest. Needs no cluster. @throws AppError BACKUP_INVALID */
export async function checkBackup(dir: string, { sink, signal }: FlowOptions): Promise<Outcome<BackupResult>> {
  const opened = await openBackup(resolve(dir));
  const { copies } = opened.manifest;
  const partitions = copies.flatMap((copy) => copy.partitions.map((saved, i) => ({ saved, path: partitionDirOf(opened.dir, copy, i) })));
  const progress = progressReporter(
    sink,
    copies.reduce((sum, copy) => sum + sumOver(copy, 'bytes'), 0),
  );
  let checkedFiles = 0;
  await withProgressMessage(sink, 'Verifying the backup', () =>
    forEachInParallel(partitions, async ({ saved, path }) => {
      for (const segment of await segmentsOf(path, saved)) {
        signal.throwIfAborted();
        freeBuffers(await readSegment(segment));
        checkedFiles += 1;
        progress(segment.bytes, segment.bytes);
      }
    }),
  );
  return outcomeOf(null, { ...summarizeBackup(opened), checkedFiles });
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
  const partial = `${file}.${process.pid}`;
  try {
    await writeFile(partial, lines.join('\n'));
    await rename(partial, file);
  } catch (cause) {
    throw new AppError('OUTPUT_FAILED', `The backup is complete, but the metrics file could not be written: ${errorMessageOf(cause)}.`, {
      where: { file },
      todo: ['Make its directory writable, or choose another path with --metrics-file.'],
      cause,
    });
  }
}

const UNIT_MS: Readonly<Record<string, number>> = { h: 3_600_000, d: 86_400_000, w: 604_800_000 };

/** @throws AppError USAGE */
export function parseKeepDuration(text: string): number {
  const [, count, unit = ''] = /^([1-9]\d{0,4})([hdw])$/.exec(text) ?? [];
  if (count === undefined)
    throw new AppError('USAGE', `--keep ${text} is not a valid duration.`, { todo: ['Use hours, days or weeks, such as 48h, 30d or 8w.'] });
  return Number(count) * (UNIT_MS[unit] ?? 0);
}
