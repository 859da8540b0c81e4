import type { Finding } from '../../model/check.js';
import {
  attributeToHostOutage,
  changes,
  check,
  CLUSTER_FINDING_TARGET,
  conditional,
  crit,
  destroys,
  ok,
  on,
  ops,
  reads,
  remedy,
  unknown,
  warn,
} from '../../model/checks/check.js';
import { isCorrupt, isIntact, replicaName } from '../../model/corruption.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { OFFSETS_TOPIC } from '../../model/queries/internal-topics.js';
import { runningBrokerId } from '../../model/queries/instances.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { groupBy } from '../../util/collections.js';
import { formatList } from '../../util/text.js';
import type { BrokerDamageLog } from '../live/corruption/broker-log.js';
import { findPartition } from '../live/corruption/replicas.js';
import {
  canReadReplicas,
  corruptionSource,
  damageLogSource,
  replicaComparisonSource,
  type CorruptionEvidence,
  type PartitionDamage,
} from '../live/corruption/sources.js';
import { metadata } from '../live/sources.js';
import {
  copyAgainRemedy,
  describeDamage,
  joinRemedies,
  lostRecordsRemedies,
  replaceReplicaCommand,
  skipRemedies,
} from './corruption-remedies.js';
import { incompleteReplicaRemedy } from '../../model/checks/incomplete-replica-remedy.js';
import { describeIncomplete, type ReplicaComparison } from '../../model/incomplete-replicas.js';
import { registeredBrokerIds } from '../../model/queries/topics.js';

export const kafkaCorruption = check({
  id: 'kafka.corruption',
  title: 'No replica is known to be corrupt',
  needs: { metadata, logs: damageLogSource, corruption: corruptionSource, comparison: replicaComparisonSource },
  of: 'kafka',
  needsExtraReads: true,
  impact: { crit: 'records-unreadable', warn: 'data-at-risk' },
  explain:
    'A replica with a bad block stays in the ISR, and consumers stop at it. Reads the replicas wherever a broker has logged a failed ' +
    'fetch or a consumer group has stalled, and checks the CRCs. Damage that nobody has tried to read is not found. A corrupt replica ' +
    'is critical until it is replaced or its segment is deleted. Only warns if no replica is intact and all groups are past the ' +
    'damage, or if a repair is unfinished. Also critical for a replica from which somebody has deleted segments: as the leader, it ' +
    'would hide their records, and on Kafka 4 make its followers delete them. Warns once no replica has those records.',
  judge: ({ metadata, logs, corruption, comparison }, resolved, placed) => {
    const findings = [
      ...incompleteReplicas(comparison, canReadReplicas(resolved), metadata),
      ...corruption.partitions.map((damage) => judgePartition(damage, corruption.groups ?? [])),
      ...unloadablePartitions(corruption),
      ...placed.flatMap((broker) => unfinishedRepairs(broker, logs.get(broker.instance.host.name)?.kept ?? [], metadata)),
      ...irrecoverableSegments(comparison),
      ...emptiedPartitions(comparison, placed),
      ...(corruption.groups === null ? [unknown(CLUSTER_FINDING_TARGET, UNREAD_GROUPS, 'See the kafka.lag check.')] : []),
    ];
    if (findings.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no corrupt replica has been encountered')];
    return [...groupBy(findings, ({ target }) => target).values()].map(([first]) => first);
  },
});

const UNREAD_GROUPS = 'could not read the consumer groups, so the offsets at which they have stalled were not checked';

function incompleteReplicas({ incomplete, unread }: ReplicaComparison, canReplace: boolean, current: ClusterMetadata): readonly Finding[] {
  const registered = registeredBrokerIds(current);
  const byPartition = groupBy(incomplete, partitionName);
  const describe = (name: string): string => (byPartition.get(name) ?? []).map(describeIncomplete).join('; ');
  return [
    ...[...groupBy(incomplete, ({ host }) => host).values()].flatMap((own) => {
      const fix = incompleteReplicaRemedy(own, canReplace && registered.has(own[0].broker));
      return own.map(partitionName).map((name) => crit(name, 1, describe(name), fix));
    }),
    ...[...unread].map(([host, reason]) => unknown(host, `could not compare its replicas: ${reason}`, 'Try again in a minute.')),
  ];
}

function irrecoverableSegments({ irrecoverable = [] }: ReplicaComparison): readonly Finding[] {
  return [...groupBy(irrecoverable, ({ host }) => host)].map(([host, own]) => {
    const segments = own.map((replica) => `${replicaName(replica)} from offset ${replica.from}`);
    const topic = own.map((replica) => replica.topic).find((name) => !name.startsWith('__'));
    const restore =
      topic === undefined
        ? ''
        : remedy`To get the records back, restore each topic from an earlier backup, as in ${conditional(changes('fams-ops restore DIR --topics', topic, '--as', `${topic}-restored`))}. `;
    const groups = own.some((replica) => replica.topic === OFFSETS_TOPIC)
      ? remedy`Groups may have lost their offsets; check them with ${conditional(reads('fams-ops groups'))}. `
      : '';
    const dismiss = conditional(on(host, changes('find', ...own.map(({ dir }) => dir), '-name', '*.lost', '-delete')));
    return warn(
      host,
      own.length,
      `somebody has deleted segments of ${formatList(segments, 3)}, and no replica has those records any more`,
      remedy`${restore}${groups}To accept the loss, run ${dismiss}.`,
    );
  });
}

function emptiedPartitions({ emptied = [] }: ReplicaComparison, brokers: readonly PlacedInstance[]): readonly Finding[] {
  return emptied.map((replica) => {
    const { topic, host, to } = replica;
    const base = brokers.find(({ instance }) => instance.host.name === host)?.layout.service.base ?? '';
    const restore = conditional(changes('fams-ops restore DIR --topics', topic, '--as', `${topic}-restored`, '--until', 'TIME'));
    const dismiss = conditional(on(host, changes('rm', `${base}/run/kafka.removed`)));
    return warn(
      partitionName(replica),
      to,
      `somebody has deleted its directory, so it has lost the records before offset ${String(to)}, and has begun again at 0`,
      remedy`To get them back, run ${restore} with a time before the deletion. To accept the loss, run ${dismiss}.`,
    );
  });
}

function judgePartition(damage: PartitionDamage, groups: NonNullable<CorruptionEvidence['groups']>): Finding {
  const { partition, replicas } = damage;
  const target = partitionName(partition);
  const corrupt = replicas.filter(isCorrupt).map(({ host }) => host);
  const unread = replicas.filter(({ failure }) => failure !== null).map(({ host }) => host);
  const bringBack = remedy`First bring back the replica on ${formatList(unread)} with ${ops.start('kafka', ...unread)}.`;
  if (corrupt.length === 0)
    return attributeToHostOutage(
      unread,
      unknown(target, `the replica on ${formatList(unread)} may be corrupt, and could not be read`, bringBack),
    );
  const message = `corrupt replica: ${describeDamage(replicas)}`;
  const copyAgain = copyAgainRemedy(corrupt, partition);
  if (replicas.some((replica) => isIntact(replica) && partition.isr.includes(replica.broker)))
    return crit(target, corrupt.length, message, unread.length === 0 ? copyAgain : remedy`${bringBack} ${copyAgain}`);
  if (unread.length > 0) return crit(target, corrupt.length, message, bringBack);
  const isConsumed = groups.some(({ partitions }) => partitions.some((other) => partitionName(other) === target));
  const finding = isConsumed && skipRemedies(damage, groups).length === 0 ? warn : crit;
  return finding(
    target,
    corrupt.length,
    `${message}; no in-sync replica is intact`,
    joinRemedies(lostRecordsRemedies(damage, groups), ' '),
  );
}

const unloadablePartitions = ({ reports }: CorruptionEvidence): readonly Finding[] =>
  [...reports].flatMap(([host, open]) =>
    open
      .filter(({ kind }) => kind === 'unloadable')
      .map((report) =>
        crit(partitionName(report), 1, `the coordinator on ${host} could not load its replica`, copyAgainRemedy([host], report)),
      ),
  );

function unfinishedRepairs(broker: PlacedInstance, kept: BrokerDamageLog['kept'], current: ClusterMetadata): readonly Finding[] {
  const host = broker.instance.host.name;
  return kept.map((replica) => {
    const fix =
      findPartition(current, replica)?.replicas.includes(runningBrokerId(broker)) === true
        ? remedy`Unless it is still running, finish it with ${replaceReplicaCommand(host, replica)}.`
        : remedy`The broker no longer has this partition. To delete the files, run ${conditional(on(host, destroys('rm -r', replica.path)))}.`;
    return warn(partitionName(replica), 0, `a repair on ${host} is unfinished; the corrupt replica is kept in ${replica.path}`, fix);
  });
}
