// Keeps the deployment record. An instance is added before it starts, and forgotten only once a `launch` or `destroy` has removed it.
import type { ApplyContext } from '../../apply/context.js';
import { writeFiles } from '../../apply/executors/script-results.js';
import type { LiveCluster } from '../../model/live.js';
import { fileAction, writeUnplannedFiles } from '../../apply/release-file.js';
import { AppError } from '../../errors/app-error.js';
import type { Cluster, Host } from '../../model/cluster.js';
import type { DeploymentTier } from '../../model/component.js';
import { deploymentName, isDeployed, type Deployment, type DeploymentRecord } from '../../model/deployments.js';
import type { EventSink } from '../../model/event.js';
import type { Stage } from '../../model/plan/action.js';
import type { Consequence } from '../../model/plan/consequence.js';
import {
  deploymentRecordPath,
  formatDeploymentRecord,
  isQuorumMajority,
  isStreamingComponent,
  withCarried,
} from '../../plan/deployment-record.js';
import { baseDirOf } from '../../service-files/paths.js';
import { formatList } from '../../util/text.js';
import type { ClusterObservation } from '../observe.js';
import type { Run } from '../run.js';

interface DeploymentPlan {
  readonly appliesTier?: DeploymentTier;
  readonly observation: Pick<ClusterObservation, 'resolved' | 'facts'>;
  readonly stages: readonly Stage[];
}

type Scope = Pick<Run, 'command' | 'only'> & { readonly options: Pick<Run['options'], 'limit'> };

const isInLimit = (host: string, { options: { limit } }: Scope): boolean => limit.length === 0 || limit.includes(host);

const isLaunchedBy = ({ component, host }: Deployment, { appliesTier }: DeploymentPlan, run: Scope): boolean =>
  appliesTier === 'streaming' && run.only?.includes(component) !== false && isInLimit(host, run);

const placedOf = ({ observation: { resolved } }: DeploymentPlan): readonly Deployment[] =>
  resolved.placed.map(({ instance }) => ({ component: instance.component, host: instance.host.name }));

function startedBy(plan: DeploymentPlan, run: Scope): readonly Deployment[] {
  const starts = plan.stages.flatMap(({ actions }) => actions).filter(({ kind }) => kind === 'service-start' || kind === 'service-restart');
  return placedOf(plan).filter(
    (one) =>
      isStreamingComponent(one.component) &&
      (isDeployed({ deployments: starts }, one.component, one.host) ||
        (isLaunchedBy(one, plan, run) && plan.observation.facts.has(one.host))),
  );
}

const isDestroyed = (host: string, run: Scope): boolean => run.command === 'destroy' && isInLimit(host, run);

function removedBy(plan: DeploymentPlan, run: Scope): readonly Deployment[] {
  const placed = { deployments: placedOf(plan) };
  return plan.observation.resolved.deploymentRecord.deployments.filter(
    (one) => isDestroyed(one.host, run) || (isLaunchedBy(one, plan, run) && !isDeployed(placed, one.component, one.host)),
  );
}

/** Without an action, as on a lost host, only a complete run removes an instance. */
function hasCompletedActions({ component, host }: Deployment, { stages }: DeploymentPlan, completedIds: ReadonlySet<string>): boolean {
  const own = stages.flatMap(({ actions }) => actions).filter((action) => action.component === component && action.host === host);
  return own.length > 0 && own.every(({ id }) => completedIds.has(id));
}

const hasConfDir = (host: Host, { observation: { resolved, facts } }: Pick<DeploymentPlan, 'observation'>): boolean =>
  facts.get(host.name)?.dirs[`${baseDirOf(resolved.cluster, host)}/conf`]?.kind === 'dir';

export interface RecordChange {
  readonly stages: readonly Stage[];
  readonly consequencesIfStale: readonly Consequence[];
}

/** A `launch` needs a stage of its own only if it has nothing else to do, as after the loss of the removed instance's host. */
export function planRecordChange(plan: DeploymentPlan, run: Scope): RecordChange {
  const { cluster, deploymentRecord: record } = plan.observation.resolved;
  const removed = removedBy(plan, run);
  if (plan.appliesTier !== 'streaming' || plan.stages.length > 0 || removed.length + record.damaged.length === 0)
    return { stages: [], consequencesIfStale: [] };
  const text = formatDeploymentRecord({
    sequence: record.sequence + 1,
    deployments: record.deployments.filter((one) => !removed.includes(one)),
  });
  const names = formatList(removed.map(deploymentName));
  const summary = removed.length === 0 ? 'rewrite the damaged deployment record' : `record that ${names} no longer needs to run`;
  const actions = cluster.hosts
    .filter((host) => hasConfDir(host, plan))
    .flatMap((host) => fileAction(host, { path: deploymentRecordPath(cluster, host), text }))
    .map((action) => ({ ...action, summary }));
  return {
    stages: [{ id: 'record', title: 'Update the deployment record', actions, width: 'all', after: [] }],
    consequencesIfStale:
      removed.length === 0 ? [] : [{ kind: 'reverts-application', text: `${names} is given up, because this old inventory lacks it` }],
  };
}

/** The record, and the text that each host has, as this run changes them. */
class RecordCopies {
  private readonly cluster: Cluster;
  private readonly context: ApplyContext;
  private readonly texts: Map<Host, string | null>;
  private record: DeploymentRecord;

  constructor({ resolved: { cluster, deploymentRecord: record }, facts }: DeploymentPlan['observation'], context: ApplyContext) {
    this.cluster = cluster;
    this.context = context;
    this.record = record;
    const files = cluster.hosts.map((host) => [host, facts.get(host.name)?.files[deploymentRecordPath(cluster, host)]] as const);
    this.texts = new Map(files.map(([host, file]) => [host, file?.kind === 'file' ? file.text : null]));
  }

  /** A change goes to all of `hosts`. An unchanged record only replaces the outdated copies within --limit. */
  async store(deployments: readonly Deployment[], hosts: readonly Host[], run: Scope): Promise<void> {
    const { sequence } = this.record;
    if (sequence === 0 && deployments.length === 0) return;
    const isNew = sequence === 0 || formatDeploymentRecord({ sequence, deployments }) !== formatDeploymentRecord(this.record);
    if (isNew) this.record = { ...this.record, sequence: sequence + 1, deployments };
    const text = formatDeploymentRecord(this.record);
    const outdated = this.outdatedOf(hosts).filter(({ name }) => isNew || isInLimit(name, run));
    const written = await writeUnplannedFiles(outdated, (host) => ({ path: deploymentRecordPath(this.cluster, host), text }), this.context);
    for (const host of written) this.texts.set(host, text);
  }

  outdatedOf(hosts: readonly Host[]): readonly Host[] {
    return hosts.filter((host) => this.texts.get(host) !== formatDeploymentRecord(this.record));
  }
}

/**
 * Every run that changes the cluster also brings the copies up to date, so that a new or returned host has the record.
 * @throws AppError COMMAND_FAILED, before `work`, if a launch cannot tell a majority of a new instance
 */
export async function withDeploymentsRecorded<T>(
  plan: DeploymentPlan,
  run: Scope,
  context: ApplyContext,
  work: (sink: EventSink) => Promise<T>,
): Promise<T> {
  const { cluster, deploymentRecord: record } = plan.observation.resolved;
  const isLaunch = plan.appliesTier === 'streaming';
  // Only `launch` knows what should run, so nothing else may make a damaged record look whole.
  if (record.damaged.length > 0 && !isLaunch) return work(context.sink);
  const copies = new RecordCopies(plan.observation, context);
  const [started, removed] = [startedBy(plan, run), removedBy(plan, run)];
  const own = { deployments: record.deployments.filter(({ isCarried }) => isCarried !== true) };
  const lostState = { deployments: record.deployments.filter(({ hadState }) => hadState === true) };
  const added = started
    .filter(({ component, host }) => !isDeployed(own, component, host))
    .map((one): Deployment => (isDeployed(lostState, one.component, one.host) ? { ...one, hadState: true } : one));
  const installed = cluster.hosts.filter((host) => hasConfDir(host, plan) && !isDestroyed(host.name, run));
  let deployments = [...record.deployments, ...added];
  await copies.store(deployments, installed, run);
  const outdated = copies.outdatedOf(installed);
  const upToDate = installed.filter((host) => !outdated.includes(host));
  context.signal.throwIfAborted();
  if (isLaunch && added.length > 0 && !isQuorumMajority(upToDate, cluster)) throw notRecorded(outdated);
  const completedIds = new Set<string>();
  try {
    const result = await work((event) => {
      if (event.kind === 'action-ends' && (event.result === 'changed' || event.result === 'ok')) completedIds.add(event.action.id);
      context.sink(event);
    });
    // An adopted instance that this release has launched gets an entry of its own.
    deployments = [...deployments.filter((one) => !removed.includes(one)), ...started.filter((one) => isLaunchedBy(one, plan, run))];
    return result;
  } catch (error) {
    // One broken application fails the whole launch, after the removed ones are gone.
    if (isLaunch) deployments = deployments.filter((one) => !(removed.includes(one) && hasCompletedActions(one, plan, completedIds)));
    throw error;
  } finally {
    const changed = new Set(plan.stages.flatMap(({ actions }) => actions.map(({ host }) => host)));
    const fresh = cluster.hosts.filter((host) => changed.has(host.name) && !hasConfDir(host, plan) && !isDestroyed(host.name, run));
    await copies.store(deployments, [...installed, ...fresh], run);
  }
}

/**
 * Makes the health checks expect what the source of a restore had launched. Call it under the cluster lock.
 * @param restored the components whose lost state the restore has brought back
 * @throws AppError COMMAND_FAILED unless a majority has stored it
 */
export async function carryDeployments(
  components: readonly string[],
  restored: readonly string[],
  { resolved, facts, live }: DeploymentPlan['observation'] & { readonly live: LiveCluster },
): Promise<void> {
  const { cluster, deploymentRecord: record } = resolved;
  const known = record.deployments.map((one) => (restored.includes(one.component) ? { ...one, hadState: undefined } : one));
  const deployments = withCarried(known, components, cluster);
  if (formatDeploymentRecord({ ...record, deployments }) === formatDeploymentRecord(record) || record.damaged.length > 0) return;
  const text = formatDeploymentRecord({ sequence: record.sequence + 1, deployments });
  const write = async (host: Host): Promise<boolean> => {
    const context = { session: live.session(host.name), base: baseDirOf(cluster, host), bundles: {}, signal: live.signal };
    return (await writeFiles(context, [{ path: deploymentRecordPath(cluster, host), mode: '644', text }])).result !== 'failed';
  };
  const hosts = cluster.hosts.filter((host) => hasConfDir(host, { observation: { resolved, facts } }));
  const results = await Promise.all(hosts.map((host) => write(host).catch(() => false)));
  const failed = hosts.filter((_, i) => results[i] !== true);
  if (
    !isQuorumMajority(
      hosts.filter((host) => !failed.includes(host)),
      cluster,
    )
  )
    throw notRecorded(failed);
}

const notRecorded = (hosts: readonly Host[]): AppError =>
  new AppError(
    'COMMAND_FAILED',
    `Cannot write the deployment record on ${formatList(hosts.map(({ name }) => name))}. Nothing was started.`,
    {
      todo: ['Run "fams-ops verify" to look for a full or read-only disk, then run the same command again.'],
    },
  );
