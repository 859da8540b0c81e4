// Runs the product on simulated clusters: the stages of provision with the ordinary topic plan, the checks of verify, and failover.
import { mirrorChecks } from '../../src/features/mirror/checks/mirror.js';
import { mirrorSource } from '../../src/features/mirror/checks/source.js';
import { decideFailover } from '../../src/features/mirror/flows/failover/decide.js';
import type { FailoverMode, FailoverReport } from '../../src/features/mirror/flows/failover/decision.js';
import type { FailoverParticipant } from '../../src/features/mirror/flows/failover/participant.js';
import type { PairMember, Pause, StoppedMember, Wait } from '../../src/features/mirror/model/member.js';
import { readMirrorStatus } from '../../src/features/mirror/checks/status.js';
import { AppError, throwIfRefused } from '../../src/errors/app-error.js';
import { buildCheckEvidence, clusterEvidenceEntry } from '../../src/model/checks/evidence.js';
import { MirrorProvisioner } from '../../src/features/mirror/flows/provision.js';
import type { ReconcileDecision } from '../../src/run/reconcile/reconcile.js';
import { refuseUnacceptedRisks } from '../../src/run/reconcile/risks.js';
import type { Finding } from '../../src/model/check.js';
import type { RunEvent } from '../../src/model/event.js';
import type { Clock } from '../../src/util/clock.js';
import type { ClusterMetadata } from '../../src/model/observed.js';
import type { ActionOfKind, RiskName } from '../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import { planTopics } from '../../src/plan/topics.js';
import { kraftCluster } from '../support/fixtures/kraft-facts.js';
import type { SimulatedCluster } from './cluster.js';
import { placeStages, inProvisionOrder } from '../../src/plan/provision-order.js';
import { mirrorResourcesOf } from '../../src/features/mirror/model/claims.js';
import type { ReadPair } from '../../src/features/mirror/flows/pair-reader.js';
import { planStart } from '../../src/plan/services.js';
import { aclsWithout } from '../../src/features/mirror/model/acls.js';

/** One run of a command with the inventory of `cluster`. */
export interface Command {
  readonly cluster: SimulatedCluster;
  /** Reads the records of both clusters again. */
  readonly pairMembers: () => readonly [own: PairMember, peer: PairMember | string];
  /** Lets the world move on, and throws to interrupt the command. */
  readonly tick: () => void;
  readonly pause: Pause;
  readonly wait: Wait;
  readonly allow: readonly RiskName[];
}

const BASE = kraftCluster({ hosts: ['127.0.0.1'] });

function resolvedOf({ name, declared, thresholds, mirror, stored }: SimulatedCluster): ResolvedCluster {
  const recorded = stored === null ? {} : { mirror: { record: stored, revision: 1, outdated: [] } };
  return {
    ...BASE.resolved,
    cluster: { ...BASE.resolved.cluster, name, file: `${name}.yaml`, topics: declared, thresholds, ...(mirror && { mirror }) },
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
const OPTIONS = { limit: [], signal, sink: (): void => undefined };

/** Like a controller that has just started, it lists no ACLs at first. */
function stoppedMemberOf({ cluster, tick }: Command): StoppedMember {
  const call = <T>(effect: () => T): Promise<T> =>
    Promise.resolve().then(() => {
      tick();
      const result = effect();
      tick();
      return result;
    });
  let listings = 0;
  return {
    ...cluster.member(tick),
    declaredAcls: [],
    save: (record) => call(() => void (cluster.stored = record)),
    acls: () => call(() => (listings++ === 0 ? [] : [...cluster.acls])),
    createAcls: (acls) => call(() => void (cluster.acls = [...aclsWithout(cluster.acls, acls), ...acls])),
    topicsOnDisk: () => call(() => [...cluster.topics.keys()]),
  };
}

function readPair(command: Command): ReadPair {
  const { cluster, pairMembers } = command;
  const [own, peer] = pairMembers();
  const peerCluster = cluster.peer && resolvedOf(cluster.peer).cluster;
  return { own, stopped: stoppedMemberOf(command), peer, peerCluster, withPeerLock: (current, work) => work(current) };
}

/** Starts a cluster whose hosts are back, and whose services are stopped. @returns the plan */
export async function start(command: Command): Promise<ReconcileDecision> {
  const { cluster, tick } = command;
  const mirror = new MirrorProvisioner();
  const resolved = resolvedOf(cluster);
  const clock = clockOf(command);
  const decision = await mirror.addStartBlock(
    { stages: planStart(resolved, new Map(), () => true), notes: [], refusals: [] },
    { resolved, facts: BASE.facts },
    { cluster: resolved.cluster, options: OPTIONS, dependencies: { clock } },
    () => Promise.resolve({ ...readPair(command), own: null }),
  );
  for (const action of decision.stages.flatMap(({ actions }) => actions)) {
    if (action.kind === 'mirror') await applyAction(action, mirror, command);
    else if (action.component === 'kafka') cluster.isUp = true;
    tick();
  }
  return decision;
}

async function applyAction(action: ActionOfKind<'mirror'>, mirror: MirrorProvisioner, command: Command): Promise<void> {
  for (const one of await mirror.apply([action], { sink: () => undefined, signal, clock: clockOf(command) }))
    if (one.result === 'failed') throw one.error;
}

async function decide(command: Command, mirror: MirrorProvisioner, hasChanged: boolean): Promise<ReconcileDecision> {
  const { cluster } = command;
  const resolved = resolvedOf(cluster);
  const { actions } = planTopics(resolved, metadataOf(cluster));
  const stages = placeStages('topics', [{ id: 'topics', title: 'Topics', actions, width: 'all', after: [] }]);
  const run = {
    cluster: resolved.cluster,
    options: OPTIONS,
    dependencies: { clock: clockOf(command) },
    ...(hasChanged && { hasChanged }),
  };
  const decision = await mirror.add({ stages, notes: [], refusals: [] }, { resolved, facts: BASE.facts }, run, () =>
    Promise.resolve(readPair(command)),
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
    if (stage?.late !== undefined) throw new AppError('NOT_READY', stage.late, { todo: [] });
    refuseUnacceptedRisks(stage === undefined ? [] : [stage], command.allow);
    for (const action of stage?.actions ?? []) {
      const [own] = command.pairMembers();
      if (action.kind === 'topic-create') await own.changeTopics([], [action.topic], []);
      else if (action.kind === 'topic-alter') await own.changeTopics([], [], [{ name: action.topic.name, change: action.change }]);
      else if (action.kind === 'mirror') await applyAction(action, mirror, command);
      changes += 1;
    }
  }
  return changes;
}

/** The round of `replace` that follows the start of the new machine's services. @returns the notes that it prints */
export async function restoreHostFiles(command: Command): Promise<readonly string[]> {
  const mirror = new MirrorProvisioner();
  const resolved = resolvedOf(command.cluster);
  const events: RunEvent[] = [];
  const { stages } = await mirror.addHostFiles(
    { stages: [], notes: [], refusals: [] },
    { resolved, facts: BASE.facts },
    {
      cluster: resolved.cluster,
      options: { ...OPTIONS, sink: (event) => void events.push(event) },
      dependencies: { clock: clockOf(command) },
      hasChanged: true,
    },
    () => Promise.resolve(readPair(command)),
  );
  for (const action of stages.flatMap(({ actions }) => actions)) if (action.kind === 'mirror') await applyAction(action, mirror, command);
  return events.flatMap((event) => (event.kind === 'note' ? [event.text] : []));
}

export type Report = Finding & { readonly id: string };

export async function verify(
  { cluster, pairMembers, pause }: Command,
  comparesWhole: boolean,
  deadline?: AbortSignal,
): Promise<readonly Report[]> {
  const value = await readMirrorStatus(...pairMembers(), { pause, isCompared: () => comparesWhole, ...(deadline && { deadline }) });
  const evidence = buildCheckEvidence([clusterEvidenceEntry(mirrorSource, { ok: true, value })]);
  const context = { evidence, resolved: resolvedOf(cluster), hosts: [], placed: [] };
  return mirrorChecks.flatMap((check) => check.judge(context).map((finding) => ({ ...finding, id: check.id })));
}

export async function failover(
  { pairMembers, pause, wait, allow }: Command,
  mode: FailoverMode,
  participant: FailoverParticipant,
  onRun: (plan: FailoverReport) => void,
): Promise<FailoverReport> {
  const { plan: report, run } = await decideFailover(...pairMembers(), mode, { allow, pause, participant, onProgress: () => undefined });
  if (run === null) return report;
  onRun(report);
  return run({ allow, wait, pause, now: () => 0, step: (_title, work) => work() });
}
