// Evidence in a form that is easy to write in tests, and its conversion for the check engine.
import {
  consoleRoundTripSource,
  consumerGroupsSource,
  endOfRunMetadataSource,
  logCleanerSource,
  brokerMetadataResponses,
  listenerReachabilitySource,
  roundTripProbeSource as probeSource,
  metadata as metadataSource,
  openTransactionsSource,
} from '../../src/kafka/live/sources.js';
import { parseZkBrokerConfig as parseBrokerConfig } from '../../src/kafka/zk/config/node-config.js';
import { brokerConfigSource } from '../../src/kafka/live/node-sources.js';
import { sparkMasterStatusSource } from '../../src/streaming/spark/live/sources.js';
import { quorumMembers } from '../../src/kafka/live/quorum.js';
import { zkRepliesToQuorumMembers } from '../../src/kafka/zk/zookeeper/live/ensemble.js';
import type { ZkServerReply } from '../../src/kafka/zk/zookeeper/live/servers.js';
import { zookeeperStatus as memberSource, zkTestWriteSource } from '../../src/kafka/zk/zookeeper/live/sources.js';
import { clusterEvidenceEntry, buildCheckEvidence, perHostEvidenceEntry } from '../../src/model/checks/evidence.js';
import { facts, sshLoginTimeSource } from '../../src/model/checks/sources.js';
import { evaluateChecks as judgeEvidence } from '../../src/verify/judge.js';
import { peerReachabilitySource } from '../../src/verify/sources.js';
import type { Check, CheckReport } from '../../src/model/check.js';
import type { NodeConfig } from '../../src/model/kafka-config.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import type { ReadResult } from '../../src/model/read-result.js';
import type { ClusterEvidenceSource, CheckEvidence, HostEvidenceSource } from '../../src/model/source.js';

export const read = <T>(value: T): ReadResult<T> => ({ ok: true, value });
export const failedRead = (reason: string): { readonly ok: false; readonly reason: string } => ({ ok: false, reason });

/** All sources of a running cluster, by short test names. */
const HOST_SOURCE_BY_NAME = {
  reach: sshLoginTimeSource,
  facts,
  member: memberSource,
  brokerAnswers: brokerMetadataResponses,
  reachability: peerReachabilitySource,
  writes: zkTestWriteSource,
  master: sparkMasterStatusSource,
  logCleaner: logCleanerSource,
};
const CLUSTER_SOURCE_BY_NAME = {
  metadata: metadataSource,
  later: endOfRunMetadataSource,
  probe: probeSource,
  operatorReach: listenerReachabilitySource,
  groups: consumerGroupsSource,
  transactions: openTransactionsSource,
  console: consoleRoundTripSource,
};

type ValueOf<S> = S extends HostEvidenceSource<infer T> ? T : S extends ClusterEvidenceSource<infer T> ? T : never;
export type HostSourceName = keyof typeof HOST_SOURCE_BY_NAME;
export type ClusterSourceName = keyof typeof CLUSTER_SOURCE_BY_NAME;
type HostValues = { readonly [K in HostSourceName]: ValueOf<(typeof HOST_SOURCE_BY_NAME)[K]> };

/** The read result of every source. */
export type Answers = { readonly [K in HostSourceName]: ReadonlyMap<string, ReadResult<HostValues[K]>> } & {
  readonly [K in ClusterSourceName]: ReadResult<ValueOf<(typeof CLUSTER_SOURCE_BY_NAME)[K]>>;
};

export const asEvidence = (answers: Answers): CheckEvidence =>
  buildCheckEvidence([
    perHostEvidenceEntry(sshLoginTimeSource, answers.reach),
    perHostEvidenceEntry(facts, answers.facts),
    perHostEvidenceEntry(memberSource, answers.member),
    perHostEvidenceEntry(brokerMetadataResponses, answers.brokerAnswers),
    perHostEvidenceEntry(peerReachabilitySource, answers.reachability),
    perHostEvidenceEntry(zkTestWriteSource, answers.writes),
    perHostEvidenceEntry(sparkMasterStatusSource, answers.master),
    perHostEvidenceEntry(logCleanerSource, answers.logCleaner),
    perHostEvidenceEntry(brokerConfigSource, brokerConfigsOf(answers)),
    clusterEvidenceEntry(quorumMembers, read(zkRepliesToQuorumMembers(repliesOf(answers)))),
    clusterEvidenceEntry(metadataSource, answers.metadata),
    clusterEvidenceEntry(endOfRunMetadataSource, answers.later),
    clusterEvidenceEntry(probeSource, answers.probe),
    clusterEvidenceEntry(listenerReachabilitySource, answers.operatorReach),
    clusterEvidenceEntry(consumerGroupsSource, answers.groups),
    clusterEvidenceEntry(openTransactionsSource, answers.transactions),
    clusterEvidenceEntry(consoleRoundTripSource, answers.console),
  ]);

/** On Kafka 0.8, the broker config is derived from server.properties on the host. */
const brokerConfigsOf = (answers: Answers): ReadonlyMap<string, ReadResult<NodeConfig>> =>
  new Map(
    [...answers.facts].map(([host, answer]): readonly [string, ReadResult<NodeConfig>] => {
      if (!answer.ok) return [host, answer];
      const [, file] = Object.entries(answer.value.files).find(([path]) => path.endsWith('/server.properties')) ?? [];
      return [
        host,
        file?.kind === 'file' && file.text !== null ? read(parseBrokerConfig(file.text)) : failedRead('server.properties is missing'),
      ];
    }),
  );

/** Quorum membership is derived from the responses of the ZooKeeper servers. */
const repliesOf = ({ member, reach: reached }: Answers): readonly ZkServerReply[] =>
  [...member].map(([host, answer]) => ({
    host,
    reached: reached.get(host)?.ok === true,
    answers: answer.ok ? answer.value : null,
    reason: answer.ok ? '' : answer.reason,
  }));

/** Runs the checks through the check engine. */
export const judge = (
  checks: readonly Check[],
  { evidence, ms }: { readonly evidence: Answers; readonly ms: Readonly<Record<string, number>> },
  resolved: ResolvedCluster,
): readonly CheckReport[] => judgeEvidence(checks, { evidence: asEvidence(evidence), ms }, resolved);

/** Replaces the result of one source for one host. */
export function withHost<K extends HostSourceName>(answers: Answers, source: K, name: string, answer: ReadResult<HostValues[K]>): Answers {
  return { ...answers, [source]: new Map(answers[source] as ReadonlyMap<string, ReadResult<HostValues[K]>>).set(name, answer) };
}

export const HOST_SOURCES = ['reach', 'facts', 'member', 'brokerAnswers', 'reachability', 'writes', 'logCleaner'] as const;
export const CLUSTER_SOURCES = ['metadata', 'later', 'probe', 'operatorReach', 'groups', 'transactions', 'console'] as const;
export const SOURCES = { ...HOST_SOURCE_BY_NAME, ...CLUSTER_SOURCE_BY_NAME };

/** Makes one host unreachable. */
export function withoutHost(answers: Answers, name: string, reason = 'connect ECONNREFUSED'): Answers {
  return HOST_SOURCES.reduce<Answers>(
    (all, source) => withHost(all, source, name, failedRead(source === 'reach' ? reason : 'the host cannot be reached')),
    answers,
  );
}

export const withCluster = (answers: Answers, source: ClusterSourceName, answer: Answers[ClusterSourceName]): Answers => ({
  ...answers,
  [source]: answer,
});
