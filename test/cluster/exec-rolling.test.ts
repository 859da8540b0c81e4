// exec --rolling on both Kafka generations, with the commands from docs/upgrade.md.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { hostsWith } from '../support/bed/inventory.js';
import type { Kcat } from '../support/clients/kcat.js';
import { fromManual } from '../support/manual/manual-page.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const manual = <Command extends string>(command: Command) => fromManual('upgrade.md', command);

/** Stands in for sudo: `reboot` asks the test to power-cycle the host, and anything else prints the number of running JVMs. */
const SUDO = `#!/bin/sh
if [ "$1" = reboot ]; then touch /tmp/reboot; else grep -lx java /proc/[0-9]*/comm 2>/dev/null | wc -l; fi
`;

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: HOSTS.length,
  inventory: {
    hosts: hostsWith([voter, 'kafka'], [[], [], []]),
    topics: [{ name: 'orders' }],
    hooks: { afterHost: ['sh', '-c', 'echo "$FAMS_OPS_COMMAND $FAMS_OPS_HOST" >>hooks.log'] },
  },
});

describeGenerations('exec --rolling', options, ({ bed, generation, fams, faults, kcat }) => {
  let writer: ReturnType<Kcat['write']>;

  const states = async (): Promise<readonly string[]> => (await fams.run('status')).result.services.map(({ state }) => state);
  const allRunning = Array(6).fill('running');

  beforeAll(async () => {
    for (const host of HOSTS)
      await bed.exec(host, ['sh', '-c', 'cat >/usr/local/bin/sudo && chmod 755 /usr/local/bin/sudo'], { input: SUDO });
    writer = kcat.write('orders', 'patch');
  });

  afterAll(async () => {
    await writer.stop();
  });

  it('runs the command while the services of the host are stopped, and runs the hooks', async () => {
    const [exec, ...args] = manual('exec --rolling -- sudo apt-get -y upgrade');
    const run = await fams.succeed(exec, '--limit', bed.address(2), ...args);
    expect(run.result).toMatchObject({ hosts: [{ host: bed.address(2), exitCode: 0, stdout: '0\n' }], remaining: [] });
    expect(await readFile(join(bed.home, 'hooks.log'), 'utf8')).toBe(`exec ${bed.address(2)}\n`);
    await fams.succeed('verify', '--only', 'kafka.isr,kafka.preferred');
  });

  it('reboots every host in turn and keeps the lock', async () => {
    const rebooted: number[] = [];
    const running = fams.run(...manual('exec --rolling --reboot -- sudo reboot'));
    for (const turn of HOSTS) {
      await waitUntil(`reboot ${turn}`, 300_000, async () => {
        for (const host of HOSTS) if ((await bed.exec(host, ['rm', '/tmp/reboot'])).code === 0) rebooted.push(host);
        return rebooted.length === turn || 'no request';
      });
      const host = rebooted.at(-1) ?? 0;
      if (turn === HOSTS.length) expect((await fams.run('restart', 'kafka', '--allow', 'min-isr')).error.code).toBe('LOCK_HELD');
      await bed.kill(host);
      await bed.boot(host);
    }
    const run = await running;
    expect(run.code, describeRun(run)).toBe(0);
    expect(rebooted.toSorted()).toEqual(HOSTS);
    expect(await states()).toEqual(allRunning);
  });

  // How a command fails does not depend on the generation.
  if (generation === KAFKA_4) {
    it('ends at the first host where the command fails or hangs, with its services running', async () => {
      const run = await fams.run('exec', '--rolling', '--timeout', '2', '--', 'sh', '-c', 'echo started; sleep 600');
      expect(run.code, describeRun(run)).toBe(1);
      expect(run.result.hosts).toMatchObject([{ exitCode: null, stdout: 'started\n', stderr: 'fams-ops: timed out after 2 s\n' }]);
      expect(run.result.remaining).toHaveLength(3);
      expect(await states()).toEqual(allRunning);
    });

    it('starts the services again when fams-ops is killed during the command', async () => {
      const child = fams.spawn(
        'exec',
        '--rolling',
        '--limit',
        bed.address(1),
        '--',
        'sh',
        '-c',
        'touch /tmp/began; until [ -e /tmp/go ]; do sleep 1; done',
      );
      await waitUntil(
        'the command to begin',
        300_000,
        async () => (await bed.exec(1, ['test', '-e', '/tmp/began'])).code === 0 || 'not yet',
      );
      child.kill('SIGKILL');
      await bed.exec(1, ['touch', '/tmp/go']);
      await waitUntil('the services', 120_000, async () => (await states()).every((state) => state === 'running') || 'stopped');
    });

    it('starts the services of a rebooted host after Ctrl-C', async () => {
      const child = fams.spawn('exec', '--rolling', '--reboot', '--limit', bed.address(2), '--', 'sudo', 'reboot');
      const ended = once(child, 'close');
      await waitUntil('the reboot', 300_000, async () => (await bed.exec(2, ['rm', '/tmp/reboot'])).code === 0 || 'no request');
      await bed.kill(2);
      child.kill('SIGINT');
      await bed.boot(2);
      await ended;
      await waitUntil('the services', 120_000, async () => (await states()).every((state) => state === 'running') || 'stopped');
      await fams.succeed('provision');
    });

    it('starts the services again on one Ctrl-C while it waits for a reboot', async () => {
      const script = '(sleep 1500; sudo reboot) & touch /tmp/waits';
      const child = fams.spawn('exec', '--rolling', '--reboot', '--limit', bed.address(3), '--', 'sh', '-c', script);
      const ended = once(child, 'close');
      await waitUntil('the command', 300_000, async () => (await bed.exec(3, ['rm', '/tmp/waits'])).code === 0 || 'not yet');
      child.kill('SIGINT');
      await ended;
      expect(await states()).toEqual(allRunning);
      const refused = await fams.run('exec', '--rolling', '--limit', bed.address(1), '--', 'true');
      const [, pid = ''] = /"sudo kill (\d+)"/.exec(refused.error.todo.join()) ?? [];
      expect(refused.code, describeRun(refused)).toBe(5);
      // The hosts have only the shell's kill.
      await faults.root(3, ['sh', '-c', `kill ${pid}`]);
    });

    it('does not count a host as done whose services do not start', async () => {
      const script = '/home/fams/.fams-ops/fams/bin/kafka.run';
      const limit = ['--limit', `${bed.address(1)},${bed.address(2)}`];
      // Succeeds on the first host, and breaks the broker on the second.
      for (const host of [1, 2]) await bed.user(host, ['cp', script, '/tmp/kafka.run']);
      const command = `until [ -e /tmp/turn ]; do touch /tmp/asks; sleep 1; done; [ ! -s /tmp/turn ] || echo 'exit 1' >${script}`;
      const running = fams.run('exec', '--rolling', ...limit, '--', 'sh', '-c', command);
      const order: number[] = [];
      await waitUntil('both hosts', 300_000, async () => {
        for (const host of [1, 2].filter((other) => !order.includes(other)))
          if ((await bed.exec(host, ['test', '-e', '/tmp/asks'])).code === 0)
            await bed.user(host, ['sh', '-c', `printf '${order.push(host) === 2 ? 'break' : ''}' >/tmp/next; mv /tmp/next /tmp/turn`]);
        return order.length === 2 || `${order.length} so far`;
      });
      const [, broken = 0] = order;
      const { error } = await running;
      expect(error.code).toBe('SERVICE_FAILED');
      expect(error.todo).toContain(`To skip the hosts that are done, add --limit ${bed.address(broken)}.`);
      await bed.user(broken, ['cp', '/tmp/kafka.run', script]);
      await fams.succeed('start');
    });
  }

  it('has lost no acknowledged record', async () => {
    await writer.stop();
    const found = new Set(await kcat.consume('orders'));
    expect(writer.acknowledged.length).toBeGreaterThan(0);
    expect(writer.acknowledged.filter((record) => !found.has(record))).toEqual([]);
  });

  it('is refused while another host is down', async () => {
    await bed.kill(3);
    const run = await fams.run('exec', '--rolling', '--', 'touch', '/tmp/ran');
    expect(run.error, describeRun(run)).toMatchObject({ code: 'RISK_REFUSED', exitCode: 5 });
    for (const host of [1, 2]) expect((await bed.exec(host, ['test', '-e', '/tmp/ran'])).code).toBe(1);
  });
});
