// status: shows the service states that each host reports. Unlike verify, it runs no health checks.
import { loadInventory } from '../inventory/load.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../model/queries/jobs.js';
import { webUisOf, type WebUi } from '../run/web-uis.js';
import { ageByHostClockMs, jobStateOf } from '../registry/streaming.js';
import { readSparkStatus, type SparkStatus } from '../registry/live.js';
import type { HostName } from '../model/cluster.js';
import type { ServiceFacts } from '../model/facts.js';
import type { StreamingJobState } from '../model/streaming.js';
import { orphanedServices, type OrphanedService } from '../plan/orphans.js';
import { failureCauseOf } from '../plan/repair/damage.js';
import { withConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import { observeCluster, type ClusterObservation } from '../run/observe.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { readFeatureStatus, type FeatureStatus } from '../registry/flows.js';
import { hostErrorTextOf } from '../errors/app-error.js';

export interface ServiceStatus {
  readonly host: HostName;
  readonly component: string;
  /** `unknown` if the host could not be queried. */
  readonly state: ServiceFacts['state'] | 'unknown';
  readonly id: number | null;
  /** The Kafka or Spark version that the process runs; null if it is not running. */
  readonly version: string | null;
  readonly pid: number | null;
  readonly startedAt: string | null;
  /** `systemd-user`: runs as a systemd user unit. `detached`: runs in its own session. */
  readonly supervisor: 'systemd-user' | 'detached' | null;
  /** Mechanism that starts the service after a reboot; null if there is none. */
  readonly bootedBy: ServiceFacts['bootedBy'];
  readonly restarts: number;
  /** Explains a `failed`, `starting` or `unknown` state, names damaged files, or says why the service was last restarted. */
  readonly reason: string | null;
}

/** The last state that a streaming job reported, and the age of that report. */
export type StreamingJobStatus = StreamingJobState & { readonly host: HostName; readonly ageMs: number };

export interface StatusResult extends FeatureStatus {
  readonly services: readonly ServiceStatus[];
  /** The active calculator, or else an inactive one; null if none was launched. */
  readonly job: StreamingJobStatus | null;
  readonly producer: StreamingJobStatus | null;
  /** Null if no Spark master was launched or no master host could be queried. */
  readonly spark: SparkStatus | null;
  readonly consoles: readonly WebUi[];
}

/** `status` must stay quick while another cluster is unreachable. */
const FEATURE_DEADLINE_MS = 5000;

export async function status(options: FlowOptions): Promise<Outcome<StatusResult>> {
  const { cluster } = await loadInventory(options.inventory);
  return withConnections(cluster, options, async (connections) => {
    const observed = await withProgressMessage(options.sink, 'Inspecting hosts', () =>
      observeCluster(cluster, connections, null, { ...options, comparesCodeOf: 'all' }),
    );
    const { facts, factErrors, resolved } = observed;
    const services = resolved.placed.map((placed): ServiceStatus => {
      const { instance } = placed;
      const { host, component } = instance;
      const service = facts.get(host.name)?.services[component];
      const id = instance.idSource === 'assumed' ? null : instance.id;
      const head = { host: host.name, component, id, version: service?.version ?? null };
      if (service === undefined) {
        const error = factErrors.get(host.name);
        const reason = error === undefined ? 'not queried' : hostErrorTextOf(error);
        return { ...head, state: 'unknown', pid: null, startedAt: null, supervisor: null, bootedBy: null, restarts: 0, reason };
      }
      const { state, pid, startedAt, restarts } = service;
      const reason = service.isFinished === true ? 'finished' : failureCauseOf(placed, facts.get(host.name));
      return { ...head, state, pid, startedAt, ...supervisionOf(service), restarts, reason };
    });
    const orphans = orphanedServices(resolved, facts).map((orphan) => orphanStatus(orphan, facts));
    const job = jobOf(HOT_LIST_JOB, observed);
    const producer = jobOf(PRODUCER_JOB, observed);
    const live = { ...connections.live, signal: options.signal };
    const [spark, features] = await Promise.all([
      readSparkStatus(resolved, facts, live),
      readFeatureStatus({ resolved, facts, live }, options, FEATURE_DEADLINE_MS),
    ]);
    const consoles = webUisOf(resolved, facts);
    const complete = services.every((service) => service.state !== 'unknown');
    const reached = facts.size > 0;
    const result = { ...features, services: [...services, ...orphans], job, producer, spark, consoles };
    return { cluster: cluster.name, ok: complete, exitCode: complete ? 0 : reached ? 3 : 4, result };
  });
}

/** A service that the user stopped stays stopped after a reboot. */
const supervisionOf = (service?: ServiceFacts): Pick<ServiceStatus, 'supervisor' | 'bootedBy'> => ({
  supervisor: (service?.supervisorPid ?? null) === null ? null : service?.managed === true ? 'systemd-user' : 'detached',
  bootedBy: service === undefined || service.state === 'stopped' ? null : service.bootedBy,
});

/** Status of a service that runs on a host without the matching role. */
function orphanStatus({ component, host }: OrphanedService, facts: ClusterObservation['facts']): ServiceStatus {
  const service = facts.get(host.name)?.services[component];
  const { state = 'running', pid = null, startedAt = null, restarts = 0 } = service ?? {};
  const reason = 'the host does not have this role in the inventory';
  return {
    host: host.name,
    component,
    id: null,
    version: service?.version ?? null,
    state,
    pid,
    startedAt,
    ...supervisionOf(service),
    restarts,
    reason,
  };
}

function jobOf(component: string, { resolved, facts }: ClusterObservation): StreamingJobStatus | null {
  const jobs = resolved.placed.flatMap((placed): readonly StreamingJobStatus[] => {
    const host = placed.instance.component === component ? facts.get(placed.instance.host.name) : undefined;
    const state = host && jobStateOf(placed, host);
    return host && state ? [{ ...state, host: host.host, ageMs: ageByHostClockMs(state.at, host) }] : [];
  });
  return jobs.find(({ state }) => state === 'counting' || state === 'producing') ?? jobs[0] ?? null;
}
