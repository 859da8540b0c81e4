// Describes the KRaft metadata quorum (leader, voters, observers and their lag) and removes voters.
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import { ERROR_FIELDS, throwOnErrorCode } from './error-codes.js';
import { numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

/** A replica of the metadata log. A replaced controller appears twice: as a dead voter and as an observer with the same id. */
export interface QuorumNode {
  readonly id: number;
  /** The KRaft directory id in base64url; all zeros in a static quorum. */
  readonly directoryId: string;
  readonly logEndOffset: number;
  /** Last fetch and last caught-up times, in epoch ms on the leader's clock; -1 means never. */
  readonly fetchedAt: number;
  readonly caughtUpAt: number;
}

export interface ControllerEndpoint {
  readonly listener: string;
  readonly host: string;
  readonly port: number;
}

export interface Quorum {
  /** Node id of the active controller. */
  readonly leader: number;
  readonly epoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumNode[];
  /** Brokers, and controllers that are not voters. */
  readonly observers: readonly QuorumNode[];
  /** The endpoints that each voter has registered in the quorum, by node id. */
  readonly endpoints: ReadonlyMap<number, readonly ControllerEndpoint[]>;
}

/** Nodes fetch several times a second, so a longer gap means that the node is down or partitioned. */
const FETCH_TIMEOUT_MS = 3000;

/** Whether the node has stopped fetching. The newest fetch time, which is the leader's own, serves as the current time. */
export const hasStoppedFetching = ({ fetchedAt }: Pick<QuorumNode, 'fetchedAt'>, { voters }: Pick<Quorum, 'voters'>): boolean =>
  Math.max(...voters.map((voter) => voter.fetchedAt)) - fetchedAt > FETCH_TIMEOUT_MS;

/** The active controller appends a record twice a second, and a healthy voter replicates it within milliseconds. */
const MAX_LAG_MS = 1000;

/** Whether the controller at this address is a voter and was caught up within `MAX_LAG_MS`. */
export function isCaughtUpVoter(address: string, { voters, endpoints }: Pick<Quorum, 'voters' | 'endpoints'>): boolean {
  const now = Math.max(...voters.map(({ fetchedAt }) => fetchedAt));
  return voters.some(({ id, caughtUpAt }) => endpoints.get(id)?.[0]?.host === address && now - caughtUpAt < MAX_LAG_MS);
}

const replicas = structArray({
  replicaId: numberField,
  replicaDirectoryId: stringField,
  logEndOffset: numberField,
  lastFetchTimestamp: numberField,
  lastCaughtUpTimestamp: numberField,
});
const describeQuorum = defineKafkaApiCall(
  'DescribeQuorum',
  {
    topics: structArray({ topicName: stringField, partitions: structArray({ partitionIndex: numberField }) }),
  },
  {
    errorCode: numberField,
    topics: structArray({
      partitions: structArray({
        errorCode: numberField,
        leaderId: numberField,
        leaderEpoch: numberField,
        highWatermark: numberField,
        currentVoters: replicas,
        observers: replicas,
      }),
    }),
    nodes: structArray({ nodeId: numberField, listeners: structArray({ name: stringField, host: stringField, port: numberField }) }),
  },
);

/** Any broker forwards this request to the active controller. Throws if there is no active controller. */
export async function readQuorum(broker: BrokerClient): Promise<Quorum> {
  const metadata = { topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] };
  const { errorCode, topics, nodes } = await broker.send(describeQuorum, { topics: [metadata] });
  const partition = topics[0]?.partitions[0];
  const error = brokerErrorOf({ errorCode: errorCode === 0 ? (partition?.errorCode ?? -1) : errorCode });
  if (error !== null || partition === undefined)
    throw new Error(`could not reach the active controller: ${error?.message ?? 'no response'}`);
  return {
    leader: partition.leaderId,
    epoch: partition.leaderEpoch,
    highWatermark: partition.highWatermark,
    voters: partition.currentVoters.map(nodeOf),
    observers: partition.observers.map(nodeOf),
    endpoints: new Map(
      nodes.map(({ nodeId, listeners }) => [nodeId, listeners.map(({ name, host, port }) => ({ listener: name, host, port }))]),
    ),
  };
}

const nodeOf = (node: {
  readonly replicaId: number;
  readonly replicaDirectoryId: string;
  readonly logEndOffset: number;
  readonly lastFetchTimestamp: number;
  readonly lastCaughtUpTimestamp: number;
}): QuorumNode => ({
  id: node.replicaId,
  directoryId: node.replicaDirectoryId,
  logEndOffset: node.logEndOffset,
  fetchedAt: node.lastFetchTimestamp,
  caughtUpAt: node.lastCaughtUpTimestamp,
});

/** The cluster id must be an explicit null: it defaults to an empty string, which matches no cluster. */
const ANY_CLUSTER = { clusterId: null };

const removeRaftVoter = defineKafkaApiCall(
  'RemoveRaftVoter',
  { clusterId: nullableField(stringField), voterId: numberField, voterDirectoryId: stringField },
  ERROR_FIELDS,
);

/** It is not an error if the controller is not a voter. */
export async function removeVoter(broker: BrokerClient, id: number, directoryId: string): Promise<void> {
  const response = await broker.send(removeRaftVoter, { ...ANY_CLUSTER, voterId: id, voterDirectoryId: directoryId });
  throwOnErrorCode(broker, `Could not remove controller ${id} from the quorum`, response, ['VOTER_NOT_FOUND']);
}
