// Judges connectors by their tasks and progress. Connect also reports RUNNING for a task on a dead worker, or one that waits or retries.
import { lagExcludingMarkers } from '../cluster/consumer-lag.js';
import { instanceEndpoint, instancesOf } from '../cluster/instances.js';
import { pluralize } from '../errors/format.js';
import { changes, conditional, NO_REMEDY, ops, reads, remedy, restarts } from '../evidence/remedy.js';
import type { Finding, Remedy } from '../model/check.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { ResolvedInstances } from '../model/component.js';
import type { ConnectState, DeployedConnector, ReportedState, TaskActivity } from '../model/connect.js';
import type { ConsumerGroup } from '../model/observed.js';
import { CHECKPOINTS_CONNECTOR } from './mirror/names.js';
import { CONNECT, sinkGroupOf } from './names.js';
import { reportedTargetState } from './plan.js';
import { isFencingStuck, rootCauseOf } from './root-cause.js';

export const HEALTH_LIMITS = { stalledSeconds: 60, waitSeconds: 15, steadySeconds: 60, growingLagRecords: 1000 };

type Limits = typeof HEALTH_LIMITS;

export interface TaskSummary {
  readonly id: number;
  /** As Connect reports it, in lower case. */
  readonly state: string;
  /** The worker's host, or its address and port if it is not in the inventory. */
  readonly worker: HostName | null;
  /** Since the task started; null if its worker does not report it. */
  readonly records: number | null;
  readonly idleMs: number | null;
  /** Recent automatic restarts on this worker. */
  readonly restarts: number;
  /** The root cause of the last failure or of the last logged exception. */
  readonly lastError: string | null;
}

export interface ConnectorSummary extends Remedy {
  readonly name: string;
  readonly type: string;
  readonly state: string;
  readonly worker: HostName | null;
  readonly status: Finding['status'];
  readonly message: string;
  /** A sink's consumer lag in records; null for a source, or if it is unknown. */
  readonly lag: number | null;
  readonly tasks: readonly TaskSummary[];
}

interface Problem {
  readonly status: Finding['status'];
  readonly message: string;
  readonly fix: Remedy;
}

/** The connector instance or one of its tasks. */
interface Unit extends ReportedState {
  readonly id: number;
  readonly host: HostName | null;
  readonly isWorkerUp: boolean;
  /** False for a worker that is not in the inventory. */
  readonly isWorkerKnown: boolean;
  readonly activity: TaskActivity | undefined;
}

const SEVERITY: readonly Finding['status'][] = ['crit', 'warn', 'unknown'];

/** @param groups null if the consumer groups could not be read */
export function summarizeConnectors(
  { connectors, activity }: ConnectState,
  groups: readonly ConsumerGroup[] | null,
  resolved: ResolvedInstances,
  limits: Limits = { ...HEALTH_LIMITS, ...resolved.cluster.thresholds['connect.tasks'] },
): readonly ConnectorSummary[] {
  const hosts = new Map(instancesOf(resolved, CONNECT).map((worker) => [instanceEndpoint(worker, 'rest'), worker.host.name]));
  return connectors.map((connector) => {
    const unitOf = (reported: ReportedState, id: number): Unit => {
      const host = hosts.get(reported.worker ?? '') ?? reported.worker;
      const read = activity.get(host ?? '');
      const own = read?.ok === true ? read.value.find((one) => one.connector === connector.name && one.task === id) : undefined;
      return { ...reported, id, host, isWorkerUp: read?.ok === true, isWorkerKnown: host === null || read !== undefined, activity: own };
    };
    const instance = unitOf(connector, -1);
    const tasks = connector.tasks.map((task) => unitOf(task, task.id));
    const group = groups?.find(({ name }) => name === sinkGroupOf(connector));
    const lag = connector.type === 'sink' && groups !== null ? lagOfGroup(group) : null;
    const problems = [
      ...[...tasks, instance].flatMap((unit) => judgeUnit(unit, connector, limits) ?? []),
      ...(connector.state === 'RUNNING' ? judgeProgress(connector, tasks, { group, lag }, limits) : []),
    ];
    const [worst] = problems.toSorted((a, b) => SEVERITY.indexOf(a.status) - SEVERITY.indexOf(b.status));
    const { status, message, fix } = worst ?? { status: 'ok', message: describeHealthy(connector, tasks), fix: NO_REMEDY };
    const { name, type, state } = connector;
    // Until its tasks have joined their group, a new or reset sink has no partitions, which says nothing about its lag.
    const knownLag = (group?.partitions.length ?? 0) === 0 ? null : lag;
    const summary = { name, type, state: state.toLowerCase(), worker: instance.host, status, message };
    return { ...summary, ...fix, lag: knownLag, tasks: tasks.map(summarizeTask) };
  });
}

/** For `connectors`, because an interrupted reset leaves a connector stopped. `verify` reports that in connect.connectors. */
export function withDeclaredState(summary: ConnectorSummary, deployed: DeployedConnector, { connect }: Cluster): ConnectorSummary {
  const state = reportedTargetState(deployed);
  const declared = connect?.connectors.find(({ name }) => name === deployed.name)?.state ?? state;
  if (summary.status !== 'ok' || declared === state) return summary;
  return { ...summary, status: 'warn', message: `is ${state}, but the inventory specifies ${declared}`, ...remedy`Run ${ops.provision}.` };
}

function lagOfGroup(group: ConsumerGroup | undefined): number | null {
  // A sink starts at the first record of a partition for which it has no offset.
  const lags = (group?.partitions ?? []).map((one) =>
    one.committed === null && one.reason === '' ? (one.latest ?? NaN) - (one.earliest ?? NaN) : (lagExcludingMarkers(one) ?? NaN),
  );
  const total = lags.reduce((sum, lag) => sum + lag, 0);
  return Number.isNaN(total) ? null : total;
}

function summarizeTask({ id, state, host, trace, activity }: Unit): TaskSummary {
  const lastTrace = trace ?? activity?.retrying?.trace ?? activity?.failure ?? null;
  const records = activity?.records ?? null;
  return {
    id,
    state: state.toLowerCase(),
    worker: host,
    records,
    idleMs: records === null ? null : (activity?.idleMs ?? null),
    restarts: activity?.failureAgesMs.length ?? 0,
    lastError: lastTrace === null ? null : rootCauseOf(lastTrace),
  };
}

const describeHealthy = ({ state }: DeployedConnector, tasks: readonly Unit[]): string =>
  state === 'RUNNING' ? `${pluralize(tasks.length, 'task')} running` : `is ${state.toLowerCase()}`;

/** Failures that are further apart than this had a working task between them. */
const SEPARATE_FAILURES_MS = 120_000;
const RECENT_FAILURES_MS = 1_800_000;

function judgeUnit(
  { id, state, trace, host, isWorkerUp, isWorkerKnown, activity }: Unit,
  connector: DeployedConnector,
  limits: Limits,
): Problem | null {
  if (connector.state === 'STOPPED') return null;
  const who = id === -1 ? 'the connector' : `task ${id}`;
  const logs = host === null || !isWorkerUp ? ops.logs(CONNECT) : ops.logs(CONNECT, host);
  const fixCause = isFencingStuck(trace ?? activity?.failure ?? '')
    ? remedy`Run ${ops.restart(CONNECT)}: the leader of the workers does not recover from this.`
    : remedy`Fix the cause; the worker keeps restarting it. ${logs} has the stack trace.`;
  if (state === 'FAILED')
    return { status: 'crit', message: `${who} has failed: ${rootCauseOf(trace ?? 'no error was recorded')}`, fix: fixCause };
  const wait = remedy`Check again in a minute: tasks move after a rebalance. If it persists, check ${ops.status} and ${logs}.`;
  if (state === 'UNASSIGNED' || state === 'RESTARTING') return { status: 'warn', message: `${who} is ${state.toLowerCase()}`, fix: wait };
  if (!isWorkerKnown)
    return {
      status: 'crit',
      message: `${who} is assigned to ${host ?? ''}, a worker that is not in the inventory`,
      fix: remedy`Add its host to the inventory again, and run ${conditional(restarts('fams-ops stop connect --limit HOST'))} before you take it out.`,
    };
  if (!isWorkerUp) return { status: 'crit', message: `${who} is assigned to ${host ?? 'no worker'}, which does not respond`, fix: wait };
  if (id !== -1 && (activity?.records ?? null) === null)
    return { status: 'warn', message: `${who} has not started on ${host ?? ''} yet`, fix: wait };
  if (activity === undefined || state !== 'RUNNING') return null;
  const { failureAgesMs, failure, retrying, sending } = activity;
  const ages = failureAgesMs.filter((age) => age < RECENT_FAILURES_MS);
  const separate = ages.filter((age, i) => (ages[i - 1] ?? Infinity) - age > SEPARATE_FAILURES_MS);
  const hasRecovered = (activity.records ?? 0) > 0 || (ages.at(-1) ?? Infinity) > limits.steadySeconds * 1000;
  if ((ages.length >= 2 && !hasRecovered) || separate.length >= 3)
    return {
      status: 'warn',
      message: `${who} was restarted ${ages.length} times, last after ${rootCauseOf(failure ?? '')}`,
      fix: fixCause,
    };
  if (retrying !== null && retrying.errors >= 2 && retrying.ageMs < limits.steadySeconds * 500)
    return {
      status: 'warn',
      message: `${who} keeps retrying: ${rootCauseOf(retrying.trace)}`,
      fix: remedy`Fix the cause. ${logs} has the stack trace.`,
    };
  if (sending === null || sending.waitedMs < limits.waitSeconds * 1000) return null;
  return {
    status: 'warn',
    message: `${who} has been waiting for topic ${sending.topic} for ${Math.round(sending.waitedMs / 1000)} s`,
    fix: remedy`Check ${reads('fams-ops topics show', sending.topic)}. If the topic does not exist, add it to the inventory and run ${conditional(changes('fams-ops provision'))}.`,
  };
}

/** A source with nothing to read is healthy. */
function judgeProgress(
  { name, type }: DeployedConnector,
  tasks: readonly Unit[],
  { group, lag }: { readonly group: ConsumerGroup | undefined; readonly lag: number | null },
  limits: Limits,
): readonly Problem[] {
  const restart = remedy`Check ${ops.logs(CONNECT)} and the system that it connects to. To restart it, run ${conditional(restarts('fams-ops connectors restart', name))}.`;
  // The mirror's checkpoint connector has a task only once a group reads a mirrored topic.
  if (tasks.length === 0 && name !== CHECKPOINTS_CONNECTOR) return [{ status: 'warn', message: 'has no tasks', fix: restart }];
  if (type !== 'sink') return [];
  if (lag === null) return [{ status: 'unknown', message: 'its consumer lag could not be read', fix: remedy`See the kafka.lag check.` }];
  return tasks.flatMap(({ id, activity }): readonly Problem[] => {
    if (activity === undefined) return [];
    // A member id starts with the client id, which Connect derives from the task.
    const partitions = group?.partitions.filter(
      ({ owner }) => owner === null || tasks.length === 1 || owner.startsWith(`connector-consumer-${name}-${id}-`),
    );
    const ownLag = lagOfGroup(group && { ...group, partitions: partitions ?? [] }) ?? 0;
    if (ownLag > 0 && activity.idleMs > limits.stalledSeconds * 1000) {
      const message = `task ${id} has copied nothing for ${Math.round(activity.idleMs / 1000)} s, and its lag is ${pluralize(ownLag, 'record')}`;
      return [{ status: 'warn', message, fix: restart }];
    }
    const lags = activity.lagByMinute;
    const [first = 0, last = 0] = [lags[0], lags.at(-1)];
    const isGrowing = lags.length >= 3 && lags.every((one, i) => one > (lags[i - 1] ?? -1)) && last - first >= limits.growingLagRecords;
    const message = `the lag of task ${id} has grown from ${first} to ${last} records in ${lags.length - 1} minutes`;
    const fix = remedy`Check the system that it writes to, or raise tasks.max up to the number of partitions.`;
    return isGrowing && ownLag > first ? [{ status: 'warn', message, fix }] : [];
  });
}
