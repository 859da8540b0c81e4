// Refuses to change the quorum members, the chroot or the quorum ports of an instance that has data (exit 5).
import { majorityOf, quorumComponent, quorumMemberTitle } from '../../model/queries/instances.js';
import { firstNonEmptyRefusals, refusal, type AppError } from '../../errors/app-error.js';
import type { ComponentSpec, DeployedConfig } from '../../model/component.js';
import type { InstanceWithHostFacts } from './identity-files.js';
import { deployedDataDirs } from '../../service-files/deployed-config.js';

/** @param isSafeChange the members only have new addresses, or the planner has a safe order for adding some; see quorum-growth.ts */
export function quorumChangeRefusals(
  subject: InstanceWithHostFacts,
  addresses: ReadonlyMap<string, string>,
  specs: readonly ComponentSpec[],
  isSafeChange: boolean,
): readonly AppError[] {
  const { placed, reader } = subject;
  const before = placed.running ?? placed.onDisk;
  const text = placed.layout.files.find(({ path }) => path === placed.layout.config?.path)?.text;
  if (before === null || text === undefined || !isRunningOrHasData(subject)) return [];
  const wanted = reader.read(text);
  // A new address for the same host is not a membership change.
  const deployed = new Map([...before.quorumMembers].map(([address, ports]) => [addresses.get(address) ?? address, ports]));
  return firstNonEmptyRefusals(
    chrootRefusals(subject, before, wanted, specs),
    isSafeChange ? [] : membershipRefusals(subject, deployed, wanted.quorumMembers, specs),
    placed.running === null ? [] : portRefusals(subject, deployed, wanted.quorumMembers, specs),
  );
}

function isRunningOrHasData({ placed, facts }: InstanceWithHostFacts): boolean {
  const { layout, running } = placed;
  const [data] = layout.dataDirs;
  const dirs = [...layout.dataDirs.map(({ path }) => path), ...deployedDataDirs(placed)];
  return running !== null || dirs.some((path) => facts.dirs[path]?.kind === 'dir' && data?.holdsData(facts.dirs[path].entries) === true);
}

function chrootRefusals(
  { placed, spec }: InstanceWithHostFacts,
  before: DeployedConfig,
  wanted: DeployedConfig,
  specs: readonly ComponentSpec[],
): readonly AppError[] {
  if (before.chroot === wanted.chroot || before.chroot === null) return [];
  const { host, component } = placed.instance;
  const formatChroot = (path: string | null): string => (path === null || path === '' ? '/' : path);
  const problem =
    `${spec.title} ${before.id ?? placed.instance.id} on ${host.name} stores its topics under ${formatChroot(before.chroot)} in ${quorumMemberTitle(specs)}, but the inventory has ` +
    `${formatChroot(wanted.chroot)}, where it would find none of them.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host: host.name },
    todo: [
      `Set ${component}.chroot: "${before.chroot}".`,
      'The chroot of a cluster with data cannot be changed. Create a new cluster and copy the records to it.',
    ],
  });
}

/** Refuses a change in which a majority of the quorum leaves or is new. That could cause a split brain or a quorum without data. */
function membershipRefusals(
  { placed, spec, reader }: InstanceWithHostFacts,
  before: ReadonlyMap<string, string>,
  wanted: ReadonlyMap<string, string>,
  specs: readonly ComponentSpec[],
): readonly AppError[] {
  const left = [...before.keys()].filter((address) => !wanted.has(address));
  const joined = [...wanted.keys()].filter((address) => !before.has(address));
  // A broker finds the added members through those that it knows.
  if (left.length === 0 && reader.anyMemberSuffices && !spec.formsQuorum) return [];
  if (before.size === 0 || (left.length < majorityOf(before.size) && joined.length < majorityOf(wanted.size))) return [];
  const { host } = placed.instance;
  const problem =
    `${spec.title} on ${host.name} uses the metadata quorum ${[...before.keys()].join(', ')}, but the inventory changes it to ` +
    `${[...wanted.keys()].join(', ')}. Replacing a majority at once could lose the metadata.`;
  const todo = `Restore the ${quorumComponent(specs)} roles, then change one member at a time: provision after each change and wait until "fams-ops verify" passes.`;
  return refusal('DATA_REFUSED', problem, { where: { host: host.name }, todo: [todo] });
}

/** Ports that all members must agree on cannot be changed by a rolling restart. */
function portRefusals(
  { placed, spec, reader }: InstanceWithHostFacts,
  before: ReadonlyMap<string, string>,
  wanted: ReadonlyMap<string, string>,
  specs: readonly ComponentSpec[],
): readonly AppError[] {
  const common = [...before].filter(([address, ports]) => ports !== '' && (wanted.get(address) ?? '') !== '');
  const changed = common.filter(([address, ports]) => wanted.get(address) !== ports);
  if (changed.length === 0 || (reader.anyMemberSuffices && changed.length < common.length)) return [];
  const { host } = placed.instance;
  const [address = '', ports = ''] = changed[0] ?? [];
  const dependents = specs.filter(({ needs, tier }) => needs.includes(spec.name) && tier === spec.tier).map(({ name }) => name);
  const problem =
    `${spec.title} on ${host.name} is running and connects to ${specs.find(({ formsQuorum }) => formsQuorum)?.title ?? ''} at ${address} on port ${ports}, but the inventory has ` +
    `${wanted.get(address) ?? ''}. The nodes would lose contact during a rolling restart.`;
  return refusal('DATA_REFUSED', problem, {
    where: { host: host.name },
    todo: [
      'Restore the previous ports in the inventory.',
      `To change them, run "fams-ops stop ${[...dependents, spec.name].join(' ')}" for all hosts, then provision to start them together.`,
    ],
  });
}
