// What a stale checkout would undo: with its inventory, and with its code.
import { basename } from 'node:path';
import type { Cluster } from '../../../model/cluster.js';
import type { CodeCheckout } from '../../../model/code-checkout.js';
import type { Action } from '../../../model/plan/action.js';
import type { Consequence } from '../../../model/plan/consequence.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import type { ObservedCluster } from '../../../model/resolved.js';
import type { CodeOrigin, DeployedCode } from '../model/code-record.js';
import { findApplication } from '../model/settings.js';
import { deployedApplicationsOf, stampOn, type DeployedApplication } from './deployed.js';

export const reverting = (name: string, what: string): Consequence => ({
  kind: 'reverts-application',
  text: `application ${name} ${what}`,
});

/** Whether the actions install its code, its dependencies, or settings such as `args` and `env`. */
export const changesVersion = ({ paths }: DeployedApplication, actions: readonly Action[]): boolean =>
  actions.some(
    (action) =>
      (action.kind === 'file' && action.path.startsWith(`${paths.conf}.version.`)) ||
      (action.kind === 'bundle' && action.use.dir.startsWith(`${paths.bundles}.`)),
  );

/** The consequences of the actions if the inventory is stale. An application that the cluster has never had undoes nothing. */
export function revertedByInventory(
  actions: readonly Action[],
  { resolved, facts }: Pick<ObservedCluster, 'resolved' | 'facts'>,
  recorded: ReadonlyMap<string, DeployedCode>,
): readonly Consequence[] {
  const { cluster } = resolved;
  const removed = removedBy(actions, cluster).map((name) =>
    reverting(name, 'is stopped and uninstalled, because this old inventory lacks it'),
  );
  const changed = deployedApplicationsOf(resolved, facts)
    .filter((one) => changesVersion(one, actions))
    .flatMap(({ application: { name }, placed: { instance }, service }) => {
      if (service?.state !== 'absent') return [reverting(name, 'gets the code and the settings that this old inventory names')];
      const hasTrace = cluster.hosts.some(
        (host) =>
          stampOn(host, name, cluster, facts) !== null || facts.get(host.name)?.applications?.some((one) => one === instance.component),
      );
      return hasTrace || recorded.has(name) ? [reverting(name, `is installed on ${instance.host.name} again by this old inventory`)] : [];
    });
  return [...removed, ...changed];
}

const removedBy = (actions: readonly Action[], cluster: Cluster): readonly string[] =>
  [...new Set(actions.map(({ component }) => component))]
    .filter((component) => isApplication(component) && findApplication(cluster, component) === undefined)
    .map(applicationNameOf);

/** Two teams may each have a file for the same cluster, with only their own applications. */
export const removedFromOtherInventory = (
  actions: readonly Action[],
  cluster: Cluster,
  recorded: ReadonlyMap<string, DeployedCode>,
): readonly Consequence[] =>
  removedBy(actions, cluster).flatMap((name) => {
    const inventory = recorded.get(name)?.inventory;
    return inventory === undefined || inventory === basename(cluster.file)
      ? []
      : reverting(
          name,
          `is stopped and uninstalled, although it was launched from ${inventory}. To leave it alone, run "fams-ops launch NAME"`,
        );
  });

/** `unknown`: the history cannot show whether the code is older. */
export type CodeStanding = { readonly kind: 'current' } | { readonly kind: 'stale' | 'unknown'; readonly reason: string };

const CURRENT: CodeStanding = { kind: 'current' };

/** Judges code that differs from the deployed code. As for an inventory, the digests decide where there is no history. */
export function codeStandingOf(own: CodeOrigin, git: CodeCheckout | null, last: DeployedCode): CodeStanding {
  const isSameCheckout = own.checkout === last.checkout;
  const superseded: CodeStanding | undefined = last.superseded.includes(own.digest)
    ? { kind: 'stale', reason: `this version was deployed before, and ${last.by} has deployed another since` }
    : undefined;
  if (last.git === null) return isSameCheckout ? CURRENT : (superseded ?? CURRENT);
  const deployment = `${last.by} deployed commit ${last.git.commit.slice(0, 12)}`;
  if (git === null || (git.isShallow && git.deployed !== 'contained' && git.deployed !== 'ahead'))
    return (
      superseded ?? { kind: 'unknown', reason: `${deployment}, and your code is ${git === null ? 'not in git' : 'in a shallow clone'}` }
    );
  if (git.deployed !== 'contained') {
    const isAmended = git.deployed === 'local' && isSameCheckout && last.git.branch !== null && last.git.branch === own.git?.branch;
    return isAmended ? CURRENT : { kind: 'stale', reason: `${deployment}, which is not in the git history of ${git.top}` };
  }
  if (isSameCheckout || git.commit !== last.git.commit) return CURRENT;
  if (last.git.hasEdits) return { kind: 'stale', reason: `${deployment} with uncommitted changes` };
  // The commit is the same and the code is not, as with a jar that was not rebuilt after a pull.
  return git.hasEdits ? CURRENT : (superseded ?? CURRENT);
}
