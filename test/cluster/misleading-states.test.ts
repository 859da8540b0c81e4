// States that look worse than they are, and one that looks better. The first line of verify must agree with kcat.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';

const POLL = { timeout: 30_000, interval: 1000 };

describeCluster('two brokers', { hosts: 2, inventory: { streaming: false }, timeout: 300_000 }, ({ fams }) => {
  const headline = async (): Promise<string> => (await fams.run('verify', '--fast')).result.impact.headline;

  it('are not blamed for one that the inventory lacks', async () => {
    await fams.writeInventory({ hosts: [1] });
    expect(await headline()).toMatch(/^(whether clients are affected is unknown|test writes fail)/);
  });

  it('have not lost a topic that an interrupted provision was going to create', async () => {
    await fams.writeInventory({ topics: [{ name: 'fresh', partitions: 1 }], kafka: { config: { 'num.io.threads': 3 } } });
    const run = fams.spawn('provision', '--yes', '--allow', 'downtime', '--allow', 'min-isr');
    let stderr = '';
    run.stdout.resume();
    run.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text).includes('== ') && run.kill('SIGKILL'));
    await new Promise((resolve) => run.once('close', resolve));
    const findings = async () => (await fams.run('verify', '--only', 'kafka.topics')).result.checks;
    await expect.poll(findings, POLL).toContainEqual(expect.objectContaining({ target: 'fresh', status: 'warn' }));
  });
});

describeCluster(
  'a calculator whose clock was a day ahead',
  { hosts: 1, deploy: 'streaming', timeout: 300_000 },
  ({ bed, fams, stream }) => {
    it('refuses to go on, and counts every record again after the reset that it asks for', async () => {
      const { day } = await stream.listOf('some totals', ({ records }) => records > 0 || 'none');
      await fams.succeed('launch', '--stop', 'producer', 'calculator');
      await bed.clock(1, '+1d');
      const start = fams.spawn('start', 'calculator');
      await stream.listOf('the list of tomorrow', (list) => list.day > day || list.day);
      start.kill('SIGKILL');
      await bed.clock(1, '0');
      await fams.succeed('stop', 'calculator');
      expect((await fams.fail(1, 'SERVICE_FAILED', 'start', 'calculator')).what).toContain('the snapshot is dated');
      await fams.succeedDespite(LATE_BATCHES, 'hot', 'reset', '--recount', '--yes');
      const total = (await stream.ends()).reduce((sum, end) => sum + end, 0);
      await stream.listOf('all records', (list) => (list.day === day && list.records === total) || `${list.records} of ${list.day}`);
    });
  },
);
