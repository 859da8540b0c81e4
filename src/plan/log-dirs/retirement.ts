// What provision does when a running broker gains or loses a log directory.
import { kafkaGenerationOf } from '../../kafka/index.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import { actionHead, type Action, type Stage } from '../../model/plan/action.js';
import { flatMapWithFacts, KAFKA_COMPONENT, placedInstancesOf, runningBrokerId } from '../../model/queries/instances.js';
import { inventoryDirsOf, replicaEntriesIn } from '../../model/queries/log-dirs.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { deployedDataDirs } from '../../service-files/deployed-config.js';
import { formatList } from '../../util/text.js';
import { realPath } from '../refusals/symlinks.js';
import { parseIdentityRecord } from '../resolve/ids.js';
import { deferUntilRestart } from '../software-switch.js';

export const canMoveReplicas = ({ instance }: PlacedInstance, { cluster }: ResolvedCluster): boolean =>
  instance.component === KAFKA_COMPONENT && kafkaGenerationOf(cluster.software.kafka.version).supports.logDirMoves;

/** False for the mount point of a disk that is not mounted, and for the directory of another broker or cluster. */
export function isOwnLogDir(path: string, broker: PlacedInstance, { dirs }: HostFacts): boolean {
  const dir = dirs[path];
  const record = dir?.kind === 'dir' && dir.identity !== null ? parseIdentityRecord(dir.identity) : null;
  const cluster = broker.layout.dataDirs[0]?.record.cluster;
  return record !== null && record.cluster === cluster && record.component === KAFKA_COMPONENT && record.id === runningBrokerId(broker);
}

/** Whether `replace` can give up single log directories, because the broker has another one. */
export const canReplaceLogDir = (broker: PlacedInstance, host: HostFacts, resolved: ResolvedCluster): boolean =>
  canMoveReplicas(broker, resolved) &&
  inventoryDirsOf(broker).some((path) => deployedDataDirs(broker).includes(path) && isOwnLogDir(path, broker, host));

/**
 * The directories that have left the inventory, and that the running broker can empty into those that stay. None while the inventory also
 * has a new one, which may be a typo or another path to the same directory.
 */
export function retiringLogDirs(broker: PlacedInstance, host: HostFacts, resolved: ResolvedCluster): readonly string[] {
  const inUse = broker.running?.dataDirs ?? [];
  const dropped = inUse.filter((path) => !inventoryDirsOf(broker).includes(path));
  if (inventoryDirsOf(broker).some((path) => !inUse.includes(path)) || !canMoveReplicas(broker, resolved)) return [];
  return dropped.filter((path) => isOwnLogDir(path, broker, host) && broker.lostDirs?.includes(path) !== true);
}

/** The broker as if the inventory still listed its retiring directories. */
export function withRetiringDirs(broker: PlacedInstance, facts: FactsByHost, resolved: ResolvedCluster): PlacedInstance {
  const { instance, layout, running } = broker;
  const host = facts.get(instance.host.name);
  const [first] = layout.dataDirs;
  if (host === undefined || first === undefined || running === null || retiringLogDirs(broker, host, resolved).length === 0) return broker;
  return { ...broker, layout: { ...layout, dataDirs: running.dataDirs.map((path) => ({ ...first, path })) } };
}

/**
 * A broker puts new replicas into its emptiest directory. So it gets its new config only just before its restart, once it has confirmed
 * that the directory is still empty. Until then, it keeps the directory if it crashes.
 */
export function withLogDirsRetired(stages: readonly Stage[], resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const actions = flatMapWithFacts(brokers, facts, (broker, host) =>
    retiringLogDirs(broker, host, resolved).map((path) => cleanupAction(path, broker, host)),
  );
  if (actions.length === 0) return stages;
  const affected = brokers.filter(({ instance }) => actions.some(({ host }) => host === instance.host.name));
  const listsLogDirs = (action: Action): boolean =>
    action.kind === 'file' &&
    affected.some(
      ({ instance, layout }) => instance.host.name === action.host && [layout.config?.path, layout.service.run].includes(action.path),
    );
  const cleanup: Stage = { id: 'log-dir-cleanup', title: 'Clean up the former log directories', actions, width: 'all', after: [] };
  return [...deferUntilRestart(stages, listsLogDirs), cleanup];
}

function cleanupAction(path: string, broker: PlacedInstance, host: HostFacts): Action {
  const dir = host.dirs[path];
  return {
    ...actionHead(host.host, KAFKA_COMPONENT, 'log-dir-cleanup', path),
    summary: `remove the broker's remaining files from ${path}, which holds no replica`,
    broker: runningBrokerId(broker),
    path,
    real: realPath(host, path),
    identity: dir?.kind === 'dir' ? (dir.identity ?? '') : '',
  };
}

export function addedLogDirNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const notes = flatMapWithFacts(placedInstancesOf(resolved, KAFKA_COMPONENT), facts, (broker, { dirs }) => {
    const before = (broker.running ?? broker.onDisk)?.dataDirs ?? [];
    const empty = inventoryDirsOf(broker).filter((path) => replicaEntriesIn(dirs[path]).length === 0);
    const added = empty.filter((path) => !before.includes(path));
    if (added.length === 0 || before.every((path) => replicaEntriesIn(dirs[path]).length === 0)) return [];
    const advice = canMoveReplicas(broker, resolved)
      ? 'after provision, run "fams-ops rebalance" to move existing ones there'
      : `Kafka ${resolved.cluster.software.kafka.version} cannot move existing ones there`;
    return [`the broker puts only new replicas into ${formatList(added)}: ${advice}`];
  });
  return [...new Set(notes)];
}
