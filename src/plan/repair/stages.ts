// Plans the repair of damaged files: stop the node, set the files aside, start it.
import { findDamagedKraftFiles, plannerOf } from '../../kafka/index.js';
import type { ComponentName, HostName } from '../../model/cluster.js';
import type { FilesToSetAside } from '../../model/damage.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import { actionHead, type Action, type ReadinessGateRef, type Risk, type Stage } from '../../model/plan/action.js';
import { instanceHoldsData, placedInstancesOf, quorumMembersOf } from '../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { isServiceActive, startAction, stopAction } from '../../service-files/actions.js';
import { groupBy } from '../../util/collections.js';
import { allDamagedFiles, damagedDataFiles, identityTextOf } from './damage.js';
import { chooseRepairs, type NodeRepair } from './methods.js';

interface StorageRepairPlan {
  /** Nodes that are repaired first and then started with all the others. */
  readonly early: readonly PlacedInstance[];
  /** Nodes that are repaired and started one at a time, once the others are ready. */
  readonly late: readonly PlacedInstance[];
  readonly before: readonly Stage[];
  readonly after: readonly Stage[];
}

const hostOf = ({ instance }: PlacedInstance): HostName => instance.host.name;
const nodesOf = (repairs: readonly NodeRepair[]): readonly PlacedInstance[] => repairs.map(({ node }) => node);

export function planStorageRepairs(resolved: ResolvedCluster, component: ComponentName, facts: FactsByHost): StorageRepairPlan {
  const repairs = chooseRepairs(resolved, component, facts);
  const down = repairs.filter(({ isServing }) => !isServing);
  const early = down.filter(({ method, truncates }) => method !== 'rejoin' && !truncates);
  // Repair the nodes that are down first: a working node may be stopped only after all the others have recovered.
  const late = [...down.filter((repair) => !early.includes(repair)), ...repairs.filter(({ isServing }) => isServing)];
  const stop = ({ node }: NodeRepair): readonly Action[] =>
    isServiceActive(facts.get(hostOf(node))?.services[component]) ? [stopAction(hostOf(node), node.layout.service, false)] : [];
  const actionsOf = (repair: NodeRepair): readonly Action[] => repairActions(resolved, repair, facts);
  const title = `Repair damaged ${component} files`;
  const actions = [...down.flatMap(stop), ...early.flatMap(actionsOf)];
  return {
    early: nodesOf(early),
    late: nodesOf(late),
    before: [{ id: `repair:${component}`, title, actions, width: 'all', before: refetchGates(resolved, early), after: [] }],
    after: late.flatMap((repair, i): readonly Stage[] => {
      const host = hostOf(repair.node);
      const pending = nodesOf(late.slice(i));
      const others = placedInstancesOf(resolved, component)
        .filter((other) => instanceHoldsData(other, facts) && !pending.includes(other))
        .map(hostOf);
      const gate = { component, hosts: others, ...(repair.truncates && { truncating: host }) };
      const stops = repair.isServing ? stop(repair) : [];
      return [
        { id: `stop:${host}/${component}`, title: `Stop ${component} on ${host}`, actions: stops, width: 'one', after: [] },
        {
          id: `repair:${host}/${component}`,
          title: `${title} on ${host}`,
          actions: [...actionsOf(repair), startAction(repair.node)],
          width: 'all',
          before: repair.method === 'rejoin' || repair.truncates ? [gate] : refetchGates(resolved, [repair]),
          after: [{ component, hosts: [...others, host] }],
        },
      ];
    }),
  };
}

/** Kafka rebuilds an index from its segment, so a start after a power cut needs no `provision` if nothing else is damaged. */
export function planIndexRepairs({ placed }: ResolvedCluster, facts: FactsByHost, starts: readonly Stage[]): readonly Stage[] {
  const started = starts.flatMap((stage) => stage.actions).filter(({ kind }) => kind === 'service-start');
  const actions = placed.flatMap((node) => {
    const host = facts.get(hostOf(node));
    const isStarted = started.some((action) => action.host === hostOf(node) && action.component === node.instance.component);
    const hasOnlyIndexes = allDamagedFiles(node, host).every(({ path }) => path.endsWith('index'));
    if (!isStarted || !hasOnlyIndexes || isServiceActive(host?.services[node.instance.component])) return [];
    return setAsideActions(node, host, damagedDataFiles(node, host), 'file');
  });
  return actions.length === 0 ? [] : [{ id: 'repair:indexes', title: 'Set damaged indexes aside', actions, width: 'all', after: [] }];
}

/** A broker gives up its copy of the metadata only while the controllers can serve a new one. */
function refetchGates(resolved: ResolvedCluster, repairs: readonly NodeRepair[]): readonly ReadinessGateRef[] {
  const members = quorumMembersOf(resolved);
  const component = members[0]?.instance.component;
  const refetches = repairs.some(({ node, losesMetadata }) => losesMetadata && node.instance.component !== component);
  return refetches && component !== undefined ? [{ component, hosts: members.map(hostOf) }] : [];
}

function repairActions(resolved: ResolvedCluster, { node, method, losesMetadata }: NodeRepair, facts: FactsByHost): readonly Action[] {
  if (method === null) return [];
  const host = facts.get(hostOf(node));
  const copies = setAsideActions(node, host, findDamagedKraftFiles(node.layout, host), 'copy');
  const moves = setAsideActions(node, host, damagedDataFiles(node, host), losesMetadata ? 'metadata' : 'file');
  const { before, after } = plannerOf(resolved).planIdentityRepair(resolved, node, facts, { method, losesMetadata });
  const risks = method === 'recover-unproven' ? [UNVERIFIED_VOTE_RISK] : [];
  return [...copies, ...[...before, ...moves, ...after].map((action, i) => (i === 0 ? { ...action, risks } : action))];
}

function setAsideActions(
  node: PlacedInstance,
  host: HostFacts | undefined,
  damaged: readonly { readonly dir: string; readonly path: string }[],
  mode: FilesToSetAside['mode'],
): readonly Action[] {
  const { instance, layout } = node;
  const { base } = layout.service;
  const verb = mode === 'copy' ? 'keep a copy of' : 'set aside';
  const whole = mode === 'metadata' ? ", with this node's copy of the metadata, which it fetches again" : '';
  return [...groupBy(damaged, ({ dir }) => dir)].map(([dir, files]) => ({
    ...actionHead(hostOf(node), instance.component, 'set-aside', `${mode}${dir}`),
    summary: `${verb} ${files.map(({ path }) => path).join(', ')} in ${base}/damaged${whole}`,
    mode,
    base,
    dir,
    identity: identityTextOf(dir, host),
    names: files.map(({ path }) => path.slice(dir.length + 1)),
    java: `${instance.java.home}/bin/java`,
    classPath: `${layout.bundles.find(({ bundle }) => bundle.name === 'kafka')?.dir ?? ''}/libs/*`,
  }));
}

const UNVERIFIED_VOTE_RISK: Risk = {
  name: 'quorum',
  detail: 'the other members do not form a majority, so this one must vote again unverified, and the latest metadata changes could be lost',
  lasting: true,
  remedy: 'If other members are offline with intact disks, bring them back first.',
};
