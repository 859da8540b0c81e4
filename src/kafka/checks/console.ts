import { CLUSTER_FINDING_TARGET, crit, ok, unknown, remedy, ops, check } from '../../model/checks/check.js';
import { consoleRoundTripSource } from '../live/sources.js';

export const kafkaConsole = check({
  id: 'kafka.console',
  title: 'The console producer and consumer work',
  needs: { console: consoleRoundTripSource },
  of: 'kafka',
  slow: true,
  failsInOutage: true,
  impact: { crit: 'test-writes-fail' },
  explain:
    'The Kafka console producer sends one record with acks=-1 from one host, and the console consumer on another host reads the topic ' +
    'from the beginning until it receives that record. The record goes to the probe topic, which no application reads. Use --topic to ' +
    'choose another topic; it is also read from the beginning. If both tools ran and the record did not arrive in time, clients ' +
    'cannot use the cluster, which is critical. If a tool could not run (lost connection, no JVM, no writable directory), the result ' +
    'is unknown.',
  judge: ({ console: { topic, from, to, outcome, ms, toolOutput } }) => {
    const route = from === to ? `on ${from} (the only host)` : `from ${from} to ${to}`;
    if (outcome === 'seen') return [ok(CLUSTER_FINDING_TARGET, ms, `sent and received a record ${route} through ${topic} in ${ms} ms`)];
    if (outcome === 'not-run') {
      const fix =
        'Fix the problem that prevents the tool from running on that host. The other kafka.* checks show whether clients can use the cluster.';
      return [unknown(CLUSTER_FINDING_TARGET, `could not send a record ${route} through ${topic}: ${toolOutput}`, fix)];
    }
    const fix = remedy`See the kafka.leader and kafka.isr checks and ${ops.logs('kafka')}, or run the console producer and consumer manually on these hosts.`;
    return [crit(CLUSTER_FINDING_TARGET, ms, `a record sent ${route} through ${topic} was not received: ${toolOutput}`, fix)];
  },
});
