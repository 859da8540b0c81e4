// The host of two plain programs is lost and replaced. One has state, and the other only a log and a pid file.
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith } from '../support/bed/inventory.js';
import type { StreamingGeneration } from '../support/bed/streaming-generations.js';

const APPS = '192.168.1.2';
const STATE = '/home/fams/.fams-ops/fams/checkpoints/billing/starts';
const NAMES = ['billing', 'mailer'];

const program = (name: string) => ({ name, type: 'command' as const, file: `${name}.sh`, host: APPS });

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 2,
  deploy: 'nothing',
  inventory: {
    hosts: hostsWith([], [[voter, 'kafka'], []]),
    topics: [{ name: 'orders', partitions: 1 }],
    applications: NAMES.map(program),
  },
});

describeGenerations('programs on a lost host', options, ({ bed, fams, kcat, faults }) => {
  const backup = (): string => join(bed.home, 'backup');
  const states = async (): Promise<readonly string[]> =>
    (await fams.run('verify', '--only', 'application.state')).result.checks
      .filter(({ id }) => id === 'application.state')
      .map(({ target, status, value }) => `${target.replace(/.*app-/, '')} ${status} ${String(value)}`)
      .toSorted();

  const forEachProgram = (command: string): Promise<string> =>
    faults.run(2, ['sh', '-c', `for p in /proc/[0-9]*; do if grep -qsa '^sleep.86400' $p/cmdline; then ${command}; fi; done`]);

  async function replaceHost(): Promise<void> {
    await bed.kill(2);
    await bed.wipe(2);
    await bed.boot(2);
    await fams.exitWith(3, 'replace', APPS, '--yes');
  }

  it('are reported as down, in the first line', async () => {
    writeBesideInventory(fams, 'billing.sh', '#!/bin/sh\necho start >>"$FAMS_OPS_CHECKPOINT/starts"\nexec sleep 86400\n');
    writeBesideInventory(fams, 'mailer.sh', '#!/bin/sh\necho $$ >mailer.pid\necho start >>mailer.log\nexec sleep 86400\n');
    await fams.bundle();
    await fams.succeed('provision');
    await fams.succeed('launch', '--yes');
    await kcat.produce('orders', ['one']);
    await fams.succeed('backup', backup());
    await replaceHost();
    const { impact } = (await fams.exitWith(1, 'verify', '--fast')).result;
    expect(impact).toEqual({ headline: 'applications billing and mailer are down. Kafka is healthy.', isUrgent: true });
  });

  it('are held only if they had state, until that is restored', async () => {
    await fams.exitWith(1, 'launch', '--yes');
    expect(await states()).toEqual(['billing crit held', 'mailer ok running']);
    await fams.succeed('restore', backup(), '--applications', 'billing', '--yes');
    await fams.succeed('launch', '--yes');
    // The held program may have started by itself before the launch restarts it.
    expect(await faults.run(2, ['cat', STATE])).toMatch(/^(start\n){2,3}$/);
  });

  it('are the first that Linux kills for memory', async () => {
    expect(await forEachProgram('cat $p/oom_score_adj')).toBe('1000\n1000\n');
  });

  it('are held if their files are deleted while they are stopped, unless those are a cache', async () => {
    await fams.succeed('stop', 'billing');
    await faults.run(2, ['mv', STATE, '/home/fams/starts']);
    expect((await fams.fail(1, 'NOT_READY', 'start', 'billing')).what).toContain('have no files any more');
    await fams.writeInventory({ applications: [{ ...program('billing'), state: 'cache' }, program('mailer')] });
    await faults.run(2, ['rm', '-r', dirname(STATE)]);
    await fams.succeed('launch', '--yes');
    await fams.writeInventory();
    await fams.succeed('launch', '--yes');
  });

  it('are reported while they are suspended, or cut off from Kafka', async () => {
    await forEachProgram('kill -STOP ${p#/proc/}');
    await expect.poll(states, { timeout: 60_000 }).toEqual(['billing warn suspended', 'mailer warn suspended']);
    await forEachProgram('kill -CONT ${p#/proc/}');
    await bed.part(1, 2);
    const { impact } = (await fams.exitWith(1, 'verify', '--fast').finally(() => bed.join(1, 2))).result;
    expect(impact.headline).toMatch(/^applications billing and mailer (cannot reach|are down)/);
  });

  it('are held if their record of the state is emptied', async () => {
    await fams.succeed('stop', 'billing');
    await faults.run(2, ['find', dirname(STATE), '-type', 'f', '-exec', 'truncate', '-s', '0', '{}', '+']);
    expect((await fams.fail(1, 'NOT_READY', 'start', 'billing')).todo.join()).toContain('applications reset billing');
    await fams.succeed('applications', 'reset', 'billing', '--yes');
    await fams.succeed('launch', '--yes');
  });

  it('are held if they change from host to hosts while the host is replaced', async () => {
    await replaceHost();
    const { host, ...billing } = program('billing');
    await fams.writeInventory({ applications: [{ ...billing, hosts: [host] }, program('mailer')] });
    await fams.exitWith(1, 'launch', '--yes');
    expect(await states()).toEqual(['billing crit held', 'mailer ok running']);
    await fams.writeInventory();
  });

  it('are released by one reset', async () => {
    await replaceHost();
    await fams.succeed('applications', 'reset', ...NAMES, '--yes');
    await fams.succeed('launch', '--yes');
    expect(await faults.run(2, ['cat', STATE])).toBe('start\n');
  });

  it('are held if their host goes back to a snapshot, until that is accepted', async () => {
    const lastRun = '/home/fams/.fams-ops/fams/run/app-billing.last-run';
    const poll = { timeout: 90_000, interval: 2000 };
    await expect.poll(async () => (await bed.exec(2, ['test', '-e', lastRun])).code, poll).toBe(0);
    await faults.run(2, ['sh', '-c', 'echo 1700000000 >"$0"', lastRun]);
    await expect.poll(states, poll).toEqual(['billing crit held', 'mailer ok running']);
    const { checks } = (await fams.exitWith(1, 'verify', '--only', 'application.state')).result;
    expect(JSON.stringify(checks)).toContain(`delete ${lastRun} on its host`);
    await faults.run(2, ['rm', lastRun]);
    await expect.poll(states, poll).toEqual(['billing ok running', 'mailer ok running']);
  });

  it('are missed on a cluster that was restored, also without state', async () => {
    await fams.succeed('destroy', '--data', '--confirm', 'fams');
    await fams.succeed('provision');
    await fams.succeed('restore', backup(), '--yes');
    expect(await states()).toEqual(['billing warn absent', 'mailer warn absent']);
    await fams.succeed('launch', '--yes');
    await fams.succeed('verify', '--fast');
  });

  it('make a backup partial if they write a file in the home directory, and are held after a restore without it', async () => {
    const counter = (dir: string): string => `#!/bin/sh\nwhile :; do date +%s >"${dir}/state.txt"; sleep 1; done\n`;
    writeBesideInventory(fams, 'billing.sh', counter('$HOME'));
    await fams.succeed('launch', '--yes');
    const missing = async (): Promise<readonly string[]> => (await fams.run('backup', join(bed.home, 'home'))).result.missing;
    await expect.poll(missing, { timeout: 60_000 }).toEqual([expect.stringContaining('are not saved: /home/fams/state.txt.')]);
    await fams.succeed('stop', 'billing');
    await faults.run(2, ['mv', '/home/fams/state.txt', '/home/fams/copy']);
    await fams.run('restore', join(bed.home, 'home'), '--applications', 'billing', '--yes');
    expect((await fams.fail(1, 'NOT_READY', 'start', 'billing')).what).toContain('was restored without /home/fams/state.txt');
    await faults.run(2, ['mv', '/home/fams/copy', '/home/fams/state.txt']);
    await expect.poll(states, { timeout: 90_000, interval: 2000 }).toEqual(['billing ok running', 'mailer ok running']);
    await fams.succeed('stop', 'billing');
    await faults.run(2, ['mv', '/home/fams/state.txt', dirname(STATE)]);
    writeBesideInventory(fams, 'billing.sh', counter('$FAMS_OPS_CHECKPOINT'));
    await fams.succeed('launch', '--yes');
    await fams.succeed('backup', join(bed.home, 'home'));
  });

  it('are healthy between two runs of a schedule', async () => {
    writeBesideInventory(fams, 'report.sh', '#!/bin/sh\necho run >>"$HOME/report.log"\n');
    await fams.writeInventory({ applications: [...NAMES.map(program), { ...program('report'), every: '10s' }] });
    await fams.succeed('launch', 'report');
    const runs = async (): Promise<number> => Number(await faults.run(2, ['grep', '-c', 'run', '/home/fams/report.log']));
    const deadline = Date.now() + 90_000;
    while ((await runs()) < 4 && Date.now() < deadline) await fams.succeed('verify', '--fast');
    expect(await runs()).toBeGreaterThanOrEqual(4);
    await fams.writeInventory();
    await fams.succeed('launch', '--yes');
  });

  it('are not called finished if their start script leaves a worker behind', async () => {
    writeBesideInventory(fams, 'daemon.sh', '#!/bin/sh\nnohup sleep 900 &\n');
    await fams.writeInventory({ applications: [...NAMES, 'daemon'].map(program) });
    expect((await fams.exitWith(3, 'launch', 'daemon')).stdout).toContain('Run it in the foreground');
    writeBesideInventory(fams, 'daemon.sh', '#!/bin/sh\nsleep 1 &\nwait\n');
    await fams.succeed('launch', 'daemon');
    await fams.writeInventory();
    await fams.succeed('launch', '--yes');
  });

  it('make a backup partial if they keep a database elsewhere, and need a confirmation for a new name', async () => {
    writeBesideInventory(fams, 'billing.sh', '#!/bin/sh\nexec sleep 86400 3<>/home/fams/billing.db 4>>/home/fams/output\n');
    await fams.succeed('launch', '--yes');
    const { missing } = (await fams.exitWith(3, 'backup', join(bed.home, 'second'))).result;
    expect(missing).toEqual([expect.stringContaining('are not saved: /home/fams/billing.db.')]);
    // The restore has given it a checkpoint, for which there is another question.
    await fams.succeed('applications', 'reset', 'mailer', '--yes');
    await fams.writeInventory({ applications: [program('billing'), { ...program('mailer'), name: 'notify' }] });
    expect(JSON.stringify(await fams.fail(2, 'QUESTION_UNANSWERED', 'launch'))).toContain('seems to be mailer under a new name');
  });
});
