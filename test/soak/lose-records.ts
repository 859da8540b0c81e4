// Destroys acknowledged records, to show that the checker notices.
import { waitUntil } from '../support/runner/wait-until.js';
import { checkHistory, type Anomaly } from './checker.js';
import { readLog } from './clients.js';
import type { SoakCluster } from './cluster.js';
import { hostsOf, TOPIC } from './inventory.js';
import type { Soak } from './soak.js';

const TRUNCATE = 'for log in "$1"/*.log; do [ ! -e "$log" ] || truncate -s "$(($(stat -c %s "$log") / 2))" "$log"; done';

/** To be called after `soak.check`. */
export async function checkAfterLoss(soak: Soak): Promise<readonly Anomaly[]> {
  soak.log('truncate partition 0 on all its replicas, and check again');
  await loseRecords(soak.cluster, hostsOf(soak.state));
  return checkHistory(soak.clients.events, await readLog(soak.cluster, TOPIC));
}

/** Cuts off the segments of partition 0 on all replicas and crashes their brokers, as a power cut does to data that is not yet on disk. */
async function loseRecords({ hosts, cli }: SoakCluster, brokers: readonly number[]): Promise<void> {
  for (const host of brokers) await hosts.signal(host, 'kafka', 'STOP');
  for (const host of brokers) await hosts.run(host, ['sh', '-c', TRUNCATE, 'sh', `/home/fams/kafka-logs/${TOPIC}-0`]);
  for (const host of brokers) await hosts.signal(host, 'kafka', 'KILL');
  await waitUntil('the brokers to restart', 300_000, async () => {
    const { code } = await cli.run('verify', '--only', 'host.service,kafka.registered,kafka.leader');
    return code === 0 || `verify exits with ${String(code)}`;
  });
}
