// The applications as `status`, the metrics and the dashboard show them.
import type { CheckEvidence } from '../../../model/check.js';
import { facts as factsSource } from '../../../model/checks/check.js';
import type { HostName } from '../../../model/cluster.js';
import type { FactsByHost, ServiceFacts } from '../../../model/facts.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { sum } from '../../../util/collections.js';
import { isReady, type ApplicationState, type QueryState, type Resources, type ScheduleState } from '../model/state.js';
import { deployedApplicationsOf, type DeployedApplication } from '../plan/deployed.js';
import { crashLoopOf } from './running.js';
import { isTemporary } from '../model/places.js';

/** One instance. */
export interface ApplicationSummary {
  readonly name: string;
  readonly host: HostName;
  /** `held`: it must not work, for `reason`. `waiting`: for its next run. `finished`: it has exited with 0. `unknown`: its host could not be queried. */
  readonly state: ApplicationState['state'] | ServiceFacts['state'] | 'finished' | 'unknown';
  /** Whether it is running and, with `ready`, passes the probe. */
  readonly isReady: boolean;
  /** Null unless its code is running. */
  readonly resources: Resources | null;
  readonly reason: string | null;
  /** The restarts and the cause, while application.state reports a crash loop. `state` is then that of the current attempt. */
  readonly crashLoop: string | null;
  /** The exception of the last update, while an earlier version runs in its place. */
  readonly failedUpdate: string | null;
  /** Null without `every`. */
  readonly schedule: ScheduleState | null;
  readonly restarts: number;
  /** FAMS_OPS_CHECKPOINT. */
  readonly checkpoint: string;
  /** The directories that its structured queries really use. A reboot or a cleanup may empty a temporary one. */
  readonly queryCheckpoints: readonly { readonly location: string; readonly isTemporary: boolean }[];
  readonly webUrl: string | null;
  /** The input rate of all structured queries. This and the next two are null without one. */
  readonly recordsPerSecond: number | null;
  /** The duration of the slowest query's last batch. */
  readonly batchMs: number | null;
  readonly lag: number | null;
  readonly queries: readonly QueryState[];
}

export const summarizeApplications = (resolved: ResolvedCluster, facts: FactsByHost): readonly ApplicationSummary[] =>
  deployedApplicationsOf(resolved, facts).map((one) => summarize(one, crashLoopOf(one, resolved.cluster)));

function summarize(
  { application, placed, service, state, schedule, rejection, checkpoint, paths, queries: reported }: DeployedApplication,
  crashLoop: string | null,
): ApplicationSummary {
  const queries = state?.queries ?? [];
  const total = (key: 'rowsPerSecond' | 'batchMs' | 'lag', combine: (values: readonly number[]) => number): number | null => {
    const values = queries.flatMap((query) => query[key] ?? []);
    return values.length === 0 ? null : combine(values);
  };
  const locations = [
    ...reported.flatMap((query) => (query.isUnused ? [] : [query.location])),
    ...queries.flatMap((query) => query.checkpoint ?? []),
  ];
  const ofService = service?.state === 'running' ? 'starting' : (service?.state ?? 'unknown');
  return {
    name: application.name,
    host: placed.instance.host.name,
    state: service?.isFinished === true ? 'finished' : (state?.state ?? ofService),
    isReady: isReady(state),
    resources: state?.resources ?? null,
    reason: state?.reason ?? service?.failure ?? null,
    crashLoop,
    failedUpdate: rejection?.summary ?? null,
    schedule,
    restarts: service?.restarts ?? 0,
    checkpoint,
    queryCheckpoints: [...new Set(locations)].map((location) => ({ location, isTemporary: isTemporary(location, paths) })),
    webUrl: state?.webUrl ?? null,
    recordsPerSecond: total('rowsPerSecond', sum),
    batchMs: total('batchMs', (values) => Math.max(...values)),
    lag: total('lag', sum),
    queries,
  };
}

export interface ApplicationHealth {
  /** Absent if none has been launched. */
  readonly applications?: readonly ApplicationSummary[];
}

export function applicationHealthOf({
  evidence,
  resolved,
}: {
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
}): ApplicationHealth {
  const facts = new Map([...evidence.hosts(factsSource)].flatMap(([host, read]) => (read.ok ? [[host, read.value] as const] : [])));
  const applications = summarizeApplications(resolved, facts);
  return applications.length === 0 ? {} : { applications };
}
