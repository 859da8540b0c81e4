import { CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, check } from '../../../../model/checks/check.js';
import { pluralize, formatList } from '../../../../util/text.js';
import { noZkServerFinding } from './unavailable.js';
import { zookeeperStatus } from '../live/sources.js';

export const zookeeperVersion = check({
  id: 'zookeeper.version',
  title: 'ZooKeeper servers run the same version',
  needs: { member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  explain:
    'All available ZooKeeper servers must report the same version. Mixed versions are acceptable only during an upgrade, because one ' +
    'server may be unable to read what another writes.',
  judge: ({ member }) => {
    const versions = [...member].flatMap(([host, { version }]) =>
      version === null ? [] : [{ host, version: version.split(/[-,]/)[0] ?? version }],
    );
    const [first] = versions;
    if (first === undefined) return member.size === 0 ? [] : [noZkServerFinding];
    if (versions.every(({ version }) => version === first.version))
      return [ok(CLUSTER_FINDING_TARGET, first.version, `${pluralize(versions.length, 'server')} running version ${first.version}`)];
    const names = formatList(versions.map(({ host, version }) => `${host} ${version}`));
    const fix = remedy`Run ${ops.plan}, then ${ops.provision} to install the same version on all servers.`;
    return [warn(CLUSTER_FINDING_TARGET, null, `servers run different versions: ${names}`, fix)];
  },
});
