// Recognizes an inventory that has the data directories of a cluster with another name.
import { refusal, type AppError } from '../../errors/app-error.js';
import type { FactsByHost } from '../../model/facts.js';
import { majorityOf } from '../../model/queries/instances.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { formatList } from '../../util/text.js';
import { parseIdentityRecord } from './ids.js';

interface DeployedName {
  readonly name: string;
  readonly hosts: readonly string[];
}

/** The name that all identity files agree on. Null if they differ or most hosts have none: a disk is then more likely at fault. */
export function deployedClusterName({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): DeployedName | null {
  const records = placed.flatMap(({ instance: { host }, layout }) =>
    layout.dataDirs.flatMap(({ path }) => {
      const dir = facts.get(host.name)?.dirs[path];
      const record = dir?.kind === 'dir' && dir.identity !== null ? parseIdentityRecord(dir.identity) : null;
      return record === null ? [] : [{ name: record.cluster, host: host.name }];
    }),
  );
  const [name, ...others] = new Set(records.map((record) => record.name));
  const hosts = [...new Set(records.map(({ host }) => host))];
  const inspected = new Set(
    placed.flatMap(({ instance: { host }, layout }) => (layout.dataDirs.length > 0 && facts.has(host.name) ? [host.name] : [])),
  );
  return name === undefined || others.length > 0 || hosts.length < majorityOf(inspected.size) ? null : { name, hosts };
}

/** Replaces the refusals of the single data directories, whose advice would create a second, empty cluster. */
export function checkClusterName(resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  const { name, file } = resolved.cluster;
  const deployed = deployedClusterName(resolved, facts);
  if (deployed === null || deployed.name === name) return [];
  const problem = `The inventory has "cluster: ${name}", but the data on ${formatList(deployed.hosts)} belongs to cluster "${deployed.name}".`;
  return refusal('IDENTITY_REFUSED', problem, {
    where: { host: deployed.hosts[0] ?? '', file },
    todo: [
      `Set "cluster: ${deployed.name}". A cluster cannot be renamed, because its name is stored in every data directory.`,
      `If "${name}" is another cluster, check its hosts. To share hosts with "${deployed.name}", it needs its own data directories and ports.`,
    ],
  });
}
