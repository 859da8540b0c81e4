// Recovers from losing the last in-sync replica and the majority of the ZooKeeper ensemble, with the commands from docs/troubleshooting.md.
import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';

const TOPIC = 'user-behavior-topic';

/** Extracts the arguments of each fams-ops command in a section of that page. */
async function documentedCommands(section: string): Promise<readonly (readonly string[])[]> {
  const text = await readFile(new URL('../../docs/troubleshooting.md', import.meta.url), 'utf8');
  const [, body = ''] = text.split(`\n## ${section}\n`);
  const [sectionText = ''] = body.split('\n## ');
  return [...sectionText.matchAll(/^fams-ops (.+)$/gm)].map(([, args = '']) => args.split(' '));
}

const records = (from: number, to: number): readonly string[] =>
  Array.from({ length: to - from }, (_, i) => `page${i % 100}|1|0.5|${from + i}`);

const inventory = { topics: [{ name: TOPIC, partitions: 2, config: { 'min.insync.replicas': 1 } }] };

describeCluster('disaster recovery', { hosts: 3, inventory }, ({ bed, fams, kcat, kcatOn }) => {
  const stop = (host: number): Promise<unknown> => fams.succeed('stop', 'kafka', '--limit', bed.address(host), '--allow', 'min-isr');

  it('elects the most up-to-date replica when the last in-sync replica is lost', async () => {
    await kcat.produce(TOPIC, records(0, 400));
    await stop(1);
    await kcatOn(2, 3).produce(TOPIC, records(400, 500));
    await stop(2);
    await kcatOn(3).produce(TOPIC, records(500, 560));
    await bed.kill(3);
    await fams.run('start', 'kafka');
    await bed.reinstall(3);
    const provisioned = await fams.run('provision');
    expect([provisioned.code, provisioned.error.todo.join()], describeRun(provisioned)).toEqual([
      5,
      expect.stringContaining(`fams-ops replace ${bed.address(3)}`),
    ]);

    const [replaceArgs = [], allowDataLossArgs = []] = await documentedCommands('The lost broker was the last one in sync');
    const refused = await fams.fail(5, 'RISK_REFUSED', ...replaceArgs);
    const ends = [...refused.what.matchAll(/user-behavior-topic\/\d from offset (\d+)/g)].map(([, end]) => Number(end));
    expect([ends.length, ends.reduce((sum, end) => sum + end, 0)], refused.what).toEqual([2, 500]);
    await fams.succeed(...allowDataLossArgs);

    expect((await kcat.consume(TOPIC)).toSorted()).toEqual(records(0, 500).toSorted());
    const status = await fams.run('status');
    expect(status.result.services.filter(({ restarts }) => restarts > 0)).toEqual([]);
    await kcat.produce(TOPIC, records(560, 600));
  });

  it('rebuilds the ensemble from the only remaining ZooKeeper server', async () => {
    await bed.kill(2);
    await bed.kill(3);
    for (const host of [2, 3]) await bed.reinstall(host);
    const provisioned = await fams.run('provision');
    expect([provisioned.code, provisioned.error.todo.join()], describeRun(provisioned)).toEqual([
      5,
      expect.stringContaining(`fams-ops replace ${bed.address(2)} --allow quorum`),
    ]);
    await fams.fail(5, 'RISK_REFUSED', 'replace', bed.address(2));
    const commands = await documentedCommands('The quorum has lost its majority');
    expect(commands).toHaveLength(2);
    const [first = [], second = []] = commands;
    await fams.exitWith(1, ...first);
    await fams.succeed(...second);
    const all = [...records(0, 500), ...records(560, 600)];
    expect((await kcat.consume(TOPIC)).toSorted()).toEqual(all.toSorted());
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });
});
