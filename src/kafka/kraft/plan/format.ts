// Plans the formatting of KRaft data directories, and decides whether it bootstraps a new cluster.
import { majorityOf, quorumMembersOf, instanceHoldsData } from '../../../model/queries/instances.js';
import { formatList } from '../../../util/text.js';
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { InitialQuorum } from '../../../model/membership.js';
import type { Action } from '../../../model/plan/action.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { findDamagedKraftFiles } from '../damaged-files.js';

/**
 * Whether the controllers must bootstrap a new cluster. No metadata can be committed until a majority has started, so until then any
 * remaining controllers (after an interrupted run, for example) are formatted with the same initial voters.
 */
export function needsQuorumBootstrap(resolved: ResolvedCluster, facts: FactsByHost): boolean {
  const voters = quorumMembersOf(resolved);
  const others = resolved.placed.filter((placed) => !voters.includes(placed));
  const started = voters.filter((voter) => instanceHoldsData(voter, facts));
  return started.length < majorityOf(voters.length) && !others.some((placed) => instanceHoldsData(placed, facts));
}

/** On each host, the format actions must run after the config files and software are installed. */
export function planStorageFormat(placed: readonly PlacedInstance[], facts: FactsByHost, bootstrap: boolean): readonly Action[] {
  return placed.flatMap(({ instance, layout }): readonly Action[] => {
    const { component, host, id } = instance;
    const format = layout.membership?.format;
    if (format === undefined) return [];
    const repaired = findDamagedKraftFiles(layout, facts.get(host.name)).filter(({ file }) => file === 'meta.properties');
    const dirs = layout.dataDirs
      .map(({ path }) => path)
      .filter((path) => !repaired.some(({ dir }) => dir === path))
      .filter((path) => {
        const dir = facts.get(host.name)?.dirs[path];
        return dir?.kind !== 'dir' || !dir.entries.includes(format.markerFile);
      });
    if (dirs.length === 0) return [];
    const isInitialVoter = bootstrap && format.initialQuorum !== null;
    const summary = `format ${formatList(dirs)} for ${component} ${id}${isInitialVoter ? ' as an initial voter of a new cluster' : ''}`;
    const action = { id: `${host.name}/${component}/format`, host: host.name, component, kind: 'format', summary } as const;
    return [{ ...action, risks: [], dirs, format: isInitialVoter ? format : { ...format, initialQuorum: null } }];
  });
}

/** Changes this controller's format action so that it takes over the lost voter's identity. Other actions are returned unchanged. */
export function withLostVoterIdentity(
  action: Action,
  { instance, layout }: PlacedInstance,
  identity: Pick<InitialQuorum, 'voters' | 'epoch'>,
): Action {
  const bootstrap = layout.membership?.format.initialQuorum ?? null;
  if (action.kind !== 'format' || action.host !== instance.host.name || bootstrap === null) return action;
  const format = { ...action.format, initialQuorum: { ...bootstrap, ...identity } };
  return { ...action, summary: `${action.summary}, taking over the identity of the lost voter`, format };
}

/**
 * Refuses to bootstrap a new cluster if a controller's host could not be inspected, because it might hold an existing cluster's metadata.
 * If any controller has run before, the same applies to broker hosts, which might hold that cluster's records.
 */
export function checkSafeToBootstrap(resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  const voters = quorumMembersOf(resolved);
  const anyStarted = voters.some((voter) => instanceHoldsData(voter, facts));
  const nodes = (anyStarted ? resolved.placed : voters).filter(({ layout }) => layout.membership !== undefined);
  const uninspected = [...new Set(nodes.map(({ instance }) => instance.host.name))].filter((host) => !facts.has(host));
  if (uninspected.length === 0 || !needsQuorumBootstrap(resolved, facts)) return [];
  const message = `Cannot bootstrap a new cluster: ${formatList(uninspected)} could not be inspected and may hold data of an existing one.`;
  return refusal('DATA_REFUSED', message, {
    where: { host: uninspected[0] ?? '' },
    todo: ['Bring the host back, or remove it from the inventory if it was never part of this cluster. Then run the same command again.'],
  });
}
