// Brings a connector into a target state. Connect accepts the request at once and carries it out later.
import { errorMessageOf } from '../../../errors/app-error.js';
import { reads } from '../../../model/checks/remedy.js';
import { reportedTargetState, type ConnectAdmin, type DeployedConnector } from '../model/admin.js';
import type { GatePollResult } from '../../../model/live.js';
import type { ClusterActionContext } from '../../../apply/executors/executor.js';
import { waitUntil } from '../../../apply/wait.js';
import type { ConnectorTargetState } from '../model/settings.js';

const DEADLINE_MS = 120_000;

type WaitContext = Pick<ClusterActionContext, 'signal' | 'sink' | 'clock'>;

/** @returns false if the connector had that state already @throws AppError GATE_TIMEOUT */
export async function setConnectorState(
  name: string,
  state: ConnectorTargetState,
  admin: ConnectAdmin,
  context: WaitContext,
): Promise<boolean> {
  const before = (await admin.connectors()).find((one) => one.name === name);
  await admin.setState(name, state);
  await waitForConnector(name, state, admin, context);
  return before === undefined || reportedTargetState(before) !== state;
}

/** Does not wait for the connector instance, which can take minutes to stop if its system is unreachable, but copies no records. */
export async function stopConnectorTasks(name: string, admin: ConnectAdmin, context: WaitContext): Promise<void> {
  await admin.setState(name, 'stopped');
  await waitFor(name, `the tasks of connector ${name} to stop`, admin, context, (connector) => ({
    ...progressOf(connector, 'stopped'),
    done: connector?.tasks.length === 0,
  }));
}

/** A failed task also ends the wait: it is the checks that judge whether a connector works. */
export const waitForConnector = (name: string, state: ConnectorTargetState, admin: ConnectAdmin, context: WaitContext): Promise<void> =>
  waitFor(name, `connector ${name} to be ${state}`, admin, context, (connector) => progressOf(connector, state));

async function waitFor(
  name: string,
  waitsFor: string,
  admin: ConnectAdmin,
  context: WaitContext,
  judge: (connector: DeployedConnector | undefined) => GatePollResult,
): Promise<void> {
  await waitUntil({
    ...context,
    waitsFor,
    deadlineMs: DEADLINE_MS,
    todo: [`Check ${reads('fams-ops connectors show', name).fix}, then run the same command again.`],
    poll: () =>
      admin.connectors().then(
        (all) => judge(all.find((one) => one.name === name)),
        (error: unknown) => ({ done: false, detail: errorMessageOf(error) }),
      ),
  });
}

function progressOf(connector: DeployedConnector | undefined, target: ConnectorTargetState): GatePollResult {
  if (connector === undefined) return { done: false, detail: 'it has no status yet' };
  const { state, tasks } = connector;
  const wanted = target.toUpperCase();
  const detail = `it is ${state.toLowerCase()}; tasks: ${tasks.map((task) => task.state.toLowerCase()).join(', ') || 'none'}`;
  if (target === 'stopped') return { done: state === wanted && tasks.length === 0, detail };
  const areTasksDone = (target === 'paused' || tasks.length > 0) && tasks.every((task) => [wanted, 'FAILED'].includes(task.state));
  return { done: state === 'FAILED' || (state === wanted && areTasksDone), detail };
}
