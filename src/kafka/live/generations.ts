// Selects the admin client and the other online operations for the cluster's Kafka generation (ZooKeeper or KRaft).
import type { QuorumMember } from '../../model/queries/quorum.js';
import type { HostName } from '../../model/cluster.js';
import type { KafkaAdminFactory } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ProduceConsumeResult } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { EvidenceReadContext } from '../../model/check.js';
import { controllerStatusSource } from '../kraft/quorum/live/sources.js';
import { toQuorumMembers as controllersAsMembers } from '../kraft/quorum/live/voters.js';
import { zkRepliesToQuorumMembers } from '../zk/zookeeper/live/ensemble.js';
import { readZkServerReplies } from '../zk/zookeeper/live/sources.js';
import { kafkaGenerationOf } from '../generations.js';
import { zkAdminFactory } from '../zk/admin/admin.js';
import { loadAdminCredentials } from '../kraft/admin/admin-certificate.js';
import { kraftAdminFactory } from '../kraft/admin/admin.js';
import { kraftConsoleTools } from '../kraft/admin/console-tools.js';
import { readLostVoterIdentity, readStrandedObservers } from '../kraft/quorum/live/lost-majority.js';
import { startedListenerProblem } from '../kraft/security/live/client-listeners.js';
import { kraftProbeSender } from '../kraft/admin/probe.js';
import type { ProbeRecordSenderFactory } from './probe.js';
import { zkConsoleTools } from '../zk/admin/console-tools.js';
import { runConsoleRoundTrip, type ConsoleTools } from './console-round-trip.js';
import { zkProbeSender } from '../zk/admin/probe.js';
import { chooseZkUncleanLeaders } from '../zk/admin/unclean-election.js';
import { chooseKraftUncleanLeaders } from '../kraft/admin/unclean-election.js';
import type { UncleanLeaderChooser } from './unclean-election.js';

interface GenerationOps {
  readonly createAdmin: KafkaAdminFactory;
  /** Picks the most complete surviving replica for each partition whose in-sync replicas were all on lost brokers. */
  readonly chooseLeaders: UncleanLeaderChooser;
  /** Reads the identity that a new controller needs to replace a lost voter when there is no majority. Null if the node id is enough. */
  readonly lostVote: typeof readLostVoterIdentity | null;
  readonly strandedObservers: typeof readStrandedObservers;
  readonly probeSender: ProbeRecordSenderFactory;
  readonly consoleTools: ConsoleTools;
  /** Null if clients use the listener that the brokers use among themselves. */
  readonly startedListenerProblem: typeof startedListenerProblem | null;
  readonly readQuorumMembers: (context: EvidenceReadContext) => Promise<readonly QuorumMember[]>;
}

const GENERATION_OPS: Readonly<Record<string, GenerationOps>> = {
  '0.8': {
    createAdmin: zkAdminFactory,
    chooseLeaders: chooseZkUncleanLeaders,
    lostVote: null,
    strandedObservers: () => Promise.resolve([]),
    probeSender: zkProbeSender,
    consoleTools: zkConsoleTools,
    startedListenerProblem: null,
    readQuorumMembers: async (context) => zkRepliesToQuorumMembers(await readZkServerReplies(context)),
  },
  '4': {
    createAdmin: kraftAdminFactory(loadAdminCredentials),
    chooseLeaders: chooseKraftUncleanLeaders,
    lostVote: readLostVoterIdentity,
    strandedObservers: readStrandedObservers,
    probeSender: kraftProbeSender,
    consoleTools: kraftConsoleTools,
    startedListenerProblem,
    readQuorumMembers: async (context) => controllersAsMembers(await context.once(controllerStatusSource)),
  },
};

function generationOps({ cluster }: ResolvedCluster): GenerationOps {
  const { name } = kafkaGenerationOf(cluster.software.kafka.version);
  const ops = GENERATION_OPS[name];
  if (ops === undefined) throw new Error(`no live operations are defined for Kafka ${name}`);
  return ops;
}

export const createAdmin: KafkaAdminFactory = (resolved, ...rest) => generationOps(resolved).createAdmin(resolved, ...rest);

/** @throws AppError NOT_READY if a follower does not report its log end offset, because the best replica is then unknown */
export const chooseUncleanLeaders: GenerationOps['chooseLeaders'] = (lost, leaderless, resolved, live) =>
  generationOps(resolved).chooseLeaders(lost, leaderless, resolved, live);

/** Null if a new quorum member needs only the lost member's node id to replace it, as in ZooKeeper. */
export const lostVoterIdentityReader = (resolved: ResolvedCluster): GenerationOps['lostVote'] => generationOps(resolved).lostVote;

export const strandedObserversReader = (resolved: ResolvedCluster): GenerationOps['strandedObservers'] =>
  generationOps(resolved).strandedObservers;

/** A null `topic` means the probe topic. Throws an AppError if no broker host is reachable. */
export const consoleRoundTrip = (
  resolved: ResolvedCluster,
  live: LiveCluster,
  reachable: readonly HostName[],
  topic: string | null,
): Promise<ProduceConsumeResult> => runConsoleRoundTrip(generationOps(resolved).consoleTools, resolved, live, reachable, topic);

/** Why clients cannot use the broker that has just started on this host; null if they can. */
export const clientListenerProblem: typeof startedListenerProblem = async (host, resolved, live) =>
  (await generationOps(resolved).startedListenerProblem?.(host, resolved, live)) ?? null;

export const createProbeSender: ProbeRecordSenderFactory = (resolved, ...rest) => generationOps(resolved).probeSender(resolved, ...rest);

export const readQuorumMembers: GenerationOps['readQuorumMembers'] = (context) =>
  generationOps(context.resolved).readQuorumMembers(context);
