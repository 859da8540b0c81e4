// Judges connectors by their tasks and progress. Connect also reports RUNNING for a task on a dead worker, or one that waits or retries.
import { instanceEndpoint, instancesOf } from '../../../../model/queries/instances.js';
import { pluralize } from '../../../../util/text.js';
import { NO_REMEDY, ops, remedy } from '../../../../model/checks/remedy.js';
import type { Finding, Remedy } from '../../../../model/check.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import type { ResolvedInstances } from '../../../../model/component.js';
import { reportedTargetState, type ConnectState, type DeployedConnector, type ReportedState } from '../../model/admin.js';
import type { ConsumerGroup } from '../../../../model/observed.js';
import { CONNECT, sinkGroupOf } from '../../model/names.js';
import { rootCauseOf } from '../../model/root-cause.js';
import { checkAndRestart, HEALTH_LIMITS, warning, type Limits, type Problem, type Unit } from './problem.js';
import { activitiesOf, countRejections, judgeRejections, REJECTION_LIMITS, type Rejections } from './rejections.js';
import { judgeSink, withBlockedRecord, lagOfPartitions } from './sink.js';
import { judgePublication, judgeSource, judgeState } from './source.js';
import { judgeUnit } from './task.js';
import { featureConnectorOf } from '../../model/feature-connectors.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';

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

export interface ConnectorSummary extends Remedy, Rejections {
  readonly name: string;
  readonly type: string;
  readonly state: string;
  readonly worker: HostName | null;
  /** The version of its plugin that runs; null if it has not started. */
  readonly version: string | null;
  readonly status: Finding['status'];
  readonly message: string;
  /** A sink's consumer lag in records; null for a source, or if it is unknown. */
  readonly lag: number | null;
  readonly tasks: readonly TaskSummary[];
}

type Groups = readonly ConsumerGroup[] | null;

const SEVERITY: readonly Finding['status'][] = ['crit', 'warn', 'unknown'];

/** As in templates/connect/connect.properties. */
const COMMIT_INTERVAL_MS = 10_000;

/** The verdicts of the checks connect.tasks and connect.records together. @param groups null if they could not be read */
export function summarizeConnectors(state: ConnectState, groups: Groups, resolved: ResolvedInstances): readonly ConnectorSummary[] {
  const { thresholds } = resolved.cluster;
  const limits = { ...REJECTION_LIMITS, ...thresholds['connect.records'] };
  return state.connectors.map((connector) => {
    const summary = summarizeProgress(connector, state, groups, resolved, { ...HEALTH_LIMITS, ...thresholds['connect.tasks'] });
    const loss = judgeRejections(connector, activitiesOf(connector.name, state), limits);
    if (loss === null) return summary;
    if (summary.status === 'ok' || summary.status === 'unknown')
      return { ...summary, status: loss.status, message: loss.message, ...loss.fix };
    return { ...summary, message: `${summary.message}; it also ${loss.message}` };
  });
}

export function summarizeProgress(
  connector: DeployedConnector,
  state: ConnectState,
  groups: Groups,
  resolved: ResolvedInstances & Pick<ResolvedCluster, 'oldInventory'>,
  limits: Limits,
): ConnectorSummary {
  const { name, type } = connector;
  const { instance, tasks } = unitsOf(connector, state, resolved);
  const partitions = groups && (groups.find((group) => group.name === sinkGroupOf(connector))?.partitions ?? []);
  const judgeFlow = (): readonly Problem[] => {
    if (tasks.length === 0 && featureConnectorOf(name)?.mayHaveNoTasks !== true) return [warning('has no tasks', checkAndRestart(name))];
    if (type !== 'sink')
      return [
        ...judgePublication(connector, tasks),
        ...judgeSource(connector, tasks, limits),
        ...judgeState(connector, tasks, state.stateTopics),
      ];
    const commitIntervalMs = Number(instancesOf(resolved, CONNECT)[0]?.settings.config['offset.flush.interval.ms'] ?? COMMIT_INTERVAL_MS);
    return judgeSink(connector, tasks, { ...state, partitions, topics: state.topics ?? [], commitIntervalMs }, limits);
  };
  const worksOnAddedWorker = (unit: Unit): boolean =>
    resolved.oldInventory?.tiers.includes('storage') === true && !unit.isWorkerKnown && ['RUNNING', 'PAUSED'].includes(unit.state);
  const problems = [
    ...[...tasks, instance]
      .filter((unit) => !worksOnAddedWorker(unit))
      .flatMap((unit) => {
        const problem = judgeUnit(unit, connector, limits);
        return problem === null ? [] : withBlockedRecord(problem, unit, connector, partitions ?? []);
      }),
    ...(connector.state === 'RUNNING' ? judgeFlow() : []),
  ];
  const [worst] = problems.toSorted((a, b) => SEVERITY.indexOf(a.status) - SEVERITY.indexOf(b.status));
  const { status, message, fix } = worst ?? { status: 'ok', message: describeHealthy(connector, tasks), fix: NO_REMEDY };
  return {
    name,
    type,
    state: connector.state.toLowerCase(),
    worker: instance.host,
    version: connector.version ?? null,
    status,
    message,
    ...fix,
    // Until its tasks have joined their group, a new or reset sink has no partitions, which says nothing about its lag.
    lag: type === 'sink' && partitions !== null && partitions.length > 0 ? lagOfPartitions(partitions) : null,
    ...countRejections(activitiesOf(name, state)),
    tasks: tasks.map(summarizeTask),
  };
}

function unitsOf(
  connector: DeployedConnector,
  { activity }: ConnectState,
  resolved: ResolvedInstances,
): { instance: Unit; tasks: readonly Unit[] } {
  const hosts = new Map(instancesOf(resolved, CONNECT).map((worker) => [instanceEndpoint(worker, 'rest'), worker.host.name]));
  const unitOf = (reported: ReportedState, id: number): Unit => {
    const host = hosts.get(reported.worker ?? '') ?? reported.worker;
    const read = activity.get(host ?? '');
    const own = read?.ok === true ? read.value.find((one) => one.connector === connector.name && one.task === id) : undefined;
    return { ...reported, id, host, isWorkerUp: read?.ok === true, isWorkerKnown: host === null || read !== undefined, activity: own };
  };
  // Until a task has started, Connect lists it with the state and worker of its previous run, or not at all.
  const starting = [...hosts].flatMap(([worker, host]) => {
    const read = activity.get(host);
    const own = read?.ok === true ? read.value.filter((one) => one.connector === connector.name && one.starting) : [];
    const isListed = (id: number): boolean => connector.tasks.some((task) => task.id === id && task.worker === worker);
    return own.filter(({ task }) => !isListed(task)).map(({ task }) => unitOf({ state: 'UNASSIGNED', worker, trace: null }, task));
  });
  const listed = connector.tasks.filter(({ id }) => !starting.some((one) => one.id === id)).map((task) => unitOf(task, task.id));
  return { instance: unitOf(connector, -1), tasks: [...listed, ...starting].toSorted((a, b) => a.id - b.id) };
}

/** For `connectors`, because an interrupted reset leaves a connector stopped. `verify` reports that in connect.connectors. */
export function withDeclaredState(summary: ConnectorSummary, deployed: DeployedConnector, { connect }: Cluster): ConnectorSummary {
  const state = reportedTargetState(deployed);
  const declared = connect?.connectors.find(({ name }) => name === deployed.name)?.state ?? state;
  if (summary.status !== 'ok' || declared === state) return summary;
  return { ...summary, status: 'warn', message: `is ${state}, but the inventory specifies ${declared}`, ...remedy`Run ${ops.provision}.` };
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
