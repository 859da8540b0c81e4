import { ok, warn, remedy, conditional, forHost, reads, changes, check } from '../../../../model/checks/check.js';
import { evaluateZkMntrStats } from './mntr.js';
import { zookeeperStatus } from '../live/sources.js';

/** The first requests arrive while the JVM is warming up, so the average is meaningless until there are this many responses. */
const MIN_RESPONSES = 100;

export const zookeeperLatency = check({
  id: 'zookeeper.latency',
  title: 'ZooKeeper request latency is low',
  needs: { member: zookeeperStatus },
  of: 'zookeeper',
  limits: { warnAverageMs: 100, warnMaxMs: 6000 },
  explain:
    'Checks the request latency of each ZooKeeper server since it started, or since its statistics were reset with "srst". A session ' +
    'expires when a response takes longer than the session timeout, and a broker whose session expires loses leadership of all its ' +
    'partitions. Latency above warnAverageMs or warnMaxMs is a warning. The average is ignored until the server has sent 100 ' +
    'responses.',
  judge: ({ member }, _resolved, placed, limits) =>
    evaluateZkMntrStats(member, placed, ['zk_avg_latency', 'zk_max_latency'], ({ host, target, metric }) => {
      const [average, max] = [metric('zk_avg_latency'), metric('zk_max_latency')];
      const message = `request latency is ${average} ms on average, ${max} ms max`;
      const warmingUp = metric('zk_packets_sent') < MIN_RESPONSES;
      if ((warmingUp || average <= limits.warnAverageMs) && max <= limits.warnMaxMs) return ok(target, average, message);
      const fix = remedy`Check disk and memory on ${host} with ${forHost(host, reads('vmstat 1 5'))} and host.memory. After fixing the cause, reset the statistics with ${conditional(forHost(host, changes('echo srst | nc HOST 2181')))}.`;
      return warn(target, average, message, fix);
    }),
});
