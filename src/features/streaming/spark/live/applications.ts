// Lists the running Spark applications other than the calculator, using the active master and the executor processes.
import type { HostName } from '../../../../model/cluster.js';
import type { FactsByHost } from '../../../../model/facts.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import type { SparkMasterStatus, SparkAppInfo } from '../../../../model/streaming.js';
import { jobStateOf } from '../../job-state.js';
import { pluralize } from '../../../../util/text.js';
import { querySparkMasters, summarizeSparkMasters } from './masters.js';
import { sparkExecutorsOnHost, type SparkExecutor } from '../executors.js';
import { DRIVER_UI_PORT } from '../section.js';
import { sumOf } from '../../../../util/collections.js';

export interface RunningSparkApp {
  readonly id: string;
  readonly name: string;
  /** Registration time, ISO 8601 UTC; null if no master reports it. */
  readonly since: string | null;
  /** Total cores across the application's executors. */
  readonly cores: number;
  /** The driver's host; null if no executor identifies it. */
  readonly driver: HostName | null;
  readonly workers: readonly HostName[];
}

type Facts = FactsByHost;

/** Must match Application.java in each module of jobs/. */
const CALCULATOR_NAME = 'Web Page Popularity Value Calculator';

export function sparkAppFromExecutors(
  id: string,
  { cluster }: Pick<ResolvedCluster, 'cluster'>,
  facts: Facts,
): Omit<RunningSparkApp, 'name' | 'since'> {
  const found = [...facts].flatMap(([host, hostFacts]) =>
    sparkExecutorsOnHost(hostFacts).flatMap((executor) => (executor.appId === id ? [{ host, executor }] : [])),
  );
  const address = found.map(({ executor }) => executor.driver).find((driver) => driver !== null);
  return {
    id,
    cores: sumOf(found, ({ executor }) => executor.cores),
    driver: cluster.hosts.find((host) => host.address === address)?.name ?? null,
    workers: [...new Set(found.map(({ host }) => host))],
  };
}

const REQUEST_TIMEOUT_MS = 4000;

/** Does not query the Spark masters if no executor is running, because then no application has work to lose. */
export async function readSparkApps(resolved: ResolvedCluster, facts: Facts, live: LiveCluster): Promise<readonly RunningSparkApp[]> {
  if (![...facts.values()].some((host) => sparkExecutorsOnHost(host).length > 0)) return [];
  const { active } = summarizeSparkMasters(await querySparkMasters(resolved, live, REQUEST_TIMEOUT_MS));
  return runningSparkApps(active, resolved, facts);
}

/** If the active master's status is null, applications are found only through their executors and are named by id. */
export function runningSparkApps(master: SparkMasterStatus | null, resolved: ResolvedCluster, facts: Facts): readonly RunningSparkApp[] {
  const executors = [...facts.values()].flatMap(sparkExecutorsOnHost);
  const fromExecutors = executors.flatMap(({ appId }): readonly SparkAppInfo[] =>
    appId === null ? [] : [{ id: appId, name: appId, state: 'RUNNING', coresAsked: null, since: null }],
  );
  // If an application is listed twice, the Spark master's entry wins, because it comes last.
  const apps = [...new Map([...fromExecutors, ...(master?.apps ?? [])].map((app) => [app.id, app])).values()];
  return apps
    .filter((app) => !isCalculator(app, executors, resolved, facts))
    .map(({ id, name, since }) => ({ ...sparkAppFromExecutors(id, resolved, facts), name, since }));
}

/**
 * Matches on the application id that the calculator reports. During startup it reports none, so this falls back to the name and the web UI
 * port. The name alone is not enough, because the application from the 2015 tutorial has the same name.
 */
function isCalculator({ id, name }: SparkAppInfo, executors: readonly SparkExecutor[], { placed }: ResolvedCluster, facts: Facts): boolean {
  const isReported = placed.some((placement) => {
    const host = facts.get(placement.instance.host.name);
    return host !== undefined && jobStateOf(placement, host)?.appId === id;
  });
  if (isReported) return true;
  const ports = [DRIVER_UI_PORT, ...placed.flatMap(({ instance }) => instance.settings.ports['driverWeb'] ?? [])];
  const uiPorts = executors.flatMap((executor) => (executor.appId === id ? [executor.driverUiPort] : []));
  // Without an active Spark master, an application's name is just its id.
  return name === CALCULATOR_NAME
    ? uiPorts.every((port) => port === null || ports.includes(port))
    : name === id && uiPorts.every((port) => port !== null && ports.includes(port));
}

/** `"Top" (app-1), using 2 cores since 2026-12-24 00:45:10 UTC, with its driver on h1` */
export function formatSparkApp({ id, name, since, cores, driver }: RunningSparkApp): string {
  const from = since === null ? '' : ` since ${since.replace('T', ' ').replace(/(\.\d+)?Z$/, ' UTC')}`;
  return `${name === id ? id : `"${name}" (${id})`}, using ${pluralize(cores, 'core')}${from}${driver === null ? '' : `, with its driver on ${driver}`}`;
}
