// Collects the effects of the findings: what their checks declare, and what follows from Kafka's state and from lost hosts.
import type { Check, CheckEvidence, CheckReport } from '../../model/check.js';
import { AppError } from '../../errors/app-error.js';
import { brokerMetadataResponses, metadata } from '../../kafka/live.js';
import { kafkaGenerationOf } from '../../kafka/index.js';
import { CLUSTER_FINDING_TARGET, facts, impactOfFinding, sshLoginTimeSource } from '../../model/checks/check.js';
import type { HostName } from '../../model/cluster.js';
import type { ImpactKind } from '../../model/impact.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { isApplication } from '../../model/queries/applications.js';
import { instancesOf, KAFKA_COMPONENT, placedInstancesOf, quorumComponent, runningBrokerId } from '../../model/queries/instances.js';
import { predictUnavailablePartitions } from '../../model/queries/partition-losses.js';
import { activePartitions, isPartitionOffline, metadataOf, registeredBrokerIds } from '../../model/queries/topics.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { allChecks } from '../select-checks.js';

export interface Observation {
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
}

export interface Effect {
  readonly kind: ImpactKind;
  /** As in a finding. For `application-reduced`, a count such as `1 of 2` takes the place of the host. */
  readonly target: string;
}

/** `down`: Kafka has lost it too. `up`: only SSH fails. `unreachable`: nothing tells which. */
export type HostLoss = 'down' | 'up' | 'unreachable';

export interface Situation {
  readonly effects: readonly Effect[];
  readonly hasOfflinePartitions: boolean;
  readonly areTestWritesPassing: boolean;
  /** Whether no check of the brokers or the quorum has a problem. */
  readonly isKafkaHealthy: boolean;
  readonly isAnyHostReachable: boolean;
  readonly lostHosts: ReadonlyMap<HostName, HostLoss>;
  /** Those that cannot connect to another one. */
  readonly cutOffHosts: readonly HostName[];
  /** `host/component`, on reachable hosts. */
  readonly downServices: readonly string[];
}

const CHECKS = new Map(allChecks.map((check) => [check.id, check]));

interface Judged {
  readonly check: Check;
  readonly report: CheckReport;
}

const hostOf = (target: string): string => target.split('/')[0] ?? '';

export function situationOf(reports: readonly CheckReport[], observation: Observation): Situation {
  const { evidence, resolved } = observation;
  const judged = reports.flatMap((report) => {
    const check = CHECKS.get(report.id);
    return check === undefined ? [] : [{ check, report }];
  });
  const problems = judged.filter(({ report: { status } }) => status !== 'ok' && status !== 'skip');
  const reach = evidence.hosts(sshLoginTimeSource);
  const unreachable = resolved.cluster.hosts.map(({ name }) => name).filter((name) => reach.get(name)?.ok === false);
  const declared = judged.flatMap((one) => declaredEffectsOf(one, judged, unreachable)).flatMap((one) => byApplication(one, resolved));
  const has = (kind: ImpactKind): boolean => declared.some((effect) => effect.kind === kind);
  const areTestWritesPassing =
    !has('test-writes-fail') &&
    judged.some(
      ({ check, report }) => report.status === 'ok' && impactOfFinding(check, { ...report, status: 'crit' }) === 'test-writes-fail',
    );
  // A quorum whose leader only SSH cannot reach looks lost too, but then the test writes pass.
  const isFrozen = has('no-quorum') && !areTestWritesPassing;
  const lostHosts = new Map(unreachable.map((host) => [host, lossOf(host, isFrozen, observation)]));
  // Without a quorum, no member serves, so the quorum's own check cannot tell which ones are down.
  const quorumCheck = isFrozen ? problems.find(({ check, report }) => impactOfFinding(check, report) === 'no-quorum')?.check : undefined;
  const cutOff = problems.filter(({ check, report }) => impactOfFinding(check, report) === 'application-cut-off');
  const downServices = problems
    .filter(({ check, report }) => check !== quorumCheck && !cutOff.some((link) => link.report.id === report.causedBy?.id))
    .filter(({ check, report }) => check.showsDown(report) && report.target.includes('/') && !lostHosts.has(hostOf(report.target)))
    .map(({ report }) => report.target);
  const { offline, rejecting } = unavailablePartitionsOf(isFrozen, observation);
  const kafkaRoles = [KAFKA_COMPONENT, quorumComponent(resolved.specs)];
  const isOfKafka = ({ check, report }: Judged): boolean =>
    check.subject === 'cluster' && kafkaRoles.some((role) => [check.of].flat().includes(role) || report.target.endsWith(`/${role}`));
  return {
    effects: [
      ...withReducedApplications([...declared, ...effectsOnApplications(lostHosts, resolved)], lostHosts, resolved),
      ...[...offline, ...rejecting].map((target): Effect => ({ kind: 'writes-fail', target })),
      ...effectsOnBrokers(lostHosts, downServices, observation),
    ],
    hasOfflinePartitions: offline.length > 0,
    areTestWritesPassing,
    isKafkaHealthy: !problems.some(isOfKafka),
    isAnyHostReachable: unreachable.length < resolved.cluster.hosts.length,
    lostHosts,
    cutOffHosts: [...new Set(cutOff.flatMap(({ report }) => (report.causedBy === undefined ? report.target : [])))],
    downServices: [...new Set(downServices)],
  };
}

function declaredEffectsOf({ check, report }: Judged, all: readonly Judged[], unreachable: readonly HostName[]): readonly Effect[] {
  const { status, target } = report;
  if (status === 'ok') return [];
  if (status === 'skip')
    return impactOfFinding(check, { ...report, status: 'unknown' }) === 'clients-unknown' ? [{ kind: 'clients-unchecked', target }] : [];
  const kind = impactOfFinding(check, report);
  // The lag of a group, or a port that cannot be reached, only repeats that something is down.
  if (kind === null || (['group-behind', 'application-cut-off'].includes(kind) && report.causedBy !== undefined)) return [];
  if (status !== 'unknown' || !unreachable.includes(hostOf(target))) return [{ kind, target }];
  // The other hosts answer for the cluster. The applications of a lost host are judged by what has become of that host.
  const isAnswered = all.some((other) => other.check === check && other.report.status !== 'unknown');
  return isAnswered || kind === 'application-unknown' ? [] : [{ kind, target }];
}

/** A host that is cut off affects each of its applications. */
const byApplication = ({ kind, target }: Effect, { placed }: ResolvedCluster): readonly Effect[] =>
  kind !== 'application-cut-off'
    ? [{ kind, target }]
    : placed
        .filter(({ instance }) => instance.host.name === hostOf(target) && isApplication(instance.component))
        .map(({ instance }) => ({ kind, target: `${instance.host.name}/${instance.component}` }));

function lossOf(host: HostName, isFrozen: boolean, { evidence, resolved }: Observation): HostLoss {
  const login = evidence.hosts(sshLoginTimeSource).get(host);
  if (login?.ok === false && login.cause instanceof AppError && login.cause.isHostUp) return 'up';
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
  const isMember = instancesOf(resolved, quorumComponent(resolved.specs)).some((member) => member.host.name === host);
  if (isFrozen) return isMember ? 'down' : 'unreachable';
  const read = evidence.cluster(metadata);
  if (broker === undefined || !read.ok) return 'unreachable';
  return registeredBrokerIds(read.value).has(runningBrokerId(broker)) ? 'up' : 'down';
}

/** Without a quorum, the metadata no longer changes, so a broker's last copy of it shows what the lost brokers block. */
function unavailablePartitionsOf(
  isFrozen: boolean,
  { evidence, resolved }: Observation,
): Readonly<Record<'offline' | 'rejecting', readonly string[]>> {
  const read = evidence.cluster(metadata);
  const answers = evidence.hosts(brokerMetadataResponses);
  const copies = [...answers.values()].flatMap((answer): readonly ClusterMetadata[] =>
    answer.ok && isFrozen
      ? [
          metadataOf(
            answer.value.brokers,
            answer.value.topics.map((topic) => ({ ...topic, config: {} })),
          ),
        ]
      : [],
  );
  const view = read.ok ? read.value : copies[0];
  if (view === undefined) return { offline: [], rejecting: [] };
  const silent = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => {
    const answer = answers.get(instance.host.name);
    return isFrozen && answer?.ok === false && answer.inconclusive !== true;
  });
  const predictor = isFrozen ? kafkaGenerationOf(resolved.cluster.software.kafka.version).lossWithoutQuorum : null;
  const { offline, belowMinIsr } = predictUnavailablePartitions(new Set(silent.map(runningBrokerId)), view, predictor);
  const leaderless = activePartitions(view).filter((partition) => isPartitionOffline(view, partition));
  return { offline: [...leaderless.map(partitionName), ...offline], rejecting: belowMinIsr };
}

function effectsOnBrokers(
  lostHosts: Situation['lostHosts'],
  downServices: readonly string[],
  { evidence, resolved }: Observation,
): readonly Effect[] {
  const hosts = instancesOf(resolved, KAFKA_COMPONENT).map(({ host }) => host.name);
  const isAbsent = (host: HostName): boolean => {
    const read = evidence.hosts(facts).get(host);
    return read?.ok === true && read.value.services[KAFKA_COMPONENT]?.state === 'absent';
  };
  const isDown = (host: HostName): boolean =>
    lostHosts.get(host) === 'down' ||
    ((downServices.includes(`${host}/${KAFKA_COMPONENT}`) || isAbsent(host)) &&
      evidence.hosts(brokerMetadataResponses).get(host)?.ok === false);
  if (hosts.length > 0 && hosts.every(isDown)) return [{ kind: 'kafka-down', target: CLUSTER_FINDING_TARGET }];
  // Kafka still counts on such a broker, and nothing has tested it.
  return hosts.filter((host) => (lostHosts.get(host) ?? 'down') !== 'down').map((target) => ({ kind: 'clients-unknown', target }));
}

const APPLICATION_ON_LOST_HOST: Readonly<Record<HostLoss, ImpactKind>> = {
  down: 'application-down',
  unreachable: 'application-probably-down',
  up: 'application-unknown',
};

const effectsOnApplications = (lostHosts: Situation['lostHosts'], { instances }: ResolvedCluster): readonly Effect[] =>
  instances.flatMap(({ host, component }) => {
    const loss = lostHosts.get(host.name);
    return loss !== undefined && isApplication(component)
      ? [{ kind: APPLICATION_ON_LOST_HOST[loss], target: `${host.name}/${component}` }]
      : [];
  });

/** The deployment record answers for an application that the inventory lacks. */
function hostsOfApplication(component: string, { instances, deploymentRecord }: ResolvedCluster): readonly HostName[] {
  const declared = instances.filter((one) => one.component === component).map(({ host }) => host.name);
  return declared.length > 0 ? declared : deploymentRecord.deployments.filter((one) => one.component === component).map(({ host }) => host);
}

/** While one of its instances works, an application has only lost capacity. */
function withReducedApplications(
  effects: readonly Effect[],
  lostHosts: Situation['lostHosts'],
  resolved: ResolvedCluster,
): readonly Effect[] {
  const isOfWork = ({ kind }: Effect): boolean => kind.startsWith('application-') && kind !== 'application-outdated';
  const affected = new Set(effects.filter(isOfWork).map(({ target }) => target));
  return effects.map((effect) => {
    const component = effect.target.split('/')[1] ?? '';
    const own = affected.has(effect.target) && isApplication(component) ? hostsOfApplication(component, resolved) : [];
    const working = own.filter((host) => !affected.has(`${host}/${component}`) && !affected.has(host) && !lostHosts.has(host));
    // An instance that has crashed recently may well be serving.
    const isLost = isOfWork(effect) && effect.kind !== 'application-unstable';
    const isReduced = isLost && working.length > 0 && working.length < own.length;
    const bound = effect.kind === 'application-unknown' ? 'at least ' : '';
    return isReduced ? { kind: 'application-reduced', target: `${bound}${working.length} of ${own.length}/${component}` } : effect;
  });
}
