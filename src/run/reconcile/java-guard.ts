// Keeps a plan from stopping a service that could not start again, because its Java is gone, broken or too old.
import type { ApplyContext } from '../../apply/context.js';
import { AppError } from '../../errors/app-error.js';
import type { ComponentName, HostName } from '../../model/cluster.js';
import type { JavaTrial } from '../../model/java.js';
import { componentsRestartedBy, type Action, type Risk, type Stage } from '../../model/plan/action.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { deployCommandOf } from '../../registry/specs.js';
import { javaHomeScriptPath } from '../../service-files/java-home.js';
import type { ClusterObservation } from '../observe.js';
import { scriptedJavaOf } from '../../model/queries/scripted-java.js';
import { supportedJavaRange } from '../../plan/resolve/java-fit.js';

export interface JavaGuardResult {
  readonly stages: readonly Stage[];
  readonly blockers: readonly AppError[];
}

type Observation = Pick<ClusterObservation, 'resolved' | 'facts'>;

interface Obstacle {
  readonly action: Action;
  readonly problem: string;
  readonly remedy: string;
}

/**
 * A restart of such a service is a blocker. A stop gets the risk `downtime`, because the operator may need it all the same.
 * @param stopsAreTemporary whether the user expects to start the stopped services again
 */
export async function guardAgainstBrokenJava(
  stages: readonly Stage[],
  stopsAreTemporary: boolean,
  observation: Observation,
  { live, tryJava }: Pick<ApplyContext, 'live' | 'tryJava'>,
): Promise<JavaGuardResult> {
  const actions = stages.flatMap((stage) => stage.actions);
  const inspect = async (action: Action, component: ComponentName): Promise<readonly Obstacle[]> => {
    const trial = trialOfDeployedScript(action.host, component, actions, observation);
    const reason = trial === null ? null : await tryJava(live.session(action.host), trial, live.signal);
    if (reason === null) return [];
    const problem = `${component} could not start again on its Java: ${reason}`;
    const remedy = `Run "fams-ops ${deployCommandOf(component)}" to switch to another installed Java. If it changes nothing, reinstall this Java, or set java.home or java.bundle.`;
    return [{ action, problem, remedy }];
  };
  const stoppedBy = (action: Action): readonly ComponentName[] =>
    stopsAreTemporary && action.kind === 'service-stop' ? [action.component] : componentsRestartedBy(action);
  const inspections = actions.flatMap((action) => stoppedBy(action).map((component) => inspect(action, component)));
  const obstacles = (await Promise.all(inspections)).flat();
  if (obstacles.length === 0) return { stages, blockers: [] };
  const risksOf = (stop: Action): readonly Risk[] =>
    obstacles
      .filter(({ action }) => action === stop && action.kind === 'service-stop')
      .map(({ problem, remedy }) => ({ name: 'downtime', detail: problem, lasting: true, remedy }));
  return {
    stages: stages.map((stage) => ({
      ...stage,
      actions: stage.actions.map((one) => ({ ...one, risks: [...one.risks, ...risksOf(one)] })),
    })),
    blockers: obstacles
      .filter(({ action }) => action.kind !== 'service-stop')
      .map(
        ({ action: { host }, problem, remedy }) => new AppError('HOST_UNFIT', `${host}: ${problem}`, { where: { host }, todo: [remedy] }),
      ),
  };
}

/** Null if the service is down anyway, or if the plan gives it a new script or Java, which the preflight checks and the install try. */
function trialOfDeployedScript(
  host: HostName,
  component: ComponentName,
  actions: readonly Action[],
  { resolved, facts }: Observation,
): JavaTrial | null {
  const placed = resolved.placed.find(({ instance }) => instance.host.name === host && instance.component === component);
  const hostFacts = facts.get(host);
  if (placed === undefined || hostFacts?.services[component]?.state !== 'running') return null;
  const { run, base } = placed.layout.service;
  const java = scriptedJavaOf(hostFacts.files[run]);
  if (java === null || actions.some((action) => action.host === host && replacesJavaOf(placed, action))) return null;
  const { home, major } = java;
  const options = java.options.filter((option) => !actions.some((action) => action.host === host && installsAgent(option, action)));
  const minMajor = supportedJavaRange([component], resolved.specs).min;
  return { home, options, minMajor, ...(major !== null && { finder: { script: javaHomeScriptPath(`${base}/bin`), major } }) };
}

const replacesJavaOf = ({ instance, layout }: PlacedInstance, action: Action): boolean =>
  (action.kind === 'file' && [layout.service.run, javaHomeScriptPath(`${layout.service.base}/bin`)].includes(action.path)) ||
  (action.kind === 'bundle' && action.use.dir === instance.javaBundle?.dir);

const installsAgent = (option: string, action: Action): boolean =>
  action.kind === 'bundle' && option.startsWith(`-javaagent:${action.use.dir}/`);
