// Refuses a run that could destroy data (exit 5).
import { instanceHoldsData, placedInstancesOf } from '../../model/queries/instances.js';
import { RUNNING_CONFIG_COPY_FILE } from '../../service-files/jvm-service.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import { unreadableDirRemedy } from '../../model/checks/log-dirs.js';
import type { ComponentName } from '../../model/cluster.js';
import type { DataDir } from '../../model/component.js';
import type { DirFacts, FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { quorumGrowthOf } from '../quorum-growth.js';

/** Temporary files of fams-ops, left by a run that was killed while writing the identity file. */
const TEMP_FILE = /^\..*\.fams-put\./;
const OWN_FILES: readonly string[] = ['fams-ops.json', RUNNING_CONFIG_COPY_FILE];

export const unmanagedDataRefusals = ({ instance: { host }, layout }: PlacedInstance, facts: FactsByHost): readonly AppError[] =>
  layout.dataDirs.flatMap((dataDir) => {
    const { path } = dataDir;
    const own = facts.get(host.name);
    const dir = own?.dirs[path];
    if (own === undefined || dir === undefined || dir.kind === 'absent') return [];
    const where = { host: host.name, file: path };
    if (dir.kind === 'other')
      return refusal('DATA_REFUSED', `${path} on ${host.name} is ${dir.what}.`, { where, todo: [unreadableDirRemedy(own, path).fix] });
    const unmanaged = dir.identity === null ? unmanagedDataDirEntries(dataDir, dir) : [];
    if (unmanaged.length === 0) return [];
    const list = unmanaged.slice(0, 5).join(', ') + (unmanaged.length > 5 ? ', ...' : '');
    return refusal('DATA_REFUSED', `${path} on ${host.name} contains something that fams-ops did not create: ${list}.`, {
      where,
      todo: ['Set a different directory in the inventory, or find out who owns the files and move them away.'],
    });
  });

/** Entries of a data directory that fams-ops and the component did not create. Without an identity file, only `allowedEntries` pass. */
export function unmanagedDataDirEntries(
  { allowedEntries, entryPattern }: DataDir,
  { entries, identity }: Extract<DirFacts, { kind: 'dir' }>,
): readonly string[] {
  const ownPattern = new RegExp(entryPattern);
  const isOwn = (name: string): boolean => identity !== null && (OWN_FILES.includes(name) || ownPattern.test(name));
  return entries.filter((name) => !allowedEntries.includes(name) && !TEMP_FILE.test(name) && !isOwn(name));
}

/** An empty metadata quorum would start a new cluster over the brokers' existing logs, which would then be deleted or orphaned. */
export const emptyQuorumRefusals = (resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] =>
  resolved.specs.flatMap(({ name, needs }) => needs.flatMap((needed) => emptyDependencyRefusals(resolved, name, needed, facts)));

function emptyDependencyRefusals(
  resolved: ResolvedCluster,
  dependent: ComponentName,
  dependency: ComponentName,
  facts: FactsByHost,
): readonly AppError[] {
  const withData = placedInstancesOf(resolved, dependent).filter((placed) => instanceHoldsData(placed, facts));
  const existing = quorumGrowthOf(resolved, facts)?.existing;
  // The members that are being added have no data to lose.
  const members = placedInstancesOf({ placed: existing ?? resolved.placed }, dependency);
  // An unreachable host may have data, so it does not count as empty.
  const empty = members.filter((placed) => facts.has(placed.instance.host.name) && !instanceHoldsData(placed, facts));
  const [first] = withData;
  if (first === undefined || empty.length * 2 <= members.length) return [];
  const hostsOf = (placed: readonly PlacedInstance[]): string => placed.map(({ instance }) => instance.host.name).join(', ');
  const replaceHint = `If these hosts are permanently lost, replace them one at a time: "fams-ops replace ${empty[0]?.instance.host.name ?? ''} --allow quorum".`;
  return refusal('DATA_REFUSED', `${dependent} has data on ${hostsOf(withData)}, but ${dependency} has none on ${hostsOf(empty)}.`, {
    where: { host: first.instance.host.name },
    todo: [
      `Starting ${dependency} with an empty majority would lose all topic metadata. Restore its data (${empty.flatMap(({ layout }) => layout.dataDirs.map((d) => d.path)).at(0) ?? ''}).`,
      ...(empty.length < members.length ? [replaceHint] : []),
      'If you no longer need the records, run "fams-ops destroy --data" and provision again.',
    ],
  });
}
