import type { Action } from './action.js';
import type { ComponentName, HostName } from '../cluster.js';

export interface Stage {
  /** The stage id, such as `prepare`, `start:kafka`, `roll:kafka` or `topics`. */
  readonly id: string;
  readonly title: string;
  readonly actions: readonly Action[];
  /**
   * `all`: hosts in parallel, actions in order on each host. `one`: one action at a time, each only when its component is safe to stop;
   * a host's files are written just before its action.
   */
  readonly width: 'all' | 'one';
  /** Set if the actions deliberately target hosts outside --limit. */
  readonly ignoresLimit?: true;
  /** Readiness checks that must pass before the first action. */
  readonly before?: readonly ReadinessGateRef[];
  readonly after: readonly ReadinessGateRef[];
  /** Set if the stage can only be planned just before it runs. The value is the reason. */
  readonly late?: string;
}

/** Identifies a readiness check in a plan: wait until the component is ready on these hosts. See `ComponentRuntime.ready`. */
export interface ReadinessGateRef {
  readonly component: ComponentName;
  readonly hosts: readonly HostName[];
}

export interface Plan {
  readonly stages: readonly Stage[];
  /** Messages to show with the plan, such as differences from the inventory that cannot be applied. */
  readonly notes: readonly string[];
}
