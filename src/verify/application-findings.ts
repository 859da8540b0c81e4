// Selects the findings that `launch` waits for and is judged by, so that one application does not affect the launch of another.
import type { CheckReport, HealthVerdict } from '../model/check.js';
import { CLUSTER_FINDING_TARGET } from '../model/checks/check.js';
import type { Cluster, ComponentName, HostName } from '../model/cluster.js';
import { applicationComponentOf, applicationNameOf } from '../model/queries/applications.js';
import { healthVerdictOf } from './verdict.js';

const STATE_CHECK = 'application.state';

/** One instance. */
export interface NamedApplication {
  readonly name: string;
  /** Null if it belongs on no host, as after its removal from the inventory. */
  readonly host: HostName | null;
}

export const namedApplicationsOf = (only: readonly ComponentName[], { hosts }: Cluster): readonly NamedApplication[] =>
  only.flatMap((component) => {
    const own = hosts.filter(({ roles }) => roles.includes(component)).map(({ name }) => name);
    return (own.length === 0 ? [null] : own).map((host) => ({ name: applicationNameOf(component), host }));
  });

/** If its state could not be read, the target is its host or the cluster. */
const isAbout = ({ id, target }: CheckReport, { name, host }: NamedApplication): boolean =>
  target.endsWith(`/${applicationComponentOf(name)}`) || (id === STATE_CHECK && [host, CLUSTER_FINDING_TARGET].includes(target));

/** Drops the problems of everything else. */
export const verdictForApplications = (named: readonly NamedApplication[] | undefined, verdict: HealthVerdict): HealthVerdict =>
  named === undefined
    ? verdict
    : healthVerdictOf(verdict.checks.filter((report) => report.status === 'ok' || named.some((one) => isAbout(report, one))));

/** A crash loop, a failed update or run, or the record of a recent crash does not clear by waiting. */
export function withoutSettledApplications({ checks }: HealthVerdict): HealthVerdict {
  const settled = checks.filter(({ id, value }) => id === STATE_CHECK && value !== null && value !== 'starting');
  return healthVerdictOf(checks.filter(({ target }) => !settled.some((one) => one.target === target)));
}
