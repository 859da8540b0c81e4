// No Spark master lists an application in local mode, so `destroy` asks the hosts.
import { loadRemoteScript, requireScriptSuccess } from '../../../../hosts/session/scripts.js';
import type { Action, Risk, Stage } from '../../../../model/plan/action.js';
import type { Run } from '../../../../run/run.js';

const TIMEOUT_MS = 20_000;

export const withLocalJobRisks = (stages: readonly Stage[], run: Run): Promise<readonly Stage[]> =>
  Promise.all(
    stages.map(async (stage) => ({ ...stage, actions: await Promise.all(stage.actions.map((action) => withRisks(action, run))) })),
  );

async function withRisks(action: Action, { connections, options: { signal } }: Run): Promise<Action> {
  if (action.kind !== 'remove' || action.proof.of !== 'base') return action;
  const session = connections.live.session(action.host);
  const outcome = await session.run(loadRemoteScript('submit-running'), [action.path], { deadlineMs: TIMEOUT_MS, signal });
  const pids = requireScriptSuccess(session, outcome, 'list the submitted applications').stdout.match(/^\d+$/gm) ?? [];
  const risks = pids.map((pid): Risk => ({
    name: 'programs',
    detail: `the submitted Spark application with pid ${pid} on ${action.host} would lose its driver files`,
    lasting: true,
    remedy: 'Wait for the application to finish, or stop it with Ctrl-C in its "fams-ops submit" terminal.',
  }));
  return { ...action, risks: [...action.risks, ...risks] };
}
