// Runs the product on simulated clusters: the stages of provision with the ordinary topic plan, the checks of verify, and failover.
import { mirrorChecks } from '../../src/connect/mirror/checks/mirror.js';
import { mirrorSource } from '../../src/connect/mirror/checks/status.js';
import { decideFailover } from '../../src/connect/mirror/decide.js';
import type { FailoverMode, FailoverReport } from '../../src/connect/mirror/decision.js';
import type { MirrorSide, Pause, Wait } from '../../src/connect/mirror/side.js';
import { readMirrorStatus } from '../../src/connect/mirror/status.js';
import { throwIfRefused } from '../../src/errors/refusal.js';
import { buildCheckEvidence, clusterEvidenceEntry } from '../../src/evidence/evidence.js';
import { MirrorProvisioner } from '../../src/flows/mirror/provision.js';
import type { ReconcileDecision } from '../../src/flows/reconcile/reconcile.js';
import { refuseUnacceptedRisks } from '../../src/flows/reconcile/risks.js';
import type { Finding } from '../../src/model/check.js';
import type { Clock } from '../../src/model/clock.js';
import type { ClusterMetadata } from '../../src/model/observed.js';
import type { RiskName } from '../../src/model/plan/risk.js';
import type { Stage } from '../../src/model/plan/stage.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import { planTopics } from '../../src/plan/topics.js';
import { kraftCluster } from '../support/kraft-facts.js';
import type { SimulatedCluster } from './cluster.js';

/** One run of a command with the inventory of `cluster`. */
export interface Command {
  readonly cluster: SimulatedCluster;
  /** Reads the records of both clusters again. */
  readonly sides: () => readonly [own: MirrorSide, peer: MirrorSide | string];
  readonly pause: Pause;
  readonly wait: Wait;
  readonly allow: readonly RiskName[];
}

const BASE = kraftCluster({ hosts: ['127.0.0.1'] });

const resolvedOf = ({ name, declared, mirror, stored }: SimulatedCluster): ResolvedCluster => ({
  ...BASE.resolved,
  cluster: { ...BASE.resolved.cluster, name, file: `${name}.yaml`, topics: declared, ...(mirror && { mirror }) },
  ...(stored && { mirror: { record: stored, revision: 1, outdated: [] } }),
});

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
  const { cluster, sides } = command;
  const [resolved, [own, peer]] = [resolvedOf(cluster), sides()];
  const { actions } = planTopics(resolved, metadataOf(cluster));
  const stages: readonly Stage[] = actions.length === 0 ? [] : [{ id: 'topics', title: 'Topics', actions, width: 'all', after: [] }];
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
  return decision;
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
      const [own] = command.sides();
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

export async function verify({ cluster, sides, pause }: Command, comparesWhole: boolean): Promise<readonly Report[]> {
  const value = await readMirrorStatus(...sides(), { pause, isCompared: () => comparesWhole });
  const evidence = buildCheckEvidence([clusterEvidenceEntry(mirrorSource, { ok: true, value })]);
  const context = { evidence, resolved: resolvedOf(cluster), hosts: [], placed: [] };
  return mirrorChecks.flatMap((check) => check.judge(context).map((finding) => ({ ...finding, id: check.id })));
}

export async function failover({ sides, pause, wait, allow }: Command, mode: FailoverMode, onRun: () => void): Promise<FailoverReport> {
  const { plan: report, run } = await decideFailover(...sides(), mode, { allow, pause, onProgress: () => undefined });
  if (run === null) return report;
  onRun();
  return run({ allow, wait, pause, now: () => 0, step: (_title, work) => work() });
}
