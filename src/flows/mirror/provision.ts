// Adds the mirror to the plan of provision. Either inventory of a pair converges both clusters.
import { catchAsFailedResult, runUntilFirstFailure, type ExecutorsByKind } from '../../apply/executors/executor.js';
import { instancesOf } from '../../cluster/instances.js';
import { mirrorRecordOf } from '../../cluster/mirror.js';
import {
  applyMirrorStep,
  CONNECT,
  NO_MIRROR_PLAN,
  observePair,
  planMirror,
  planMirrorRemoval,
  previewMirror,
  type MirrorPlan,
  type MirrorSide,
  type PlannedStep,
} from '../../connect/index.js';
import { formatList } from '../../errors/format.js';
import type { Action } from '../../model/plan/action.js';
import type { Stage } from '../../model/plan/stage.js';
import { withClusterLock } from '../reconcile/locked-run.js';
import type { ReconcileDecision } from '../reconcile/reconcile.js';
import type { ClusterObservation } from '../run/observe.js';
import type { Run } from '../run/run.js';
import { requireUnchangedRecord } from './host-state.js';
import { connectToPeer, isInMirror, readPeer, sideNameOf, type Peer, type PeerSide } from './peer.js';
import { createMirrorSide, waitOf } from './side.js';

/** Does nothing, and connects nowhere, unless the cluster is in a pair or is about to be. */
export class MirrorProvisioner {
  #peer: Peer | undefined;
  /** The clusters as the latest plan has read them. */
  #sides: { readonly own: MirrorSide; readonly peer: PeerSide } | undefined;

  async add(decision: ReconcileDecision, { resolved, facts, metadata }: ClusterObservation, run: Run): Promise<ReconcileDecision> {
    if (!isInMirror(resolved)) return decision;
    const { cluster, connections, options, dependencies } = run;
    if (options.limit.length > 0 && mirrorRecordOf(resolved)?.role !== 'standby')
      return { ...decision, notes: [...decision.notes, 'The mirror is not compared with --limit.'] };
    this.#peer ??= await connectToPeer(resolved, run.command, options);
    const peer = await readPeer(this.#peer, cluster, options);
    const isUp = metadata.ok && metadata.value.brokers.length > 0;
    const context = { resolved, facts, live: { ...connections.live, signal: options.signal }, options, dependencies };
    const own = isUp ? createMirrorSide(sideNameOf(cluster, this.#peer.cluster), context) : null;
    this.#sides = own === null ? undefined : { own, peer };
    const plan = own === null ? await previewMirror(cluster, peer.side) : await this.#plan(own, peer.side);
    const workers = instancesOf(resolved, CONNECT)
      .map(({ host }) => host.name)
      .filter((host) => facts.has(host));
    const host = workers[0] ?? [...facts.keys()][0] ?? '';
    const stageOf = (id: string, title: string, steps: readonly PlannedStep[]): Stage => ({
      id,
      title,
      actions: steps.map((one, i) => actionOf(one, `${host}/${CONNECT}/${id}/${i}`, host, one.side !== own)),
      width: 'all',
      ignoresLimit: true,
      after: [],
    });
    const block = {
      ...stageOf('mirror-block', 'Record the roles and block writes on the standby', plan.block),
      ...(!isUp && { late: 'the brokers do not respond' }),
    };
    const others = decision.stages;
    // A writer is denied before it is allowed, and an old primary is blocked before anything else.
    const beforeUsers = others.findIndex(({ id }) => id === 'users' || id === 'connectors' || id === `start:${CONNECT}`);
    const stages =
      block.actions.length === 0 && isUp ? others : others.toSpliced(isUp ? 0 : beforeUsers < 0 ? others.length : beforeUsers, 0, block);
    const isLate = stages.length > 0 && run.hasChanged === undefined;
    // An earlier stage may have created a topic that must be blocked too.
    const rest = {
      ...stageOf('mirror', 'Apply the mirror', options.limit.length > 0 ? [] : [...(run.hasChanged ? plan.block : []), ...plan.rest]),
      ...(options.limit.length === 0 && { before: [{ component: CONNECT, hosts: workers }] as const }),
      ...(isLate && { late: 'it depends on the earlier stages' }),
    };
    return {
      ...decision,
      stages: [...stages, ...(isLate || rest.actions.length > 0 ? [rest] : [])],
      notes: [...decision.notes, ...plan.notes],
      refusals: [...decision.refusals, ...plan.refusals],
    };
  }

  async #plan(own: MirrorSide, peer: MirrorSide | string): Promise<MirrorPlan> {
    const other = this.#peer?.cluster ?? null;
    if (own.cluster.mirror !== undefined || other === null || other.mirror !== undefined) return planMirror(await observePair(own, peer));
    const { block } = await planMirror(await observePair(own, 'it is not needed'));
    const isPaired = typeof peer !== 'string' && peer.record()?.peer.clusterId === own.clusterId;
    const notes = typeof peer === 'string' ? [`${other.name} keeps its role until it is provisioned (${peer}).`] : [];
    return { ...NO_MIRROR_PLAN, block, rest: planMirrorRemoval(isPaired ? [peer, own] : [own]), notes };
  }

  /** Holds the peer's lock too while it applies steps that change the peer. */
  readonly executor: ExecutorsByKind['mirror'] = {
    run: async (actions, { cluster: { sink, signal, clock } }) => {
      if (this.#sides === undefined) throw new Error('the mirror was not planned');
      const { own, peer } = this.#sides;
      const other = typeof peer.side === 'string' ? null : peer.side;
      const apply = (lost: AbortSignal) =>
        runUntilFirstFailure(actions, ({ step, onPeer }) =>
          catchAsFailedResult(async () => {
            lost.throwIfAborted();
            const wait = waitOf({ options: { sink, signal }, dependencies: { clock } });
            await (onPeer && other !== null ? applyMirrorStep(step, other, own, wait) : applyMirrorStep(step, own, other, wait));
            return { result: 'changed' };
          }),
        );
      const run = this.#peer?.run ?? null;
      const { context } = peer;
      if (run === null || other === null || context === null || !actions.some(({ step, onPeer }) => onPeer || step.kind === 'credentials'))
        return apply(signal);
      return withClusterLock({ ...run, options: { ...run.options, sink: () => undefined, signal } }, async (locked) => {
        await requireUnchangedRecord(other, context);
        return apply(locked.options.signal);
      });
    },
  };

  close(): void {
    this.#peer?.run?.connections.close();
  }
}

function actionOf({ side, step, summary, unblocks = [] }: PlannedStep, id: string, host: string, onPeer: boolean): Action {
  const detail = `applications can then write to ${formatList(unblocks)} on both clusters`;
  const remedy = 'To keep the mirror, restore mirror.topics in the inventory.';
  const risks = unblocks.length === 0 ? [] : [{ name: 'unblock-writes', detail, lasting: true, remedy } as const];
  return { id, host, component: CONNECT, kind: 'mirror', summary: `mirror, on ${side.name}: ${summary}`, risks, step, onPeer };
}
