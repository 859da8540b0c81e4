// A pair with 1,000 mirrored partitions. The metadata names their leader long before the broker has opened all of their logs.
// @module-tag mvn
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { provisionPair, Site } from '../support/connect/mirror-pair.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const ORDERS = { name: 'orders', partitions: 100 };
const WIDE = { name: 'orders-wide', partitions: 900 };

describeCluster('a pair with many partitions', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 }, ({ bed }) => {
  const east = new Site(bed, 'east', 1, { topics: [ORDERS] });
  const west = new Site(bed, 'west', 2, { mirror: { from: 'east.yaml', topics: ['orders*'] } });

  beforeAll(async () => {
    await provisionPair(bed, east, west);
  }, 900_000);

  it('mirrors a new topic of 900 partitions with one provision', async () => {
    await east.fams.writeInventory({ topics: [ORDERS, WIDE] });
    await east.fams.succeed('provision');
    const values = Array.from({ length: 5000 }, (_, i) => `key-${i}:${i}\n`);
    await east.kcat(['-P', '-t', WIDE.name, '-K', ':'], values.join(''));
    const written = await east.dump(WIDE.name);
    expect(written).toHaveLength(values.length);
    await waitUntil('equal logs', 180_000, async () => {
      const copied = await west.dump(WIDE.name);
      return copied.join('\n') === written.join('\n') || `${copied.length} of ${written.length} records`;
    });
    expect((await west.fams.succeed('provision')).result.changes).toBe(0);
  });
});
