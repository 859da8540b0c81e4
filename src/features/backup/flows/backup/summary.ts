// The result of backup and backup --check.
import { copiesByTopic, usableCopy } from '../../model/copies.js';
import type { Backup } from '../../live/directory.js';
import { sumOver, type TopicCopy } from '../../model/manifest.js';
import type { TimeRange } from '../../live/partition-reader.js';
import { AppError } from '../../../../errors/app-error.js';
import { pluralize } from '../../../../util/text.js';
import type { TopicAdditions } from '../../plan/topic-result.js';
import type { BackedUpApplication } from './checkpoints.js';

export interface BackedUpTopic extends TopicAdditions {
  readonly name: string;
  /** Only with --check, for an entry in the backup of the other cluster of a pair. */
  readonly cluster?: string;
  /** The id of this copy of the topic, for restore --copy. */
  readonly copy: string;
  readonly partitions: number;
  readonly records: number;
  readonly bytes: number;
  readonly groups: readonly string[];
  /** When the first run and the last successful run of this copy began, ISO 8601 UTC. */
  readonly firstBackup: string;
  readonly lastBackup: string;
  /** Only with --check; null for a copy without records. */
  readonly timeRange: TimeRange | null;
  /** False for a topic that was deleted, and for an earlier copy of a topic. */
  readonly current: boolean;
  /** A restore uses the `latest` copy, and with --topics also a `deleted` one. A `partial` one is newer, but has only some of its records. */
  readonly state: 'latest' | 'deleted' | 'earlier' | 'partial';
}

export interface BackupResult {
  readonly directory: string;
  readonly format: number;
  readonly source: string;
  /** When the last backup began, ISO 8601 UTC. */
  readonly at: string;
  readonly topics: readonly BackedUpTopic[];
  readonly applications: readonly BackedUpApplication[];
  readonly acls: number;
  readonly quotas: number;
  readonly prunedBytes: number;
  /** Number of files that --check has verified; null otherwise. */
  readonly checkedFiles: number | null;
  /** What the last backup could not read. */
  readonly missing: readonly string[];
  readonly notes: readonly string[];
}

/** @param additions by the id of each copy */
export function summarizeBackup(
  { dir, identity, manifest }: Backup,
  additions: ReadonlyMap<string, TopicAdditions> = new Map(),
): BackupResult {
  const byTopic = copiesByTopic(manifest.copies);
  const topics = manifest.copies.map((copy) => ({
    name: copy.topic,
    copy: copy.directory,
    partitions: copy.partitions.length,
    records: sumOver(copy, 'records'),
    bytes: sumOver(copy, 'bytes'),
    ...(additions.get(copy.directory) ?? { newRecords: 0, newBytes: 0, lost: 0 }),
    groups: copy.groups.map(({ name }) => name),
    firstBackup: new Date(copy.firstBackup).toISOString(),
    timeRange: null,
    lastBackup: new Date(copy.lastBackup).toISOString(),
    current: copy.closedAt === null,
    state: stateOf(copy, byTopic.get(copy.topic) ?? []),
  }));
  return {
    directory: dir,
    format: identity.format,
    source: identity.source,
    at: new Date(manifest.at).toISOString(),
    topics: topics.toSorted((a, b) => a.name.localeCompare(b.name, 'en')),
    applications: [],
    acls: manifest.acls.length,
    quotas: manifest.quotas.length,
    prunedBytes: 0,
    checkedFiles: null,
    missing: manifest.missing,
    notes: [],
  };
}

function stateOf(copy: TopicCopy, copies: readonly TopicCopy[]): BackedUpTopic['state'] {
  const newest = copies.at(-1) ?? copy;
  if (copy === usableCopy(copies, newest)) return newest.closedAt === null ? 'latest' : 'deleted';
  return usableCopy(copies, copy) === copy ? 'earlier' : 'partial';
}

export const lostRecordLines = ({ topics }: BackupResult): readonly string[] =>
  topics
    .filter(({ lost }) => lost > 0)
    .map(
      ({ name, lost }) =>
        `Up to ${pluralize(lost, 'record')} of ${name} were deleted before they could be backed up. Unless they were purged, back up more often, or raise the topic's retention.`,
    );

export class IncompleteBackupError extends AppError {
  /** What was saved and committed. */
  readonly result: BackupResult;

  constructor(failures: readonly string[], problems: readonly string[], result: BackupResult) {
    const more = failures.length > 3 ? [`${pluralize(failures.length - 3, 'more read')} failed.`] : [];
    super('NOT_READY', ['The backup is incomplete.', ...failures.slice(0, 3), ...more, ...problems, ...lostRecordLines(result)].join(' '), {
      todo: ['The other partitions are saved. Run the same command again. If it fails again, "fams-ops verify" shows the cause.'],
    });
    this.result = result;
  }
}
