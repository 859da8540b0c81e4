import type { ReadResult } from '../../../model/observed.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName, brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { withBroker, withAnyBroker, type AdminContext } from './connections.js';
import { poll } from '../../../util/poll.js';
import { arrayField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const findCoordinator = defineKafkaApiCall(
  'FindCoordinator',
  { keyType: numberField, coordinatorKeys: arrayField(stringField) },
  {
    coordinators: structArray({ nodeId: numberField, ...ERROR_FIELDS }),
  },
);
const GROUP = 0;
/** The retries end when the connection is closed at its deadline. */
const RETRIES = { timeoutMs: Infinity, intervalMs: 200 };

/** Transient errors: a new coordinator can learn of its role later than other brokers, and must then load its groups. */
const LOADING_ERRORS = ['NOT_COORDINATOR', 'COORDINATOR_LOAD_IN_PROGRESS'];

export const retryWhileCoordinatorLoads = <A>(request: () => Promise<A>, codesIn: (response: A) => readonly number[]): Promise<A> =>
  poll(request, (response) => !codesIn(response).some((code) => LOADING_ERRORS.includes(protocolErrorName(code))), RETRIES);

export async function withCoordinator<T>(context: AdminContext, group: string, talk: (broker: BrokerClient) => Promise<T>): Promise<T> {
  const id = await withAnyBroker(context, async (broker) => {
    const find = async () => (await broker.send(findCoordinator, { keyType: GROUP, coordinatorKeys: [group] })).coordinators[0];
    // `__consumer_offsets` is only created when the first group looks up its coordinator.
    const found = await poll(find, (one) => protocolErrorName(one?.errorCode ?? 0) !== 'COORDINATOR_NOT_AVAILABLE', RETRIES);
    if (found === undefined) throw new Error(`FindCoordinator returned no coordinator for group ${group}`);
    throwOnErrorCode(broker, `Could not find the coordinator of group ${group}`, found);
    return found.nodeId;
  });
  return withBroker(context, id, talk);
}

interface GroupResponse {
  readonly groupId: string;
  readonly errorCode: number;
}

/** Sends a request about several groups. An error for one group does not affect the others; a group deleted in the meantime is left out. */
export async function requestResultsByGroup<G extends GroupResponse, T>(
  request: () => Promise<{ readonly groups: readonly G[] }>,
  valueOf: (group: G) => T,
): Promise<ReadonlyMap<string, ReadResult<T>>> {
  const { groups } = await retryWhileCoordinatorLoads(request, (response) => response.groups.map(({ errorCode }) => errorCode));
  return new Map(
    groups
      .filter(({ errorCode }) => protocolErrorName(errorCode) !== 'GROUP_ID_NOT_FOUND')
      .map((group): [string, ReadResult<T>] => {
        const error = brokerErrorOf(group, [], 'Describe');
        return [group.groupId, error === null ? { ok: true, value: valueOf(group) } : { ok: false, reason: error.message }];
      }),
  );
}
