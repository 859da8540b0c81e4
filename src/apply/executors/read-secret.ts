// Reads a secret from a host that already has it, so that it can be copied to another host.
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import { caKeyFilesOf, type PlannedSecret } from '../../model/membership.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { ClusterActionContext } from './executor.js';
import { sha256 } from '../../util/sha256.js';

const READ_MS = 20_000;

/** Returns the secret with this SHA-256 from the first reachable host that has it, or null. */
export async function readSecretFromHosts(
  checksum: string,
  { placed, live }: Pick<ResolvedCluster, 'placed'> & Pick<ClusterActionContext, 'live'>,
): Promise<string | null> {
  for (const { instance, layout } of placed) {
    const host = instance.host.name;
    // Ignore the planned checksum of each secret: the file on the host may still contain a different secret.
    const uses: readonly Pick<PlannedSecret, 'path'>[] = [layout.secret ?? [], caKeyFilesOf(layout.membership)].flat();
    for (const { path } of live.isReachable(host) ? uses : []) {
      const outcome = await live.session(host).run(loadRemoteScript('secret'), [path], { deadlineMs: READ_MS });
      if (sha256(outcome.stdout) === checksum) return outcome.stdout;
    }
  }
  return null;
}
