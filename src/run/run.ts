// Sets up one run of a command (inventory, connections, software and dependencies) and always closes it.
import type { ApplyDependencies } from '../apply/context.js';
import { allExecutors } from '../apply/executors/executors.js';
import { recordRun } from '../apply/history.js';
import { isLockHolderDead, currentProcessAsLockHolder } from '../apply/lock/holder.js';
import { openJournal } from '../apply/journal.js';
import { detectServiceFailure } from '../apply/service-watch.js';
import { createAdmin, readLastSnapshot } from '../kafka/live.js';
import { runtimeOf } from '../registry/live.js';
import { formatWarnings, loadInventory } from '../inventory/load.js';
import type { Cluster, ComponentName, HostName } from '../model/cluster.js';
import type { DeploymentTier } from '../model/component.js';
import { packageVersion } from '../util/package-files.js';
import { requireReachableHosts, withConnections, type HostConnections, type UnreachableHostPolicy } from './connections.js';
import { AppError } from '../errors/app-error.js';
import { withOmittedHosts } from '../plan/omitted-hosts.js';
import { explainInvalidInventory, explainUnreachableHost, requireDeployedGeneration } from './omitted-lines.js';
import { withProgressMessage } from './phase.js';
import { observeCluster, type ObservationWithReadCache, type ReadAhead } from './observe.js';
import type { FlowOptions } from './options.js';
import { policyFor, requireHostsInInventory } from './scope.js';
import { SoftwareSupply, type SoftwareBundles } from './software.js';
import { systemClock } from '../util/clock.js';
import { tryJava } from '../hosts/java-trial.js';
import { readCheckout } from './checkout.js';
import { probeWrite } from '../hosts/write-probe.js';

export interface Run {
  /** Command name, as recorded in the lock and the journal. */
  readonly command: string;
  /** Command arguments, as recorded in the history: `kafka` in `restart kafka`. */
  readonly subject: readonly string[];
  /** Set if the run deploys only these components of its tier. */
  readonly only?: readonly ComponentName[] | undefined;
  readonly cluster: Cluster;
  /** Inventory warnings about entries that are valid but probably mistakes. */
  readonly warnings: readonly string[];
  readonly options: FlowOptions;
  readonly connections: HostConnections;
  /** Unreachable hosts that the command skips. They count as down. */
  readonly skippedHosts: ReadonlySet<HostName>;
  /** The archives on this machine, including all that a host lacked when it was last observed. Empty if the command installs none. */
  readonly bundles: SoftwareBundles;
  readonly dependencies: ApplyDependencies;
  /** Set once the run has changed a host, so that errors no longer claim that nothing was changed. */
  readonly hasChanged?: true;
  observe(options: FlowOptions): Promise<ObservationWithReadCache>;
}

export interface CommandRunSpec {
  readonly command: string;
  readonly subject?: readonly string[];
  /** The tier whose software the command installs, or null for none. */
  readonly installs: DeploymentTier | null;
  readonly only?: Run['only'];
  /** Set if a command that installs nothing needs to know whether an application's code has changed. */
  readonly comparesCode?: boolean;
  /** Runs before connecting to any host; throws to reject the command. */
  readonly validate?: (cluster: Cluster) => void | Promise<void>;
  readonly hostPolicy: UnreachableHostPolicy;
  readonly readAhead?: ReadAhead;
}

export const REAL_DEPENDENCIES: ApplyDependencies = {
  executors: allExecutors,
  createAdmin,
  runtimeOf,
  serviceFailure: detectServiceFailure,
  tryJava,
  probeWrite,
  clock: systemClock,
  holder: currentProcessAsLockHolder,
  isDead: isLockHolderDead,
  journal: openJournal,
  recordRun,
  lastSnapshot: readLastSnapshot,
  readCheckout,
  release: packageVersion(),
};

/**
 * Loads the inventory, connects to the hosts, fetches the software and runs `work`.
 * @throws AppError for an invalid inventory (exit 2), an unreachable host (exit 4) or unavailable software, or any error from `work`
 */
export async function withCommandRun<R>(
  { command, subject = [], installs, only, comparesCode = installs !== null, validate, hostPolicy, readAhead }: CommandRunSpec,
  given: FlowOptions,
  work: (run: Run) => Promise<R>,
): Promise<R> {
  const options: FlowOptions = { ...given, comparesCodeOf: comparesCode ? (only ?? 'all') : [] };
  const appliesInventory = command === 'provision' || command === 'launch';
  const { cluster, warnings } = await loadInventory(options.inventory).catch(async (error: unknown) => {
    throw appliesInventory ? await explainInvalidInventory(error, options) : error;
  });
  requireHostsInInventory(cluster, [...options.limit, ...(hostPolicy.skippable === 'any' ? [] : hostPolicy.skippable)]);
  await validate?.(cluster);
  return withConnections(cluster, options, async (connections) => {
    try {
      requireReachableHosts(connections, options.limit, policyFor(only, hostPolicy, cluster));
    } catch (error) {
      throw appliesInventory ? await explainUnreachableHost(error, cluster, connections, options) : error;
    }
    const explainFetchFailure = async (error: unknown): Promise<never> => {
      await requireDeployedGeneration(cluster, connections, options);
      throw error;
    };
    const software =
      installs === null
        ? null
        : await withProgressMessage(options.sink, 'Fetching software', () =>
            SoftwareSupply.prepare(cluster, installs, options, only),
          ).catch(explainFetchFailure);
    let latest: ObservationWithReadCache | undefined;
    const inspect: Run['observe'] = (current) =>
      withProgressMessage(current.sink, 'Inspecting hosts', () =>
        observeCluster(cluster, connections, software?.identities ?? null, current, readAhead),
      );
    const run: Run = {
      command,
      subject,
      only,
      cluster,
      warnings: formatWarnings({ cluster, warnings }),
      options,
      connections,
      skippedHosts: new Set(connections.failures.keys()),
      bundles: software?.bundles ?? {},
      dependencies: REAL_DEPENDENCIES,
      observe: async (current) => {
        const observed = await inspect(current);
        // A download can take minutes, in which the hosts may change.
        const hasFetched = await software?.fetchLacking(observed.resolved, observed.facts, current).catch(explainFetchFailure);
        latest = hasFetched === true ? await inspect(current) : observed;
        return latest;
      },
    };
    return work(run).catch((error: unknown) => {
      throw appliesInventory && latest !== undefined && error instanceof AppError ? withOmittedHosts(error, latest) : error;
    });
  });
}
