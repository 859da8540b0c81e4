import { crit, ok, unknown, warn, remedy, ops, conditional, check } from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import { noZkServerFinding, zkCommandRefusedFinding } from './unavailable.js';
import { zookeeperStatus } from '../live/sources.js';

export const zookeeperReadWrite = check({
  id: 'zookeeper.read-write',
  title: 'ZooKeeper servers are in read-write mode',
  needs: { member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  explain:
    'Each available ZooKeeper server must answer "isro" with "rw". A server that answers "ro" has lost contact with the majority and ' +
    'serves stale reads; brokers cannot register or write through it. It is critical when all servers are read-only.',
  judge: ({ member }, _resolved, placed) => {
    const serving = placed.flatMap(({ instance }) => {
      const answers = member.get(instance.host.name);
      return answers === undefined || answers.mode === null ? [] : [{ host: instance.host.name, answers }];
    });
    if (serving.length === 0) return member.size === 0 ? [] : [noZkServerFinding];
    const readOnly = serving.filter(({ answers }) => answers.writable === false).length;
    return serving.map(({ host, answers }): Finding => {
      const target = `${host}/zookeeper`;
      const fix = remedy`Check ${ops.logs('zookeeper', host)} and zookeeper.quorum. To restart the server, run ${conditional(ops.restart('zookeeper', host))}.`;
      if (answers.writable === true) return ok(target, 'rw', 'accepts reads and writes');
      if (answers.writable === null)
        return zkCommandRefusedFinding(host, answers, 'isro') ?? unknown(target, 'does not report whether it accepts writes', fix);
      return readOnly === serving.length
        ? crit(target, 'ro', 'is read-only, as are all other servers', fix)
        : warn(target, 'ro', 'is read-only', fix);
    });
  },
});
