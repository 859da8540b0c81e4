// Faults that leave every service running and every setting as declared. verify must report them, and its remedies must help.
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { BASE } from '../support/faults/faults.js';

const POLL = { timeout: 180_000, interval: 2000 };

const SHELL_WORKERS = `#!/bin/sh
sleep 6001 &
python3 -c 'import sys, time; time.sleep(0.5); time.sleep(int(sys.argv[1]))' "$1" &
sleep 6002 &
echo $! >/tmp/shell.pid
wait
`;

const PYTHON_WORKERS = `import multiprocessing, sys, time

def work(fails):
    if fails:
        raise KeyError("price")
    time.sleep(6000)

if __name__ == "__main__":
    workers = [multiprocessing.Process(target=work, args=(name == "bad",)) for name in sys.argv[1:]]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
`;

const PYTHON_DAEMON = `import os, threading, time

def poll():
    while not os.path.exists("/tmp/blip"):
        time.sleep(0.1)
    raise KeyError("price")

threading.excepthook = print
threading.Thread(target=poll, daemon=True).start()
time.sleep(6000)
`;

const JAVA_DAEMON = `public class Poller {
  public static void main(String[] args) throws Exception {
    Thread poller = new Thread(() -> {
      while (!new java.io.File("/tmp/blip").exists()) java.util.concurrent.locks.LockSupport.parkNanos(100_000_000);
      throw new IllegalStateException("price");
    });
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> failure.printStackTrace());
    poller.setDaemon(true);
    poller.start();
    Thread.sleep(6_000_000);
  }
}
`;

const HIDDEN_FAILURE = `import logging
try:
    open("/etc/missing")
except OSError:
    logging.exception("giving up")
`;

const DATABASE = `import os, time
with open(os.environ["FAMS_OPS_CHECKPOINT"] + "/state.db", "w") as state:
    while not os.path.exists("/tmp/crash"):
        print(time.time(), file=state, flush=True)
        time.sleep(0.1)
os.remove("/tmp/crash")
raise OSError("readonly database")
`;

describeGenerations(
  'silent faults',
  { hosts: 1, rootfs: 'python', inventory: { streaming: false, topics: [{ name: 'orders', partitions: 1 }] }, timeout: 900_000 },
  ({ fams, kcat, faults }) => {
    const verify = async () => (await fams.run('verify', '--fast')).result;
    const headline = async (): Promise<string> => (await verify()).impact.headline;
    const backup = (): string => join(dirname(fams.inventory), 'backup');

    async function deleteOrders(): Promise<void> {
      await faults.topics(1, '--delete', '--topic', 'orders');
      await expect.poll(() => faults.topics(1, '--list'), POLL).not.toMatch(/^orders( |$)/m);
    }

    it('a topic that another tool has created again is reported until its loss is accepted', async () => {
      await kcat.produce('orders', ['one', 'two']);
      await fams.succeed('backup', backup());
      const until = new Date().toISOString();
      const configs = /Configs: ?(\S*)/.exec(await faults.topics(1, '--describe', '--topic', 'orders'))?.[1]?.split(',') ?? [];
      await deleteOrders();
      const flags = configs.filter(Boolean).flatMap((config) => ['--config', config]);
      await faults.topics(1, '--create', '--topic', 'orders', '--partitions', '1', '--replication-factor', '1', ...flags);
      await expect.poll(headline, POLL).toMatch(/^the earlier records of orders were deleted\./);
      const fix = (await verify()).checks.find(({ id }) => id === 'kafka.recreated')?.fix ?? '';
      await fams.writeInventory({ verify: { 'kafka.recreated': { acceptedUntil: Number(/acceptedUntil: (\d+)/.exec(fix)?.[1]) } } });
      await fams.exitWith(0, 'verify', '--only', 'kafka.recreated');
      await fams.writeInventory();
      await fams.succeed('backup', backup());
      expect(fix).toContain('restore DIR --topics orders --as orders-restored --until TIME');
      await fams.succeed('restore', backup(), '--topics', 'orders', '--as', 'orders-restored', '--until', until, '--yes');
      expect(await kcat.consume('orders-restored')).toEqual(['one', 'two']);
    });

    it('a topic that a restore has created again is not', async () => {
      await deleteOrders();
      await fams.succeed('restore', backup(), '--topics', 'orders', '--yes');
      await fams.exitWith(0, 'verify', '--only', 'kafka.recreated');
    });

    it('a program that runs on without one of its workers is reported until it is restarted', async () => {
      writeBesideInventory(fams, 'workers.sh', SHELL_WORKERS);
      writeBesideInventory(fams, 'workers.py', PYTHON_WORKERS);
      const shell = { name: 'shell', type: 'command' as const, file: 'workers.sh', args: ['soon'] };
      const pool = { name: 'pool', type: 'python' as const, file: 'workers.py', args: ['good', 'bad'] };
      await fams.writeInventory({ applications: [shell, pool] });
      await fams.succeedDespite(['application.state'], 'launch');
      await expect.poll(headline, POLL).toMatch(/^applications \w+ and \w+ have lost workers\./);
      await fams.writeInventory({
        applications: [
          { ...shell, args: ['15'] },
          { ...pool, args: ['good', 'good'] },
        ],
      });
      await fams.succeed('launch');
      // By then, a helper has ended as it is meant to, and the others count as workers.
      await expect.poll(() => faults.run(1, ['find', '/tmp/shell.pid', '-not', '-newermt', '70 seconds ago']), POLL).not.toBe('');
      await fams.healthy();
      await faults.run(1, ['sh', '-c', 'kill "$(cat /tmp/shell.pid)"']);
      await expect.poll(headline, POLL).toMatch(/^application shell has lost a worker\./);
      // A restart also brings back code that a clean-up has deleted.
      await faults.run(1, ['rm', '-r', `${BASE}/run/app-shell.current/code`]);
      await fams.succeed('restart', 'shell');
      await fams.healthy();
    });

    it('a program whose daemon thread has died is reported until it is restarted', async () => {
      writeBesideInventory(fams, 'poller.py', PYTHON_DAEMON);
      writeBesideInventory(fams, 'Poller.java', JAVA_DAEMON);
      const cwd = dirname(fams.inventory);
      await execa('javac', ['--release', '17', 'Poller.java'], { cwd });
      await execa('jar', ['cfe', 'poller.jar', 'Poller', 'Poller.class'], { cwd });
      await fams.writeInventory({
        applications: [
          { name: 'java', type: 'java', file: 'poller.jar', memory: '64m' },
          { name: 'python', type: 'python', file: 'poller.py' },
        ],
      });
      await fams.succeed('launch', '--yes');
      // A thread that ends sooner is a task.
      await faults.run(1, ['touch', '/tmp/launched']);
      await expect.poll(() => faults.run(1, ['find', '/tmp/launched', '-not', '-newermt', '31 seconds ago']), POLL).not.toBe('');
      await faults.run(1, ['touch', '/tmp/blip']);
      await expect.poll(headline, POLL).toMatch(/^applications java and python have lost workers\./);
      await faults.run(1, ['rm', '/tmp/blip']);
      await fams.succeed('restart', 'java', 'python');
      await fams.healthy();
    });

    it('a program whose open state file is deleted is reported, and held once it has crashed', async () => {
      writeBesideInventory(fams, 'database.py', DATABASE);
      await fams.writeInventory({ applications: [{ name: 'database', type: 'python', file: 'database.py' }] });
      await fams.succeed('launch', '--yes');
      await faults.run(1, ['rm', `${BASE}/checkpoints/database/state.db`]);
      await expect.poll(headline, POLL).toMatch(/^application database is losing its state\./);
      await faults.run(1, ['touch', '/tmp/crash']);
      await expect.poll(async () => (await verify()).checks.map(({ value }) => value), POLL).toContain('held');
      await fams.succeedDespite(['host.service'], 'applications', 'reset', 'database', '--yes');
    });

    it('a program that logs an exception and exits with 0 has not finished', async () => {
      writeBesideInventory(fams, 'import.py', HIDDEN_FAILURE);
      await fams.writeInventory({ applications: [{ name: 'import', type: 'python', file: 'import.py' }] });
      await fams.exitWith(3, 'launch', '--yes');
      expect((await verify()).checks.find(({ id }) => id === 'application.state')?.message).toContain('ends with FileNotFoundError');
    });

    it('a data directory that belongs to root is not taken for a lost disk', async () => {
      const dir = '/home/fams/kafka-logs';
      await faults.root(1, ['sh', '-c', 'chown root "$0" && chmod 700 "$0"', dir]);
      const { commands = [] } =
        (await fams.run('verify', '--only', 'host.identity')).result.checks.find(({ status }) => status === 'crit') ?? {};
      expect(commands.map(({ argv }) => argv)).toEqual([['chown', '-R', 'fams', dir]]);
      await faults.root(1, ['chown', '-R', 'fams', dir]);
      await fams.exitWith(0, 'verify', '--only', 'host.identity');
    });
  },
);
