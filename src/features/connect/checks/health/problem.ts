// Types and helpers for the connector health rules.
import { conditional, ops, remedy, restarts } from '../../../../model/checks/remedy.js';
import type { Finding, Remedy } from '../../../../model/check.js';
import type { HostName } from '../../../../model/cluster.js';
import type { ReportedState, TaskActivity } from '../../model/admin.js';
import { CONNECT } from '../../model/names.js';

export const HEALTH_LIMITS = { stalledSeconds: 60, waitSeconds: 15, steadySeconds: 60, growingLagRecords: 1000 };

export type Limits = typeof HEALTH_LIMITS;

export interface Problem {
  readonly status: Finding['status'];
  readonly message: string;
  readonly fix: Remedy;
}

/** The connector instance or one of its tasks. */
export interface Unit extends ReportedState {
  readonly id: number;
  readonly host: HostName | null;
  readonly isWorkerUp: boolean;
  /** False for a worker that is not in the inventory. */
  readonly isWorkerKnown: boolean;
  readonly activity: TaskActivity | undefined;
}

export const warning = (message: string, fix: Remedy): Problem => ({ status: 'warn', message, fix });

export const secondsText = (ms: number): string => `${Math.round(ms / 1000)} s`;

export const restartOf = (connector: string): Remedy => conditional(restarts('fams-ops connectors restart', connector));

export const checkAndRestart = (connector: string): Remedy =>
  remedy`Check ${ops.logs(CONNECT)} and the system that it connects to. To restart it, run ${restartOf(connector)}.`;
