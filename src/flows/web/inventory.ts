// Follows the inventory by loading it again, which sees what any command would: included files, new matches of a pattern, replaced links.
import { isDeepStrictEqual } from 'node:util';
import { toAppError } from '../../errors/app-error.js';
import type { Cluster } from '../../model/cluster.js';
import { systemClock } from '../../util/clock.js';
import type { InventoryOverview } from './overview.js';
import type { OverviewPublisher } from './publisher.js';

const PAUSE_MS = 2000;
/** Loading a very large inventory may take this share of the time. */
const MAX_LOAD_SHARE = 0.05;

/** The variables of an envFile are behind a function, which keeps them out of every output. */
const comparable = (cluster: Cluster): object => ({ ...cluster, envFile: [cluster.envFile?.path, cluster.envFile?.variables?.()] });

export const isSameInventory = (a: Cluster, b: Cluster): boolean => isDeepStrictEqual(comparable(a), comparable(b));

/** Resolves with the next valid version that differs from `cluster`. @throws the abort reason once the signal fires */
export async function waitForEdit(
  cluster: Cluster,
  load: () => Promise<Cluster>,
  publisher: OverviewPublisher,
  signal: AbortSignal,
): Promise<Cluster> {
  const loadedAt = Date.now();
  const report = (error: InventoryOverview['error']): void => {
    const seen = { cluster: cluster.name, loadedAt, error };
    if (!isDeepStrictEqual(seen, publisher.overview.inventory.seen)) publisher.update('inventory', { seen, at: loadedAt, failure: null });
  };
  report(null);
  for (let pauseMs = PAUSE_MS; ;) {
    await systemClock.sleep(pauseMs, signal);
    await publisher.waitForViewer(signal);
    signal.throwIfAborted();
    const startedAt = performance.now();
    try {
      const loaded = await load();
      if (!isSameInventory(loaded, cluster)) return loaded;
      report(null);
    } catch (error) {
      const { message, where, problems } = toAppError(error);
      report({ message, where, problems });
    }
    pauseMs = Math.max(PAUSE_MS, (performance.now() - startedAt) / MAX_LOAD_SHARE);
  }
}
