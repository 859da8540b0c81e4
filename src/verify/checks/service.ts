import { usesRetiredCa } from '../../kafka/index.js';
import { KAFKA_COMPONENT, placedInstancesOf, flatMapWithFacts } from '../../model/queries/instances.js';
import {
  asRootCause,
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  warn,
  remedy,
  ops,
  conditional,
  on,
  changes,
  check,
  facts,
} from '../../model/checks/check.js';
import { isCrashLooping, SLOW_LOOP_SECONDS, uptimeSecondsOf } from '../../model/queries/crash-loops.js';
import { isApplication, isScheduledApplication } from '../../model/queries/applications.js';
import type { Unprovisioned } from '../../model/unprovisioned.js';
import { formatList, pluralize } from '../../util/text.js';
import { allDamagedFiles, failureCauseOf, isListening } from '../../plan/repair/damage.js';
import { componentSpecOf, deployCommandOf } from '../../registry/specs.js';
import type { Finding, FindingOutcome, Remedy } from '../../model/check.js';
import type { ImpactKind } from '../../model/impact.js';
import type { FactsByHost, HostFacts, ServiceFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { repairRemedy } from './files.js';
import { hadTotals } from '../../model/deployments.js';
import { destroys, forHost, reads } from '../../model/checks/remedy.js';

const LIMITS = { recentMinutes: 15, warnRestarts: 2, steadySeconds: 30 };

/** All streaming services share this remedy text, so that the output can group their findings. */
export const RELAUNCH_REMEDY = remedy`Run ${ops.launch} to start it again. If you no longer need it, remove its role from the hosts in the inventory.`;

/** The exit status after SIGKILL. */
const KILLED_STATUS = 137;

export const hostService = check({
  id: 'host.service',
  title: 'Services are running',
  needs: { facts },
  limits: LIMITS,
  disturbedBy: ['restart'],
  impact: impactOfService,
  showsDown: ({ tier, status, value }) => tier === 'storage' && status !== 'unknown' && value !== 'running' && value !== 'absent',
  explain:
    'Checks that the JVM of each component is running on each of its hosts, is not suspended, and has a supervisor. After a crash, ' +
    'the check warns for steadySeconds after the supervisor restarts the service, or for recentMinutes once it has been restarted ' +
    'warnRestarts times. A service that is waiting to start counts as not running. A stopped service is a warning, and other checks ' +
    'report the impact on clients; the check is critical only if all brokers are down or keep exiting. Spark, the producer and the calculator serve ' +
    'no Kafka clients, so stopping them with "fams-ops stop" or "fams-ops launch --stop" causes no critical finding in any check, but ' +
    'a crash does.',
  judge: ({ facts }, resolved, placed, limits) => {
    // Such a service has a certificate from the previous CA, which the other nodes reject, so it is redeployed instead of started.
    const retired = placed.filter((node) => usesRetiredCa(node, resolved));
    const stopped = placed.filter((node) => isStoppedKafkaService(node, facts) && !retired.includes(node));
    // `start` refuses a node with a damaged file, and its repair starts the others too.
    const isDamaged = stopped.some((node) => allDamagedFiles(node, facts.get(node.instance.host.name)).length > 0);
    const startAll = isDamaged ? repairRemedy(resolved, facts) : startAllRemedy(stopped);
    return [
      ...judgeAllBrokersDown(placed, facts, limits),
      ...(resolved.unprovisioned?.roles ?? []).map(judgeUnprovisioned),
      ...flatMapWithFacts(placed, facts, (node, host) => {
        const finding = judgeService(node, host, limits);
        if (stopped.length > 1 && stopped.includes(node)) return [{ ...finding, ...startAll }];
        if (finding.value === 'absent' && isStreamingService(node))
          return [asRootCause([finding.target], hadTotals(resolved.deploymentRecord) ? { ...finding, ...LOST_TOTALS_REMEDY } : finding)];
        // Only this check knows that the application needs more memory.
        if (isApplication(node.instance.component) && ranOutOfHeap(host.services[node.instance.component] ?? {}))
          return [asRootCause([finding.target], finding)];
        if (finding.status === 'ok' || !retired.includes(node)) return [finding];
        return [{ ...finding, ...remedy`Run ${ops[deployCommandOf(node.instance.component)]}.` }];
      }),
    ];
  },
});

const LOST_TOTALS_REMEDY = remedy`The hot list had totals before the cluster was built again. Unless Kafka's data was kept, run ${conditional(changes('fams-ops restore DIR'))}. Then run ${conditional(ops.launch)}, or without a backup ${conditional(destroys('fams-ops launch --allow data-loss'))}.`;

/** Spark, the producer or the calculator. */
const isStreamingService = ({ instance: { component } }: PlacedInstance): boolean =>
  deployCommandOf(component) === 'launch' && !isApplication(component);

function judgeUnprovisioned({ host, components }: Unprovisioned['roles'][number]): Finding {
  const command = components.some((component) => deployCommandOf(component) === 'provision') ? ops.provision : ops.launch;
  return warn(host, 'absent', `has new roles that are not provisioned yet: ${formatList(components)}`, remedy`Run ${command}.`);
}

function impactOfService({ target, status, tier, value }: FindingOutcome): ImpactKind | null {
  if (status === 'unknown') return null;
  if (target === CLUSTER_FINDING_TARGET) return 'kafka-down';
  if (!isApplication(target.split('/')[1] ?? ''))
    return tier === 'streaming' && (value === 'stopped' || value === 'absent' || value === 'suspended') ? `service-${value}` : null;
  if (value === 'stopped' || value === 'absent') return `application-${value}`;
  return status === 'crit' ? 'application-down' : 'application-unstable';
}

const isStoppedKafkaService = ({ instance: { host, component } }: PlacedInstance, facts: FactsByHost): boolean =>
  deployCommandOf(component) === 'provision' && facts.get(host.name)?.services[component]?.state === 'stopped';

/** One command for all, because a quorum member or broker that is started alone would wait for the others. */
function startAllRemedy(stopped: readonly PlacedInstance[]): Remedy {
  const components = new Set(stopped.map(({ instance }) => instance.component));
  const hosts = new Set(stopped.map(({ instance }) => instance.host.name));
  return remedy`Start them with ${changes('fams-ops start', ...components, '--limit', [...hosts].join(','))}.`;
}

/** Reports that all brokers are down. On Kafka 4, the other checks then get no metadata and can only report "unknown". */
function judgeAllBrokersDown(placed: readonly PlacedInstance[], facts: FactsByHost, limits: typeof LIMITS): readonly Finding[] {
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT);
  const down = flatMapWithFacts(brokers, facts, (broker, host) => (isBrokerDown(broker, host, limits) ? [{ broker, host }] : []));
  if (brokers.length === 0 || down.length < brokers.length) return [];
  const exited = down.find(({ host }) => host.services[KAFKA_COMPONENT]?.lastExit !== undefined);
  if (exited === undefined)
    return [crit(CLUSTER_FINDING_TARGET, 0, 'no Kafka broker is running', remedy`Start the brokers with ${ops.start(KAFKA_COMPONENT)}.`)];
  const { broker, host } = exited;
  const message = `no Kafka broker stays running; on ${host.host}, ${failureCauseOf(broker, host) ?? ''}`;
  return [crit(CLUSTER_FINDING_TARGET, 0, message, judgeService(broker, host, limits))];
}

/** A broker in a crash loop has a process for most of the time, and may even open its ports before it runs out of memory again. */
function isBrokerDown(placed: PlacedInstance, host: HostFacts, limits: typeof LIMITS): boolean {
  const broker = host.services[KAFKA_COMPONENT];
  if (broker?.state === 'stopped' || broker?.state === 'failed' || broker?.isRetrying === true) return true;
  if (broker?.lastExit === undefined) return false;
  return (
    !isListening(placed, host) || (ranOutOfHeap(broker) && broker.restarts >= limits.warnRestarts && crashedRecently(broker, host, limits))
  );
}

const ranOutOfHeap = ({ lastExit = '' }: Pick<ServiceFacts, 'lastExit'>): boolean =>
  /OutOfMemoryError: (Java heap space|GC overhead)/.test(lastExit);

const heapRemedy = ({ instance: { component, settings } }: PlacedInstance): Remedy =>
  remedy`Raise the ${componentSpecOf(component).section.heapKey ?? 'heap'} of ${component} in the inventory (it is ${settings.heap}), then run ${conditional(ops[deployCommandOf(component)])}.`;

function judgeService(placed: PlacedInstance, host: HostFacts, limits: typeof LIMITS): Finding {
  const { instance, layout } = placed;
  const { component } = instance;
  const target = `${host.host}/${component}`;
  const service = host.services[component];
  // The log of a process that was killed says nothing of it.
  const logs =
    service?.exit?.status === KILLED_STATUS
      ? remedy`Unless somebody has killed it, the host ran out of memory: look for the OOM killer with ${forHost(host.host, reads('dmesg -T | grep -i oom'))} as root, and check ${ops.logs(component, host.host)}`
      : remedy`Check ${ops.logs(component, host.host)}`;
  if (service === undefined || service.state === 'absent')
    return warn(target, 'absent', 'is not installed', remedy`Run ${ops[deployCommandOf(component)]}.`);
  if (service.isFinished === true) return ok(target, 'finished', 'has finished');
  const cause = failureCauseOf(placed, host);
  const because = cause === null ? '' : `: ${cause}`;
  const moreHeap = ranOutOfHeap(service) ? heapRemedy(placed) : null;
  if (service.state === 'failed' || service.isRetrying === true) {
    const problem =
      service.state === 'failed' ? 'failed, and its supervisor stopped restarting it' : 'cannot start, and its supervisor keeps retrying';
    const fix = remedy`${logs}, fix the cause, then run ${conditional(ops.start(component, host.host))}.`;
    return warn(target, service.state, `${problem}${because}`, moreHeap ?? fix);
  }
  if (service.state === 'stopped') {
    const start = remedy`Start it with ${ops.start(component, host.host)}.`;
    if (service.stoppedOnPurpose !== true) return warn(target, 'stopped', 'is stopped', start);
    return warn(target, 'stopped', 'was stopped intentionally', isStreamingService(placed) ? RELAUNCH_REMEDY : start);
  }
  if (service.state === 'starting') {
    if (isScheduledApplication(placed) && service.restarts === 0 && cause === null) return ok(target, 'starting', 'is about to start');
    const restarts = service.restarts === 0 ? '' : ` after ${pluralize(service.restarts, 'restart')}`;
    const fix = remedy`${logs} and fix any errors. ${conditional(ops.start(component, host.host))} starts it immediately.`;
    return warn(target, 'starting', `is not running yet${restarts}: ${cause ?? 'its supervisor is about to start it'}`, moreHeap ?? fix);
  }
  const running = (message: string, fix: Remedy): Finding => warn(target, 'running', message, fix);
  const pid = String(service.pid ?? 'unknown');
  if (service.processState === 'T' || service.processState === 't') {
    const fix = remedy`Resume it with ${on(host.host, changes('kill -CONT', pid))}.`;
    // Kafka's own checks tell what a suspended broker means for clients.
    return warn(target, isStreamingService(placed) ? 'suspended' : 'running', `process ${pid} is suspended by a signal`, fix);
  }
  if (service.supervisorPid === null)
    return running(
      'is running, but has no supervisor to restart it after a crash',
      remedy`Run ${ops.restart(component, host.host)} to restart it under its supervisor.`,
    );
  const since = `has been running as process ${pid} since ${service.startedAt ?? 'an unknown time'}`;
  if (service.restarts === 0) return ok(target, 'running', since);
  const times = `restarted ${pluralize(service.restarts, 'time')} by its supervisor`;
  if (crashedRecently(service, host, limits) || (component === KAFKA_COMPONENT && isBrokerDown(placed, host, limits)))
    return running(
      `crashed and was ${times}, most recently at ${service.startedAt ?? 'an unknown time'}${because}`,
      moreHeap ??
        remedy`${logs} for the cause (${layout.service.logs[0] ?? ''}). ${conditional(ops.restart(component, host.host))} resets the restart count.`,
    );
  return ok(target, 'running', `${since}; it crashed earlier and was ${times}${because}`);
}

function crashedRecently(service: ServiceFacts, host: HostFacts, limits: typeof LIMITS): boolean {
  const loop = { restarts: limits.warnRestarts, steadySeconds: limits.recentMinutes * 60, longestRunSeconds: SLOW_LOOP_SECONDS };
  return isCrashLooping(service, host, loop) || uptimeSecondsOf(service, host) <= limits.steadySeconds;
}
