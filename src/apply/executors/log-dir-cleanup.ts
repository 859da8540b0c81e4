// The steps before and after the restart with which a broker gives up a log directory.
import { AppError } from '../../errors/app-error.js';
import { readReplicaBytesByLogDir } from '../../kafka/live.js';
import type { HostName } from '../../model/cluster.js';
import type { Action, ActionOfKind } from '../../model/plan/action.js';
import { partitionName } from '../../model/plan/replicas.js';
import { KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import { inventoryDirsOf, METADATA_LOG_DIR } from '../../model/queries/log-dirs.js';
import { activePartitions } from '../../model/queries/topics.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { logDirNotEmptyError } from '../../plan/refusals/log-dirs.js';
import { formatList } from '../../util/text.js';
import { sequentialExecutor, type ClusterActionContext } from './executor.js';
import { removeDirExecutor } from './remove.js';

const brokerOn = (host: HostName, resolved: ResolvedCluster): PlacedInstance | undefined =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);

/**
 * @param files the files that are written just before the restart
 * @throws AppError DATA_REFUSED if the broker on this host has replicas in a directory that it would not load again
 */
export async function requireDroppedLogDirsEmpty(
  host: HostName,
  files: readonly Action[],
  { resolved, admin }: Pick<ClusterActionContext, 'resolved' | 'admin'>,
): Promise<void> {
  const broker = brokerOn(host, resolved);
  if (!broker?.running || admin.logDirMoves === undefined) return;
  const getsConfig = files.some((file) => file.kind === 'file' && file.path === broker.layout.config?.path);
  const next = getsConfig ? inventoryDirsOf(broker) : (broker.onDisk ?? broker.running).dataDirs;
  // A directory that is back in the inventory was also written back to the config, by an earlier stage.
  const dropped = broker.running.dataDirs.filter((path) => !next.includes(path) && !inventoryDirsOf(broker).includes(path));
  if (dropped.length === 0) return;
  for (const { path, replicas } of await admin.logDirMoves.contents(runningBrokerId(broker)))
    if (dropped.includes(path) && replicas.length > 0) throw logDirNotEmptyError(host, path, replicas.map(partitionName));
}

/** Matches no replica. The broker has fetched the metadata log again, and would not start if the directory came back with the old one. */
const LEFTOVERS = String.raw`^(${METADATA_LOG_DIR}|.+-delete|\.lock|meta\.properties|bootstrap\.checkpoint|[a-z-]+-offset-checkpoint|\.kafka_cleanshutdown)(\.tmp)?$`;

export const logDirCleanupExecutor = sequentialExecutor<'log-dir-cleanup'>(async (action, context) => {
  await requireUnused(action, context.cluster);
  const proof = { of: 'data', record: action.identity, names: LEFTOVERS } as const;
  const [removed] = await removeDirExecutor.run([{ ...action, kind: 'remove', proof }], context);
  return removed ?? { result: 'not-run' };
});

/** A topic can be created in the moment between the last look and the stop. The broker copies such a replica again, if there is another. */
async function requireUnused({ host, path, broker: id }: ActionOfKind<'log-dir-cleanup'>, context: ClusterActionContext): Promise<void> {
  const { admin, resolved, live } = context;
  const where = { host, file: path };
  const broker = brokerOn(host, resolved);
  if (broker === undefined) throw new Error(`${host} has no broker`);
  if ((await admin.logDirs(broker)).some((dir) => dir.path === path))
    throw new AppError('NOT_READY', `The broker on ${host} still uses ${path}.`, { where, todo: ['Run "fams-ops provision" again.'] });
  const left = (await readReplicaBytesByLogDir(broker, live)).get(path);
  const stranded = activePartitions(await admin.metadata())
    .filter((partition) => partition.replicas.every((replica) => replica === id) && (left?.get(partitionName(partition)) ?? 0) > 0)
    .map(partitionName);
  if (stranded.length === 0) return;
  const problem = `The only replica of ${formatList(stranded, 3)} was created in ${path} on ${host} while the broker stopped, and is now empty.`;
  throw new AppError('TOPIC_FAILED', problem, {
    where,
    todo: [`Its first records are kept in ${path}. Read them with "kafka-dump-log.sh --print-data-log", and produce them again.`],
  });
}
