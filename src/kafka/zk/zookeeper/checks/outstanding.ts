import { ok, warn, remedy, on, reads, check } from '../../../../model/checks/check.js';
import { evaluateZkMntrStats } from './mntr.js';
import { zookeeperStatus } from '../live/sources.js';

export const zookeeperOutstanding = check({
  id: 'zookeeper.outstanding',
  title: 'ZooKeeper keeps up with requests',
  needs: { member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  limits: { warnRequests: 10 },
  explain:
    'Checks the number of requests that each ZooKeeper server has received but not yet answered (zk_outstanding_requests). More than ' +
    'warnRequests means that the server is overloaded, usually because fsync is slow. Sessions then expire, and brokers lose their ' +
    'registration.',
  judge: ({ member }, _resolved, placed, limits) =>
    evaluateZkMntrStats(member, placed, ['zk_outstanding_requests'], ({ host, target, metric }) => {
      const outstanding = metric('zk_outstanding_requests');
      const message = `${outstanding} outstanding requests`;
      if (outstanding <= limits.warnRequests) return ok(target, outstanding, message);
      const fix = remedy`Check the disk with ${on(host, reads('iostat -x 1 5'))}, and put dataDir on a dedicated disk.`;
      return warn(target, outstanding, message, fix);
    }),
});
