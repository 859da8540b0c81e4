import { crit, ok, unknown, remedy, ops, conditional, check } from '../../../../model/checks/check.js';
import { zkCommandRefusedFinding } from './unavailable.js';
import { zookeeperStatus } from '../live/sources.js';

export const zookeeperMyid = check({
  id: 'zookeeper.myid',
  title: 'ZooKeeper server ids match the inventory',
  needs: { member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  explain:
    'The id that each running ZooKeeper server reports (serverId in "conf") must match the inventory. A different id means that the ' +
    'server is using the data or the myid file of another server, which is critical.',
  judge: ({ member }, _resolved, placed) =>
    placed.flatMap(({ instance }) => {
      const host = instance.host.name;
      const target = `${host}/zookeeper`;
      const answers = member.get(host);
      if (answers === undefined) return [];
      const refused = zkCommandRefusedFinding(host, answers, 'conf');
      if (refused !== null) return [refused];
      // In standalone mode, ZooKeeper does not read myid and reports 0.
      if (answers.mode === 'standalone') return [ok(target, null, 'runs in standalone mode, which uses no id')];
      const serverId = answers.conf['serverId'];
      const inspectFix = remedy`Check the myid file in the data directory on ${host}, then run ${ops.plan}.`;
      if (serverId === undefined) return [unknown(target, 'does not report its id while it is not serving requests', inspectFix)];
      const id = Number(serverId);
      // `fams-ops provision` refuses to fix a wrong myid, because only the operator can tell which host the disk belongs to.
      const fix = remedy`Check fams-ops.json in the data directory on ${host}. If it has id ${instance.id}, write that id to the myid file next to it and to the server.N line for ${host} in zookeeper.properties, then run ${conditional(ops.restart('zookeeper', host))}. Otherwise, reattach the host's original disk.`;
      return id === instance.id
        ? [ok(target, id, `has id ${serverId}`)]
        : [crit(target, id, `has id ${serverId}, but the inventory specifies ${instance.id}`, fix)];
    }),
});
