// The differences between the two Kafka generations that matter to the calculator benchmark.
import type { Generation } from './machine.js';

const SNAPSHOTS = 'fams-ops-snapshots';
const ROOT = '/fams-ops/bench/calculator';

export const KAFKA_08: Generation = {
  software: 'kafka_2.10-0.8.2.1',
  voter: 'zookeeper',
  voterPorts: ['client', 'peer', 'election'],
  kafka: {},
  cluster: {},
  kcat: ['api.version.request=false', 'broker.version.fallback=0.8.2.1'].flatMap((flag) => ['-X', flag]),
  beginAnew: async (machine) => {
    // There are no totals to reset before the first run.
    const stat = await machine.zooKeeperShell('stat', `${ROOT}/commit`);
    if (!stat.includes('dataLength')) return;
    const output = await machine.zooKeeperShell('rmr', ROOT);
    if (output.includes('Exception')) throw new Error(`could not reset the totals: ${output}`);
  },
};

export const KAFKA_4: Generation = {
  software: 'kafka_2.13-4.4.0',
  voter: 'controller',
  voterPorts: ['controller'],
  kafka: { version: '4.4.0' },
  cluster: { access: 'open' },
  kcat: [],
  beginAnew: (machine) => machine.deleteRecords(SNAPSHOTS),
};
