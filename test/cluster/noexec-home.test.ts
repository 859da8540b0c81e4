// A home directory that is mounted noexec: what `check` approves works, and what it names does not.
import { beforeAll, expect, it } from 'vitest';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { describeRun, LATE_BATCHES } from '../support/bed/fams.js';
import { TOPIC } from '../support/bed/streaming-generations.js';

const HOST = 1;

describeGenerations('a noexec home directory', { hosts: 1, deploy: 'nothing' }, ({ bed, fams, generation, kcat, stream }) => {
  const isLegacy = generation.jobs === 'spark-1.3';

  beforeAll(async () => {
    await bed.exec(HOST, ['sh', '-c', 'mount --bind /home/fams /home/fams && mount -o remount,bind,noexec /home/fams']);
  });

  it('is named by check, with all that will not work', async () => {
    const run = await fams.run('check');
    const finding = run.result.checks.find(({ id }) => id === 'host.native-code');
    expect([finding?.status, finding?.message], describeRun(run)).toEqual(
      isLegacy
        ? ['crit', expect.stringMatching(/with Snappy will be rejected.*Spark 1\.3\.1 cannot start executors/)]
        : ['warn', expect.stringMatching(/with Snappy or zstd will be rejected/)],
    );
  });

  it('runs Kafka, including the console round trip and the codecs that check does not name', async () => {
    await fams.succeed('provision');
    const lines = ['gzip', ...(isLegacy ? [] : ['lz4'])].map((codec) => `${codec}|1|1|1`);
    for (const line of lines) await kcat.produce(TOPIC, Array<string>(20).fill(line), line.split('|')[0]);
    expect(new Set(await kcat.consume(TOPIC))).toEqual(new Set(lines));
  });

  if (isLegacy)
    it('refuses to launch Spark 1.3.1', async () => {
      expect((await fams.fail(1, 'HOST_UNFIT', 'launch')).what).toContain('cannot start executors');
    });
  else
    it('ranks the pages with Spark 4', async () => {
      await fams.succeedDespite(LATE_BATCHES, 'launch', '--yes');
      await stream.caughtUp();
    });
});
