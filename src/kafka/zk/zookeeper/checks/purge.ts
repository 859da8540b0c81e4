import { ok, unknown, warn, remedy, ops, conditional, on, reads, destroys, check, facts } from '../../../../model/checks/check.js';
import { pluralize } from '../../../../util/text.js';
import { instanceDirOf } from '../../../../model/queries/instances.js';

export const zookeeperPurge = check({
  id: 'zookeeper.purge',
  title: 'Old ZooKeeper snapshots are purged',
  needs: { facts },
  of: 'zookeeper',
  limits: { warnSnapshots: 50 },
  explain:
    'Counts the snapshots in dataDir/version-2. ZooKeeper deletes old snapshots only if autopurge is enabled; fams-ops configures it ' +
    'to run hourly and keep ten. More than warnSnapshots means that snapshots are not being purged and will fill the disk.',
  judge: ({ facts }, _resolved, placed, limits) =>
    placed.flatMap(({ instance }) => {
      const host = instance.host.name;
      const target = `${host}/zookeeper`;
      const path = instanceDirOf(instance, 'dataDir');
      const snapshots = `${path}/version-2`;
      const dir = facts.get(host)?.dirs[path];
      if (dir === undefined) return [];
      const snapshotCount = dir.kind === 'dir' ? dir.counted : dir.kind === 'other' ? null : undefined;
      if (snapshotCount === undefined) return [ok(target, null, 'has no snapshots yet')];
      if (snapshotCount === null)
        return [unknown(target, 'could not list the snapshots', remedy`Run ${on(host, reads('ls -l', snapshots))}.`)];
      const message = `has ${pluralize(snapshotCount, 'snapshot')}`;
      if (snapshotCount <= limits.warnSnapshots) return [ok(target, snapshotCount, message)];
      const fix = remedy`Set autopurge.purgeInterval: 1 under zookeeper.config and run ${conditional(ops.provision)}. To purge manually, run ${on(host, conditional(destroys('java -cp libs/* org.apache.zookeeper.server.PurgeTxnLog', path, '-n', '10')))}.`;
      return [warn(target, snapshotCount, message, fix)];
    }),
});
