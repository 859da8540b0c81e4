// rebalance: evens out data size, replicas and leaders across the inventory's brokers, and moves replicas off all other brokers.
// It then does the same for the log directories of each broker.
import { reassignReplicas, type ReassignResult, type ReassignOptions } from './reassign/reassignment.js';
import type { Outcome } from '../run/options.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';
import { withCommandRun } from '../run/run.js';

/** @throws AppError NOT_READY if a broker in the inventory is unavailable */
export const rebalance = (options: ReassignOptions): Promise<Outcome<ReassignResult>> =>
  withCommandRun({ command: 'rebalance', installs: null, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    reassignReplicas(run, { isTarget: () => true, balance: true, notes: [] }, options),
  );
