// Keeps an application from losing its checkpoint or its files when the inventory gives it another host or storage.
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { Cluster, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { baseDirOf } from '../../../service-files/paths.js';
import { readProperties } from '../../../service-files/formats/properties-parser.js';
import { mainFileNameOf } from '../model/bundles.js';
import { applicationPathsOf } from '../model/paths.js';
import { resetCommandOf } from '../model/remedies.js';
import { parseApplicationState, textOnHost, writtenBesidesCheckpoints } from '../model/state.js';
import type { AssignedHosts } from './assignments.js';
import { stampOn, type DeployedApplication } from './deployed.js';
import { applicationNameOf } from '../../../model/queries/applications.js';
import { formatList } from '../../../util/text.js';
import { findApplication, sharedStorageOf, type Application } from '../model/settings.js';
import { sparkGenerationOf } from '../../streaming/index.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { AFTER_FAILOVER, formatFreshStamp, formatStamp, type Stamp } from '../model/stamp.js';

interface UsedCheckpoint extends Stamp {
  readonly host: Host;
}

const isLocal = ({ host, location }: UsedCheckpoint, cluster: Cluster): boolean => location.startsWith(`${baseDirOf(cluster, host)}/`);

const placeOf = (used: UsedCheckpoint, cluster: Cluster): string =>
  isLocal(used, cluster) ? `${used.location} on ${used.host.name}` : used.location;

const usedCheckpointsOf = (name: string, cluster: Cluster, facts: FactsByHost): readonly UsedCheckpoint[] =>
  cluster.hosts.flatMap((host) => {
    const stamp = stampOn(host, name, cluster, facts);
    return stamp === null ? [] : [{ host, ...stamp }];
  });

/**
 * A running application is not moved away from its checkpoint. A stopped one is, because the operator may have copied the checkpoint; its new
 * host then gets the stamp, so that the launcher does not start without it. A lost host takes its stamp with it, so the application counts as having had a checkpoint there.
 */
export function planCheckpointMove(
  deployed: DeployedApplication,
  { cluster, deploymentRecord }: Pick<ResolvedCluster, 'cluster' | 'deploymentRecord'>,
  facts: FactsByHost,
  assigned: AssignedHosts,
): { readonly actions: readonly Action[]; readonly refusals: readonly AppError[] } {
  const { application, placed, paths, checkpoint } = deployed;
  const [{ name }, { instance }] = [application, placed];
  const used = usedCheckpointsOf(name, cluster, facts);
  const target = placeOf({ host: instance.host, location: checkpoint }, cluster);
  const left = used.find(
    (one) =>
      placeOf(one, cluster) !== target &&
      one.isMoved !== true &&
      // A copy on a host that has returned after the application was moved has no claim to the state.
      [...assigned.reachable, instance.host.name].includes(one.host.name) &&
      isServiceActive(facts.get(one.host.name)?.services[instance.component]),
  );
  if (left !== undefined) {
    const problem = `The inventory moves the checkpoint of application ${name} from ${placeOf(left, cluster)} to ${target}, which would lose its state.`;
    const todo = [
      'If that is a mistake, restore the host of the application and spark.storage.',
      `To take the checkpoint along, run "fams-ops stop ${name}", copy the whole directory, and run "fams-ops launch".`,
      `To start over without the state, run ${resetCommandOf(name).fix}, then "fams-ops launch".`,
    ];
    return { actions: [], refusals: refusal('DATA_REFUSED', problem, { where: { file: cluster.file }, todo }) };
  }
  const stampWith = (text: string, summary: string): ReturnType<typeof planCheckpointMove> => {
    const head = actionHead(instance.host.name, instance.component, 'file', paths.stamp);
    return { actions: [{ ...head, summary, path: paths.stamp, text, mode: 0o600 }], refusals: [] };
  };
  const needsCheckpoint = `record that ${name} needs its checkpoint in ${checkpoint}`;
  if (used.length === 0 && !assigned.includesLostHost) {
    const previous = cluster.hosts.filter((host) => assigned.reachable.includes(host.name));
    const textOn = (host: Host, file: 'state' | 'lastRunVersion'): string | null =>
      textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host)[file]);
    if (previous.some((host) => host.name !== instance.host.name && hasLeftFiles(textOn(host, 'state'))))
      return stampWith(formatFreshStamp(checkpoint), `record that ${name} may start without the files on its previous host`);
    // The launcher of an earlier release has not told the cluster whether there was state on a host that is now empty.
    const isAdopted = deploymentRecord.deployments.some((one) => one.component === instance.component && one.isAdopted);
    return isAdopted && previous.some((host) => textOn(host, 'lastRunVersion') === null)
      ? stampWith(formatStamp(checkpoint, undefined), needsCheckpoint)
      : { actions: [], refusals: [] };
  }
  const own = used.find(({ host }) => host.name === instance.host.name);
  const moved = isLocal({ host: instance.host, location: checkpoint }, cluster) ? lastStartOf(instance.host, used, assigned) : undefined;
  // Another storage can have a checkpoint from when the inventory last named it.
  const relocated = used.find(
    (one) => assigned.reachable.includes(one.host.name) && one.start !== 'lost' && (one.location !== checkpoint || one.isMoved === true),
  );
  const start = used.length > 0 && used.every((one) => one.start === AFTER_FAILOVER) ? AFTER_FAILOVER : (moved ?? relocated?.start);
  if (own?.location === checkpoint && (start === undefined || (start === own.start && own.isMoved === true)))
    return { actions: [], refusals: [] };
  return stampWith(formatStamp(checkpoint, start), needsCheckpoint);
}

export function hasLeftFiles(stateText: string | null): boolean {
  const written = parseApplicationState(stateText ?? '')?.written;
  return (written?.work ?? written?.elsewhere) !== undefined;
}

/**
 * The start whose checkpoint the target must have a copy of; undefined if the application does not move. After a change of the target's
 * address it is `lost`, which accepts the checkpoint, because its record has the old address.
 */
function lastStartOf(target: Host, used: readonly UsedCheckpoint[], { reachable, includesLostHost }: AssignedHosts): string | undefined {
  if (reachable.includes(target.name)) return undefined;
  if (includesLostHost) return 'lost';
  const others = used.filter(({ host }) => host.name !== target.name);
  if (reachable.length === 0) return others[0]?.start;
  const previous = others.find(({ host }) => reachable.includes(host.name));
  // The application has not run since its host was lost, so that host may return with the latest checkpoint.
  return previous?.start === 'lost' ? undefined : (previous?.start ?? 'none');
}

/** On Kafka 4, only the brokers fence a copy. A lease would stop all applications in every Kafka outage. */
export const unfencedCopyNotes = (
  { application }: DeployedApplication,
  cluster: Cluster,
  { includesLostHost }: AssignedHosts,
): readonly string[] =>
  includesLostHost && !sparkGenerationOf(cluster).hasLegacyClient
    ? [
        `application ${application.name} may still run on its previous host, which cannot be reached. That copy loses its ACLs, but while it is cut off from Kafka it can go on writing to a database or to files. Make sure that the host is off`,
      ]
    : [];

/** A rename looks like a removal and a new application, and the checkpoint does not follow it. */
export function renameWarnings(deployed: readonly DeployedApplication[], cluster: Cluster, facts: FactsByHost): readonly string[] {
  const stampsOf = (name: string, hosts = cluster.hosts): readonly UsedCheckpoint[] =>
    usedCheckpointsOf(name, { ...cluster, hosts }, facts);
  const left = cluster.hosts.flatMap((host) =>
    (facts.get(host.name)?.applications ?? [])
      .filter((component) => findApplication(cluster, component) === undefined)
      .flatMap((component) => stampsOf(applicationNameOf(component), [host])),
  );
  const installed = new Set<string>([...facts.values()].flatMap(({ applications = [] }) => applications));
  const added = deployed.filter(
    ({ application, placed, service }) =>
      service?.state === 'absent' && !installed.has(placed.instance.component) && stampsOf(application.name).length === 0,
  );
  if (left.length === 0) return added.flatMap((one) => renamedConsumerWarnings(one, cluster, facts));
  return added.map(
    ({ application: { name }, checkpoint, placed }) =>
      `application ${name} is new, and does not get the checkpoint of a removed one (${formatList(left.map((one) => placeOf(one, cluster)))}). ` +
      `If it was renamed, stop it under its old name, and copy that directory to ${placeOf({ host: placed.instance.host, location: checkpoint }, cluster)} first`,
  );
}

/** The removed applications that have the same main file, which is all that shows a rename. */
export function formerNamesOf({ program }: Application, cluster: Cluster, facts: FactsByHost): readonly string[] {
  const removed = cluster.hosts.flatMap((host) =>
    (facts.get(host.name)?.applications ?? [])
      .filter((component) => findApplication(cluster, component) === undefined)
      .map(applicationNameOf)
      .filter((old) => {
        const version = textOnHost(facts.get(host.name), applicationPathsOf(old, cluster, host).version) ?? '';
        return readProperties(version).get('main') === mainFileNameOf(program);
      }),
  );
  return [...new Set(removed)];
}

function renamedConsumerWarnings({ application }: DeployedApplication, cluster: Cluster, facts: FactsByHost): readonly string[] {
  const { name } = application;
  return formerNamesOf(application, cluster, facts).map(
    (old) =>
      `application ${name} seems to be ${old} under a new name. If its consumer group is named after it, it loses its offsets, and skips or repeats records. To keep them, give it the group.id ${old}, and add that to the groups of its user`,
  );
}

/** Local files of an application, such as a database or a table, are not migrated when its host or name changes. */
export function writtenFileWarnings(deployed: readonly DeployedApplication[], cluster: Cluster, facts: FactsByHost): readonly string[] {
  const installed = cluster.hosts.flatMap((host) => (facts.get(host.name)?.applications ?? []).map((component) => ({ host, component })));
  return deployed.flatMap((target) => {
    const { instance } = target.placed;
    const copies = installed.filter(({ component }) => component === instance.component);
    const removed = installed.filter(({ component }) => findApplication(cluster, component) === undefined);
    const sources = copies.length === 0 ? removed : copies.filter(({ host }) => host.name !== instance.host.name);
    return sources.flatMap(({ host, component }) => leftFileWarnings(applicationNameOf(component), host, target, cluster, facts));
  });
}

function leftFileWarnings(name: string, host: Host, target: DeployedApplication, cluster: Cluster, facts: FactsByHost): readonly string[] {
  const paths = applicationPathsOf(name, cluster, host);
  const state = parseApplicationState(textOnHost(facts.get(host.name), paths.state) ?? '');
  const newHost = target.placed.instance.host.name;
  const newName = target.application.name;
  const written = name === newName ? writtenBesidesCheckpoints(state, paths.work) : state?.written;
  const stop =
    name === newName
      ? 'If it needs them, first stop it'
      : `If it was renamed to ${newName} and needs them, first stop it with the previous inventory`;
  return [
    { names: written?.work, from: paths.work, to: target.paths.work },
    { names: host.name === newHost ? undefined : written?.elsewhere, from: 'there', to: 'the same path' },
    { names: written?.code, from: `${paths.run}.current/code`, to: `${target.paths.run}.kept/current/code` },
  ].flatMap(({ names, from, to }) =>
    names === undefined
      ? []
      : `application ${name} has written ${names} on ${host.name}, and these files do not follow it. ${stop}, and copy them from ${from} to ${to} on ${newHost}`,
  );
}

/** The launcher fails such a query, in the previous version too. The update may have changed its path, so this is no refusal. */
export function localCheckpointWarnings({ application, queries, checkpoint }: DeployedApplication, cluster: Cluster): readonly string[] {
  const storage = sharedStorageOf(application, cluster);
  if (storage === undefined) return [];
  return queries
    .filter(({ place, isUnused }) => !isUnused && /^(code|file):/.test(place) && !place.startsWith(`${storage.url}/`))
    .map(
      ({ location }) =>
        `application ${application.name} last ran with a checkpoint in ${location}, which the executors do not share. With spark.storage it fails, unless you have moved that directory into ${checkpoint} and changed its checkpointLocation`,
    );
}
