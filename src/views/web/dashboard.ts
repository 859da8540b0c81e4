// Serves the dashboard: a new viewer gets the full state, connected viewers get patches.
import type { Dashboard, DashboardInfo } from '../../flows/web.js';
import { EMPTY_DASHBOARD_OVERVIEW } from '../../flows/web/overview.js';
import { networkExposureWarning, dashboardUrlOf, type ListenAddress } from './address.js';
import { readDashboardAssets } from './assets.js';
import { toDetailsView } from './details.js';
import type { DashboardState } from './events.js';
import { startDashboardServer } from './serve.js';
import { toDashboardMeta, createDashboardStateMapper, type DashboardViewOptions } from './state.js';
import { DashboardClients, type DashboardClientLimits } from './viewers.js';
import { isObject } from '../../util/json.js';

export interface RunningDashboard extends Dashboard {
  /** Warning that other machines can reach the dashboard; null on loopback. */
  readonly warning: string | null;
}

/** @throws AppError if the server cannot listen */
export async function openDashboard(
  about: DashboardInfo,
  at: ListenAddress,
  options: DashboardViewOptions,
  limits?: DashboardClientLimits,
): Promise<RunningDashboard> {
  const meta = toDashboardMeta(about, options);
  const toState = createDashboardStateMapper(options);
  let state: DashboardState = { about: meta };
  let latest = EMPTY_DASHBOARD_OVERVIEW;
  const viewers = new DashboardClients(() => state, limits);
  const server = await startDashboardServer(at, {
    assets: readDashboardAssets(),
    viewers,
    detailsOf: (section, name) => toDetailsView(latest, section, name),
  });
  return {
    url: dashboardUrlOf({ host: at.host, port: server.at.port }),
    warning: networkExposureWarning(server.at.host),
    waitForViewer: (signal) => viewers.watched(signal),
    publish: (overview) => {
      latest = overview;
      const next = { about: { ...meta, cluster: overview.inventory.seen?.cluster ?? meta.cluster }, ...toState(overview) };
      const changes = createMergePatch(state, next);
      state = next;
      if (changes !== null) viewers.broadcast('change', changes);
    },
    close: () => server.close(),
  };
}

// Computes a JSON merge patch (RFC 7396) for the dashboard. web/merge.js applies it.

/** Returns null if nothing changed. Arrays are replaced whole. Null marks a removed key, so inputs may have null only in arrays. */
export function createMergePatch(before: object, after: object): object | null {
  const oldEntries = new Map<string, unknown>(Object.entries(before));
  const newEntries = new Map<string, unknown>(Object.entries(after).filter(([, value]) => value !== undefined));
  const changes = [...newEntries].flatMap(([key, value]): readonly (readonly [string, unknown])[] => {
    const old = oldEntries.get(key);
    if (value === old) return [];
    if (isObject(old) && isObject(value)) {
      const nested = createMergePatch(old, value);
      return nested === null ? [] : [[key, nested]];
    }
    return JSON.stringify(old) === JSON.stringify(value) ? [] : [[key, value]];
  });
  const removed = [...oldEntries].flatMap(([key, old]) => (old === undefined || newEntries.has(key) ? [] : [[key, null] as const]));
  // fromEntries creates an ordinary key even for `__proto__`, which is a valid topic name.
  return changes.length + removed.length === 0 ? null : Object.fromEntries([...changes, ...removed]);
}
