// Thirty hosts, of which three run services. Every command must handle all of them without warnings or hangs. Time and memory are printed
// but not asserted.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, succeededDespite, type CliRun } from '../support/bed/fams.js';
import type { Args, ResultOf } from '../support/bed/results.js';

const HOSTS = Array.from({ length: 30 }, (_, i) => i + 1);

// The hosts share one disk.
describeCluster(
  'thirty hosts',
  { hosts: HOSTS.length, inventory: { kafka: { diskReserve: 'off' } }, deploy: 'nothing' },
  ({ bed, fams }) => {
    const peak = join(bed.home, 'peak');
    const measured: string[] = [];

    /** Runs a command, expects no Node.js warning on stderr, and records its time and memory. */
    async function run<const A extends Args>(...args: A): Promise<CliRun<ResultOf<A>>> {
      rmSync(peak, { force: true });
      const startedAt = performance.now();
      const outcome = await fams.run(...args);
      const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
      const mebibytes = Math.round(Number(readFileSync(peak, 'utf8')) / 1024);
      measured.push(`${args[0] ?? ''}: ${seconds} s, ${mebibytes} MiB`);
      expect(outcome.stderr, describeRun(outcome)).not.toMatch(/Warning|\(node:\d+\)/);
      return outcome;
    }

    beforeAll(() => {
      // init writes its own.
      rmSync(fams.inventory);
      const probe = join(bed.home, 'peak.cjs');
      writeFileSync(
        probe,
        `process.on('exit', () => require('node:fs').writeFileSync(${JSON.stringify(peak)}, String(process.resourceUsage().maxRSS)));`,
      );
      fams.env = { NODE_OPTIONS: `--require ${probe}` };
    });
    afterAll(() => {
      console.log(['Thirty hosts:', ...measured].join('\n  '));
    });

    it('init lists all hosts, and exec reaches them', async () => {
      const outcome = await run('init', ...HOSTS.map((host) => `fams@${bed.address(host)}`));
      expect(outcome.code, describeRun(outcome)).toBe(0);
      expect(new Set(readFileSync(fams.inventory, 'utf8').match(/192\.168\.1\.\d+/g)).size).toBe(HOSTS.length);
      const roles = (host: number): string[] =>
        host > 3 ? ['spark-worker'] : ['zookeeper', 'kafka', ...(host === 1 ? ['spark-master'] : [])];
      await fams.writeInventory({
        hosts: HOSTS.map((host) => ({ address: host, roles: roles(host) })),
        zookeeper: { heap: '128m' },
        kafka: { heap: '256m' },
      });
      const { result, code } = await run('exec', '--', 'echo', 'here');
      expect([code, result.hosts.map(({ stdout }) => stdout.trim())]).toEqual([0, HOSTS.map(() => 'here')]);
    });

    it('check reports on every host, and plan succeeds', async () => {
      const outcome = await run('check');
      expect(succeededDespite([], outcome), describeRun(outcome)).toBe(true);
      const logins = outcome.result.checks.filter((check) => check.id === 'host.login' || check.id === 'host.java-fits');
      expect(new Set(logins.map(({ target }) => target.split('/')[0])).size, describeRun(outcome)).toBe(HOSTS.length);
      const plan = await run('plan');
      expect(plan.code, describeRun(plan)).toBe(0);
    });

    it('provision succeeds and is idempotent', async () => {
      const outcome = await run('provision');
      expect(outcome.code, describeRun(outcome)).toBe(0);
      const again = await run('provision');
      expect([again.code, again.result.changes], describeRun(again)).toEqual([0, 0]);
    });

    it('verify and status cover all hosts, and exec reports an unreachable host without hiding the others', async () => {
      const verified = await run('verify');
      expect([verified.code, verified.result.status], describeRun(verified)).toEqual([0, 'ok']);
      const status = await run('status');
      expect(new Set(status.result.services.map(({ host }) => host)).size, describeRun(status)).toBe(HOSTS.length);
      await bed.kill(30);
      const rest = await run('exec', '--', 'echo', 'here');
      expect(rest.code, describeRun(rest)).toBe(4);
      expect(rest.result.hosts.filter(({ stdout }) => stdout.trim() === 'here')).toHaveLength(HOSTS.length - 1);
      expect(rest.result.hosts.filter(({ exitCode }) => exitCode !== 0).map(({ host }) => host)).toEqual([bed.address(30)]);
    });

    it("a login that is denied after the key is accepted is reported with the server's message", async () => {
      await bed.exec(29, ['sh', '-c', 'echo "Closed for the night: see the board." >/run/nologin']);
      const outcome = await run('exec', '--limit', bed.address(29), '--', 'true');
      expect(outcome.code, describeRun(outcome)).toBe(4);
      expect(outcome.stdout + outcome.stderr).toMatch(/Closed for the night: see the board\./);
      expect(outcome.stdout + outcome.stderr).not.toMatch(/ssh-copy-id/);
    });
  },
);
