// Traces findings to their root cause, so that one incident has one remedy and raises one alert. No status changes.
import type { Check, CheckReport, Finding } from '../model/check.js';
import { CLUSTER_FINDING_TARGET, findingKey, NO_REMEDY } from '../model/checks/check.js';
import type { ComponentName, HostName } from '../model/cluster.js';
import { applicationComponentOf } from '../model/queries/applications.js';
import { instancesOf, KAFKA_COMPONENT, majorityOf, quorumComponent } from '../model/queries/instances.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { groupBy } from '../util/collections.js';
import { hostConfig } from './checks/config.js';
import { hostService } from './checks/service.js';
import { hostSsh } from './checks/ssh.js';

export interface JudgedReport extends Required<Pick<Finding, 'causedByHosts' | 'explains'>> {
  readonly check: Check;
  readonly report: CheckReport;
}

/** Sets `causedBy` on each finding that follows from another, and gives it the remedy of that cause. @param judged in check order */
export function attributeToCauses(
  judged: readonly JudgedReport[],
  resolved: ResolvedCluster,
  isUnreachable: (host: HostName) => boolean,
): readonly CheckReport[] {
  // host.ssh also fails if its own source was not requested, as in a preflight.
  const problems = judged.filter((one) => isProblem(one) && (one.check.id !== hostSsh.id || isUnreachable(one.report.target)));
  const outages = new Outages(problems, resolved);
  const byKey = groupBy(problems, ({ report }) => findingKey(report));
  const roots = new Set(outages.causes());
  const failing = problems.filter(isStreamingFailure);
  const outageOf = (one: JudgedReport): CheckReport | undefined =>
    isProblem(one) && !roots.has(one.report) ? outages.causeOf(one) : undefined;
  return judged.map((one) => {
    const { causedBy, ...report } = one.report;
    const isUnexplained = isProblem(one) && !roots.has(one.report) && outageOf(one) === undefined;
    const named = (causedBy && byKey.get(findingKey(causedBy))?.[0]) ?? (isUnexplained ? failingServiceOf(one, failing) : undefined);
    const cause = named === undefined ? outageOf(one) : (outageOf(named) ?? named.report);
    if (cause === undefined) return report;
    // The remedy of host.ssh can replace a host, which is offered only once.
    const { fix, commands } = cause.id === hostSsh.id ? NO_REMEDY : cause;
    return { ...report, fix, commands, causedBy: { id: cause.id, target: cause.target } };
  });
}

/** A finding of a streaming service's own check, or one that says that the service was stopped. */
const isStreamingFailure = (one: JudgedReport): boolean =>
  one.report.tier === 'streaming' &&
  one.report.causedBy === undefined &&
  (one.check.of === 'hosts' ? isServiceDown(one) : one.check.transient);

/** The crashes that host.service counts, and the lag of an application's group, follow from the finding of that service. */
function failingServiceOf({ check, report: { target, status } }: JudgedReport, failing: readonly JudgedReport[]): JudgedReport | undefined {
  if (check.id === hostService.id)
    return failing.find(({ report }) => report.target === target && (report.status === 'crit' || report.value === 'starting'));
  if (check.subject !== 'applications' || !target.includes('/')) return undefined;
  const component = applicationComponentOf(target.slice(0, target.lastIndexOf('/')));
  // Starting a stopped application is no remedy for records that it has lost.
  return failing.find(({ report }) => report.target.endsWith(`/${component}`) && !(status === 'crit' && report.value === 'stopped'));
}

const isProblem = ({ report: { status } }: JudgedReport): boolean => status !== 'ok' && status !== 'skip';

/** Whether a service that is down would give such a finding. Drift in its files, for example, is a problem of its own. */
const isSymptom = ({ check, report }: JudgedReport): boolean =>
  report.status === 'unknown' || check.transient || check.failsInOutage || check.id === hostService.id;

/** Such a remedy also ends the drift that comes with a new address or an expired certificate. */
const runsProvision = (cause: CheckReport | undefined): boolean => cause?.commands.some(({ argv }) => argv[1] === 'provision') === true;

/** The services that do not work, each with the finding that gives the deepest known reason. */
class Outages {
  private readonly resolved: ResolvedCluster;
  private readonly unreachable: ReadonlyMap<string, CheckReport>;
  /** By `host/component`; undefined for a service that works, or fails for no known reason. */
  private readonly byService = new Map<string, CheckReport | undefined>();
  /** The findings of services that run and respond again after a crash. They explain a shrunken ISR, but no outage. */
  private readonly recovered = new Set<CheckReport>();

  constructor(problems: readonly JudgedReport[], resolved: ResolvedCluster) {
    this.resolved = resolved;
    this.unreachable = new Map(problems.flatMap(({ report }) => (report.id === hostSsh.id ? [[report.target, report] as const] : [])));
    const byTarget = groupBy(problems, ({ report }) => report.target);
    // The widest diagnosis goes first: a full disk or a new address also prevents the repair of one service's files.
    const diagnoses = problems.filter(({ explains }) => explains.length > 0).toSorted((a, b) => b.explains.length - a.explains.length);
    for (const { host, component } of resolved.instances) {
      const service = `${host.name}/${component}`;
      const symptoms = (byTarget.get(service) ?? []).filter((one) => isSymptom(one) || one.explains.includes(service));
      const [first] = symptoms;
      if (symptoms.length === 1 && first?.report.value === 'running') this.recovered.add(first.report);
      const diagnosis = symptoms.length === 0 ? undefined : diagnoses.find(({ explains }) => explains.includes(service));
      // A broker can also leave the cluster while its process runs.
      const departure = component === KAFKA_COMPONENT ? symptoms.find(({ check, report }) => check.showsDown(report)) : undefined;
      this.byService.set(service, this.unreachable.get(host.name) ?? (diagnosis ?? symptoms.find(isServiceDown) ?? departure)?.report);
    }
    this.blameQuorumForBrokerExits();
  }

  causes(): readonly CheckReport[] {
    return [...this.unreachable.values(), ...this.byService.values()].filter((report) => report !== undefined);
  }

  causeOf(judged: JudgedReport): CheckReport | undefined {
    const { check, report, causedByHosts } = judged;
    const { target } = report;
    if (this.byService.has(target)) {
      const unreachable = this.unreachable.get(target.slice(0, target.lastIndexOf('/')));
      if (check.id === hostConfig.id && runsProvision(this.byService.get(target))) return this.byService.get(target);
      if (unreachable !== undefined || !isSymptom(judged)) return unreachable;
      return this.byService.get(target) ?? this.causeOfLostDependency(judged);
    }
    if (check.id === hostService.id && target === CLUSTER_FINDING_TARGET) return this.causeOfKafkaOutage();
    if (check.of === 'hosts') return this.unreachable.get(target);
    const components = [check.of].flat();
    const blamed = causedByHosts.map(
      (host) => this.unreachable.get(host) ?? components.map((component) => this.byService.get(`${host}/${component}`)).find(Boolean),
    );
    if (blamed.length > 0 && blamed.every(Boolean)) return blamed[0];
    if (!isSymptom(judged)) return undefined;
    const needsAllServices = check.failsInOutage || report.status === 'unknown';
    return this.causeOfLostDependency(judged) ?? (needsAllServices ? components.flatMap((name) => this.of(name))[0] : undefined);
  }

  /** Without a quorum, a broker waits or exits, and its supervisor starts it again. */
  private blameQuorumForBrokerExits(): void {
    const cause = this.causeOfLostQuorum();
    if (cause === undefined) return;
    for (const { id, target, value } of this.of(KAFKA_COMPONENT)) {
      if (id === hostService.id && value !== 'stopped' && value !== 'absent') this.byService.set(target, cause);
    }
  }

  private causeOfLostDependency({ check: { of, dependsOn }, report }: JudgedReport): CheckReport | undefined {
    if (of === 'hosts') return undefined;
    // The quorum does not need the brokers, although some of its checks read through them.
    if (of === quorumComponent(this.resolved.specs) && report.status !== 'unknown') return this.causeOfLostQuorum();
    return this.causeOfKafkaOutage() ?? dependsOn.map((component) => this.causeIfFewerThan(1, component)).find(Boolean);
  }

  private causeOfKafkaOutage(): CheckReport | undefined {
    return this.causeOfLostQuorum() ?? this.causeIfFewerThan(1, KAFKA_COMPONENT);
  }

  private causeOfLostQuorum(): CheckReport | undefined {
    const component = quorumComponent(this.resolved.specs);
    return this.causeIfFewerThan(majorityOf(instancesOf(this.resolved, component).length), component);
  }

  private causeIfFewerThan(working: number, component: ComponentName): CheckReport | undefined {
    const causes = this.of(component).filter((cause) => !this.recovered.has(cause));
    return instancesOf(this.resolved, component).length - causes.length < working ? causes[0] : undefined;
  }

  private of(component: ComponentName): readonly CheckReport[] {
    return instancesOf(this.resolved, component).flatMap(({ host }) => this.byService.get(`${host.name}/${component}`) ?? []);
  }
}

/** If a streaming service crashes, its own checks know more about the reason than host.service. */
const isServiceDown = ({ report: { id, status, tier, value } }: JudgedReport): boolean =>
  id === hostService.id && status !== 'unknown' && (tier === 'storage' || value === 'stopped');
