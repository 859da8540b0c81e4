// Pure: derives events not caused by a fams-ops run from service starts and exits, reboots and Kafka metadata changes.
import { CONTROLLER_CHANGE_SUBJECT, type DetectedMetadataChange } from '../../kafka/index.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { componentSpecs } from '../../registry/specs.js';
import type { HostName } from '../../model/cluster.js';
import type { ClusterChange, ExternalChangeEvent } from '../../model/history.js';
import type { HostHistory, ServiceLifecycleEvent } from './host.js';
import { isChangeMadeByRun, runsBetweenSnapshots, type RecordedRun } from './runs.js';

/** Consecutive starts and exits of one service within this window count as one incident. */
const INCIDENT_WINDOW_MS = 600_000;
/** Service events in this window around a boot are attributed to the reboot. */
const BEFORE_BOOT_MS = 120_000;
const AFTER_BOOT_MS = 600_000;
/** Time allowed for a started broker to register; it may have to recover its logs first. */
const REGISTRATION_WINDOW_MS = 1_800_000;
/** Time allowed for a controller failover; the session of the old controller must expire first. */
const ELECTION_WINDOW_MS = 60_000;

/** Restarting one of these components causes a controller election and makes brokers register again. */
const KAFKA_TIER_COMPONENTS: readonly string[] = [
  KAFKA_COMPONENT,
  ...componentSpecs.filter(({ formsQuorum }) => formsQuorum).map(({ name }) => name),
];

type Hosts = ReadonlyMap<HostName, HostHistory>;

const changesService =
  (component: string, host: HostName) =>
  ({ of, hosts }: ClusterChange): boolean =>
    of === component && hosts.includes(host);

/** @param runs at least one; events before the first run are ignored */
export function deriveExternalEvents(
  hosts: Hosts,
  findings: readonly DetectedMetadataChange[],
  runs: readonly RecordedRun[],
): readonly ExternalChangeEvent[] {
  const since = Math.min(...runs.map(({ from }) => from));
  const reboots = [...hosts].flatMap(([host, { boot }]) => (boot !== null && boot.at >= since ? [{ host, ...boot }] : []));
  const allEvents = [...hosts.values()].flatMap((host) => host.services);
  const services = allEvents.filter(
    ({ at, component, host }) => at >= since && !isChangeMadeByRun(runs, { from: at, to: at }, changesService(component, host)),
  );
  const isPartOfReboot = (reboot: Reboot, { host, at }: ServiceLifecycleEvent): boolean =>
    host === reboot.host && at >= reboot.at - BEFORE_BOOT_MS && at <= reboot.at + AFTER_BOOT_MS;
  const unrelated = services.filter((event) => !reboots.some((reboot) => isPartOfReboot(reboot, event)));
  const eventsDuring = (reboot: Reboot): readonly ServiceLifecycleEvent[] => services.filter((event) => isPartOfReboot(reboot, event));
  return [
    ...reboots.map((reboot) => rebootEvent(reboot, eventsDuring(reboot))),
    ...groupIncidents(unrelated).map(serviceEvent),
    ...findings.flatMap((finding) => metadataEvent(finding, allEvents, runs)),
  ].filter(({ at }) => Date.parse(at) >= since);
}

const iso = (ms: number): string => new Date(ms).toISOString();

interface Reboot {
  readonly host: HostName;
  readonly id: string;
  readonly at: number;
}

function rebootEvent({ host, id, at }: Reboot, services: readonly ServiceLifecycleEvent[]): ExternalChangeEvent {
  const restarted = new Set(services.filter(({ kind }) => kind === 'started').map(({ component }) => component));
  return {
    kind: 'outside',
    id: `boot-${host}-${id}`,
    at: iso(at),
    after: null,
    moreChanges: 0,
    changes: [
      { of: 'host', what: 'rebooted', hosts: [host] },
      ...[...restarted].map((component) => ({ of: component, what: 'started again', hosts: [host] })),
    ],
    evidence: `boot time of ${host}`,
  };
}

/** Groups events of the same service that are close in time, oldest first. */
function groupIncidents(events: readonly ServiceLifecycleEvent[]): readonly Incident[] {
  const incidents: [ServiceLifecycleEvent, ...ServiceLifecycleEvent[]][] = [];
  const last = new Map<string, [ServiceLifecycleEvent, ...ServiceLifecycleEvent[]]>();
  for (const event of events.toSorted((a, b) => a.at - b.at)) {
    const key = `${event.host} ${event.component}`;
    const incident = last.get(key);
    if (incident !== undefined && event.at - (incident.at(-1)?.at ?? 0) <= INCIDENT_WINDOW_MS) {
      incident.push(event);
      continue;
    }
    const newIncident: [ServiceLifecycleEvent, ...ServiceLifecycleEvent[]] = [event];
    last.set(key, newIncident);
    incidents.push(newIncident);
  }
  return incidents;
}

type Incident = readonly [ServiceLifecycleEvent, ...ServiceLifecycleEvent[]];

function serviceEvent(incident: Incident): ExternalChangeEvent {
  const [{ host, component, at, file }] = incident;
  return {
    kind: 'outside',
    id: `service-${host}-${component}-${at}`,
    at: iso(at),
    after: null,
    moreChanges: 0,
    changes: [{ of: component, what: describeIncident(incident), hosts: [host] }],
    evidence: `${file} on ${host}`,
  };
}

function describeIncident(incident: Incident): string {
  const failed = incident.findLast(({ kind }) => kind === 'failed');
  const exits = incident.filter(({ kind }) => kind === 'ended');
  const last = incident.at(-1)?.kind;
  if (failed !== undefined && last === 'failed') return `failed: ${failed.how}`;
  if (last === 'finished') return 'finished';
  const how = exits.at(-1)?.how ?? '';
  if (exits.length > 0) {
    const exitText = exits.length === 1 ? `exited ${how}` : `exited ${exits.length} times, most recently ${how}`;
    return last === 'started' ? `${exitText}, and was restarted` : exitText;
  }
  if (last === 'stopped') return 'stopped';
  return incident.some(({ kind }) => kind === 'stopped') ? 'restarted' : 'started';
}

/** Releases up to 0.5.0 stored no `operation`. These are the texts that they stored, so they never change. */
const RELEASED_OPERATIONS = [
  [/^created$/, 'created'],
  [/^deleted$/, 'deleted'],
  [/^deleted and created anew$/, 'recreated'],
  [/^(?:replicas of \d+ partitions? )?moved$/, 'moved'],
  [/^restored /, 'restored'],
  [/^lost its ZooKeeper session/, 'reregistered'],
] as const;

const operationOf = ({ operation, what }: ClusterChange): ClusterChange['operation'] =>
  operation ?? RELEASED_OPERATIONS.find(([text]) => text.test(what))?.[1];

function explains(recorded: ClusterChange, found: ClusterChange): boolean {
  const [done, seen] = [operationOf(recorded), operationOf(found)];
  // The history does not record which partitions a run reassigned, so attribute a replica change to any run that reassigned some.
  if (seen === 'moved' || recorded.of !== found.of) return seen === 'moved' && done === 'moved';
  if (seen === 'recreated') return done === 'created' || done === 'deleted';
  // A restore may create its topic, and changes its configs.
  if (done === 'restored') return seen !== 'deleted';
  return seen === undefined ? recorded.what === found.what : seen === done;
}

/** Omits Kafka metadata changes that a fams-ops run made or that result from a broker starting or stopping. */
function metadataEvent(
  finding: DetectedMetadataChange,
  services: readonly ServiceLifecycleEvent[],
  runs: readonly RecordedRun[],
): readonly ExternalChangeEvent[] {
  const at = Date.parse(finding.at);
  const when = { from: finding.after === null ? at : Date.parse(finding.after), to: at };
  const hasBrokerEvent = (withinMs: number, of?: HostName): boolean =>
    services.some(
      (event) =>
        event.component === KAFKA_COMPONENT && (of ?? event.host) === event.host && event.at <= at + 5000 && event.at >= at - withinMs,
    );
  const changesKafkaTier = ({ of }: ClusterChange): boolean => KAFKA_TIER_COMPONENTS.includes(of);
  const isExplained = (found: ClusterChange): boolean => {
    if (found.of === CONTROLLER_CHANGE_SUBJECT)
      return hasBrokerEvent(ELECTION_WINDOW_MS) || isChangeMadeByRun(runs, when, changesKafkaTier);
    if (operationOf(found) === 'reregistered')
      return hasBrokerEvent(REGISTRATION_WINDOW_MS, found.hosts[0]) || isChangeMadeByRun(runs, when, changesKafkaTier);
    return isChangeMadeByRun(finding.after === null ? runs : runsBetweenSnapshots(runs, when), when, (change) => explains(change, found));
  };
  const changes = finding.changes.filter((change) => !isExplained(change));
  const [first] = changes;
  if (first === undefined) return [];
  const { after, evidence } = finding;
  // Prefer `after` for the id: for a deleted topic, `at` differs from one observation to the next.
  const id = `metadata-${first.of}-${first.what}-${after ?? finding.at}`;
  return [{ kind: 'outside', id, at: finding.at, after, changes, moreChanges: 0, evidence }];
}
