import type { ApplyContext } from '../../apply/context.js';
import { unacceptedRiskError } from '../../apply/gates.js';
import type { ComponentName, HostName } from '../../model/cluster.js';
import { componentsRestartedBy, type Action, type Risk, type RiskName, type Stage } from '../../model/plan/action.js';
import { isApplication } from '../../model/queries/applications.js';
import type { Reassignment } from '../../model/plan/replicas.js';

/**
 * Adds to each restart the risks that waiting cannot clear, which require --allow. The run waits for transient risks to clear.
 * @param stopsArePermanent also assess stops, and treat their downtime as permanent
 */
export async function addRestartRisks(
  stages: readonly Stage[],
  stopsArePermanent: boolean,
  { resolved, runtimeOf, live }: Pick<ApplyContext, 'resolved' | 'runtimeOf' | 'live'>,
): Promise<readonly Stage[]> {
  const stoppedBy = (action: Action): readonly ComponentName[] =>
    stopsArePermanent && action.kind === 'service-stop' ? [action.component] : componentsRestartedBy(action);
  const needsAssessment = (action: Action): boolean => stoppedBy(action).length > 0;
  const all = stages.flatMap(({ actions }) => actions);
  // Assess all service stops together: two brokers may each be safe to stop only while the other stays up.
  const permanentStops = stopsArePermanent ? all.filter(({ kind }) => kind === 'service-stop') : [];
  const stoppedTogetherWith = ({ component, host }: Action): readonly HostName[] =>
    permanentStops.filter((other) => other.component === component && other.host !== host).map((other) => other.host);
  const reassignedBefore = (action: Action): readonly Reassignment[] =>
    all.slice(0, all.indexOf(action)).flatMap((earlier) => (earlier.kind === 'reassign' ? [earlier.move] : []));
  // Such an instance is ready by then, or the run has stopped.
  const followsOtherInstance = (action: Action, component: ComponentName): boolean =>
    isApplication(component) &&
    all
      .slice(0, all.indexOf(action))
      .some((one) => one.component === component && one.host !== action.host && ['service-start', 'service-restart'].includes(one.kind));
  const assess = async (action: Action): Promise<Action> => {
    // Keep the risks that the planner has already set.
    if (!needsAssessment(action) || action.risks.length > 0) return action;
    const stopped = resolved.placed
      .map(({ instance }) => instance)
      .filter(
        ({ component, host }) =>
          host.name === action.host && stoppedBy(action).includes(component) && !followsOtherInstance(action, component),
      );
    const assessments = stopped.map((instance) =>
      runtimeOf(instance.component).stopRisks(instance, resolved, live, stoppedTogetherWith(action), reassignedBefore(action)),
    );
    const risks = (await Promise.all(assessments)).flatMap((assessment) => assessment.risks);
    const isLasting = ({ name, lasting }: Risk): boolean => lasting || (stopsArePermanent && name === 'downtime');
    return { ...action, risks: risks.filter(isLasting).map((risk) => ({ ...risk, lasting: true })) };
  };
  return Promise.all(
    stages.map(async (stage) =>
      stage.actions.some(needsAssessment) ? { ...stage, actions: await Promise.all(stage.actions.map(assess)) } : stage,
    ),
  );
}

/** @throws AppError RISK_REFUSED if an action has a risk that waiting cannot clear and that is not in `allow` */
export function refuseUnacceptedRisks(stages: readonly Stage[], allow: readonly RiskName[]): void {
  for (const action of stages.flatMap((stage) => stage.actions)) {
    const refused = action.risks.filter((risk) => risk.lasting && !allow.includes(risk.name));
    if (refused.length > 0) throw unacceptedRiskError(action, refused);
  }
}
