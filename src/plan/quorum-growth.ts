// Grows a metadata quorum by at least as many members as it has, such as from one to three.
// The existing members get their new config last, so after an interruption their deployed config still shows which members are new.
import { instanceHoldsData, placedInstancesOf, majorityOf } from '../model/queries/instances.js';
import { refusal, type AppError } from '../errors/app-error.js';
import { formatList } from '../util/text.js';
import type { HostName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { Action, Stage } from '../model/plan/action.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { deployedConfigsOf } from '../service-files/deployed-config.js';
import { changedStartupFiles, restartAction } from '../service-files/restart.js';
import { startAction } from '../service-files/actions.js';

export interface QuorumGrowth {
  readonly existing: readonly PlacedInstance[];
  /** The new members that start first. */
  readonly joining: readonly PlacedInstance[];
  /** The new members that start once the others are serving. Started earlier, the new members could elect a leader without metadata. */
  readonly heldBack: readonly PlacedInstance[];
  /** False for a standalone ZooKeeper server, which accepts no peers until it is restarted. */
  readonly joinsBeforeRestart: boolean;
}

/** Null if a member leaves, the existing members remain a majority, or no start order would protect the metadata. */
export function quorumGrowthOf(resolved: ResolvedCluster, facts: FactsByHost): QuorumGrowth | null {
  const spec = resolved.specs.find(({ formsQuorum }) => formsQuorum);
  if (spec === undefined) return null;
  const members = placedInstancesOf(resolved, spec.name);
  const [deployed] = members
    .filter((member) => isInitialized(member, facts))
    .flatMap(({ instance, layout }) => {
      const { running, onDisk } = deployedConfigsOf(facts.get(instance.host.name), spec, layout);
      return (running ?? onDisk)?.quorumMembers ?? [];
    })
    .toSorted((a, b) => a.size - b.size);
  if (deployed === undefined || deployed.size === 0 || deployed.size >= majorityOf(members.length)) return null;
  const existing = members.filter((member) => deployed.has(member.instance.host.address) && isInitialized(member, facts));
  if (existing.length < deployed.size) return null;
  const added = members.filter((member) => !existing.includes(member));
  // A KRaft controller gets its vote from the leader. A ZooKeeper server votes as soon as it starts.
  if (spec.deployedConfig?.anyMemberSuffices === true) return { existing, joining: added, heldBack: [], joinsBeforeRestart: true };
  const minority = majorityOf(members.length) - 1;
  const installed = added.filter((member) => instanceHoldsData(member, facts) || isInstalled(member, facts));
  const joining = [...new Set([...installed, ...added])].slice(0, minority);
  const heldBack = added.filter((member) => !joining.includes(member));
  // A rolling restart of an ensemble would wait for the members that are held back.
  if (installed.length > minority || (existing.length > 1 && heldBack.length > 0)) return null;
  return { existing, joining, heldBack, joinsBeforeRestart: existing.length > 1 };
}

/** A formatted controller that has never run counts too: its initial voters are fixed. */
function isInitialized(member: PlacedInstance, facts: FactsByHost): boolean {
  const { membership, dataDirs } = member.layout;
  const entries = dataDirs.flatMap(({ path }) => {
    const dir = facts.get(member.instance.host.name)?.dirs[path];
    return dir?.kind === 'dir' ? dir.entries : [];
  });
  return instanceHoldsData(member, facts) || (membership !== undefined && entries.includes(membership.format.markerFile));
}

const isInstalled = ({ instance }: PlacedInstance, facts: FactsByHost): boolean =>
  (facts.get(instance.host.name)?.services[instance.component]?.state ?? 'absent') !== 'absent';

const hostsOf = (members: readonly PlacedInstance[]): readonly HostName[] => members.map(({ instance }) => instance.host.name);

/** Starts the new members and gives the existing ones their new config. `start` and `restart` are the members that need that step. */
export function quorumGrowthStages(
  { existing, joining, heldBack, joinsBeforeRestart }: QuorumGrowth,
  { start, restart }: { readonly start: readonly PlacedInstance[]; readonly restart: readonly PlacedInstance[] },
  facts: FactsByHost,
): readonly Stage[] {
  const component = existing[0]?.instance.component;
  if (component === undefined) return [];
  const starts = (members: readonly PlacedInstance[]): readonly Action[] => members.filter((one) => start.includes(one)).map(startAction);
  const serving = [{ component, hosts: hostsOf([...existing, ...joining]) }];
  const everyMember = [{ component, hosts: hostsOf([...existing, ...joining, ...heldBack]) }];
  return [
    { id: `join:${component}`, title: `Start ${component} on the new hosts`, actions: starts(joining), width: 'all', after: [] },
    { id: `start:${component}`, title: `Start ${component}`, actions: starts(existing), width: 'all', after: serving },
    {
      id: `grow:${component}`,
      title: `Restart ${component} with the new members`,
      actions: existing.filter((one) => restart.includes(one)).map((one) => restartAction(one, facts, changedStartupFiles(one, facts))),
      width: 'one',
      before: joinsBeforeRestart ? serving : [],
      after: serving,
    },
    {
      id: `refill:${component}`,
      title: `Start ${component} on the remaining new hosts`,
      actions: starts(heldBack),
      width: 'all',
      before: serving,
      after: everyMember,
    },
  ];
}

/**
 * Moves two kinds of file writes to just before the start or restart of their service. With its new config, an existing member that
 * reboots would wait for members that do not run yet. With its start script, a member that is held back could be started by `start`.
 */
export function deferGrowthFiles(stages: readonly Stage[], growth: QuorumGrowth | null): readonly Stage[] {
  if (growth === null) return stages;
  const deferred = [
    ...growth.existing.map(({ instance, layout }) => ({ instance, path: layout.config?.path })),
    ...growth.heldBack.map(({ instance, layout }) => ({ instance, path: layout.service.run })),
  ];
  return deferred.reduce((current, { instance, path }) => {
    const actions = current.flatMap((stage) => stage.actions).filter(({ host }) => host === instance.host.name);
    const write = actions.find((action) => action.kind === 'file' && action.path === path);
    const reader = actions.find(
      ({ kind, component }) => component === instance.component && (kind === 'service-start' || kind === 'service-restart'),
    );
    if (write === undefined || reader === undefined) return current;
    const moved = (action: Action): readonly Action[] => (action === write ? [] : action === reader ? [write, reader] : [action]);
    return current.map((stage) => ({ ...stage, actions: stage.actions.flatMap(moved) }));
  }, stages);
}

/** Refuses to grow the quorum on only some of its hosts: the existing members would be restarted without a majority. */
export function partialGrowthRefusals(resolved: ResolvedCluster, facts: FactsByHost, limit: readonly HostName[]): readonly AppError[] {
  const growth = quorumGrowthOf(resolved, facts);
  if (growth === null) return [];
  const hosts = hostsOf([...growth.existing, ...growth.joining, ...growth.heldBack]);
  const skipped = hosts.filter((host) => !facts.has(host) || (limit.length > 0 && !limit.includes(host)));
  if (skipped.length === 0) return [];
  return refusal(
    'DATA_REFUSED',
    `The metadata quorum grows from ${growth.existing.length} to ${hosts.length} members, which needs all of them, but this run skips ${formatList(skipped)}.`,
    { todo: ['Run "fams-ops provision" without --limit and --without, or remove the skipped hosts from the inventory.'] },
  );
}
