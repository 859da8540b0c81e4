// Downgrades findings caused by stopping a service on purpose, which is not an outage. The host.service check reports the stop.
import { appendRootCause, NO_REMEDY } from '../model/checks/check.js';
import { instancesOf } from '../model/queries/instances.js';
import { formatList } from '../util/text.js';
import type { Check, CheckReport } from '../model/check.js';
import type { ComponentName, HostName } from '../model/cluster.js';
import type { HostFacts, ServiceFacts } from '../model/facts.js';
import type { ReadResult } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { hostService, RELAUNCH_REMEDY } from './checks/service.js';

type Report = Pick<CheckReport, 'target' | 'status' | 'message' | 'fix' | 'commands'>;

interface StopContext {
  readonly resolved: ResolvedCluster;
  readonly facts: ReadonlyMap<HostName, ReadResult<HostFacts>>;
  /** Whether host.service is among the checks that run. */
  readonly stopReported: boolean;
}

/** Skips findings that only repeat that a service was stopped on purpose, and reports the other effects of the stop as warnings. */
export function downgradeIfServiceStopped<R extends Report>({ dependsOn }: Pick<Check, 'dependsOn'>, report: R, context: StopContext): R {
  if (dependsOn.length === 0 || report.status === 'ok' || report.status === 'skip') return report;
  const { resolved, facts, stopReported } = context;
  const serviceOn = (host: HostName, component: ComponentName): ServiceFacts | undefined => {
    const read = facts.get(host);
    return read?.ok === true ? read.value.services[component] : undefined;
  };
  const isStopped = (component: ComponentName): boolean => {
    const instances = instancesOf(resolved, component);
    return instances.length > 0 && instances.every(({ host }) => serviceOn(host.name, component)?.stoppedOnPurpose === true);
  };
  const subject = resolved.placed.find(({ instance: { host, component } }) => report.target === `${host.name}/${component}`)?.instance;
  const service = subject && serviceOn(subject.host.name, subject.component);
  const isSubjectStopped = subject !== undefined && service?.stoppedOnPurpose === true;
  if (subject !== undefined && !isSubjectStopped && service?.state !== 'running') return report;
  const stopped = isSubjectStopped ? [subject.component] : dependsOn.filter(isStopped);
  if (stopped.length === 0) return report;
  const cause = `${formatList(stopped)} stopped intentionally`;
  if (stopReported && (isSubjectStopped || report.status === 'unknown'))
    return { ...report, status: 'skip', message: `skipped: ${cause}`, ...NO_REMEDY };
  return { ...report, status: 'warn', message: appendRootCause(report.message, hostService.id, cause), ...RELAUNCH_REMEDY };
}
