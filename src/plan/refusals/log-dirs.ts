// Refuses a change of log.dirs that would leave replicas behind, or with which a Kafka 4 broker would not start (exit 5).
import { AppError, refusal } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import { inventoryDirsOf, METADATA_LOG_DIR, replicaEntriesIn } from '../../model/queries/log-dirs.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { deployedDataDirs } from '../../service-files/deployed-config.js';
import { formatList, pluralize } from '../../util/text.js';
import { canMoveReplicas } from '../log-dirs/retirement.js';
import { dirBelongsToInstance, type InstanceWithHostFacts } from './identity-files.js';

export const logDirNotEmptyError = (host: HostName, path: string, replicas: readonly string[]): AppError =>
  new AppError(
    'DATA_REFUSED',
    `Log directory ${path} on ${host} is no longer in the inventory, but holds ${pluralize(replicas.length, 'replica')} (${formatList(replicas, 3)}).`,
    {
      where: { host, file: path },
      todo: [
        'Run "fams-ops rebalance" to empty it while the broker runs, then "fams-ops provision".',
        'To keep the directory, add it to log.dirs again.',
      ],
    },
  );

export const checkRetiringDirsEmpty = ({ facts }: InstanceWithHostFacts, retiring: readonly string[]): readonly AppError[] =>
  retiring.flatMap((path) => {
    const replicas = replicaEntriesIn(facts.dirs[path]);
    return replicas.length === 0 ? [] : [logDirNotEmptyError(facts.host, path, replicas)];
  });

/** The ways to give up a directory that "rebalance" cannot empty in the broker's current state. */
export function droppedLogDirAdvice(
  subject: InstanceWithHostFacts,
  dropped: readonly string[],
  resolved: ResolvedCluster,
): readonly string[] {
  const { placed, facts } = subject;
  const deployed = deployedDataDirs(placed);
  if (!canMoveReplicas(placed, resolved))
    return placed.instance.component === KAFKA_COMPONENT && inventoryDirsOf(placed).length < deployed.length
      ? [
          `Kafka ${resolved.cluster.software.kafka.version} cannot move replicas between log directories. To remove one, move the replicas to other brokers ` +
            `with "fams-ops drain ${facts.host}", unless it is empty. Then run "fams-ops stop kafka --limit ${facts.host}" and provision.`,
        ]
      : [];
  const steps = '"fams-ops rebalance" and "fams-ops provision"';
  const added = inventoryDirsOf(placed).filter((path) => !deployed.includes(path));
  const isMounted = dropped.every((path) => dirBelongsToInstance(subject, facts.dirs[path]));
  if (dropped.length === deployed.length || (added.length > 0 && isMounted))
    return [
      `To move it while the broker runs, first provision with log.dirs: ${[...deployed, ...added].join(',')}. ` +
        `Then remove ${formatList(dropped)} from log.dirs, and run ${steps}.`,
    ];
  const ifFailed = `If the disk has failed, run "fams-ops replace ${facts.host}" to copy its replicas from the other brokers.`;
  return isMounted
    ? [`To empty the directory, run "fams-ops start kafka --limit ${facts.host}", then ${steps}.`, ifFailed]
    : ['If its disk is not mounted, mount it, then run the same command again.', ifFailed];
}

/** Kafka exits if it finds a metadata log outside the first directory, or one partition in two directories. */
export function checkBrokerCanLoadDirs({ placed, facts }: InstanceWithHostFacts): readonly AppError[] {
  const { host, dirs } = facts;
  const wanted = inventoryDirsOf(placed);
  const logsIn = (path: string): readonly string[] => {
    const dir = dirs[path];
    return [...(dir?.kind === 'dir' ? dir.entries.filter((name) => name === METADATA_LOG_DIR) : []), ...replicaEntriesIn(dir)];
  };
  for (const path of wanted.filter((one) => !deployedDataDirs(placed).includes(one))) {
    const elsewhere = new Set(wanted.filter((other) => other !== path).flatMap(logsIn));
    const stale = logsIn(path).filter((name) => elsewhere.has(name));
    if (stale.length > 0)
      return refusal(
        'DATA_REFUSED',
        `${path} on ${host} has old copies of logs that the broker now keeps elsewhere: ${formatList(stale, 3)}.`,
        {
          where: { host, file: path },
          todo: ['Use a new, empty directory on that disk in log.dirs.'],
        },
      );
  }
  const misplaced = wanted.slice(1).find((path) => logsIn(path).includes(METADATA_LOG_DIR));
  if (misplaced === undefined) return [];
  return refusal('DATA_REFUSED', `${misplaced} on ${host} holds the broker's metadata log, so it must be first in log.dirs.`, {
    where: { host, file: misplaced },
    todo: [`Set log.dirs: ${[misplaced, ...wanted.filter((path) => path !== misplaced)].join(',')}.`],
  });
}
