// Runs the real backup and restore flows against an in-memory cluster and a real directory.
import { checkpointSourceOf } from '../../src/features/applications/flows/backup.js';
import { planCheckpointRestores } from '../../src/features/applications/flows/restore.js';
import type { ApplicationCheckpoint } from '../../src/features/applications/model/checkpoint.js';
import { openBackupForRestore } from '../../src/features/backup/live/rebuild.js';
import { parseRestoreRecords, renderRestoreRecords } from '../../src/features/backup/model/restore-record.js';
import { AppError, errorMessageOf } from '../../src/errors/app-error.js';
import { backUpFrom, checkBackup, type BackupOptions } from '../../src/features/backup/flows/backup.js';
import type { BackupSource } from '../../src/features/backup/flows/backup/source.js';
import type { BackupResult } from '../../src/features/backup/flows/backup/summary.js';
import { Retrier } from '../../src/run/transfer.js';
import { restoreInto, type RestoreOptions, type RestoreResult } from '../../src/features/backup/flows/restore.js';
import type { RestoreTarget } from '../../src/features/backup/flows/restore/target.js';
import type { FlowOptions, Outcome } from '../../src/run/options.js';
import type { ConsumerGroupList } from '../../src/model/observed.js';
import { partitionName } from '../../src/model/plan/replicas.js';
import { resolvedCluster } from '../support/fixtures/evidence.js';
import { instantClock } from '../support/fakes/instant-clock.js';
import { kraftCluster } from '../support/fixtures/kraft-facts.js';
import { InterceptedDirectory } from './file-system.js';
import { memoryAdmin, notModelled, type Transport } from './memory-admin.js';
import type { MemoryCluster } from './memory-cluster.js';
import { SimulatedProcess, type Interruptions } from './process.js';
import type { BackupStep } from './steps.js';
import { NO_BACKUP_PARTICIPANT } from '../../src/features/backup/flows/participants.js';
import { connectRestoreOf } from '../../src/features/connect/flows/restore.js';

export interface Exit<R> {
  /** The exit code, or the code of the error. */
  readonly status: number | AppError['code'] | 'killed' | 'crashed';
  readonly result: R | null;
  readonly message: string;
  /** Whether the run was killed or lost a response. */
  readonly wasInterrupted: boolean;
}

export type BackupFlags = Pick<BackupOptions, 'topics' | 'exclude' | 'keepMs' | 'checkEveryMs' | 'allowDataLoss' | 'forget' | 'confirm'>;
export type RestoreFlags = Partial<
  Pick<RestoreOptions, 'topics' | 'exclude' | 'copy' | 'allowDataLoss' | 'as' | 'until' | 'staging' | 'applications' | 'showPlan'>
>;

const { resolved: KRAFT } = kraftCluster({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] });
const INTERN = { name: 'intern', read: ['public-*'], write: [], groups: [], transactions: [] };
const KAFKA_4 = { ...KRAFT, cluster: { ...KRAFT.cluster, users: [INTERN] } };
const KAFKA_08 = resolvedCluster({ topics: [] });

const flowOptions = (signal: AbortSignal): FlowOptions => ({
  inventory: 'fams.yaml',
  limit: [],
  offline: true,
  acceptNewHostKeys: false,
  questions: { interactive: false, confirm: () => Promise.resolve(true), secret: notModelled, text: () => Promise.resolve(undefined) },
  sink: () => undefined,
  signal,
  env: {},
});

function withUnreadableGroup({ groups, missing }: ConsumerGroupList): ConsumerGroupList {
  const unread = { committed: null, committedAt: null, reason: 'COORDINATOR_NOT_AVAILABLE' };
  return {
    groups: groups.map((group, i) => (i > 0 ? group : { ...group, partitions: group.partitions.map((one) => ({ ...one, ...unread })) })),
    missing,
  };
}

/** The machine on which fams-ops runs. */
export class Commands {
  /** How far its clock is ahead of the cluster's. */
  clockAheadMs = 0;
  /** What the backups have said before a confirmation, and while they ran. */
  readonly notes: string[] = [];
  participant = NO_BACKUP_PARTICIPANT;
  applications: (send: Transport) => readonly ApplicationCheckpoint[] = () => [];
  readonly directory: InterceptedDirectory;
  readonly isForeign: boolean;
  private readonly cluster: MemoryCluster;

  constructor(dir: string, cluster: MemoryCluster, isForeign: boolean) {
    this.directory = new InterceptedDirectory(dir);
    this.cluster = cluster;
    this.isForeign = isForeign;
  }

  get now(): number {
    return this.cluster.now + this.clockAheadMs;
  }

  backup(flags: BackupFlags, interruptions: Interruptions, unreadable: BackupStep['unreadable']): Promise<Exit<BackupResult>> {
    const external = this.isForeign ? { bootstrapServer: 'n1:9092', commandConfig: null, zookeeper: null } : null;
    return this.run(interruptions, (process) =>
      backUpFrom(this.source(process, unreadable), {
        ...flowOptions(process.signal),
        sink: (event) => void this.notes.push(...(event.kind === 'note' ? [event.text] : [])),
        ...flags,
        dir: this.directory.path,
        external,
        metricsFile: null,
      }),
    );
  }

  check(): Promise<Exit<BackupResult>> {
    return this.run({}, ({ signal }) => checkBackup(this.directory.path, flowOptions(signal)));
  }

  restore(into: MemoryCluster, flags: RestoreFlags, interruptions: Interruptions = {}): Promise<Exit<RestoreResult>> {
    return this.run(interruptions, async (process) => {
      const defaults = { topics: [], exclude: [], copy: null, allowDataLoss: false, as: null, until: null, staging: false, acls: false };
      const options = {
        ...flowOptions(process.signal),
        ...defaults,
        applications: [],
        showPlan: () => undefined,
        ...flags,
        dir: this.directory.path,
        planOnly: false,
      };
      const observe = (): Promise<RestoreTarget> => Promise.resolve(targetOf(into, process, this.applications(process.send)));
      return restoreInto(await openBackupForRestore(this.directory.path, options.allowDataLoss), options, {
        observe,
        underLock: async (_, work) => work(await observe()),
      });
    });
  }

  private async run<R extends object>(
    interruptions: Interruptions,
    command: (process: SimulatedProcess) => Promise<Outcome<R>>,
  ): Promise<Exit<R>> {
    const process = new SimulatedProcess(interruptions);
    const exit = await process
      .run(
        this.directory,
        () => this.now,
        () => command(process),
      )
      .then(
        ({ exitCode, result }) => ({ status: exitCode, result, message: '' }),
        (error: unknown) => ({
          status: error instanceof AppError ? error.code : ('crashed' as const),
          result: null,
          message: errorMessageOf(error),
        }),
      );
    if (process.signal.aborted) return { status: 'killed', result: null, message: '', wasInterrupted: true };
    return { ...exit, wasInterrupted: process.hasTimedOut };
  }

  private source({ send }: SimulatedProcess, unreadable: BackupStep['unreadable']): BackupSource {
    const { cluster, isForeign } = this;
    const offline = unreadable?.what === 'partition' ? partitionName({ topic: unreadable.topic, partition: 0 }) : null;
    const admin = memoryAdmin(cluster, send, offline);
    const configsOf = (name: string) => {
      const topic = cluster.topics.get(name);
      return topic === undefined || (unreadable?.what === 'configs' && unreadable.topic === name)
        ? { ok: false as const, reason: `Could not read the configs of ${name}.` }
        : { ok: true as const, value: { config: topic.config, inherited: cluster.defaults } };
    };
    return {
      ...admin,
      name: 'fams',
      isLegacy: cluster.isLegacy,
      internalTopics: [],
      participant: this.participant,
      ...(!isForeign && { checkpoints: this.applications(send).map((one) => checkpointSourceOf(one, admin)) }),
      // A foreign cluster's metadata has no configs.
      metadata: async () => {
        const metadata = await admin.metadata();
        return isForeign ? { ...metadata, topics: metadata.topics.map((topic) => ({ ...topic, config: {} })) } : metadata;
      },
      topicConfigs: (topics) => send(() => new Map(topics.map(({ name }) => [name, configsOf(name)]))),
      groups: async () => {
        const list = await admin.groups();
        if (unreadable?.what === 'groups') throw new Error('no coordinator responded');
        return unreadable?.what === 'group' ? withUnreadableGroup(list) : list;
      },
      readAccess: null,
      clock: instantClock(),
      clockOffsetMs: isForeign ? null : -this.clockAheadMs,
      brokerStarts: isForeign ? '' : `start-${cluster.restarts}`,
      restoreRecords: () => {
        const hasMajority = unreadable?.what !== 'restores';
        return send(() => ({ records: parseRestoreRecords(hasMajority ? cluster.restoreRecordsFile : '') ?? new Map(), hasMajority }));
      },
      samples: () => Promise.resolve(null),
      hotList: () => Promise.resolve(null),
    };
  }
}

function targetOf(
  cluster: MemoryCluster,
  { send, signal }: SimulatedProcess,
  applications: readonly ApplicationCheckpoint[],
): RestoreTarget {
  const [admin, clock, metadata] = [memoryAdmin(cluster, send), instantClock(), cluster.metadata()];
  const live = { signal, isReachable: () => true, session: notModelled, dial: notModelled };
  return {
    sink: () => undefined,
    clock,
    participant: connectRestoreOf(KAFKA_4, live),
    planCheckpoints: (context) => planCheckpointRestores(applications, context),
    resolved: cluster.isLegacy ? KAFKA_08 : KAFKA_4,
    live,
    admin,
    facts: new Map(),
    retrier: new Retrier(admin, signal, clock),
    metadata: { ...metadata, topics: metadata.topics.map((topic) => ({ ...topic, inherited: cluster.defaults })) },
    defaults: cluster.defaults,
    ids: { cluster: 'memory', topics: new Map([...cluster.topics].map(([name, { id }]) => [name, id])) },
    records: parseRestoreRecords(cluster.restoreRecordsFile) ?? new Map(),
    saveRecords: (records) =>
      send(() => {
        cluster.restoreRecordsFile = renderRestoreRecords(records);
      }),
    hasHeadersAndTimes: !cluster.isLegacy,
    now: cluster.now,
  };
}
