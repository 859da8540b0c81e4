import {
  attributeToHostOutage,
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  warn,
  check,
  sshLoginTimeSource,
} from '../../../../model/checks/check.js';
import { forHost, ops, reads, remedy } from '../../../../model/checks/remedy.js';
import type { Finding } from '../../../../model/check.js';
import { majorityOf } from '../../../../model/queries/instances.js';
import { zkTestWriteSource } from '../live/sources.js';

export const zookeeperWrite = check({
  id: 'zookeeper.write',
  title: 'ZooKeeper accepts writes',
  needs: { reach: sshLoginTimeSource, writes: zkTestWriteSource },
  of: 'zookeeper',
  transient: true,
  limits: { warnMs: 1000 },
  explain:
    'Creates and deletes a znode, /fams-ops-verify-..., through each ZooKeeper server. The znode is ephemeral, like a broker ' +
    'registration, so ZooKeeper removes it if the run is interrupted. A failure on one server is a warning, because clients switch to ' +
    'another; a failure on all servers is critical. A write that takes longer than warnMs is a warning: every write waits for the ' +
    'disks of a majority of the servers.',
  judge: ({ reach, writes }, _resolved, placed, limits) => {
    const all = placed.map(({ instance }) => instance.host.name);
    const hosts = all.filter((host) => reach.has(host));
    // If a majority of the hosts is down, blame every failed write on that outage.
    const down = hosts.length < majorityOf(all.length) ? all.filter((host) => !hosts.includes(host)) : [];
    const findings = hosts.map((host): Finding => {
      const target = `${host}/zookeeper`;
      const written = writes.get(host);
      const fix = remedy`Check ${ops.logs('zookeeper', host)} and zookeeper.quorum.`;
      if (written === undefined) return attributeToHostOutage(down, warn(target, null, 'did not accept a test write', fix));
      const message = `completed a test write in ${written.ms} ms`;
      if (written.ms <= limits.warnMs) return ok(target, written.ms, message);
      const diskFix = remedy`Check the disks with ${forHost(host, reads('iostat -x 1 5'))} on each ZooKeeper host.`;
      return warn(target, written.ms, message, diskFix);
    });
    const allFailed = writes.size === 0 && hosts.length >= majorityOf(placed.length);
    return allFailed
      ? [
          crit(CLUSTER_FINDING_TARGET, 0, 'no ZooKeeper server accepts writes', remedy`Start the servers with ${ops.start('zookeeper')}.`),
          ...findings,
        ]
      : findings;
  },
});
