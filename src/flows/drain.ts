// drain: reassigns all replicas away from a host's broker, so that the host can be decommissioned.
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import { AppError } from '../errors/app-error.js';
import type { Cluster, HostName } from '../model/cluster.js';
import { reassignReplicas, type ReassignResult, type ReassignOptions } from './reassign/reassignment.js';
import type { Outcome } from '../run/options.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';
import { withCommandRun } from '../run/run.js';
import { requireHostsInInventory } from '../run/scope.js';

export interface DrainOptions extends ReassignOptions {
  readonly host: HostName;
}

/** @throws AppError USAGE, NOT_READY, or DATA_REFUSED if too few brokers would remain */
export function drain(options: DrainOptions): Promise<Outcome<ReassignResult>> {
  const { host } = options;
  const validate = (cluster: Cluster): void => {
    requireHostsInInventory(cluster, [host]);
    if (cluster.hosts.some(({ name, roles }) => name === host && roles.includes(KAFKA_COMPONENT))) return;
    throw new AppError('USAGE', `${host} runs no broker, so there is nothing to drain.`, {
      todo: ['Run "fams-ops status" to see which hosts run a broker.'],
    });
  };
  const notes = [`Once ${host} is drained, run "fams-ops destroy --limit ${host}", remove it from the inventory and provision again.`];
  return withCommandRun({ command: 'drain', subject: [host], installs: null, validate, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    reassignReplicas(run, { isTarget: ({ instance }) => instance.host.name !== host, balance: false, notes }, options),
  );
}
