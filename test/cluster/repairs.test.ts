// The two repairs that edit Kafka's files, against a real broker. The incidents-* suites have the other cases.
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { cutPower, damageFiles } from '../support/faults/files.js';
import { followRemedies } from '../support/faults/follow-remedies.js';

const DISK = '/home/fams/kafka-logs';
const RECORDS = Array.from({ length: 12_000 }, (_, i) => `${i} `.padEnd(1000, 'x'));
const inventory = {
  streaming: false,
  kafka: { diskReserve: 'off', config: { 'offsets.topic.num.partitions': 1 } },
  topics: [{ name: 'clicks', partitions: 1, config: { 'segment.bytes': 1_048_576 } }],
  verify: { 'host.disk': { warnMegabytes: 5 } },
};

describeCluster('repairs', { hosts: 1, generation: KAFKA_4, inventory, timeout: 300_000 }, ({ bed, fams, kcat, faults }) => {
  beforeAll(async () => {
    for (let from = 0; from < RECORDS.length; from += 500) await kcat.produce('clicks', RECORDS.slice(from, from + 500));
  });

  it('keeps every record when a power failure has zeroed the checkpoints', async () => {
    await cutPower(bed, 1);
    await damageFiles(bed, 1, 'zeroed', ['kafka-logs/*-offset-checkpoint', 'kafka-logs/clicks-0/leader-epoch-checkpoint']);
    expect((await followRemedies(fams)).cause.id).toBe('host.files');
    expect(await kcat.consume('clicks')).toEqual(RECORDS);
  });

  it('trims only the oldest records from a full disk, and only with consent', async () => {
    await fams.succeed('stop', 'kafka');
    const moveToFullDisk = `cp -a "$1" "$1.old"; mount -t tmpfs -o size=40m tmpfs "$1"; cp -a "$1.old/." "$1"; ! cat /dev/zero >"$1/filler"`;
    await faults.root(1, ['sh', '-ec', moveToFullDisk, 'sh', DISK]);
    await fams.fail(5, 'RISK_REFUSED', 'topics', 'trim', 'clicks');
    const { deleted } = (await fams.succeed('topics', 'trim', 'clicks', '--allow', 'data-loss')).result;
    await fams.succeed('start');
    const kept = await kcat.consume('clicks');
    expect(kept).not.toEqual([]);
    expect(kept).toEqual(RECORDS.slice((deleted[0]?.last ?? expect.unreachable()) + 1));
  });
});
