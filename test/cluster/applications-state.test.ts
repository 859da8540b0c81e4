// Applications with local checkpoints: their state is never lost or reused silently. Also runs the examples.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { expectExactTotals, TOTALS, TOTALS_INVENTORY, TOTALS_SCRIPT, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/clients/kafka-jars.js';
import { waitUntil } from '../support/runner/wait-until.js';

const EXAMPLES = fileURLToPath(new URL('../../examples', import.meta.url));
const CHECKPOINTS = '/home/fams/.fams-ops/fams/checkpoints';
const RECENT_CRASH = ['host.service'];

const inventory: TestInventory = {
  ...TOTALS_INVENTORY,
  hosts: hostsWith(['kafka'], [['controller'], []]),
  topics: ['orders', 'totals', 'views', 'rankings'].map((name) => ({ name, partitions: 1 })),
  users: [{ name: 'etl', read: ['orders', 'views'], write: ['totals', 'views', 'rankings'] }],
};

describeCluster(
  'applications with local checkpoints',
  { hosts: 2, rootfs: 'python', generation: KAFKA_4, inventory, timeout: 900_000 },
  ({ bed, fams, kcat, faults }) => {
    const onSecondHost = { ...TOTALS, host: bed.address(2) };
    const problems = async (): Promise<readonly string[]> =>
      (await fams.run('verify', '--only', 'application')).result.checks.flatMap(({ status, message }) =>
        status === 'ok' || status === 'skip' ? [] : [`${status}: ${message}`],
      );

    it('a first version that fails reports its exception', async () => {
      writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT.replace('spark =', 'raise ValueError("no database")\nspark ='));
      await fams.bundle();
      expect((await fams.fail(1, 'SERVICE_FAILED', 'launch')).what).toContain('ValueError: no database');
      await expect
        .poll(problems, { timeout: 180_000, interval: 3000 })
        .toEqual([expect.stringMatching(/^crit: keeps crashing.*no database/)]);
      writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT);
      await fams.succeed('launch');
      await expectExactTotals(kcat);
    });

    it('a move is refused, waits for the checkpoint, and continues once it is copied', async () => {
      await fams.writeInventory({ applications: [onSecondHost] });
      expect((await fams.fail(5, 'DATA_REFUSED', 'launch')).what).toContain('would lose its state');
      await fams.succeed('stop', 'totals');
      expect((await fams.fail(1, 'NOT_READY', 'launch')).what).toContain('is missing');
      const archive = await faults.run(1, ['sh', '-c', 'tar -C "$0" -c totals | base64', CHECKPOINTS]);
      expect(
        (
          await bed.user(
            2,
            ['sh', '-c', 'mkdir -p "$0.new" && base64 -d | tar -C "$0.new" -x && mkdir -p "$0" && mv "$0.new/totals" "$0"', CHECKPOINTS],
            { input: archive },
          )
        ).code,
      ).toBe(0);
      await fams.succeed('restart', 'totals');
      await expectExactTotals(kcat);
    });

    it('the outdated copy on the first host is not used', async () => {
      await fams.succeed('stop', 'totals');
      await fams.writeInventory();
      expect((await fams.fail(1, 'NOT_READY', 'launch')).what).toContain('the checkpoint');
      await fams.fail(2, 'QUESTION_UNANSWERED', 'applications', 'reset', 'totals');
      await fams.succeed('applications', 'reset', 'totals', '--yes');
      await expectExactTotals(kcat);
    });

    it('a topic that was created again stops the application', async () => {
      await faults.adminTool(1, 'kafka-topics.sh', '--delete', '--topic', 'orders');
      await fams.run('provision');
      await expect.poll(problems, { timeout: 240_000, interval: 3000 }).toEqual([expect.stringMatching(/^crit: is held back.*orders/)]);
      await fams.succeed('applications', 'reset', 'totals', '--yes');
      await expectExactTotals(kcat);
    });

    it('the examples rank the pages of each window, and a finished program stays so', async () => {
      const jar = join(bed.home, 'views.jar');
      execFileSync('javac', [
        '--release',
        '17',
        '-proc:none',
        '-cp',
        `${await softwareJars(KAFKA_4_SOFTWARE)}/*`,
        '-d',
        bed.home,
        join(EXAMPLES, 'Views.java'),
      ]);
      execFileSync('jar', ['cfe', jar, 'Views', '-C', bed.home, 'Views.class']);
      writeBesideInventory(fams, 'ranking.py', readFileSync(join(EXAMPLES, 'ranking.py'), 'utf8'));
      await fams.writeInventory({
        applications: [
          // On a busy machine it runs for more than a minute, and verify would then report its end.
          { name: 'views', type: 'java', file: jar, args: ['views', 200], user: 'etl', memory: '64m', restart: 'on-failure' },
          { name: 'ranking', file: 'ranking.py', args: ['views', 'rankings', '10 seconds', '5 seconds'], user: 'etl' },
        ],
      });
      await fams.fail(2, 'QUESTION_UNANSWERED', 'launch');
      await fams.succeedDespite(RECENT_CRASH, 'launch', '--yes');
      await waitUntil('two rankings', 180_000, async () => (await kcat.records('rankings')).length >= 2 || 'fewer');
      const state = async () => (await fams.succeed('status')).result.applications.map((one) => one.state);
      await expect.poll(state, { timeout: 120_000 }).toEqual(['finished', 'running']);
      const views = await kcat.records('views');
      for (const { key, payload } of await kcat.records('rankings')) {
        const scores = new Map<string, number>();
        for (const view of views.filter(({ ts }) => ts >= Number(key) - 10_000 && ts < Number(key))) {
          const [page = '', clicks, minutes, like] = view.payload?.split('|') ?? [];
          scores.set(page, (scores.get(page) ?? 0) + 0.8 * Number(clicks) + 0.8 * Number(minutes) + Number(like));
        }
        const ranked = z.array(z.object({ page: z.string(), score: z.number() })).parse(JSON.parse(payload ?? ''));
        const best = [...scores.values()].toSorted((a, b) => b - a).slice(0, 10);
        expect(ranked.map(({ page }) => scores.get(page)?.toFixed(6))).toEqual(best.map((score) => score.toFixed(6)));
      }
      expect([(await fams.succeed('launch')).result.changes, (await fams.succeed('start')).result.changes]).toEqual([0, 0]);
      expect(await kcat.records('views')).toHaveLength(200);
    });

    it('only destroy --data deletes the checkpoint of a removed application', async () => {
      const hasCheckpoint = async (): Promise<boolean> => (await bed.user(1, ['test', '-d', `${CHECKPOINTS}/totals/commits`])).code === 0;
      await fams.succeed('destroy', '--confirm', 'fams');
      expect([await hasCheckpoint(), (await faults.commands(1)).filter((command) => command.includes('fams.application'))]).toEqual([
        true,
        [],
      ]);
      await fams.succeed('destroy', '--data', '--confirm', 'fams');
      expect(await hasCheckpoint()).toBe(false);
    });
  },
);
