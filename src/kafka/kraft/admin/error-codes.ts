import { AppError } from '../../../errors/app-error.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { brokerErrorOf, protocolErrorName, type KafkaErrorName, type RequiredOperation } from '../../../wire/kafka-4/errors.js';
import type { LeaderResult, LeaderRetry } from '../../live/leader-router.js';
import { numberField, nullableField, stringField } from '../../../wire/kafka-4/shape.js';

export const ERROR_FIELDS = { errorCode: numberField, errorMessage: nullableField(stringField) };

/** @param accepted error codes that count as success */
export function throwOnErrorCode(
  { host }: Pick<BrokerClient, 'host'>,
  problem: string,
  response: { readonly errorCode: number; readonly errorMessage?: string | null },
  accepted: readonly KafkaErrorName[] = [],
  operation?: RequiredOperation,
): void {
  const error = brokerErrorOf(response, accepted, operation);
  if (error !== null) throw new AppError('WIRE_FAILED', `${problem}: ${error.message}`, { where: { host }, todo: error.todo });
}

// Which errors of a partition leader are retried, and for how long.

/** The metadata names a leader before that broker has opened the log, and before its high watermark has caught up. */
const RETRIABLE: readonly string[] = [
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'LEADER_NOT_AVAILABLE',
  'REPLICA_NOT_AVAILABLE',
  'OFFSET_NOT_AVAILABLE',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_LEADER_EPOCH',
] satisfies readonly KafkaErrorName[];

export const isRetriableLeaderError = (errorCode: number): boolean => RETRIABLE.includes(protocolErrorName(errorCode));

export const leaderFailure = (errorCode: number, reason = `its leader returned ${protocolErrorName(errorCode)}`): LeaderResult<never> => ({
  ok: false,
  reason,
  ...(isRetriableLeaderError(errorCode) && { retriable: true }),
});

/** Half of the request timeout, so that a health check still gets the results of the other partitions before its own deadline. */
export const leaderRetryOf = (deadlineMs: number, signal: AbortSignal): LeaderRetry => ({ stallMs: deadlineMs / 2, signal });
