// How often a healthy broker is fenced while the active controller is frozen. Brokers with Kafka's timeouts and with ours see the same freezes.
import { setTimeout as sleep } from 'node:timers/promises';
import { it } from 'vitest';
import { describeCluster } from '../test/support/bed/cluster-fixture.js';
import type { TestHost, TestInventory } from '../test/support/bed/inventory.js';
import { KAFKA_4 } from '../test/support/bed/streaming-generations.js';

const FREEZES = 24;
/** An election, and then a whole session under the new controller. */
const FROZEN_MS = 14_000;
const SETTLE_MS = 3000;
const KAFKA_TIMEOUTS = { 'controller.quorum.request.timeout.ms': 2000, 'broker.heartbeat.interval.ms': 2000 };
const CONTROLLERS = [1, 2, 3];
const GROUPS = { "Kafka's timeouts": [0, 1, 2], 'our timeouts': [3, 4, 5] };

const hosts = [
  ...CONTROLLERS.map((address): TestHost => ({ address, roles: ['controller', 'kafka'], kafka: { config: KAFKA_TIMEOUTS } })),
  ...[4, 5, 6].map((address): TestHost => ({ address, roles: ['kafka'] })),
];
const inventory: TestInventory = { hosts, access: 'open', streaming: false, topics: [{ name: 'orders', partitions: 6 }] };

describeCluster('a frozen controller', { hosts: 6, generation: KAFKA_4, inventory }, ({ faults }) => {
  async function activeController(): Promise<number> {
    const state = await faults.run(1, ['cat', '/home/fams/kafka-controller/__cluster_metadata-0/quorum-state']);
    const leader = /"leaderId":(\d+)/.exec(state)?.[1];
    for (const host of CONTROLLERS)
      if ((await faults.run(host, ['cat', '/home/fams/kafka-controller/meta.properties'])).includes(`node.id=${leader ?? ''}\n`))
        return host;
    await sleep(SETTLE_MS);
    return activeController();
  }

  it('fences healthy brokers', async () => {
    const starts: number[] = [];
    for (let i = 0; i < FREEZES; i++) {
      const active = await activeController();
      starts.push(Date.now());
      await faults.signal(active, 'controller', 'STOP');
      await sleep(FROZEN_MS);
      await faults.signal(active, 'controller', 'CONT');
      await sleep(SETTLE_MS);
    }
    const log = '/home/fams/kafka-controller/__cluster_metadata-0/00000000000000000000.log';
    const dump = await faults.tool(1, 'kafka-dump-log.sh', '--cluster-metadata-decoder', '--files', log);
    const fenced = [...dump.matchAll(/CreateTime: (\d+) .*BROKER_REGISTRATION_CHANGE_RECORD.*"brokerId":(\d+),.*"fenced":1/g)];
    for (const [name, ids] of Object.entries(GROUPS)) {
      const own = fenced.filter(([, , id]) => ids.includes(Number(id)));
      const freezes = new Set(own.map(([, at]) => starts.findLastIndex((start) => start <= Number(at))).filter((i) => i >= 0));
      console.log(`${name}: one of three brokers was fenced in ${freezes.size} of ${FREEZES} freezes (${own.length} times in all)`);
    }
    console.log(`${new Set(dump.match(/partitionLeaderEpoch: \d+/g)).size} controller epochs`);
  });
});
