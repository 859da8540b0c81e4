// Plans replace --replica. A replica is set aside only while an intact, in-sync one leads, and deleted only once its copy is both.
import type { HostName } from '../model/cluster.js';
import type { ServiceDefinition } from '../model/component.js';
import { replicaName, type ReplicaLocation, type ScannedReplica } from '../model/corruption.js';
import type { PartitionState } from '../model/observed.js';
import { actionHead, type Action, type Stage } from '../model/plan/action.js';
import { partitionName } from '../model/plan/replicas.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import { preferredElectionStage } from './preferred-election.js';

export interface ReplicaRepair {
  readonly host: HostName;
  readonly service: ServiceDefinition;
  readonly replica: ReplicaLocation;
  readonly state: PartitionState;
  /** The other replicas that are intact and in sync. */
  readonly sources: readonly ScannedReplica[];
  /** True if an earlier run has set the replica aside, and its copy is intact so far. */
  readonly isResumed: boolean;
}

const stageOf = (title: string, action: Action): Stage => ({ id: action.kind, title, actions: [action], width: 'one', after: [] });

export function planReplicaRepair(repair: ReplicaRepair): readonly Stage[] {
  const { host, service, replica, sources, isResumed } = repair;
  const { broker } = replica;
  const name = replicaName(replica);
  const setAside = stageOf('Set the corrupt replica aside', {
    ...actionHead(host, KAFKA_COMPONENT, 'replica-set-aside', name),
    summary: `restart kafka, and set its replica of ${name} aside once an intact one leads`,
    service,
    replica,
    sources,
  });
  return [
    ...leadershipStages(repair),
    ...(isResumed ? [] : [{ ...setAside, after: [{ component: KAFKA_COMPONENT, hosts: [host] }] }]),
    stageOf('Copy the replica', {
      ...actionHead(host, KAFKA_COMPONENT, 'catch-up'),
      summary: `wait until ${name} on broker ${broker} is in sync`,
      // Another partition may be stuck at a corrupt leader of its own.
      only: partitionName(replica),
      broker,
      failsIfStalled: true,
    }),
    stageOf('Check the copy', {
      ...actionHead(host, KAFKA_COMPONENT, 'replica-discard', name),
      summary: `check every batch of the new ${name}, then delete the corrupt one`,
      replica,
    }),
    preferredElectionStage(host),
  ];
}

/**
 * A broker that stops hands over to the first other in-sync replica. If that one is corrupt too, or a follower may be stuck at the
 * leader's damage, an intact replica becomes the preferred leader first.
 */
function leadershipStages({ host, replica, state, sources, isResumed }: ReplicaRepair): readonly Stage[] {
  const { topic, partition, broker } = replica;
  const { replicas, isr, leader } = state;
  const [source] = sources;
  const isSource = (id: number | undefined): boolean => sources.some((other) => other.broker === id);
  const successor = replicas.find((id) => id !== broker);
  const handsOver = leader === broker && isr.length === replicas.length && isSource(successor);
  // Kafka periodically returns the leadership to the preferred replica.
  const staysIntact = isSource(leader) && (replicas[0] === broker || isSource(replicas[0]));
  if (source === undefined || handsOver || staysIntact || (isResumed && isr.includes(broker))) return [];
  const to = [source.broker, ...replicas.filter((id) => id !== source.broker)];
  const reorder = stageOf('Let an intact replica lead', {
    ...actionHead(source.host, KAFKA_COMPONENT, 'reassign', replicaName(replica)),
    summary: `make broker ${source.broker} the preferred leader of ${replicaName(replica)}`,
    move: { topic, partition, from: replicas, to, bytes: 0 },
    pauseAboveMs: null,
    throttle: null,
  });
  return [reorder, { ...preferredElectionStage(source.host), id: `leaders:${host}` }];
}
