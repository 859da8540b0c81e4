// restore: writes the topics of a backup into the cluster, proves the result by reading it back, and restores the group offsets.
import { resolve } from 'node:path';
import { openBackup, type Backup } from '../backup/directory.js';
import { AppError } from '../errors/app-error.js';
import { pluralize } from '../errors/format.js';
import { parseTime } from './positions.js';
import { applyAndRecordChange, type ChangeRecord } from './reconcile/recorded-change.js';
import { findUnmanagedAccess, restoreAccess, type UnmanagedAccess } from './restore/access.js';
import { restoreRecords, type RestoredPartition } from './restore/apply.js';
import { recordsToWrite, type TopicRestore } from './restore/plan-topic.js';
import { chooseTopics, planRestore, type RestoreRequest } from './restore/plan.js';
import { restoreGroups, restoreHotList, type RestoredGroup } from './restore/positions.js';
import { observeTarget, type RestoreTarget } from './restore/target.js';
import { applyFinalConfigs } from './restore/topic-setup.js';
import { requireConfirmation } from './run/confirm.js';
import { successOutcome, type FlowOptions, type Outcome } from './run/options.js';
import { withProgressMessage } from './run/phase.js';
import { withCommandRun } from './run/run.js';
import { SKIP_UNREACHABLE } from './run/unreachable-hosts.js';

export interface RestoreOptions extends FlowOptions, RestoreRequest {
  readonly dir: string;
  readonly planOnly: boolean;
  /** Shows the plan before the question. */
  readonly showPlan: (plan: RestoreResult) => void;
}

export interface RestoredTopic {
  readonly name: string;
  /** The topic's name in the backup. */
  readonly source: string;
  /** The id of the topic's copy in the backup. */
  readonly copy: string;
  readonly created: boolean;
  /** The number of records that this run writes. */
  readonly newRecords: number;
  /** Names of the groups that have offsets in the backup. */
  readonly groups: readonly string[];
  /** Empty with --plan. */
  readonly partitions: readonly RestoredPartition[];
}

export interface RestoreResult {
  readonly source: string;
  /** When the last backup began, ISO 8601 UTC. */
  readonly at: string;
  readonly applied: boolean;
  readonly staging: boolean;
  readonly topics: readonly RestoredTopic[];
  readonly groups: readonly RestoredGroup[];
  readonly hotList: boolean;
  /** The ACLs and quotas that the cluster lacks and the inventory does not manage. */
  readonly access: UnmanagedAccess & { readonly restored: boolean };
  readonly notes: readonly string[];
}

export async function restore(options: RestoreOptions): Promise<Outcome<RestoreResult>> {
  const backup = await openBackup(resolve(options.dir));
  // Reports a wrong --topics or --as before connecting to any host.
  chooseTopics(backup, options);
  const subject = [backup.dir, ...(options.staging ? ['--staging'] : [])];
  return withCommandRun({ command: 'restore', subject, installs: null, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    restoreInto(backup, options, {
      observe: () => observeTarget(run),
      underLock: (record, work) => applyAndRecordChange(run, record, async (locked) => work(await observeTarget(locked))),
    }),
  );
}

export interface RestoreCluster {
  readonly observe: () => Promise<RestoreTarget>;
  /** Observes the cluster again under its lock, runs `work`, and adds the changes to the history. */
  readonly underLock: <T>(record: ChangeRecord, work: (target: RestoreTarget) => Promise<T>) => Promise<T>;
}

export async function restoreInto(backup: Backup, options: RestoreOptions, cluster: RestoreCluster): Promise<Outcome<RestoreResult>> {
  const target = await cluster.observe();
  const { name: clusterName } = target.resolved.cluster;
  const { topics, result: planned } = await prepare(backup, options, target);
  if (options.planOnly) return successOutcome(clusterName, planned);
  options.showPlan(planned);
  await requireConfirmation(options, 'restore', `Restore ${pluralize(topics.length, 'topic')} into the cluster "${clusterName}"?`);
  const changes = planned.topics.map(({ name, newRecords }) => ({
    of: `topic ${name}`,
    what: `restored ${pluralize(newRecords, 'record')} from a backup of ${planned.source}`,
    hosts: [],
  }));
  const { result, hasHotListFailed } = await cluster.underLock({ changes, clockOffsetMs: target.now - Date.now() }, (locked) =>
    apply(backup, options, locked),
  );
  const isComplete =
    backup.manifest.missing.length === 0 && !hasHotListFailed && result.groups.every(({ outcome }) => outcome === 'restored');
  return { cluster: clusterName, ok: isComplete, exitCode: isComplete ? 0 : 3, result };
}

interface PreparedRestore {
  readonly topics: readonly TopicRestore[];
  readonly result: RestoreResult;
}

async function prepare(backup: Backup, options: RestoreOptions, target: RestoreTarget): Promise<PreparedRestore> {
  const { topics, notes } = await withProgressMessage(target.sink, 'Planning the restore', () => planRestore(backup, options, target));
  const result: RestoreResult = {
    source: backup.identity.source,
    at: new Date(backup.manifest.at).toISOString(),
    applied: false,
    staging: options.staging,
    topics: topics.map((topic) => ({
      name: topic.name,
      source: topic.copy.topic,
      copy: topic.copy.directory,
      created: topic.state === undefined,
      newRecords: recordsToWrite(topic),
      groups: topic.copy.groups.map(({ name }) => name),
      partitions: [],
    })),
    groups: [],
    hotList: false,
    access: { ...(await findUnmanagedAccess(backup.manifest, target)), restored: options.acls },
    notes,
  };
  return { topics, result };
}

/** Plans again, because another run may have changed the cluster before the lock was acquired. */
async function apply(
  backup: Backup,
  options: RestoreOptions,
  target: RestoreTarget,
): Promise<{ readonly result: RestoreResult; readonly hasHotListFailed: boolean }> {
  const { topics, result } = await prepare(backup, options, target);
  const verified = await restoreRecords(topics, backup, target);
  if (options.acls) await restoreAccess(result.access, target);
  const written = {
    ...result,
    applied: true,
    topics: result.topics.map((topic) => ({ ...topic, partitions: verified.get(topic.name) ?? [] })),
  };
  if (options.staging) return { result: written, hasHotListFailed: false };
  const groups = await withProgressMessage(target.sink, 'Restoring the group offsets', () => restoreGroups(topics, target));
  const hotList = await restoreHotList(topics, target);
  await applyFinalConfigs(topics, target);
  const notes = [...result.notes, ...(hotList === null ? [] : [hotList.note])];
  return {
    result: { ...written, groups, hotList: hotList?.outcome === 'restored', notes },
    hasHotListFailed: hotList?.outcome === 'failed',
  };
}

/** @throws AppError USAGE */
export function parseUntil(text: string): number {
  const time = parseTime(text.trim(), Date.now());
  if (time === null)
    throw new AppError('USAGE', `--until ${text} is not a valid time.`, {
      todo: ["Use a value such as '2026-12-24 09:00', 2026-12-24T08:00Z or -2h."],
    });
  return time;
}
