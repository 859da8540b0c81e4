import { dryRunDirRemovals } from '../../apply/executors/remove.js';
import { baseDirOf } from '../../service-files/paths.js';
import type { AppError } from '../../errors/app-error.js';
import type { Action, ActionOfKind } from '../../model/plan/action.js';
import { refusal } from '../../errors/refusal.js';
import type { Run } from '../../run/run.js';

/** Has each host validate the paths that "destroy" would delete, before any change. Returns an error for each unsafe path. */
export async function checkPathsRemovable(
  actions: readonly Action[],
  { cluster, connections, options }: Run,
): Promise<readonly AppError[]> {
  const removals = actions.filter((action): action is ActionOfKind<'remove'> => action.kind === 'remove');
  const refusals = await Promise.all(
    cluster.hosts.map(async (host): Promise<readonly AppError[]> => {
      const onHost = removals.filter((action) => action.host === host.name);
      if (onHost.length === 0) return [];
      const at = { session: connections.live.session(host.name), base: baseDirOf(cluster, host), signal: options.signal };
      const verdicts = await dryRunDirRemovals(onHost, at);
      return onHost.flatMap(({ path }, i) => {
        const verdict = verdicts[i];
        return verdict?.kind === 'refused' ? removalError(host.name, path, verdict.reason) : [];
      });
    }),
  );
  return refusals.flat();
}

const removalError = (host: string, path: string, reason: string): readonly AppError[] =>
  refusal('DATA_REFUSED', `Cannot remove ${path} on ${host}: ${reason.trim()}.`, {
    where: { host, file: path },
    todo: ['Check who owns the path. Move it elsewhere or grant its owner the missing permissions, then run the same command again.'],
  });
