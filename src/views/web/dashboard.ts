// Serves the dashboard: a new viewer gets the full state, connected viewers get patches.
import type { Dashboard, DashboardInfo } from '../../flows/web.js';
import { networkExposureWarning, dashboardUrlOf, type ListenAddress } from './address.js';
import { readDashboardAssets } from './assets.js';
import { createMergePatch } from './merge-patch.js';
import type { DashboardState } from './events.js';
import { startDashboardServer } from './serve.js';
import { toDashboardMeta, createDashboardStateMapper, type DashboardViewOptions } from './state.js';
import { DashboardClients, type DashboardClientLimits } from './viewers.js';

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
  const viewers = new DashboardClients(() => state, limits);
  const server = await startDashboardServer(at, readDashboardAssets(), viewers);
  return {
    url: dashboardUrlOf({ host: at.host, port: server.at.port }),
    warning: networkExposureWarning(server.at.host),
    waitForViewer: (signal) => viewers.watched(signal),
    publish: (overview) => {
      const next = { about: meta, ...toState(overview) };
      const changes = createMergePatch(state, next);
      state = next;
      if (changes !== null) viewers.broadcast('change', changes);
    },
    close: () => server.close(),
  };
}
