// restore: writes the topics of a backup into the cluster, proves the result by reading it back, and restores the group offsets.
import { carryDeployments } from '../../../run/reconcile/deployments.js';
import { resolve } from 'node:path';
import type { BackupWithPeers } from '../live/pair.js';
import { sumOver } from '../model/manifest.js';
import type { TimeRange } from '../live/partition-reader.js';
import { openBackupForRestore } from '../live/rebuild.js';
import { AppError } from '../../../errors/app-error.js';
import { isStaging } from '../../../model/queries/topics.js';
import type { Acl } from '../../../model/acls.js';
import { formatAcl } from '../../../model/queries/acls.js';
import { HOT_LIST_JOB } from '../../../model/queries/jobs.js';
import { escapeInvisibleChars, pluralize } from '../../../util/text.js';
import { applyAndRecordChange, type ChangeRecord } from '../../../run/reconcile/recorded-change.js';
import type { ApplicationRestore, BackupFeatures, RestoredApplication } from './participants.js';
import { findUnmanagedAccess, readDenialsOf, restoreAccess, type UnmanagedAccess } from './restore/access.js';
import { restoredPartitionsOf, RestoreLedger, restoreRecords, type RestoredPartition } from './restore/apply.js';
import { selectTopics } from './restore/choose.js';
import { groupsOf, restoreGroups, type RestoredGroup } from './restore/groups.js';
import { planHotList, restoreHotList, type HotListPlan } from './restore/hot-list.js';
import { combineBackups } from './restore/pair.js';
import { recordsToWrite, type RestoreRequest } from './restore/plan-topic.js';
import { planRestore, type RestorePlan } from './restore/plan.js';
import { raisedRetentionOf, withConfigs } from './restore/retention.js';
import { observeTarget, type RestoreTarget } from './restore/target.js';
import { applyFinalConfigs } from './restore/topic-setup.js';
import { requireConfirmation } from '../../../run/confirm.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../../run/options.js';
import { withProgressMessage } from '../../../run/phase.js';
import { withCommandRun } from '../../../run/run.js';
import { SKIP_UNREACHABLE } from '../../../run/connections.js';
import { parseTime } from '../../../util/local-time.js';
import { sumOf } from '../../../util/collections.js';

export interface RestoreOptions extends FlowOptions, RestoreRequest {
  readonly dir: string;
  readonly planOnly: boolean;
  /** Shows the plan before the confirmation prompt. */
  readonly showPlan: (plan: RestoreResult) => void;
}

export interface RestoredTopic {
  readonly name: string;
  /** The topic's name in the backup. */
  readonly source: string;
  /** The id of the topic's copy in the backup. */
  readonly copy: string;
  /** When the last successful backup of that copy began, ISO 8601 UTC. */
  readonly lastBackup: string;
  /** The time range, record count and size of the copy. The time range is null if it has no records. */
  readonly timeRange: TimeRange | null;
  readonly records: number;
  readonly bytes: number;
  readonly created: boolean;
  /** The record count and size that this run writes. */
  readonly newRecords: number;
  readonly newBytes: number;
  /** Names of the groups that have offsets for the topic in the backup. */
  readonly groups: readonly string[];
  /** Empty with --plan. */
  readonly partitions: readonly RestoredPartition[];
}

export interface RestoreResult {
  readonly source: string;
  /** When the last backup began, ISO 8601 UTC. */
  readonly at: string;
  /** The time that --until was understood as; null without it. */
  readonly until: string | null;
  readonly applied: boolean;
  readonly staging: boolean;
  readonly topics: readonly RestoredTopic[];
  readonly groups: readonly RestoredGroup[];
  /** The source connectors whose offsets this run sets. */
  readonly connectors: readonly string[];
  /** The applications whose checkpoint this run changes, or that it has a warning for. */
  readonly applications: readonly RestoredApplication[];
  readonly hotList: boolean;
  /** The ACLs and quotas that the cluster lacks and the inventory does not manage. */
  readonly access: UnmanagedAccess & { readonly restored: boolean };
  readonly notes: readonly string[];
}

export async function restore(options: RestoreOptions, features: BackupFeatures): Promise<Outcome<RestoreResult>> {
  if (options.limit.length > 0 && (options.applications.length === 0 || options.topics.length > 0))
    throw new AppError('USAGE', '--limit selects the instances of --applications, and cannot limit a restore of topics.', {
      todo: ['Restore the topics without --limit.'],
    });
  const backup = await openBackupForRestore(resolve(options.dir), options.allowDataLoss);
  // Reports a wrong --topics or --as before connecting to any host.
  selectTopics(combineBackups(backup, { ...options, cluster: null, begunFrom: () => undefined }), options);
  const subject = [backup.dir, ...(options.staging ? ['--staging'] : [])];
  return withCommandRun({ command: 'restore', subject, installs: null, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    restoreInto(backup, options, {
      observe: () => observeTarget(run, features),
      underLock: (record, work) =>
        applyAndRecordChange(run, { ...record, changesTopics: true }, async (locked) => work(await observeTarget(locked, features))),
    }),
  );
}

export interface RestoreCluster {
  readonly observe: () => Promise<RestoreTarget>;
  /** Observes the cluster again under its lock, runs `work`, and adds the changes to the history. */
  readonly underLock: <T>(record: ChangeRecord, work: (target: RestoreTarget) => Promise<T>) => Promise<T>;
}

export async function restoreInto(
  backup: BackupWithPeers,
  options: RestoreOptions,
  cluster: RestoreCluster,
): Promise<Outcome<RestoreResult>> {
  const target = await cluster.observe();
  const { name: clusterName } = target.resolved.cluster;
  const { result: planned } = await prepare(backup, options, target);
  if (options.planOnly) return successOutcome(clusterName, planned);
  options.showPlan(planned);
  const checkpoints = planned.applications.filter(({ checkpoint }) => checkpoint !== 'unchanged');
  const subjects = [
    ...(planned.topics.length > 0 || checkpoints.length === 0 ? [pluralize(planned.topics.length, 'topic')] : []),
    ...(checkpoints.length > 0 ? [pluralize(checkpoints.length, 'checkpoint')] : []),
  ];
  await requireConfirmation(options, 'restore', `Restore ${subjects.join(' and ')} into the cluster "${clusterName}"?`);
  const ofTopics = planned.topics.map(({ name, newRecords }) => ({
    of: `topic ${name}`,
    what: `restored ${pluralize(newRecords, 'record')} from a backup of ${planned.source}`,
    operation: 'restored' as const,
    hosts: [],
  }));
  const changes = [
    ...ofTopics,
    ...checkpoints.map(({ name, checkpoint }) => ({ of: `application ${name}`, what: `checkpoint ${checkpoint}`, hosts: [] })),
  ];
  const { result, isComplete } = await cluster.underLock({ changes, clockOffsetMs: target.now - Date.now() }, (locked) =>
    apply(backup, options, locked),
  );
  return { cluster: clusterName, ok: isComplete, exitCode: isComplete ? 0 : 3, result };
}

interface PreparedRestore {
  readonly plan: RestorePlan;
  readonly result: RestoreResult;
  /** The ACLs that are restored before the records, also without --acls. */
  readonly denials: readonly Acl[];
  readonly hotListPlan: HotListPlan;
}

async function prepare(opened: BackupWithPeers, options: RestoreOptions, target: RestoreTarget): Promise<PreparedRestore> {
  const staged = new Set(target.metadata.topics.filter(isStaging).map(({ name }) => name));
  const begunFrom = (topic: string): string | undefined =>
    staged.has(options.as ?? topic) ? target.records.get(options.as ?? topic)?.backup : undefined;
  const backup = combineBackups(opened, { ...options, cluster: target.resolved.cluster.name, begunFrom });
  const plan = await withProgressMessage(target.sink, 'Planning the restore', () => planRestore(backup, options, target));
  const hotListPlan = await planHotList(plan.topics, target);
  const { access, notes } = await findUnmanagedAccess(backup.manifest, target);
  // In the source cluster itself, a missing ACL was removed on purpose. In an open one, a first ACL would shut out every other client.
  const needsDenials = backup.identity.clusterId !== target.ids.cluster && target.resolved.cluster.access !== 'open';
  const denials = readDenialsOf(access.acls, needsDenials ? plan.topics.map(({ name }) => name) : []);
  const result: RestoreResult = {
    source: backup.identity.source,
    at: new Date(backup.manifest.at).toISOString(),
    until: options.until === null ? null : new Date(options.until).toISOString(),
    applied: false,
    staging: options.staging,
    topics: plan.topics.map((topic) => ({
      name: topic.name,
      source: topic.copy.topic,
      copy: topic.copy.directory,
      lastBackup: new Date(topic.copy.lastBackup).toISOString(),
      timeRange: topic.timeRange,
      records: sumOver(topic.copy, 'records'),
      bytes: sumOver(topic.copy, 'bytes'),
      created: topic.state === undefined,
      newRecords: recordsToWrite(topic),
      newBytes: sumOf(topic.partitions, ({ reader, base, from, to }) => reader.bytesBetween(from - base, to - base)),
      groups: groupsOf(topic).map(({ name }) => name),
      partitions: [],
    })),
    groups: [],
    connectors: plan.feature.names,
    applications: plan.applications.map(({ name, checkpoint, savedAt, warnings }) => ({ name, checkpoint, savedAt, warnings })),
    hotList: false,
    access: { ...access, acls: access.acls.filter((acl) => !denials.includes(acl)), restored: options.acls },
    notes: [
      ...plan.notes,
      ...hotListPlan.notes,
      ...notes,
      ...denials.map((acl) => `This ACL is restored with its topic: ${escapeInvisibleChars(formatAcl(acl))}`),
    ],
  };
  return { plan, result, denials, hotListPlan };
}

/** Plans again, because another run may have changed the cluster before the lock was acquired. */
async function apply(
  backup: BackupWithPeers,
  options: RestoreOptions,
  target: RestoreTarget,
): Promise<{ readonly result: RestoreResult; readonly isComplete: boolean }> {
  const began = target.clock.now();
  const now = (): number => target.now + target.clock.now() - began;
  const { plan, result, denials, hotListPlan } = await prepare(backup, options, target);
  await hotListPlan.discardTotals();
  if (denials.length > 0) await restoreAccess({ acls: denials, quotas: [] }, target);
  const ledger = new RestoreLedger(target);
  if (plan.topics.length > 0) await restoreRecords(plan.topics, ledger, target, !options.staging);
  if (options.acls) await restoreAccess(result.access, target);
  const topics = result.topics.map((topic) => ({ ...topic, partitions: restoredPartitionsOf(ledger.get(topic.name)) }));
  const written = { ...result, applied: true, topics };
  if (options.staging) return { result: written, isComplete: plan.isComplete };
  const groups = await withProgressMessage(target.sink, 'Restoring the group offsets', () =>
    restoreGroups(plan.groups, plan.topics, ledger, target, now()),
  );
  // Connector offsets are set before the final configs, because a rerun skips the connectors of a finished topic.
  await plan.feature.apply();
  const hasHotListInput = plan.topics.some(({ name }) => name === target.resolved.cluster.streaming.calculator.topic);
  await carryDeployments(plan.deployments, hasHotListInput ? [HOT_LIST_JOB] : [], target);
  const applications: RestoredApplication[] = [];
  for (const application of plan.applications) applications.push(await restoreApplication(application, options));
  const hotList = await restoreHotList(plan.topics, target);
  await applyFinalConfigs(
    plan.topics
      .filter(({ isFinished }) => !isFinished)
      .map((topic) => withConfigs(topic, raisedRetentionOf(topic, topic.extent, target, now()))),
    target,
  );
  const notes = [...result.notes, ...(hotList === null ? [] : [hotList.note])];
  return {
    result: { ...written, groups, applications, hotList: hotList?.outcome === 'restored', notes },
    isComplete:
      plan.isComplete &&
      applications.every(({ checkpoint }) => checkpoint !== 'failed') &&
      hotList?.outcome !== 'failed' &&
      groups.every(({ outcome }) => outcome === 'restored'),
  };
}

/** Unless the user has named the application, its failure does not leave the topics unfinished. */
async function restoreApplication(
  { apply: install, ...planned }: ApplicationRestore,
  options: RestoreOptions,
): Promise<RestoredApplication> {
  try {
    if (install !== null) await withProgressMessage(options.sink, `Restoring the checkpoint of ${planned.name}`, install);
    return planned;
  } catch (error) {
    if (!(error instanceof AppError) || error.code === 'INTERRUPTED' || options.applications.includes(planned.name)) throw error;
    return { ...planned, checkpoint: 'failed', warnings: [[error.message, error.where.file ?? []].flat().join(' '), ...error.todo] };
  }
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
