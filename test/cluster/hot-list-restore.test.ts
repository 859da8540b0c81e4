// After a restore of the calculator's deleted input, the hot list counts each record of the restored topic once.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';
import { TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { listed, recount } from '../support/clients/recount.js';

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 2,
  inventory: {
    hosts: hostsWith([], [[voter, 'kafka'], STREAMING_ROLES]),
    spark: { workerCores: 1 },
    streaming: { producer: { every: '200ms' }, calculator: { top: 200, interval: '1s', cores: 1 } },
  },
  deploy: 'streaming',
});

describeGenerations('a restore of the input', options, ({ bed, fams, faults, stream }) => {
  it('is refused while the jobs run or may run, and then replaces totals that are ahead of the backup', async () => {
    const dir = join(bed.home, 'backup');
    await fams.succeed('backup', dir, '--topics', TOPIC);
    const before = await stream.disturbed('the backup', () => stream.caughtUp());
    await faults.topics(1, '--delete', '--topic', TOPIC);
    await expect.poll(() => faults.topics(1, '--list'), { timeout: 120_000 }).not.toContain(TOPIC);

    const refusal = await fams.fail(1, 'NOT_READY', 'restore', dir, '--yes');
    expect(refusal.todo[0]).toContain('"fams-ops stop producer calculator"');
    await faults.closeSsh(2);
    expect((await fams.fail(1, 'NOT_READY', 'restore', dir, '--yes')).what).toContain('may still be counting');
    await faults.openSsh(2);
    await fams.succeed('stop', 'producer', 'calculator');
    // Like an interrupted restore, this one ends after the totals are discarded, and before those of the backup are written.
    expect((await fams.succeed('restore', dir, '--staging', '--yes')).result.hotList).toBe(false);
    expect((await fams.succeed('restore', dir, '--yes')).result.hotList).toBe(true);

    await stream.relaunch();
    await fams.succeed('stop', 'producer');
    const after = await stream.caughtUp();
    const lines = await stream.kcat.consume(TOPIC);
    expect([after.records, listed(after)]).toEqual([lines.length, recount(lines)]);
    expect(after.epoch).toBeGreaterThan(before.epoch);
  });
});
