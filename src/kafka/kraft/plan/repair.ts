// Plans the repair of a damaged meta.properties or quorum-state.
//
// A broker never votes and re-reports its replicas under a new directory id, so both files can simply be rewritten. A controller must not
// vote twice in an epoch or under a directory id that is not its own, so it rejoins with a new directory id once the other controllers have
// a quorum without it. If they cannot form one, it recovers its directory id from its own metadata log.
import { majorityOf, quorumComponent, instanceHoldsData } from '../../../model/queries/instances.js';
import { formatList } from '../../../util/text.js';
import type { ComponentName, HostName } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { Action, Risk, Stage } from '../../../model/plan/action.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { startAction, stopAction, isServiceActive } from '../../../service-files/actions.js';
import { findDamagedKraftFiles, quorumStatePath } from '../damaged-files.js';

export interface StorageRepairPlan {
  /** Nodes that are repaired first and then started with all the others. */
  readonly early: readonly PlacedInstance[];
  /** Nodes that are repaired and started one at a time, once the others are ready. */
  readonly late: readonly PlacedInstance[];
  readonly before: readonly Stage[];
  readonly after: readonly Stage[];
}

const hostOf = ({ instance }: PlacedInstance): HostName => instance.host.name;
const damageOf = (node: PlacedInstance, facts: FactsByHost) => findDamagedKraftFiles(node.layout, facts.get(hostOf(node)));

/** A process that crash-loops on a damaged file never opens its ports, except for the metrics port. */
function isListening({ instance, layout }: PlacedInstance, facts: FactsByHost): boolean {
  const host = facts.get(instance.host.name);
  const pid = host?.services[instance.component]?.pid ?? null;
  return (
    pid !== null &&
    host?.listeners.some((held) => held.pid === pid && layout.ports.some(({ port, metrics }) => !metrics && port === held.port)) === true
  );
}

/** @param nodes the component's instances on reachable hosts */
export function planStorageRepairs(
  resolved: ResolvedCluster,
  component: ComponentName,
  nodes: readonly PlacedInstance[],
  facts: FactsByHost,
): StorageRepairPlan {
  const damaged = nodes.filter((node) => damageOf(node, facts).length > 0);
  const size = resolved.instances.filter((instance) => instance.component === component).length;
  const isVoter = (node: PlacedInstance): boolean => component === quorumComponent(resolved.specs) && instanceHoldsData(node, facts);
  const healthy = nodes.filter((node) => instanceHoldsData(node, facts) && (!damaged.includes(node) || isListening(node, facts)));
  const canRejoin = (node: PlacedInstance): boolean =>
    isVoter(node) && healthy.filter((other) => other !== node).length >= majorityOf(size);
  const repair = (node: PlacedInstance): Action =>
    repairAction(node, facts, !isVoter(node) ? 'rewrite' : canRejoin(node) ? 'rejoin' : size === 1 ? 'recover' : 'recover-unproven');
  const stop = (node: PlacedInstance): readonly Action[] =>
    isServiceActive(facts.get(hostOf(node))?.services[component]) ? [stopAction(hostOf(node), node.layout.service, false)] : [];
  // Repair the nodes that are down first: a working node may be stopped only after all the others have recovered.
  const late = [
    ...damaged.filter((node) => !isListening(node, facts) && canRejoin(node)),
    ...damaged.filter((node) => isListening(node, facts)),
  ];
  const early = damaged.filter((node) => !late.includes(node));
  const title = `Repair damaged ${component} files`;
  return {
    early,
    late,
    before: [
      { id: `repair:${component}`, title, actions: early.flatMap((node) => [...stop(node), repair(node)]), width: 'all', after: [] },
    ],
    after: late.flatMap((node): readonly Stage[] => {
      const host = hostOf(node);
      const others = healthy.map(hostOf).filter((other) => other !== host);
      const width = isListening(node, facts) ? 'one' : 'all';
      return [
        { id: `stop:${host}/${component}`, title: `Stop ${component} on ${host}`, actions: stop(node), width, after: [] },
        {
          id: `repair:${host}/${component}`,
          title: `${title} on ${host}`,
          actions: [repair(node), startAction(node)],
          width: 'all',
          before: canRejoin(node) ? [{ component, hosts: others }] : [],
          after: [{ component, hosts: [...others, host] }],
        },
      ];
    }),
  };
}

type RepairMethod = 'rewrite' | 'rejoin' | 'recover' | 'recover-unproven';

function repairAction(node: PlacedInstance, facts: FactsByHost, method: RepairMethod): Action {
  const { instance, layout } = node;
  const { component, host, id } = instance;
  const [first] = layout.dataDirs;
  const format = layout.membership?.format;
  if (first === undefined || format === undefined) throw new Error(`${component} has no files to repair`);
  const damaged = damageOf(node, facts);
  const rejoins = method === 'rejoin';
  const problems = formatList(damaged.map(({ path, problem }) => `${path}, which ${problem}`));
  return {
    id: `${host.name}/${component}/repair`,
    host: host.name,
    component,
    kind: 'format',
    summary: `rewrite ${problems}${rejoins ? `; ${component} ${id} rejoins the quorum with a new directory id` : ''}`,
    risks: method === 'recover-unproven' ? [UNVERIFIED_VOTE_RISK] : [],
    dirs: rejoins ? [first.path] : damaged.filter(({ file }) => file === 'meta.properties').map(({ dir }) => dir),
    format: {
      ...format,
      repair: {
        voterId: rejoins || method === 'rewrite' ? null : id,
        quorumState: rejoins || damaged.some(({ file }) => file === 'quorum-state') ? quorumStatePath(first.path) : null,
      },
    },
  };
}

const UNVERIFIED_VOTE_RISK: Risk = {
  name: 'quorum',
  detail:
    'the other controllers do not form a majority, so this one must vote again unverified, and the latest metadata changes could be lost',
  lasting: true,
  remedy: 'If other controllers are offline with intact disks, bring them back first.',
};
