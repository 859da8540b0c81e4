// Starts the dashboard, prints its URL and reports polling failures as they occur.
import type { FlowOptions, Outcome } from '../run/options.js';
import { web, type Dashboard, type DashboardInfo, type WebResult } from '../flows/web.js';
import type { DashboardOverview } from '../flows/web/overview.js';
import { jsonResultEnvelope } from '../views/envelope.js';
import { printNote, printResult } from '../views/terminal/terminal.js';
import type { ListenAddress } from '../views/web/address.js';
import { openDashboard } from '../views/web/dashboard.js';
import { openBrowser } from '../hosts/browser.js';
import { nonDefaultInventoryPath } from './flags.js';
import { interruptState } from './signals.js';

interface DashboardOutput {
  readonly command: 'hot' | 'web';
  readonly at: ListenAddress;
  readonly json: boolean;
  readonly quiet: boolean;
  readonly open: boolean;
}

const TITLES = { hot: "Today's hot topics", web: 'Cluster dashboard' };

export function runDashboard(flow: FlowOptions, output: DashboardOutput): Promise<Outcome<WebResult>> {
  interruptState.markReadOnly();
  const { command, at, json, quiet } = output;
  const hot = command === 'hot';
  const open = async (about: DashboardInfo): Promise<Dashboard> => {
    const dashboard = await openDashboard(about, at, { inventory: nonDefaultInventoryPath(flow.inventory), home: hot ? 'hot' : null });
    const { url, warning } = dashboard;
    if (warning !== null && !quiet) printNote(`warning: ${warning}`);
    if (json) printResult(JSON.stringify(jsonResultEnvelope({ command, cluster: about.cluster }, true, { url })));
    else if (!quiet) printResult(`${TITLES[command]}: ${url}  (Ctrl-C to exit)`);
    if (output.open) openBrowser(url, flow.env, printNote);
    const [reportFailure, reportInventory] = [failureReporter(quiet), failureReporter(quiet)];
    const publish = (overview: DashboardOverview): void => {
      reportFailure(hot ? overview.hot.failure : overview.look.failure);
      const invalid = overview.inventory.seen?.error ?? null;
      reportInventory(invalid && `warning: ${invalid.message} The dashboard keeps the last valid version.`);
      dashboard.publish(overview);
    };
    return { ...dashboard, publish };
  };
  return web({ ...flow, hot, open });
}

/** Returns a function that prints a failure unless it is the same as the previous one. */
function failureReporter(quiet: boolean): (reason: string | null) => void {
  let previous: string | null = null;
  return (reason) => {
    if (reason !== null && reason !== previous && !quiet) printNote(reason);
    previous = reason;
  };
}
