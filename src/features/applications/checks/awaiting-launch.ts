// Finds the applications that a failover or a restore has left to `launch`. On a new cluster, none is expected to run yet.
import type { Finding } from '../../../model/check.js';
import { asRootCause, ops, remedy, warn } from '../../../model/checks/check.js';
import type { FactsByHost } from '../../../model/facts.js';
import { applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { stampOn } from '../plan/deployed.js';

const FIRST_EPOCH = 1;

/** Goes by the hosts' roles, because the checks get no instances before the first `launch`. A standby has no such roles. */
export function findAwaitingLaunch({ cluster, mirror }: ResolvedCluster, facts: FactsByHost): readonly Finding[] {
  const hasTakenOver = mirror?.record?.role === 'primary' && mirror.record.epoch > FIRST_EPOCH;
  return cluster.hosts.flatMap((host) =>
    host.roles.filter(isApplication).flatMap((component) => {
      const service = facts.get(host.name)?.services[component];
      if (service === undefined || [...facts.values()].some(({ services }) => isServiceActive(services[component]))) return [];
      const stamp = stampOn(host, applicationNameOf(component), cluster, facts);
      const isAbsent = service.state === 'absent';
      const isStopped = service.stoppedOnPurpose === true && service.isFinished !== true;
      const hasWaitingCheckpoint = isAbsent ? stamp !== null : stamp?.isMoved === true;
      if (!(isAbsent || isStopped) || !(hasTakenOver || hasWaitingCheckpoint)) return [];
      const target = `${host.name}/${component}`;
      const reason = hasTakenOver ? 'this cluster is now the primary' : 'it has a checkpoint to resume from';
      const message = `${isAbsent ? 'has not been launched' : 'is stopped'}, although ${reason}`;
      return [asRootCause([target], warn(target, isAbsent ? 'absent' : 'stopped', message, remedy`Run ${ops.launch}.`))];
    }),
  );
}
