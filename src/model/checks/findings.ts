import type { Finding, Remedy, RemedyOrText } from '../check.js';
import type { ComponentName, HostName } from '../cluster.js';
import { conditional, NO_REMEDY, ops, remedy, toRemedy } from './remedy.js';

export * from './remedy.js';

type Value = Finding['value'];

export const CLUSTER_FINDING_TARGET = 'cluster';

/** The message for a check that `--only` excludes. */
export const CHECK_NOT_SELECTED_MESSAGE = 'not selected';

const findingWith =
  (status: Finding['status']) =>
  (target: string, value: Value, message: string, fix: RemedyOrText): Finding => ({ target, status, value, message, ...toRemedy(fix) });

/** A passing check result with a recommendation, which is shown to the user but does not affect the overall status. */
export const okFindingWithAdvice = findingWith('ok');
export const ok = (target: string, value: Value, message: string): Finding => okFindingWithAdvice(target, value, message, NO_REMEDY);
export const warn = findingWith('warn');
export const crit = findingWith('crit');
/** A check result with status `unknown`. Use only when a response arrived but lacks the required value. */
export const unknown = (target: string, message: string, fix: RemedyOrText): Finding => findingWith('unknown')(target, null, message, fix);

/** The remedy for a service that is not working, whether or not its process is running. */
export const restartRemedy = (component: ComponentName, host: HostName): Remedy =>
  remedy`Check ${ops.logs(component, host)}. To restart it, run ${conditional(ops.restart(component, host))}.`;

const causedBy = (id: string): string => ` (caused by ${id}`;

/** Appends the root cause to a message, with the id of the check that reports it. */
export const appendRootCause = (message: string, id: string, cause: string): string => `${message}${causedBy(id)}: ${cause})`;

/** Shortens the appended cause to the check id, for views that already show the cause. */
export const abbreviateRootCause = (message: string, id: string): string =>
  message.includes(causedBy(id)) ? `${message.slice(0, message.lastIndexOf(causedBy(id)))}${causedBy(id)})` : message;

/** Marks a finding as fully explained by an outage on these hosts. */
export const attributeToHostOutage = (hosts: readonly HostName[], finding: Finding): Finding =>
  hosts.length === 0 || finding.status === 'ok' ? finding : { ...finding, causedByHosts: hosts };
