// The preferred leader election after a plan that starts or restarts brokers or reassigns partitions, since leaders have moved.
import { KAFKA_COMPONENT, instanceHoldsData, placedInstancesOf } from '../model/queries/instances.js';
import { actionHead, type Action, type Stage } from '../model/plan/action.js';
import type { HostName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';

export const preferredElectionStage = (host: HostName): Stage => {
  const summary = 'run a preferred leader election';
  const action: Action = { ...actionHead(host, KAFKA_COMPONENT, 'elect'), summary };
  return { id: 'leaders', title: 'Preferred leader election', actions: [action], width: 'one', after: [] };
};

/** Skips the election if no broker has data yet, as in a new cluster. */
export function electionStagesAfter(stages: readonly Stage[], { placed }: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  if (stages.some(({ id }) => id === 'leaders')) return [];
  const brokers = placedInstancesOf({ placed }, KAFKA_COMPONENT);
  const all = stages.flatMap(({ actions }) => actions);
  const reassign = all.find(({ kind }) => kind === 'reassign');
  if (reassign !== undefined) return [preferredElectionStage(reassign.host)];
  const firstStart = all.find(
    ({ kind, component }) => component === KAFKA_COMPONENT && (kind === 'service-start' || kind === 'service-restart'),
  );
  const hasData = brokers.some((broker) => instanceHoldsData(broker, facts));
  if (firstStart === undefined || brokers.length < 2 || !hasData) return [];
  return [preferredElectionStage(firstStart.host)];
}
