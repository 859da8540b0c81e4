// destroy: removes what fams-ops installed and nothing else. Data is kept unless --data is given.
import { AppError, firstNonEmptyRefusals, refusal } from '../errors/app-error.js';
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../model/queries/instances.js';
import type { ActionReport, Action, ActionOfKind, Stage } from '../model/plan/action.js';
import type { Cluster } from '../model/cluster.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { planBootstrapServersUpdate } from '../plan/departure.js';
import { unregisterNodesStage } from '../plan/unregister.js';
import { withDataLossRisks } from '../plan/data-loss.js';
import { unmanagedDataRefusals } from '../plan/refusals/data.js';
import { overlappingDirRefusals } from '../plan/refusals/symlinks.js';
import { planDirectoryRemoval } from '../plan/removal.js';
import { planStop } from '../plan/services.js';
import type { ClusterChangeOptions } from '../run/reconcile/locked-run.js';
import { assignedBrokerIds, type ClusterObservation } from '../run/observe.js';
import { successOutcome, type Outcome } from '../run/options.js';
import type { UnreachableHostPolicy } from '../run/connections.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../run/run.js';
import { FEATURES } from '../registry/flows.js';
import { dryRunDirRemovals, listApplicationData } from '../apply/executors/remove.js';
import { stateDirOf } from '../apply/journal.js';
import { forgetLastSeen } from '../run/last-seen.js';
import { baseDirOf } from '../service-files/paths.js';
import { escapeInvisibleChars } from '../util/text.js';

export interface DestroyResult {
  readonly changes: number;
  readonly actions: readonly ActionReport[];
  /** Paths that look managed by fams-ops but were kept, each with the reason, and what features leave elsewhere. */
  readonly notes: readonly string[];
  readonly dataKept: boolean;
}

export interface DestroyOptions extends ClusterChangeOptions {
  readonly withData: boolean;
  /** The cluster name passed with --confirm. */
  readonly confirm: string | null;
}

/**
 * @throws AppError QUESTION_UNANSWERED; USAGE if the typed name does not match; DATA_REFUSED or IDENTITY_REFUSED, before any change, if a
 * path is unmanaged or must not be removed
 */
export function destroy(options: DestroyOptions): Promise<Outcome<DestroyResult>> {
  const validate = ({ name }: Cluster): Promise<void> => confirmName(name, options);
  const finish = buildResult(options);
  const request = { command: 'destroy', installs: null, validate, hostPolicy: destroyUnreachablePolicy(options) } as const;
  return withCommandRun(request, options, async (run) => {
    const { cluster } = run;
    const outcome = await reconcile(run, { decide: (one) => decide(options, one, run), finish }, { ...options, planOnly: false });
    if (options.limit.length === 0 || cluster.hosts.every(({ name }) => options.limit.includes(name)))
      await forgetLastSeen(cluster, stateDirOf(cluster.name, options.env));
    return outcome;
  });
}

/** Every targeted host must be reachable: all of them, or those in --limit. */
export const destroyUnreachablePolicy = ({ limit }: Pick<DestroyOptions, 'limit'>): UnreachableHostPolicy => ({
  skippable: [],
  skipHint: (missing) => {
    const names = missing.join(' and ');
    // A user who passes --limit wants to keep the rest of the cluster, so suggest replacing or draining the unreachable hosts.
    return limit.length === 0
      ? `To destroy only the reachable hosts, pass --limit HOST,... and leave out ${names}.`
      : `If ${names} will not come back, there is nothing to destroy there. Use "fams-ops replace" to swap in a new host. ` +
          'To shrink the cluster instead, run "fams-ops drain", remove the host from the inventory and run "fams-ops provision".';
  },
});

/** Plans the teardown, then has each host check that the paths to be deleted are safe to remove. */
async function decide(options: DestroyOptions, observation: ClusterObservation, run: Run): Promise<ReconcileDecision> {
  const decision = decideDestroy(options)(observation);
  if (decision.refusals.length > 0) return decision;
  const actions = decision.stages.flatMap((stage) => stage.actions);
  const notes = [...decision.notes, ...(await applicationDataNotes(actions, run))];
  let { stages } = decision;
  for (const feature of FEATURES) {
    notes.push(...((await feature.leftoversOf?.(observation, run)) ?? []));
    stages = (await feature.withDestroyRisks?.(stages, run)) ?? stages;
  }
  return { ...decision, stages, notes, refusals: await checkPathsRemovable(actions, run) };
}

export const decideDestroy =
  ({ limit, withData }: Pick<DestroyOptions, 'limit' | 'withData'>) =>
  ({ resolved, facts, metadata }: ClusterObservation): ReconcileDecision => {
    const chosen = (host: string): boolean => limit.length === 0 || limit.includes(host);
    const losingData = withData ? resolved.placed.filter(({ instance }) => chosen(instance.host.name)) : [];
    const refusals = firstNonEmptyRefusals(
      overlappingDirRefusals(resolved.cluster, resolved.placed, facts),
      losingData.flatMap((placed) => unmanagedDataRefusals(placed, facts)),
    );
    const stop = planStop(resolved, facts, ({ host }) => chosen(host.name), true);
    const { stages, notes } = planDirectoryRemoval(resolved, facts, withData);
    const removal = stages.map((stage) => ({ ...stage, actions: stage.actions.filter(({ host }) => chosen(host)) }));
    const wholeCluster = resolved.cluster.hosts.every(({ name }) => chosen(name));
    const remove = wholeCluster || !withData ? removal : withDataLossRisks(removal, resolved, { facts, metadata }, chosen);
    const departure =
      wholeCluster || mayReturn(resolved, metadata, chosen)
        ? []
        : [planBootstrapServersUpdate(resolved, facts, chosen), ...unregisterStages(resolved, chosen)];
    const decision = { stages: [...stop, ...remove, ...departure].filter((stage) => stage.actions.length > 0), notes, refusals };
    return wholeCluster ? decision : { ...decision, removesInstances: true, confirmsStops: 'always' };
  };

/** Unregistering must come last: a KRaft controller that is still running would rejoin the quorum automatically. */
function unregisterStages({ placed }: ResolvedCluster, chosen: (host: string) => boolean): readonly Stage[] {
  const members = placed.filter(({ layout }) => layout.membership !== undefined);
  const leaving = members.filter(({ instance }) => chosen(instance.host.name));
  const survivor = placedInstancesOf({ placed: members }, KAFKA_COMPONENT).find(({ instance }) => !chosen(instance.host.name));
  if (survivor === undefined || leaving.length === 0) return [];
  const nodes = leaving.map((node) => ({ component: node.instance.component, id: runningBrokerId(node) }));
  return [unregisterNodesStage(survivor.instance.host.name, nodes)];
}

/** True if a destroyed broker may still have assigned replicas. Its id must then stay on record, so that a replacement can reuse it. */
const mayReturn = ({ placed }: ResolvedCluster, metadata: ReadResult<ClusterMetadata>, chosen: (host: string) => boolean): boolean => {
  if (!metadata.ok) return true;
  const assigned = assignedBrokerIds(metadata.value);
  return placed.some((placement) => {
    const { component, host } = placement.instance;
    return component === KAFKA_COMPONENT && chosen(host.name) && assigned.includes(runningBrokerId(placement));
  });
};

const buildResult =
  ({ withData }: DestroyOptions) =>
  ({ actions, notes }: ApplyResult, { cluster }: Run): Outcome<DestroyResult> =>
    successOutcome(cluster.name, {
      changes: actions.filter(({ outcome }) => outcome === 'changed').length,
      actions,
      notes,
      dataKept: !withData,
    });

async function confirmName(name: string, { confirm, questions, withData }: DestroyOptions): Promise<void> {
  const data = withData ? 'AND DELETES ALL ITS DATA, which cannot be undone' : 'but keeps its data on the hosts';
  const typed = confirm ?? (await questions.text(`This destroys the cluster "${name}" ${data}. Type the cluster name to confirm`));
  if (typed === name) return;
  const flag = `--confirm ${name}`;
  if (typed === undefined)
    throw new AppError('QUESTION_UNANSWERED', 'destroy needs the cluster name as confirmation, but cannot prompt for it here.', {
      todo: [`Pass it on the command line: ${flag}`],
    });
  throw new AppError('USAGE', `The cluster is named "${name}", not "${typed}". Nothing was changed.`, {
    todo: [`Check that this is the right inventory, then pass: ${flag}`],
  });
}

async function applicationDataNotes(actions: readonly Action[], { connections, options: { signal } }: Run): Promise<readonly string[]> {
  const notes = await Promise.all(
    actions.map(async (action): Promise<readonly string[]> => {
      if (action.kind !== 'remove' || action.proof.of !== 'base' || action.proof.withData === true) return [];
      const paths = await listApplicationData({ session: connections.live.session(action.host), base: action.path, signal });
      return paths.map(
        (path) => `${escapeInvisibleChars(path)} on ${action.host} is kept: it is application data, which only --data deletes`,
      );
    }),
  );
  return notes.flat();
}

/** Has each host validate the paths that "destroy" would delete, before any change. Returns an error for each unsafe path. */
async function checkPathsRemovable(actions: readonly Action[], { cluster, connections, options }: Run): Promise<readonly AppError[]> {
  const removals = actions.filter((action): action is ActionOfKind<'remove'> => action.kind === 'remove');
  const refusals = await Promise.all(
    cluster.hosts.map(async (host): Promise<readonly AppError[]> => {
      const onHost = removals.filter((action) => action.host === host.name);
      if (onHost.length === 0) return [];
      const at = { session: connections.live.session(host.name), base: baseDirOf(cluster, host), signal: options.signal };
      const verdicts = await dryRunDirRemovals(onHost, at);
      return onHost.flatMap(({ path }, i) => {
        const verdict = verdicts[i];
        return verdict?.kind === 'refused' ? removalError(host.name, path, verdict.reason) : [];
      });
    }),
  );
  return refusals.flat();
}

const removalError = (host: string, path: string, reason: string): readonly AppError[] =>
  refusal('DATA_REFUSED', `Cannot remove ${path} on ${host}: ${reason.trim()}.`, {
    where: { host, file: path },
    todo: ['Check who owns the path. Move it elsewhere or grant its owner the missing permissions, then run the same command again.'],
  });
