// A ClusterReadCache with fixed logins and facts; all other sources use the connections that the test provides.
import { createAdmin as realAdminOf } from '../../src/kafka/live/generations.js';
import type { KafkaAdminFactory } from '../../src/model/kafka-admin.js';
import type { LiveCluster } from '../../src/model/live.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import type { ReadResult } from '../../src/model/read-result.js';
import { ClusterReadCache } from '../../src/verify/reads.js';
import type { Answers } from './evidence-answers.js';

export function readsOf(
  { reach, facts }: Pick<Answers, 'reach' | 'facts'>,
  resolved: ResolvedCluster,
  live: LiveCluster,
  createAdmin: KafkaAdminFactory = realAdminOf,
): ClusterReadCache {
  const failures = new Map(
    [...reach].flatMap(([host, read]) =>
      read.ok ? [] : [[host, read.cause instanceof Error ? read.cause : new Error(read.reason)] as const],
    ),
  );
  const loginMs = new Map([...reach].flatMap(([host, read]) => (read.ok ? [[host, read.value.ms] as const] : [])));
  const readFacts: ClusterReadCache['readFacts'] = (host) => Promise.resolve().then(() => valueOf(facts.get(host)));
  return new ClusterReadCache({ resolved, live, failures, loginMs, createAdmin, readFacts, topic: null });
}

function valueOf<T>(read: ReadResult<T> | undefined): T {
  if (read?.ok === true) return read.value;
  throw new Error(read?.reason ?? 'it was not read');
}
