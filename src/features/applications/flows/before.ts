// Runs the command of `before` on its host, and waits for it.
import type { ClusterExecutorContext, ExecutorResult } from '../../../apply/executors/executor.js';
import { waitUntil } from '../../../apply/wait.js';
import { AppError } from '../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { GatePollResult } from '../../../model/live.js';
import type { ActionOfKind } from '../../../model/plan/action.js';
import { applicationNameOf } from '../../../model/queries/applications.js';
import { BEFORE_LIMIT_MS } from '../plan/before.js';

const REQUEST_MS = 60_000;

export async function runBefore(
  { component, host, digest }: ActionOfKind<'application-before'>,
  { session, base, cluster }: ClusterExecutorContext,
): Promise<ExecutorResult> {
  const name = applicationNameOf(component);
  const ask = async (...verb: readonly string[]): Promise<readonly string[]> => {
    const outcome = await session.run(loadRemoteScript('application-before'), [base, component, digest, ...verb], {
      deadlineMs: REQUEST_MS,
    });
    return requireScriptSuccess(session, outcome, `run "before" of ${name}`).stdout.trimEnd().split('\n');
  };
  let answer = await ask();
  const awaitEnd = async (subject: string): Promise<void> => {
    if (answer[0] !== 'running') return;
    const poll = async (): Promise<GatePollResult> => {
      answer = await ask();
      const [state, timer] = answer;
      const howToStop = timer === undefined ? '' : `; "fams-ops exec --limit ${host} -- sh -c 'kill ${timer}'" stops it`;
      return state === 'running' ? { done: false, detail: `${subject} is running${howToStop}` } : { done: true, detail: 'it has ended' };
    };
    await waitUntil({ ...cluster, waitsFor: `"before" of ${name} on ${host}`, deadlineMs: BEFORE_LIMIT_MS + REQUEST_MS, todo: [], poll });
  };
  // The command of a killed run goes on, and may belong to another version.
  await awaitEnd('that of an interrupted launch');
  answer = await ask('start');
  await awaitEnd('it');
  const [state = '', ...output] = answer;
  if (state === 'done') return { result: 'changed' };
  const problem = `"before" of application ${name} has failed with exit status ${state.replace('ended ', '')}, so nothing was deployed.`;
  const todo = ['Fix the cause, then run "fams-ops launch", which runs it again.'];
  return { result: 'failed', error: new AppError('SERVICE_FAILED', [problem, ...output].join('\n'), { where: { host }, todo }) };
}
