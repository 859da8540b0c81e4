// Restarts a service with its previous config, after the new one has kept it from starting or from serving clients.
import { AppError, toAppError, errorReasonOf } from '../errors/app-error.js';
import type { Action, ReadinessGateRef } from '../model/plan/action.js';
import type { ApplyContext } from './context.js';
import { waitForClientListeners, waitForReadinessGate, waitUntilSafeToStop } from './gates.js';
import type { ActionResultCollector } from './ledger.js';
import { runActions } from './run-actions.js';

interface FailedRestart {
  readonly action: Action;
  readonly gates: readonly ReadinessGateRef[];
  readonly error: AppError;
  /** Whether the service had passed its readiness gates, so that only its clients fail. */
  readonly wasReady: boolean;
}

/** @returns the error of the run, which says what the service runs with now */
export async function rollBack(
  { action, gates, error, wasReady }: FailedRestart,
  context: ApplyContext,
  ledger: ActionResultCollector,
): Promise<AppError> {
  // Another restart would not help a service that is only slow to catch up.
  const isCausedByConfig = error.code === (wasReady ? 'GATE_TIMEOUT' : 'SERVICE_FAILED');
  if (action.kind !== 'service-restart' || action.rollback === undefined || !isCausedByConfig) return error;
  const { host, component, rollback } = action;
  const restore: Action = {
    id: `${action.id}/restore`,
    host,
    component,
    risks: [],
    kind: 'file',
    summary: `restore ${rollback.path}`,
    ...rollback,
  };
  const restart: Action = { ...action, id: `${action.id}/rollback`, summary: `restart ${component} with its previous config` };
  const failure = (outcome: string, todo: string): AppError =>
    new AppError(error.code, `${error.message} ${outcome}`, {
      where: { host },
      todo: [`"fams-ops logs ${component} --limit ${host}" may show the cause.`, todo],
      cause: error,
    });
  try {
    await runActions([restore], context, ledger);
    if (wasReady) await waitUntilSafeToStop(restart, context);
    await runActions([restart], context, ledger);
    for (const gate of gates) await waitForReadinessGate(gate, context);
    await waitForClientListeners([restart], gates, context);
  } catch (thrown) {
    return failure(
      `Going back to the previous config failed too: ${errorReasonOf(toAppError(thrown))}.`,
      'Remove tls from the inventory, then run "fams-ops provision".',
    );
  }
  return failure(
    `The broker on ${host} runs with its previous config and certificate again, and the remaining brokers were not changed.`,
    'Correct the files of tls, or remove the key. Then run the same command again.',
  );
}
