// Paces a rolling restart: --pause prompts before each restart, --step stops after one, and the inventory's hooks run around each.
import { dirname } from 'node:path';
import { quoteShellArg } from '../../errors/shell-quote.js';
import type { RollingRestartPacer } from '../../apply/pacing.js';
import { runLocalHook } from '../../hosts/local-hook.js';
import type { Action } from '../../model/plan/action.js';
import { secretEnvVarNames } from '../secrets.js';
import type { Run } from '../run.js';

export interface RollingRestartOptions {
  readonly pause?: boolean;
  /** Stop after one restart. */
  readonly step?: boolean;
  /** Ends the run cleanly before the next restart once it returns true. */
  readonly shouldStop?: () => boolean;
}

type HookName = 'beforeHost' | 'afterHost';

const HOOK_TIMEOUT_MS = 600_000;

const isPaced = ({ kind }: Action): boolean => kind === 'service-restart' || kind === 'exec';

export function createRollingRestartPacer(
  { command, cluster, options }: Run,
  { pause = false, step = false, shouldStop }: RollingRestartOptions,
): RollingRestartPacer {
  let restarted = 0;
  const directoryOf = (name: HookName): string => dirname(cluster.hooks.declaredIn?.[name] ?? cluster.file);
  const variables = ({ host, component }: Action): Readonly<Record<string, string>> => ({
    FAMS_OPS_HOST: host,
    FAMS_OPS_ADDRESS: cluster.hosts.find((candidate) => candidate.name === host)?.address ?? host,
    FAMS_OPS_COMPONENT: component,
    FAMS_OPS_COMMAND: command,
    FAMS_OPS_CLUSTER: cluster.name,
  });
  const hook = async (name: HookName, action: Action, signal?: AbortSignal): Promise<void> => {
    const argv = cluster.hooks[name];
    if (argv.length === 0) return;
    const secrets = secretEnvVarNames(cluster);
    const inherited = Object.fromEntries(Object.entries(options.env).filter(([key]) => !secrets.includes(key)));
    const env = { ...inherited, ...variables(action) };
    await runLocalHook({
      purpose: `hooks.${name}`,
      argv,
      directory: directoryOf(name),
      env,
      deadlineMs: HOOK_TIMEOUT_MS,
      ...(signal && { signal }),
    });
  };
  return {
    before: async (action) => {
      if (!isPaced(action)) return true;
      if ((step && restarted > 0) || shouldStop?.() === true) return false;
      if (pause && !(await options.questions.confirm(`${action.summary} on ${action.host} now?`))) return false;
      await hook('beforeHost', action, options.signal);
      return true;
    },
    // The after-restart hook runs even after Ctrl-C, so that a healthy host is not left out of its load balancer.
    after: async (action) => {
      if (!isPaced(action)) return;
      restarted += 1;
      await hook('afterHost', action);
    },
    onAborted: (action, error) => {
      const hookCommand = cluster.hooks.afterHost.map(quoteShellArg).join(' ');
      if (!isPaced(action) || hookCommand === '') return error;
      const assignments = Object.entries(variables(action)).map(([name, value]) => `${name}=${quoteShellArg(value)}`);
      return error.withTodo(
        `hooks.afterHost did not run for ${action.host}. Once ${action.component} is back up, run: cd ${quoteShellArg(directoryOf('afterHost'))} && ${assignments.join(' ')} ${hookCommand}`,
      );
    },
  };
}
