// Reads the applications' secrets from the hosts, because the machine that runs diag need not have them. A supervisor copies unmasked output
// into its failure reasons, and from there it reaches the facts, the verdict and the history.
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { Cluster } from '../../model/cluster.js';
import type { HostConnections } from '../../run/connections.js';
import { baseDirOf } from '../../service-files/paths.js';

const READ_MS = 30_000;
/** As in the launcher. A shorter line of a value, such as a brace, would match everywhere. */
const MIN_LENGTH = 4;

/** Each line of each value. @throws AppError if a connected host does not give them, because its output could not be masked */
export async function readDeployedSecrets(
  cluster: Cluster,
  { sessions }: HostConnections,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const outputs = await Promise.all(
    cluster.hosts.map(async (host) => {
      const session = sessions.get(host.name);
      if (session === undefined) return '';
      const outcome = await session.run(loadRemoteScript('diag-secrets'), [baseDirOf(cluster, host)], { deadlineMs: READ_MS, signal });
      requireScriptSuccess(session, { ...outcome, stdout: '' }, 'read the secrets that the archive must not contain');
      return outcome.stdout;
    }),
  );
  return outputs.flatMap((text) => text.split('\n').map((line) => line.trim())).filter(({ length }) => length >= MIN_LENGTH);
}
