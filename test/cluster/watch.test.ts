// `verify --watch` over real SSH: a host that goes down and comes back, and memory usage over time.
import { expect, it } from 'vitest';
import type { WatchResult } from '../../src/flows/watch.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { VerifyWatch } from '../support/bed/verify-watch.js';

// Nothing is installed on these hosts, because testing the connection handling needs no JVM.
describeCluster('verify --watch', { hosts: 3, rootfs: 'bare', deploy: 'nothing' }, ({ bed, fams }) => {
  const changed = (kind: string, host: number) => (poll: WatchResult) =>
    poll.changes.some((one) => one.kind === kind && one.id === 'host.ssh' && one.target === bed.address(host));
  const reached = ({ checks }: WatchResult): readonly string[] =>
    checks.flatMap(({ id, target, status }) => (id === 'host.ssh' && status === 'ok' ? [target] : []));
  /** Counts the user's sshd processes on the host. */
  const logins = async (host: number): Promise<number> =>
    Number(
      (
        await bed.exec(host, [
          'sh',
          '-c',
          'ls -d /proc/[0-9]*/ | while read -r one; do grep -ls "^sshd: fams" "$one/cmdline"; done | wc -l',
        ])
      ).stdout,
    );

  it('reuses its connections, detects a host going down, and reconnects when it is back', async () => {
    const watch = new VerifyWatch(fams, '--only', 'host.ssh,host.disk');
    const first = await watch.next();
    expect(reached(first)).toHaveLength(3);
    const before = await logins(1);
    expect(before).toBeGreaterThan(0);
    for (let i = 0; i < 5; i++) expect((await watch.next()).changes).toEqual([]);
    // Each poll runs a script on the same connection instead of logging in again.
    expect(await logins(1)).toBe(before);

    await bed.kill(2);
    const down = await watch.until(changed('new', 2));
    expect(reached(down)).toEqual([bed.address(1), bed.address(3)]);
    await bed.boot(2);
    const back = await watch.until(changed('gone', 2));
    expect(reached(back)).toHaveLength(3);
    expect(await logins(1)).toBe(before);

    // The last poll was healthy.
    expect(await watch.stop()).toBe(0);
  });

  it('exits with the exit code of its last poll', async () => {
    const watch = new VerifyWatch(fams, '--only', 'host.service');
    expect((await watch.next()).look).toBe(1);
    expect(await watch.stop()).toBe(3);
  });

  it('never overlaps polls', async () => {
    const watch = new VerifyWatch(fams, '--only', 'host.ssh,host.disk');
    await watch.next();
    // This makes a poll take longer than the one-second interval.
    await bed.slow(3, 600);
    const slow = await watch.until(({ ms }) => ms > 1100);
    const after = await watch.next();
    await bed.fast(3);
    const pause = Date.parse(after.startedAt) - (Date.parse(slow.startedAt) + slow.ms);
    expect(pause).toBeGreaterThanOrEqual(-5);
    await watch.stop();
  });

  it('does not use more memory over time', async () => {
    const watch = new VerifyWatch(fams);
    const samples: number[] = [];
    for (let poll = 1; poll <= 60; poll += 1) {
      await watch.until((one) => one.look === poll);
      samples.push(Math.round(watch.residentMb()));
    }
    // V8 lets about 40 MB of garbage accumulate between full collections.
    expect(Math.max(...samples), samples.join(', ')).toBeLessThan(200);
    expect(Math.min(...samples.slice(40)) - Math.max(...samples.slice(0, 30)), samples.join(', ')).toBeLessThan(15);
    await watch.stop();
  });
});
