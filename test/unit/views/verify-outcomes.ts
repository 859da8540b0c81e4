// Verify outcomes for a three-host cluster: healthy, one broker out of sync, one host unreachable, all hosts unreachable.
import { impactOf } from '../../../src/verify/impact/impact.js';
import { tierOf } from '../../../src/verify/tier.js';
import { replaceHostEvidence } from '../../../src/model/checks/evidence.js';
import { restartRemedy, conditional, destroys, ops, reads, remedy, toRemedy, brokenShellRemedy } from '../../../src/model/checks/check.js';
import type { CheckReport, CheckStatus, Remedy, RemedyOrText } from '../../../src/model/check.js';
import type { ZooKeeperStatus } from '../../../src/model/observed.js';
import type { VerifyOutcome } from '../../../src/flows/verify.js';
import { verdictExitCode, verdictSummary, healthVerdictOf } from '../../../src/verify/verdict.js';
import {
  asEvidence,
  healthy,
  member,
  read,
  metadata,
  resolvedCluster,
  SOURCES,
  topic,
  failedRead,
  withCluster,
  withoutHost,
  type Answers,
} from '../../support/fixtures/evidence.js';
import { consumer } from '../../support/fixtures/evidence-parts.js';

export const resolved = resolvedCluster({ topics: [topic('user-behavior-topic', 2, 3), topic('fams-ops-probe', 3, 3)] });
const HOSTS = ['n1', 'n2', 'n3'];

export const report = (status: CheckStatus, id: string, target: string, message: string, fix: RemedyOrText = ''): CheckReport => ({
  id,
  target,
  status,
  value: null,
  message,
  ...toRemedy(fix),
  tier: tierOf(id, target),
  ms: 10,
});

export const causedBy = ({ id, target }: Pick<CheckReport, 'id' | 'target'>, reports: readonly CheckReport[]): readonly CheckReport[] =>
  reports.map((one) => ({ ...one, causedBy: { id, target } }));

export function outcomeOf(reports: readonly CheckReport[], evidence: Answers): VerifyOutcome {
  const found = healthVerdictOf(reports);
  const result = {
    ...found,
    impact: impactOf(found.checks, { evidence: asEvidence(evidence), resolved }),
    sentence: verdictSummary(found),
    startedAt: '2026-01-02T03:04:05.678Z',
    ms: 1234,
  };
  const code = verdictExitCode(found, evidence.reach);
  return { cluster: 'fams', ok: code === 0, exitCode: code, result, evidence: asEvidence(evidence), resolved };
}

/** The status of a ZooKeeper 3.4.6 server. Defined here so that changes to the shared fixtures do not affect the expected files. */
function zookeeperStatus(host: string): ZooKeeperStatus {
  const leads = host === 'n1';
  const mntr = {
    zk_version: '3.4.6-1569965, built on 02/20/2014 09:09 GMT',
    zk_avg_latency: '1',
    zk_packets_received: '123',
    zk_server_state: leads ? 'leader' : 'follower',
    zk_znode_count: '28',
    ...(leads ? { zk_followers: '2', zk_synced_followers: '2', zk_pending_syncs: '0' } : {}),
  };
  return member(resolved, host, { version: '3.4.6-1569965, built on 02/20/2014 09:09 GMT', mntr });
}

const healthyAnswers = (): Answers => ({
  ...healthy(resolved),
  member: new Map(HOSTS.map((host) => [host, read(zookeeperStatus(host))])),
  groups: read({ groups: [], missing: [], now: 0 }),
});

const SKIPPED = report('skip', 'kafka.console', 'cluster', 'skipped: starts a JVM, and only fast checks were requested');
const connected = (host: string): CheckReport => report('ok', 'host.ssh', host, 'connected in 20 ms');

export function healthyOutcome(): VerifyOutcome {
  const groups = [
    {
      name: 'hot',
      members: [consumer('c1')],
      partitions: [
        {
          topic: 'user-behavior-topic',
          partition: 0,
          owner: 'c1',
          committed: 90,
          committedAt: null,
          storage: 'zookeeper' as const,
          earliest: 10,
          latest: 100,
          reason: '',
        },
        {
          topic: 'user-behavior-topic',
          partition: 1,
          owner: 'c1',
          committed: 7,
          committedAt: null,
          storage: 'zookeeper' as const,
          earliest: null,
          latest: null,
          reason: 'no leader',
        },
      ],
    },
    { name: 'console-consumer-4711', members: [], partitions: [] },
  ];
  const reports = [
    ...HOSTS.map(connected),
    report('ok', 'zookeeper.quorum', 'cluster', 'n1 is the leader, all other servers are followers'),
    report('ok', 'kafka.isr', 'cluster', '5 partitions, all replicas in sync'),
    SKIPPED,
  ];
  return outcomeOf(reports, { ...healthyAnswers(), groups: read({ groups, missing: [], now: 0 }) });
}

/** Broker 2 has left every ISR. */
export function brokerOutOfSync(): VerifyOutcome {
  const current = metadata(resolved);
  const topics = current.topics.map((one) => ({
    ...one,
    partitions: one.partitions.map((partition) => ({ ...partition, isr: partition.isr.filter((id) => id !== 2) })),
  }));
  const fix = remedy`Start broker 2 with ${ops.start('kafka')} and check ${ops.logs('kafka')}. Its replicas catch up automatically.`;
  const partitionNames = [
    ...[0, 1].map((number) => `user-behavior-topic/${number}`),
    ...[0, 1, 2].map((number) => `fams-ops-probe/${number}`),
  ];
  const reports = [
    ...HOSTS.map(connected),
    report(
      'warn',
      'host.config',
      'n3/kafka',
      'restart pending: the running process was started with different files',
      remedy`Restart it safely with ${ops.provision} or ${ops.restart('kafka', 'n3')}.`,
    ),
    ...partitionNames.map((target) => report('warn', 'kafka.isr', target, '2 of 3 replicas in sync; the ISR is missing broker 2', fix)),
    report('ok', 'zookeeper.quorum', 'cluster', 'n1 is the leader, all other servers are followers'),
    SKIPPED,
  ];
  return outcomeOf(reports, withCluster(healthyAnswers(), 'metadata', read({ ...current, topics })));
}

function unreachableFindings(host: string): readonly CheckReport[] {
  const noFacts = (id: string, target: string): CheckReport =>
    report('unknown', id, target, 'could not read the host facts: connect EHOSTUNREACH', brokenShellRemedy(host));
  return causedBy({ id: 'host.ssh', target: host }, [
    noFacts('host.service', `${host}/zookeeper`),
    noFacts('host.service', `${host}/kafka`),
    noFacts('host.disk', host),
    report('warn', 'zookeeper.ruok', `${host}/zookeeper`, 'is not responding on its client port', restartRemedy('zookeeper', host)),
  ]);
}

const sshRemedy = (host: string): Remedy =>
  remedy`Try ${reads('ssh -p 22', `fams@${host}`)}. Check that the host is up and that its host key has not changed.`;

export function hostUnreachable(): VerifyOutcome {
  const ssh = remedy`${sshRemedy('n2')} If the host is permanently lost, replace it with ${conditional(destroys('fams-ops replace n2'))}.`;
  const reports = [
    connected('n1'),
    report('warn', 'host.ssh', 'n2', 'cannot be reached', ssh),
    connected('n3'),
    ...unreachableFindings('n2'),
    report('crit', 'kafka.metadata', 'n2/kafka', 'leads user-behavior-topic/1 but is not responding', restartRemedy('kafka', 'n2')),
    report('ok', 'zookeeper.quorum', 'cluster', 'n1 is the leader, all other servers are followers'),
    SKIPPED,
  ];
  return outcomeOf(reports, withoutHost(healthyAnswers(), 'n2', 'connect EHOSTUNREACH'));
}

export function allUnreachable(): VerifyOutcome {
  const noMetadata = 'could not read the cluster metadata: no ZooKeeper server is responding';
  const reports = [
    ...HOSTS.map((host) => report('crit', 'host.ssh', host, 'cannot be reached, and neither can any other host', sshRemedy(host))),
    ...HOSTS.flatMap(unreachableFindings),
    ...['kafka.registered', 'kafka.controller', 'kafka.leader', 'kafka.isr', 'kafka.topics'].map((id) =>
      report('unknown', id, 'cluster', noMetadata, remedy`Fix the metadata quorum first. Run ${ops.status} to see what is down.`),
    ),
    SKIPPED,
  ];
  const none = HOSTS.reduce<Answers>((evidence, host) => withoutHost(evidence, host), healthyAnswers());
  return outcomeOf(reports, withCluster(none, 'metadata', failedRead('no ZooKeeper server is responding')));
}

/** Makes the ZooKeeper server on n3 listen without serving requests. */
export const withServerNotServing = (from: VerifyOutcome): VerifyOutcome => {
  const answers = from.evidence.hosts(SOURCES.member);
  const last = answers.get('n3');
  if (!last?.ok) throw new Error('no ZooKeeper server on n3');
  const notServing = read({ ...last.value, mode: null, mntr: {}, version: null });
  return { ...from, evidence: replaceHostEvidence(from.evidence, SOURCES.member, new Map(answers).set('n3', notServing)) };
};

export const OUTCOMES = {
  healthy: healthyOutcome,
  'broker-out-of-sync': brokerOutOfSync,
  'host-unreachable': hostUnreachable,
  'all-unreachable': allUnreachable,
};
