// Plans the rewriting of a KRaft node's meta.properties and quorum-state.
//
// A broker never votes and re-reports its replicas under a new directory id, so both files can simply be rewritten. A controller must not
// vote twice in an epoch, or under a directory id whose log it has lost, so it rejoins with a new directory id once the other controllers
// have a quorum without it. If they cannot form one, it recovers its directory id from its own metadata log.
import type { FactsByHost } from '../../../model/facts.js';
import type { KraftStorageRepair } from '../../../model/membership.js';
import type { Action } from '../../../model/plan/action.js';
import { flatMapWithFacts, quorumMembersOf } from '../../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { parseJsonObject } from '../../../util/json.js';
import { formatList } from '../../../util/text.js';
import { findDamagedKraftFiles, quorumStatePath, type RepairMethod } from '../damaged-files.js';

/** The actions before and after the node's other damaged files are set aside. */
export function planIdentityRepair(
  resolved: ResolvedCluster,
  { instance, layout }: PlacedInstance,
  facts: FactsByHost,
  { method, losesMetadata }: { readonly method: RepairMethod; readonly losesMetadata: boolean },
): { readonly before: readonly Action[]; readonly after: readonly Action[] } {
  const { component, host, id } = instance;
  const [first] = layout.dataDirs;
  const format = layout.membership?.format;
  if (first === undefined || format === undefined) throw new Error(`${component} has no files to repair`);
  const action = (step: string, summary: string, dirs: readonly string[], repair: KraftStorageRepair): Action => {
    const head = { id: `${host.name}/${component}/${step}`, host: host.name, component, summary, risks: [] };
    return { ...head, kind: 'format', dirs, format: { ...format, repair } };
  };
  const damaged = findDamagedKraftFiles(layout, facts.get(host.name));
  const quorumState = quorumStatePath(first.path);
  const rewrites = damaged.length === 0 ? [] : [`rewrite ${formatList(damaged.map(({ path, problem }) => `${path}, which ${problem}`))}`];
  if (method === 'rejoin') {
    const summary = [...rewrites, `${component} ${id} rejoins the quorum with a new directory id`].join('; ');
    return { before: [action('repair', summary, [first.path], { voterId: null, quorumState })], after: [] };
  }
  const dirs = damaged.filter(({ file }) => file === 'meta.properties').map(({ dir }) => dir);
  const repair = {
    voterId: method === 'rewrite' ? null : id,
    quorumState: damaged.some(({ file }) => file === 'quorum-state') ? quorumState : null,
  };
  const before = rewrites.map((summary) => action('repair', summary, dirs, repair));
  if (method === 'rewrite' || !losesMetadata) return { before, after: [] };
  // In an earlier epoch, the controller would exit as soon as another one reports it as the leader.
  const epoch = highestEpoch(resolved, facts) + 1;
  return {
    before,
    after: [action('epoch', `set the quorum epoch of ${component} ${id} to ${epoch}`, [], { voterId: id, quorumState, epoch })],
  };
}

function highestEpoch(resolved: ResolvedCluster, facts: FactsByHost): number {
  const states = flatMapWithFacts(quorumMembersOf(resolved), facts, ({ layout }, host) =>
    layout.dataDirs.map(({ path }) => host.files[quorumStatePath(path)]),
  );
  const epochs = states.map((file) => (file?.kind === 'file' ? parseJsonObject(file.text ?? '')?.['leaderEpoch'] : null));
  return Math.max(0, ...epochs.filter((epoch) => typeof epoch === 'number'));
}
