// Turns the mirror's steps into stages of a plan.
import { instancesOf } from '../../../model/queries/instances.js';
import { formatList } from '../../../util/text.js';
import { CONNECT } from '../../connect/model/names.js';
import type { StartBlock } from '../model/state.js';
import type { Action, Stage } from '../../../model/plan/action.js';
import { placeStages, type ProvisionStage } from '../../../plan/provision-order.js';
import type { ClusterObservation } from '../../../run/observe.js';
import type { MirrorPlan } from '../plan/plan.js';
import type { PlannedStep } from '../plan/steps.js';
import type { ReadPair } from './pair-reader.js';

export type Observation = Pick<ClusterObservation, 'resolved' | 'facts'>;

const workersOf = ({ resolved, facts }: Observation): readonly string[] =>
  instancesOf(resolved, CONNECT)
    .map(({ host }) => host.name)
    .filter((host) => facts.has(host));

const actionHostOf = (observation: Observation): string => workersOf(observation)[0] ?? [...observation.facts.keys()][0] ?? '';

export function startBlockStage(step: StartBlock, pair: ReadPair, observation: Observation): ProvisionStage {
  const stage = stageOf('mirror-start-block', 'Block writes before the brokers start', [], pair, observation);
  const host = actionHostOf(observation);
  const summary = `mirror, on ${pair.stopped.name}: record that it is the standby of epoch ${step.record.epoch}, and deny Write on the mirrored topics`;
  const action: Action = {
    id: `${host}/${CONNECT}/${stage.id}`,
    host,
    component: CONNECT,
    summary,
    risks: [],
    kind: 'mirror',
    step,
    onPeer: false,
  };
  return { ...stage, actions: [action], place: 'start' };
}

export function blockStages({ block }: MirrorPlan, pair: ReadPair, observation: Observation): readonly ProvisionStage[] {
  const stage = stageOf('mirror-block', 'Record the roles and block writes on the standby', block, pair, observation);
  return pair.own === null
    ? placeStages('block-writes-late', [{ ...stage, late: 'the brokers do not respond' }])
    : placeStages('block-writes', [stage]);
}

export function mirrorStages(
  { block, rest, unreadable }: MirrorPlan,
  pair: ReadPair,
  observation: Observation,
  { hasChanged, isFirst }: { readonly hasChanged: boolean; readonly isFirst: boolean },
): readonly ProvisionStage[] {
  // An earlier stage may have created a topic that must be blocked too.
  const steps = hasChanged ? [...block, ...rest] : rest;
  const stage: Stage = {
    ...stageOf('mirror', 'Apply the mirror', steps, pair, observation),
    before: [{ component: CONNECT, hosts: workersOf(observation) }],
  };
  if (unreadable !== undefined) return placeStages('mirror', [{ ...stage, late: unreadable }]);
  return placeStages('mirror', [isFirst || hasChanged ? stage : { ...stage, late: 'it depends on the earlier stages' }]);
}

export function stageOf(id: string, title: string, steps: readonly PlannedStep[], { own }: ReadPair, observation: Observation): Stage {
  const host = actionHostOf(observation);
  const actions = steps.map((one, i) => actionOf(one, `${host}/${CONNECT}/${id}/${i}`, host, one.member !== own));
  return { id, title, actions, width: 'all', ignoresLimit: true, after: [] };
}

function actionOf(
  { member, step, summary, unblocks = [], consequences = [] }: PlannedStep,
  id: string,
  host: string,
  onPeer: boolean,
): Action {
  const detail = `applications can then write to ${formatList(unblocks)} on both clusters`;
  const remedy = 'To keep the mirror, restore mirror.topics in the inventory.';
  const risks = unblocks.length === 0 ? [] : [{ name: 'unblock-writes', detail, lasting: true, remedy } as const];
  const head = { id, host, component: CONNECT, summary: `mirror, on ${member.name}: ${summary}`, risks } as const;
  return { ...head, kind: 'mirror', step, onPeer, ...(consequences.length > 0 && { consequences }) };
}
