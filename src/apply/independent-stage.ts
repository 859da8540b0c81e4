// Applies a stage whose components neither wait for each other nor fail together.
import { AppError, errorReasonOf, toAppError } from '../errors/app-error.js';
import type { ComponentName } from '../model/cluster.js';
import type { Action, ReadinessGateRef, Revert, Stage } from '../model/plan/action.js';
import { shortNameOf } from '../model/queries/applications.js';
import { placedInstancesOf } from '../model/queries/instances.js';
import type { ApplyContext } from './context.js';
import { waitForReadinessGate, waitUntilSafeToStop } from './gates.js';
import type { ActionResultCollector } from './ledger.js';
import { runActions } from './run-actions.js';
import { interruptedRunError } from './wait.js';

const namesOf = (components: readonly ComponentName[]): string => components.map(shortNameOf).join(', ');

/** @throws AppError once all have ended: that of the failed component, or ACTIONS_FAILED with a cause for each */
export async function applyIndependently(stage: Stage, context: ApplyContext, ledger: ActionResultCollector): Promise<true> {
  const components = [...new Set(stage.actions.map(({ component }) => component))];
  const results = await Promise.all(components.map((one) => applyComponent(one, stage, context, ledger).then(() => null, toAppError)));
  if (context.signal.aborted) throw interruptedRunError(`during stage "${stage.title}"`);
  const errors = results.filter((error) => error !== null);
  const [first] = errors;
  if (first === undefined) return true;
  const working = components.filter((_, i) => results[i] === null);
  const deployed = working.length === 0 ? [] : [`Deployed successfully: ${namesOf(working)}.`];
  if (errors.length === 1) throw first.withTodo(...deployed);
  throw new AppError('ACTIONS_FAILED', `Could not deploy ${namesOf(components.filter((one) => !working.includes(one)))}.`, {
    todo: ['Fix the errors above, then run the same command again.', ...deployed],
    causes: errors,
  });
}

/** Other errors, such as an unreachable host or a refusal, say nothing about the new version. */
const VERSION_FAILURES: readonly AppError['code'][] = ['SERVICE_FAILED', 'GATE_TIMEOUT'];

async function applyComponent(component: ComponentName, stage: Stage, context: ApplyContext, ledger: ActionResultCollector): Promise<void> {
  for (const action of stage.actions.filter((one) => one.component === component)) {
    try {
      const gates = stage.after.filter((gate) => gate.component === component && gate.hosts.includes(action.host));
      await applyGuarded(action, gates, context, ledger);
    } catch (thrown) {
      const error = toAppError(thrown);
      const reverts = (stage.reverts ?? []).filter((one) => one.action.component === component);
      if (reverts.length === 0 || !VERSION_FAILURES.includes(error.code)) throw error;
      // The failed instance goes first, so that it is ready again before another one stops.
      const ordered = reverts.toSorted((a, b) => Number(b.action.host === action.host) - Number(a.action.host === action.host));
      throw error.withTodo(await revert(ordered, error, context, ledger));
    }
  }
}

/** @param gates they follow a start or a restart */
async function applyGuarded(
  action: Action,
  gates: readonly ReadinessGateRef[],
  context: ApplyContext,
  ledger: ActionResultCollector,
): Promise<void> {
  const stops = action.kind === 'service-restart' || action.kind === 'service-stop';
  if (stops && placedInstancesOf(context.resolved, action.component).length > 1) await waitUntilSafeToStop(action, context);
  if (context.signal.aborted) throw interruptedRunError(`before changing ${action.host}`);
  await runActions([action], context, ledger);
  if (action.kind === 'service-start' || action.kind === 'service-restart')
    for (const gate of gates) await waitForReadinessGate(gate, context);
}

/** @returns the outcome, for the error's remedies */
async function revert(
  reverts: readonly Revert[],
  { message }: AppError,
  context: ApplyContext,
  ledger: ActionResultCollector,
): Promise<string> {
  const problems: string[] = [];
  const attempt = (host: string, work: () => Promise<void>): Promise<void> =>
    work().catch((error: unknown) => void problems.push(`on ${host}: ${errorReasonOf(error)}`));
  const due: Action[] = [];
  for (const { action, then } of reverts)
    await attempt(action.host, async () => {
      const [outcome] = await runActions([{ ...action, cause: message }], context, ledger);
      if (outcome?.result === 'changed') due.push(then);
    });
  for (const action of due)
    await attempt(action.host, () => applyGuarded(action, [{ component: action.component, hosts: [action.host] }], context, ledger));
  return problems.length === 0
    ? 'The update was stopped, and no instance runs the new version.'
    : `Going back to the previous version has failed ${problems.join('; ')}. Run "fams-ops verify".`;
}
