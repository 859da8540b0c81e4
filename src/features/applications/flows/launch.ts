// Adds the applications to the plan of `launch`.
import { AppError } from '../../../errors/app-error.js';
import { usersAndAclsSource } from '../../../kafka/live.js';
import type { Stage } from '../../../model/plan/action.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import type { ObservationWithReadCache } from '../../../run/observe.js';
import type { LaunchParticipant } from '../../../run/participants.js';
import type { Run } from '../../../run/run.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import { readAssignedAddresses } from '../live/assignments.js';
import { assignedNamesOf, isAssignedTo, type Assignments } from '../plan/assignments.js';
import { planApplications, type ApplicationsPlan } from '../plan/launch.js';
import type { Environment } from '../plan/secrets.js';
import { withCodeWarnings } from './code-warnings.js';
import { applicationExecutors } from './executors.js';
import { packageNotes } from './package-notes.js';
import { skippedRecordsOf } from './skipped-records.js';
import { guardAgainstStaleCheckout } from './stale-checkout.js';
import type { UnreachableHostPolicy } from '../../../run/connections.js';
import { refuseUnknown } from '../../../run/scope.js';
import { deployedCodeOf } from '../model/code-record.js';

/** @param lostHosts those that the operator has chosen to go on without */
export const applicationsParticipant = (env: Environment, lostHosts: UnreachableHostPolicy['skippable'] = []): LaunchParticipant => ({
  executors: applicationExecutors(env),
  plan: async (decision, observed, run) => {
    const { resolved, facts } = observed;
    if (run.only === undefined && !resolved.components.some(isApplication)) return decision;
    const assignments = await readAssignments(observed, run);
    requireKnownNames(run.only ?? [], observed, assignments);
    if (lostHosts !== 'any') requireAssignedHosts(run, assignments, lostHosts);
    const plan = planApplications(resolved, facts, assignments, env, run.only, run.options.limit);
    const complete = {
      ...decision,
      stages: [...withPreparation(decision.stages, plan), ...plan.stages],
      notes: [...decision.notes, ...plan.notes, ...(await packageNotes(resolved.cluster)), ...plan.warnings],
      ...(plan.warnings.length > 0 && {
        warnings: [...(decision.warnings ?? []), ...plan.warnings],
        confirmation: decision.confirmation ?? 'Go ahead?',
      }),
      refusals: [...decision.refusals, ...plan.refusals],
      consequences: [...(decision.consequences ?? []), ...(await skippedRecordsOf(plan.stages, observed, run))],
    };
    return guardAgainstStaleCheckout(await withCodeWarnings(complete, observed), observed, run);
  },
});

/** The record of the code outlasts an application, so that its removal can be repeated. */
function requireKnownNames(only: readonly string[], { resolved, facts }: ObservationWithReadCache, assignments: Assignments): void {
  const former = [...assignedNamesOf(assignments), ...deployedCodeOf(resolved.cluster, facts).keys()];
  const names = only.map(applicationNameOf).filter((name) => !former.includes(name));
  refuseUnknown('application', names, resolved.components.filter(isApplication).map(applicationNameOf));
}

/** `launch NAME` skips unreachable hosts unasked, but not one on which that application may still run. */
function requireAssignedHosts({ only = [], cluster, connections }: Run, assignments: Assignments, lostHosts: readonly string[]): void {
  for (const host of cluster.hosts.filter(({ name }) => !lostHosts.includes(name))) {
    const failure = connections.failures.get(host.name);
    const name = only.map(applicationNameOf).find((one) => isAssignedTo(host, one, assignments));
    if (failure !== undefined && name !== undefined)
      throw failure.withTodo(`Application ${name} may still run there. To continue without this host, pass --without ${host.name}.`);
  }
}

/**
 * The pins come after the directories and before any upload. The secrets come before the other files, so that no version on a host names a
 * secret that it lacks.
 */
export function withPreparation(stages: readonly Stage[], { pins, secrets }: ApplicationsPlan): readonly Stage[] {
  if (pins.length + secrets.length === 0) return stages;
  if (!stages.some(({ id }) => id === 'prepare'))
    return [{ id: 'prepare', title: 'Prepare the hosts', actions: [...pins, ...secrets], width: 'all', after: [] }, ...stages];
  return stages.map((stage) => {
    const dirs = stage.actions.filter(({ kind }) => kind === 'dir');
    const files = stage.actions.filter(({ kind }) => kind === 'file');
    const others = stage.actions.filter(({ kind }) => kind !== 'dir' && kind !== 'file');
    return stage.id === 'prepare' ? { ...stage, actions: [...dirs, ...pins, ...others, ...secrets, ...files] } : stage;
  });
}

async function readAssignments({ resolved, reads }: ObservationWithReadCache, { connections, options }: Run): Promise<Assignments> {
  if (sparkGenerationOf(resolved.cluster).hasLegacyClient)
    return { kind: 'znodes', addresses: await readAssignedAddresses(resolved, { ...connections.live, signal: options.signal }) };
  const security = await reads.read(usersAndAclsSource);
  if (security.ok && security.value !== null) return { kind: 'acls', security: security.value };
  throw new AppError(
    'NOT_READY',
    `Cannot read the ACLs of the applications: ${security.ok ? 'the brokers have no authorizer' : security.reason}.`,
    {
      todo: ['Run "fams-ops provision" first, or "fams-ops verify" to diagnose the cluster.'],
    },
  );
}
