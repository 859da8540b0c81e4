// The launcher commits a query's offsets to the group of the application's name, without joining it: after each batch, and again at each
// start. These commits do not show whether the application works, so its service is consulted.
import { isObject, tryParseJson } from '../../util/json.js';
import type { FactsByHost, HostFacts } from '../facts.js';
import type { GroupApplicationState } from '../groups.js';
import type { GroupMember, GroupWithOffsets } from '../observed.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import { applicationComponentOf } from './applications.js';
import { hasMembers } from './group-activity.js';
import { matchesAnyPattern } from './topic-patterns.js';

export interface ObservedServices {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
}

/** See QueryRecords.java. */
const LAUNCHER_METADATA = /^fams-ops:[^:]+:-?\d+$/;
/** A process that has been up for this long is in no crash loop, even if its topic was idle. */
const STEADY_MS = 120_000;

/** Sets `application` and `outsiders`. @param group with the metadata of its offsets */
export function withApplicationState(group: GroupWithOffsets, services: ObservedServices): GroupWithOffsets {
  if (isScheduled(group, services)) return { ...group, application: 'scheduled' };
  const outsiders = outsidersOf(group, services);
  if (outsiders.length > 0) return { ...group, outsiders };
  const application = hasMembers(group) ? null : applicationStateOf(group, services);
  return application === null ? group : { ...group, application };
}

/** A host may connect from another address than the inventory has, so this needs a member that is recognized on each of them. */
function outsidersOf({ name, members }: GroupWithOffsets, { resolved, facts }: ObservedServices): readonly GroupMember[] {
  const namesByHost = resolved.instances
    .filter(({ component }) => component === applicationComponentOf(name))
    .map(({ host: { name: hostName, address } }) => {
      const own = facts.get(hostName);
      return [hostName, address, own?.hostname, ...(own?.names[address] ?? [])];
    });
  const located = (members ?? []).filter(({ host }) => host !== null);
  const isOn = (names: readonly (string | undefined)[], { host }: GroupMember): boolean => names.includes(host ?? '');
  const isRecognized = namesByHost.length > 0 && namesByHost.every((names) => located.some((member) => isOn(names, member)));
  return isRecognized ? located.filter((member) => !namesByHost.some((names) => isOn(names, member))) : [];
}

/** A group that has members between two runs is somebody else's, unless it has the application's name. */
const isScheduled = (group: GroupWithOffsets, { resolved, facts }: ObservedServices): boolean =>
  resolved.placed.some(({ instance, layout }) => {
    const host = facts.get(instance.host.name);
    if (host === undefined || !matchesAnyPattern(group.name, layout.scheduledGroups ?? [])) return false;
    const state = reportedStateOf(layout, host);
    if (!isObject(state) || !('schedule' in state) || !['running', 'starting'].includes(host.services[instance.component]?.state ?? ''))
      return false;
    return !hasMembers(group) || state['state'] !== 'waiting' || instance.component === applicationComponentOf(group.name);
  });

function reportedStateOf({ stateFile }: PlacedInstance['layout'], { files }: Pick<HostFacts, 'files'>): unknown {
  const file = files[stateFile ?? ''];
  return file?.kind === 'file' ? tryParseJson(file.text ?? '') : null;
}

function applicationStateOf({ name, partitions }: GroupWithOffsets, { resolved, facts }: ObservedServices): GroupApplicationState | null {
  const component = applicationComponentOf(name);
  const offsets = partitions.filter(({ committed }) => committed !== null);
  const placed = resolved.placed.find(({ instance }) => instance.component === component);
  const isCommittedByLauncher = offsets.length > 0 && offsets.every(({ metadata = '' }) => LAUNCHER_METADATA.test(metadata));
  // A standby declares the application without placing it, and its offsets come from the mirror.
  const isUnplaced = placed === undefined && resolved.components.includes(component);
  if (!isCommittedByLauncher && !isUnplaced) return null;
  const host = placed && facts.get(placed.instance.host.name);
  if (placed !== undefined && host !== undefined && isCrashing(placed, host)) return 'crashing';
  const mayRun = resolved.cluster.hosts.some((one) => {
    const state = facts.get(one.name)?.services[component]?.state;
    // An application that was stopped on its host was not moved to one that cannot be read.
    return facts.has(one.name) ? state === 'running' || state === 'starting' : host?.services[component]?.stoppedOnPurpose !== true;
  });
  if (mayRun) return null;
  return placed === undefined ? 'absent' : 'stopped';
}

function isCrashing({ instance, layout }: PlacedInstance, { services, files, clockMs }: HostFacts): boolean {
  const service = services[instance.component];
  if (service?.state !== 'running' && service?.state !== 'starting') return false;
  if (service.restarts === 0 && service.isRetrying !== true) return false;
  if (service.pid !== null && service.startedAt !== null && clockMs - Date.parse(service.startedAt) >= STEADY_MS) return false;
  const state = reportedStateOf(layout, { files });
  const queries = isObject(state) && state['pid'] === (service.pid ?? service.attemptPid) ? state['queries'] : null;
  return !(Array.isArray(queries) && queries.some((query: unknown) => isObject(query) && 'committedAt' in query));
}
