// Ends `replace` with what has run on the host and is still down. It launches nothing, because this checkout may have other code.
import type { HostName } from '../../model/cluster.js';
import { applicationNameOf, isApplication } from '../../model/queries/applications.js';
import { LAUNCH_COMMAND } from '../../run/reconcile/next-command.js';
import type { Reconciler } from '../../run/reconcile/reconcile.js';
import { formatList } from '../../util/text.js';
import { hostService } from '../../verify/checks/service.js';
import { streamingCheckReports } from '../../verify/tier.js';
import { verifyDeployedTier, type DeployResult } from '../provision/result.js';

export const finishReplacement =
  (host: HostName): Reconciler<DeployResult>['finish'] =>
  async (applied, run) => {
    const outcome = await verifyDeployedTier('storage')(applied, run);
    const missing = streamingCheckReports(outcome.result.verify ?? { checks: [] })
      .filter(({ id, target, value }) => id === hostService.id && value === 'absent' && target.startsWith(`${host}/`))
      .map(({ target }) => target.slice(host.length + 1));
    if (missing.length === 0) return outcome;
    const result = { ...outcome.result, aside: describeMissing(host, missing), next: LAUNCH_COMMAND };
    return { ...outcome, ok: false, exitCode: outcome.exitCode === 0 ? 3 : outcome.exitCode, result };
  };

function describeMissing(host: HostName, components: readonly string[]): string {
  const names = components.map((one) => (isApplication(one) ? `application ${applicationNameOf(one)}` : one));
  const restore = components.some(isApplication)
    ? ' An application that had its state on the lost disk needs "fams-ops restore DIR --applications NAME" first, or is held.'
    : '';
  return `Still down on ${host}: ${formatList(names, Infinity)}. Run "${LAUNCH_COMMAND}".${restore}`;
}
