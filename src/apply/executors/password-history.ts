// Writes the password history to the controller hosts. It only grows, so the copies of any hosts can be merged.
import { formatPasswordHistory } from '../../kafka/index.js';
import { readPasswordHistory } from '../../kafka/live.js';
import { majorityOf } from '../../model/queries/instances.js';
import { passwordHistoryFilesOf } from '../../model/queries/password-history.js';
import { formatList } from '../../util/text.js';
import { catchAsFailedResult, sequentialExecutor, type ClusterActionContext, type ExecutorResult } from './executor.js';
import { writeFiles } from './script-results.js';
import type { HostSession } from '../../model/session.js';

const write = (session: HostSession, path: string, text: string): Promise<ExecutorResult> =>
  writeFiles({ session, base: '', bundles: {} }, [{ path, mode: '600', text }]);

export const passwordHistoryExecutor = sequentialExecutor<'password-history'>(async ({ path }, { session, cluster }) => {
  const { credentials } = await readPasswordHistory(cluster.resolved, cluster.live, []);
  return write(session, path, formatPasswordHistory(credentials));
});

/**
 * Copies the credentials of users who have a password from the metadata log to the history.
 * @throws AppError if failed writes leave a majority of the controller hosts without them. `provision` updates the other hosts later
 */
export async function recordPasswords(
  users: readonly string[],
  { resolved, live, sink }: Pick<ClusterActionContext, 'resolved' | 'live' | 'sink'>,
): Promise<void> {
  if (users.length === 0) return;
  const { files, credentials, current } = await readPasswordHistory(resolved, live, users);
  const missing = users.filter((name) => !current.some(({ user }) => user === name));
  if (missing.length > 0)
    sink({
      kind: 'note',
      text: `warning: the password of ${formatList(missing, 5)} was not found in the metadata log, so it may not be recognised if it returns`,
    });
  const text = formatPasswordHistory(credentials);
  const all = passwordHistoryFilesOf(resolved);
  const outdated = all.filter(({ host }) => files.has(host) && files.get(host) !== text);
  const results = await Promise.all(outdated.map(({ host, path }) => catchAsFailedResult(() => write(live.session(host), path, text))));
  const errors = results.flatMap((done) => (done.result === 'failed' ? [done.error] : []));
  const [error] = errors;
  if (error !== undefined && files.size - errors.length < majorityOf(all.length)) throw error;
}
