// The application `totals` on a test host with the real scripts, a consumer group in memory, and a backup directory.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { checkpointSourcesOf } from '../../../src/features/applications/flows/backup.js';
import { checkpointsOf, type ObservedHosts } from '../../../src/features/applications/flows/checkpoints.js';
import { planCheckpointRestores } from '../../../src/features/applications/flows/restore.js';
import type { ApplicationPaths } from '../../../src/features/applications/model/paths.js';
import { saveApplications, type SavedApplications } from '../../../src/features/backup/flows/backup/checkpoints.js';
import type { ApplicationRestore, CheckpointRestoreContext } from '../../../src/features/backup/flows/participants.js';
import type { Cluster } from '../../../src/model/cluster.js';
import type { GroupWithOffsets } from '../../../src/model/observed.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { TestHost, type ShellName } from '../fakes/test-shells.js';
import { fileOf, freshHost } from '../fixtures/facts.js';
import { clusterWith, HOSTS, totalsOf } from './fixtures.js';

export function write(path: string, content: string | Buffer): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

export function groupOf(name: string, committed: number, hosts: readonly string[] = []): GroupWithOffsets {
  const partitions = [{ topic: 'orders', partition: 0, committed, owner: null, committedAt: null, storage: null, reason: '' }];
  return { name, members: hosts.map((host) => ({ id: host, host, topics: ['orders'] })), partitions };
}

const IDS = { cluster: 'own', topics: new Map([['orders', 'X']]) };
const IDENTITY = { format: 1, id: 'backup', source: 'fams', clusterId: 'own', isLegacy: false } as const;

export class StateHost {
  readonly host: TestHost;
  readonly cluster: Cluster;
  readonly paths: ApplicationPaths;
  /** The offset of the group `totals` in `orders`. */
  offset = 0;
  /** Runs whenever Kafka is asked for the groups. */
  onReadGroups = (): void => undefined;
  private runs = 0;

  /** @param isShared whether it has spark.storage */
  constructor(shell: ShellName, keys: object, isShared = false) {
    this.host = new TestHost(shell);
    this.cluster = clusterWith(keys, { home: this.host.home, hosts: [HOSTS[0]], storage: isShared ? this.host.dir : undefined });
    this.paths = totalsOf(resolveClusterFromInventory(this.cluster)).paths;
  }

  observe(): ObservedHosts {
    const { stamp, state, failovers, changes } = this.paths;
    const files = [stamp, state, failovers, changes]
      .filter(existsSync)
      .map((path) => [path, fileOf(readFileSync(path, 'utf8'), 0o600)] as const);
    return {
      resolved: resolveClusterFromInventory(this.cluster),
      facts: new Map([[HOSTS[0], freshHost(HOSTS[0], { files: Object.fromEntries(files) })]]),
      live: { session: () => this.host.session(), signal: new AbortController().signal },
    };
  }

  /** Writes what the launcher does at a start. */
  start(): void {
    const { localCheckpoint, stamp, work } = this.paths;
    write(`${localCheckpoint}/fams-ops.properties`, 'format=1\ncluster=own\nstart=s1\n');
    write(stamp, `${localCheckpoint}\ns1\n`);
    mkdirSync(work, { recursive: true });
  }

  backup(): Promise<SavedApplications> {
    const groups = () => {
      this.onReadGroups();
      return Promise.resolve({ groups: [groupOf('totals', this.offset)], missing: [] });
    };
    const sources = checkpointSourcesOf(this.observe(), { groups, log: { ids: () => Promise.resolve(IDS) } });
    const request = { dir: `${this.host.dir}/backup`, topics: [], exclude: [], isCheckDue: false };
    return saveApplications(sources, request, (this.runs += 1), { sink: () => undefined, signal: new AbortController().signal });
  }

  /** By default with --applications, and without a topic. */
  planRestore(changes: Partial<CheckpointRestoreContext> = {}): Promise<readonly ApplicationRestore[]> {
    return planCheckpointRestores(checkpointsOf(this.observe()), {
      backups: [
        {
          dir: `${this.host.dir}/backup`,
          identity: IDENTITY,
          manifest: { at: this.runs, copies: [], acls: [], quotas: [], missing: [] },
        },
      ],
      named: ['totals'],
      until: null,
      isWholeBackup: false,
      allowDataLoss: false,
      topics: [],
      topicIds: IDS.topics,
      logOf: () => Promise.resolve(null),
      logStartsOf: (partitions) => Promise.resolve(partitions.map(() => 0)),
      offsetInCopyOf: () => Promise.resolve(null),
      readIds: () => Promise.resolve(IDS),
      readGroups: () => Promise.resolve(new Map([['totals', groupOf('totals', this.offset)]])),
      commit: (_group, offsets) => {
        for (const { offset } of offsets) this.offset = offset;
        return Promise.resolve();
      },
      sleep: () => Promise.resolve(),
      ...changes,
    });
  }

  async restore(changes: Partial<CheckpointRestoreContext> = {}): Promise<void> {
    for (const { apply } of await this.planRestore(changes)) await apply?.();
  }
}
