// What the inventory declares, but no run has applied yet. That it is missing is no outage.
import type { ComponentName, HostName } from './cluster.js';

export interface Unprovisioned {
  /** The checks get the cluster without these roles, and without a host that has no other. */
  readonly roles: readonly { readonly host: HostName; readonly components: readonly ComponentName[] }[];
  /** No run has declared these topics. */
  readonly newTopics: ReadonlySet<string>;
  /** No run has declared these topics with their number of partitions. */
  readonly resizedTopics: ReadonlySet<string>;
}

declare module './resolved.js' {
  interface ResolvedCluster {
    /** Set only for the health checks. */
    readonly unprovisioned?: Unprovisioned;
  }
}
