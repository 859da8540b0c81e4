// One row of the command table.
import type { Generation } from './generations.js';
import type { SharedCluster } from './shared-cluster.js';

export interface Row {
  /** The command as the user types it: `topics delete`. */
  readonly command: string;
  readonly title: string;
  /** Restricts the row to one generation. It then does not count as coverage of the other one. */
  readonly only?: Generation['id'];
  /** If this row fails, the remaining rows have no usable cluster and fail immediately. */
  readonly essential?: true;
  readonly test: (cluster: SharedCluster) => Promise<void>;
}
