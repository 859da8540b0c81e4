// Refuses quorum members that result only from default roles: needless ones in an existing quorum (exit 5), too many in a new one (exit 2).
import { formatList } from '../../util/text.js';
import { instanceHoldsData, placedInstancesOf } from '../../model/queries/instances.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import type { FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { isUnprovisioned } from './empty-brokers.js';
import { deployedConfigsOf } from '../../service-files/deployed-config.js';

/** Every write waits for a majority, and five members already tolerate two failures. */
const MAX_DEFAULT_MEMBERS = 5;

/** @param replaced hosts that the user has declared as replaced */
export function checkImplicitQuorumMembers(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  replaced: readonly HostName[] = [],
): readonly AppError[] {
  const { specs } = resolved;
  return specs.flatMap((spec) => {
    if (!spec.formsQuorum) return [];
    const members = placedInstancesOf(resolved, spec.name);
    const deployed = deployedMembers(members, spec, facts);
    const implicit = members.filter(({ instance: { host } }) => host.byDefault === true && !replaced.includes(host.name));
    const joining = implicit.filter((member) => isUnprovisioned(member, facts) && !deployed.has(member.instance.host.address));
    const isExtra = deployed.size > 0 && members.length > deployed.size && joining.length > 0;
    if (isExtra && !isFirstGrowth(deployed.size, members.length, resolved.cluster.hosts.length))
      return extraMemberRefusals(spec, specs, joining, deployed.size);
    const isNew =
      deployed.size === 0 && members.every((member) => facts.has(member.instance.host.name) && !instanceHoldsData(member, facts));
    return isNew && implicit.length > 0 && members.length > MAX_DEFAULT_MEMBERS
      ? oversizedQuorumRefusals(spec, specs, implicit, members.length)
      : [];
  });
}

/** Whether a quorum that tolerates no failure grows to a size that does, or with a cluster of two hosts on its way there. */
const isFirstGrowth = (before: number, after: number, hosts: number): boolean =>
  before < 3 && (after === 3 || after === MAX_DEFAULT_MEMBERS || hosts === 2);

const deployedMembers = (members: readonly PlacedInstance[], spec: ComponentSpec, facts: FactsByHost): ReadonlySet<string> =>
  new Set(
    members.flatMap(({ instance, layout }) => {
      const { onDisk, running } = deployedConfigsOf(facts.get(instance.host.name), spec, layout);
      return [...((running ?? onDisk)?.quorumMembers.keys() ?? [])];
    }),
  );

function extraMemberRefusals(
  spec: ComponentSpec,
  specs: readonly ComponentSpec[],
  joining: readonly PlacedInstance[],
  before: number,
): readonly AppError[] {
  const names = joining.map(({ instance }) => instance.host.name);
  const [it, one] = names.length === 1 ? ['it', 'an additional member'] : ['they', 'additional members'];
  const problem = `The inventory sets no roles for ${formatList(names)}, so ${it} would become ${one} of the ${spec.title} quorum, which has ${before}.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host: names[0] ?? '' },
    todo: [
      `Set the roles explicitly: ${entryOf(joining, specs, (role) => role.tier === 'storage' && !role.formsQuorum)}`,
      `To add ${it === 'it' ? 'the member' : 'the members'} anyway: ${entryOf(joining, specs, (role) => role.tier === 'storage')}`,
    ],
  });
}

const oversizedQuorumRefusals = (
  spec: ComponentSpec,
  specs: readonly ComponentSpec[],
  implicit: readonly PlacedInstance[],
  members: number,
): readonly AppError[] =>
  refusal(
    'INVENTORY_INVALID',
    `The ${spec.title} quorum would have ${members} members, ${implicit.length} of them only because their hosts have no roles. ` +
      'Every write would wait for a majority of them.',
    {
      todo: [
        `Generate the inventory with "fams-ops init ADDRESS...", which picks ${MAX_DEFAULT_MEMBERS} members.`,
        `Or set the roles of the other hosts explicitly: ${entryOf(implicit.slice(-1), specs, (role) => !role.formsQuorum && role.placement === 'all')}`,
      ],
    },
  );

/** Formats a suggested inventory entry, with explicit roles, for the first instance's host. */
function entryOf([first]: readonly PlacedInstance[], specs: readonly ComponentSpec[], keep: (spec: ComponentSpec) => boolean): string {
  const { name = '', address = '', roles = [] } = first?.instance.host ?? {};
  const keptRoles = specs.filter((spec) => roles.includes(spec.name) && keep(spec)).map((spec) => spec.name);
  return `- { ${name === address ? '' : `name: ${name}, `}address: ${address}, roles: [${keptRoles.join(', ')}] }`;
}
