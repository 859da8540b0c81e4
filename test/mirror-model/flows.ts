// Runs the product on simulated clusters: the stages of provision with the ordinary topic plan, the checks of verify, and failover.
import { mirrorChecks } from '../../src/mirror/checks/mirror.js';
import { mirrorSource } from '../../src/mirror/checks/source.js';
import { decideFailover } from '../../src/mirror/flows/failover/decide.js';
import type { FailoverMode, FailoverReport } from '../../src/mirror/flows/failover/decision.js';
import type { PairMember, Pause, Wait } from '../../src/mirror/model/member.js';
import { readMirrorStatus } from '../../src/mirror/checks/status.js';
import { throwIfRefused } from '../../src/errors/app-error.js';
import { buildCheckEvidence, clusterEvidenceEntry } from '../../src/model/checks/evidence.js';
import { MirrorProvisioner } from '../../src/mirror/flows/provision.js';
import type { ReconcileDecision } from '../../src/run/reconcile/reconcile.js';
import { refuseUnacceptedRisks } from '../../src/run/reconcile/risks.js';
import type { Finding } from '../../src/model/check.js';
import type { Clock } from '../../src/util/clock.js';
import type { ClusterMetadata } from '../../src/model/observed.js';
import type { RiskName } from '../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import { planTopics } from '../../src/plan/topics.js';
import { kraftCluster } from '../support/fixtures/kraft-facts.js';
import type { SimulatedCluster } from './cluster.js';
import { placeStages, inProvisionOrder } from '../../src/plan/provision-order.js';
import { mirrorResourcesOf } from '../../src/mirror/model/claims.js';

/** One run of a command with the inventory of `cluster`. */
export interface Command {
  readonly cluster: SimulatedCluster;
  /** Reads the records of both clusters again. */
  readonly pairMembers: () => readonly [own: PairMember, peer: PairMember | string];
  readonly pause: Pause;
  readonly wait: Wait;
  readonly allow: readonly RiskName[];
}

const BASE = kraftCluster({ hosts: ['127.0.0.1'] });

function resolvedOf({ name, declared, mirror, stored }: SimulatedCluster): ResolvedCluster {
  const recorded = stored === null ? {} : { mirror: { record: stored, revision: 1, outdated: [] } };
  return {
    ...BASE.resolved,
    cluster: { ...BASE.resolved.cluster, name, file: `${name}.yaml`, topics: declared, ...(mirror && { mirror }) },
    ...recorded,
    featureResources: mirrorResourcesOf(recorded),
  };
}

function metadataOf({ topics }: SimulatedCluster): ClusterMetadata {
  const id = BASE.resolved.placed.find(({ instance }) => instance.component === 'kafka')?.instance.id ?? 0;
  return {
    brokers: [{ id, host: '127.0.0.1', port: 9092 }],
    controller: id,
    controllerEpoch: 1,
    topics: [...topics].map(([name, { config, logs }]) => ({
      name,
      config,
      partitions: logs.map((_, partition) => ({ partition, leader: id, replicas: [id], isr: [id] })),
    })),
    deleting: [],
    reassigning: [],
    electing: [],
  };
}

const clockOf = ({ cluster, pause }: Command): Clock => ({ now: cluster.now, sleep: (ms) => pause(ms / 1000) });

const { signal } = new AbortController();

async function decide(command: Command, mirror: MirrorProvisioner, hasChanged: boolean): Promise<ReconcileDecision> {
  const { cluster, pairMembers } = command;
  const [resolved, [own, peer]] = [resolvedOf(cluster), pairMembers()];
  const { actions } = planTopics(resolved, metadataOf(cluster));
  const stages = placeStages('topics', [{ id: 'topics', title: 'Topics', actions, width: 'all', after: [] }]);
  const run = {
    cluster: resolved.cluster,
    options: { limit: [], signal },
    dependencies: { clock: clockOf(command) },
    ...(hasChanged && { hasChanged }),
  };
  const peerCluster = cluster.peer && resolvedOf(cluster.peer).cluster;
  const decision = await mirror.add({ stages, notes: [], refusals: [] }, { resolved, facts: BASE.facts }, run, () =>
    Promise.resolve({ own, peer, peerCluster, withPeerLock: (current, work) => work(current) }),
  );
  throwIfRefused(decision.refusals, hasChanged);
  return { ...decision, stages: inProvisionOrder(decision.stages) };
}

export const plan = (command: Command): Promise<ReconcileDecision> => decide(command, new MirrorProvisioner(), false);

/** @returns the number of changes */
export async function provision(command: Command): Promise<number> {
  const mirror = new MirrorProvisioner();
  const { stages } = await decide(command, mirror, false);
  refuseUnacceptedRisks(stages, command.allow);
  let changes = 0;
  for (const planned of stages) {
    const stage = planned.late === undefined ? planned : (await decide(command, mirror, true)).stages.find(({ id }) => id === planned.id);
    refuseUnacceptedRisks(stage === undefined ? [] : [stage], command.allow);
    for (const action of stage?.actions ?? []) {
      const [own] = command.pairMembers();
      if (action.kind === 'topic-create') await own.changeTopics([], [action.topic], []);
      else if (action.kind === 'topic-alter') await own.changeTopics([], [], [{ name: action.topic.name, change: action.change }]);
      else if (action.kind === 'mirror')
        for (const one of await mirror.apply([action], { sink: () => undefined, signal, clock: clockOf(command) }))
          if (one.result === 'failed') throw one.error;
      changes += 1;
    }
  }
  return changes;
}

export type Report = Finding & { readonly id: string };

export async function verify({ cluster, pairMembers, pause }: Command, comparesWhole: boolean): Promise<readonly Report[]> {
  const value = await readMirrorStatus(...pairMembers(), { pause, isCompared: () => comparesWhole });
  const evidence = buildCheckEvidence([clusterEvidenceEntry(mirrorSource, { ok: true, value })]);
  const context = { evidence, resolved: resolvedOf(cluster), hosts: [], placed: [] };
  return mirrorChecks.flatMap((check) => check.judge(context).map((finding) => ({ ...finding, id: check.id })));
}

export async function failover(
  { pairMembers, pause, wait, allow }: Command,
  mode: FailoverMode,
  onRun: () => void,
): Promise<FailoverReport> {
  const { plan: report, run } = await decideFailover(...pairMembers(), mode, { allow, pause, onProgress: () => undefined });
  if (run === null) return report;
  onRun();
  return run({ allow, wait, pause, now: () => 0, step: (_title, work) => work() });
}
