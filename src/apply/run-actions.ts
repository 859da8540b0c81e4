import { baseDirOf } from '../service-files/paths.js';
import { AppError } from '../errors/app-error.js';
import type { Action, ActionKind, ActionOfKind } from '../model/plan/action.js';
import type { HostName } from '../model/cluster.js';
import type { ApplyContext } from './context.js';
import type { ClusterExecutorContext, ExecutorResult, ExecutorsByKind } from './executors/executor.js';
import type { ActionResultCollector } from './ledger.js';

/**
 * Executors get no abort signal, so an action that has started always runs to completion.
 * @param actions consecutive actions of the same kind on the same host
 * @throws AppError of the first failed action
 */
export async function runActions(
  actions: readonly Action[],
  context: ApplyContext,
  ledger: ActionResultCollector,
): Promise<readonly ExecutorResult[]> {
  ledger.recordStart(actions);
  const began = context.clock.now();
  const outcomes = await execute(actions, context);
  const ms = Math.round((context.clock.now() - began) / actions.length);
  let failure: AppError | undefined;
  /** Error messages already reported. Thousands of actions can fail with the same error, which is reported only once. */
  const reported = new Set<string>();
  for (const [i, action] of actions.entries()) {
    const outcome: ExecutorResult = outcomes[i] ?? { result: 'not-run' };
    if (outcome.result === 'failed') failure ??= outcome.error;
    const error = outcome.result === 'failed' ? outcome.error.message : undefined;
    ledger.recordEnd(action, outcome.result, ms, error === undefined || reported.has(error) ? undefined : error);
    if (error !== undefined) reported.add(error);
  }
  if (failure !== undefined) throw failure;
  return outcomes;
}

function execute(actions: readonly Action[], context: ApplyContext): Promise<readonly ExecutorResult[]> {
  const [first] = actions;
  if (first === undefined) return Promise.resolve([]);
  return dispatch(first.kind, context.executors, actions, contextFor(first.host, context));
}

/** The type parameter lets the compiler match the executor to its actions. */
function dispatch<K extends ActionKind>(
  kind: K,
  executors: Partial<Pick<ExecutorsByKind, K>>,
  actions: readonly Action[],
  context: ClusterExecutorContext,
): Promise<readonly ExecutorResult[]> {
  const executor: ExecutorsByKind[K] | undefined = executors[kind];
  if (executor === undefined) throw new Error(`no executor for actions of kind ${kind}`);
  return executor.run(ofKind(kind, actions), context);
}

const ofKind = <K extends ActionKind>(kind: K, actions: readonly Action[]): readonly ActionOfKind<K>[] =>
  actions.filter((action): action is ActionOfKind<K> => action.kind === kind);

function contextFor(name: HostName, context: ApplyContext): ClusterExecutorContext {
  const { resolved, live, bundles, relay, sink } = context;
  const host = resolved.cluster.hosts.find((candidate) => candidate.name === name);
  if (host === undefined) throw new AppError('BUG', `no host ${name} in the inventory`, { todo: [] });
  const onBytes = (file: string, sent: number, total: number): void => sink({ kind: 'bytes', host: name, what: file, sent, total });
  const { address, connection, ssh } = host;
  // If the SSH address differs from the host's cluster address, the configured SSH port is a gateway's, so other hosts use port 22.
  const peer = { host: name, address, port: ssh.host === address ? ssh.port : 22 };
  const sharing = connection !== 'local' && { sharing: { relay, peer } };
  return { session: live.session(name), base: baseDirOf(resolved.cluster, host), bundles, ...sharing, onBytes, cluster: context };
}
