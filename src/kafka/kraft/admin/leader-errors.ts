// Which errors of a partition leader are retried, and for how long.
import { protocolErrorName, type KafkaErrorName } from '../../../wire/kafka-4/errors.js';
import type { LeaderResult, LeaderRetry } from '../../live/leader-router.js';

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
