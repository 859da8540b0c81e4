// Recovers partitions that lost all in-sync replicas, by unclean leader election or starting empty. Both lose records and need --allow.
import { formatBrokerIds, KAFKA_COMPONENT } from '../model/queries/instances.js';
import { pluralize, formatList } from '../util/text.js';
import type { LeaderlessPartition } from '../model/queries/unclean-election.js';
import { AppError } from '../errors/app-error.js';
import type { Action, Risk, Stage } from '../model/plan/action.js';
import type { HostName } from '../model/cluster.js';
import { partitionName, type UncleanElection } from '../model/plan/replicas.js';

/** Maximum number of partitions to list. Generous, so that the user can review them before accepting the data loss. */
const MAX_LISTED_PARTITIONS = 50;

/** `host` is the host under which the action is reported, usually the lost broker's. The risk message lists user topics first. */
export function uncleanElectionStage(
  host: HostName,
  elections: readonly UncleanElection[],
  isUserTopic: (topic: string) => boolean,
): readonly Stage[] {
  const [first] = elections;
  if (first === undefined) return [];
  const losses = elections
    .toSorted((a, b) => Number(isUserTopic(b.topic)) - Number(isUserTopic(a.topic)))
    .map((election) => `${partitionName(election)} from offset ${election.end}`);
  const detail = `the latest records were only on ${formatBrokerIds(first.lost)} and will be lost: ${formatList(losses, MAX_LISTED_PARTITIONS)}`;
  const action: Action = {
    id: `${host}/kafka/succeed`,
    host,
    component: KAFKA_COMPONENT,
    kind: 'succeed',
    summary: `run an unclean leader election for ${pluralize(elections.length, 'partition')} of lost ${formatBrokerIds(first.lost)}`,
    risks: [{ name: 'data-loss', detail, lasting: true }],
    elections,
  };
  return [{ id: 'succession', title: 'Unclean leader election', actions: [action], width: 'one', after: [] }];
}

/** Risk of starting a broker with an empty disk when it had the only replica of some partitions. */
export function lostPartitionRisks(id: number, leaderless: readonly LeaderlessPartition[]): readonly Risk[] {
  const gone = leaderless.filter(({ followers }) => followers.length === 0).map(partitionName);
  if (gone.length === 0) return [];
  const detail = `the only replicas of ${pluralize(gone.length, 'partition')} (${formatList(gone, 5)}) were on ${formatBrokerIds([id])}: all their records are lost`;
  return [{ name: 'data-loss', detail, lasting: true }];
}

/** @throws AppError DATA_REFUSED if offline brokers may have more records than the brokers that could take over */
export function refuseIfOfflineReplicaAhead(
  lost: HostName,
  leaderless: readonly LeaderlessPartition[],
  hostOf: (id: number) => HostName | undefined,
): void {
  const waiting = leaderless.filter(({ followers, down }) => followers.length === 0 && down.length > 0);
  if (waiting.length === 0) return;
  const hosts = [...new Set(waiting.flatMap(({ down }) => down))].map((id) => hostOf(id) ?? `the host of broker ${id}`);
  const [first = ''] = hosts;
  const problem =
    `Without the data of ${lost}, ${pluralize(waiting.length, 'partition')} (${formatList(waiting.map(partitionName), 3)}) can only be recovered from ` +
    `${hosts.join(', ')}, where no broker is running. Nothing was changed.`;
  throw new AppError('DATA_REFUSED', problem, {
    where: { host: lost },
    todo: [
      `Start that broker first with "fams-ops start --limit ${first}".`,
      'If that host is lost too, boot its replacement at the same address, then run the same command again.',
    ],
  });
}
