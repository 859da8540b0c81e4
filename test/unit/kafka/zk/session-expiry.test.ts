// The broker start script waits until the previous ZooKeeper session has expired. Run in each shell with a fake java.
// @module-tag linux
import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { layoutOf, resolvedFor } from '../../../support/fixtures/cluster.js';
import { SHELLS } from '../../../support/fakes/test-shells.js';
import { waitUntil } from '../../../support/runner/wait-until.js';

const LONG = 60_000;
const root = mkdtempSync(join(tmpdir(), 'fams-ops-session-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

const SHELL_ARGS = { dash: [], bash: ['--posix'], busybox: ['sh'] };

const OWN_REGISTRATION = '{"jmx_port":-1,"timestamp":"1448000000000","host":"10.0.0.1","version":1,"port":9092}\ncZxid = 0x1';
const OWN_REORDERED = '{"host":"10.0.0.1","version":1,"jmx_port":-1,"port":9092}\ncZxid = 0x1';
const OTHER_PORT = '{"host":"10.0.0.1","version":1,"jmx_port":-1,"port":19092}\ncZxid = 0x1';
const OTHER_HOST = '{"host":"10.0.0.9","version":1,"jmx_port":-1,"port":9092}\ncZxid = 0x1';
const CONTROLLER = '{"version":1,"brokerid":7,"timestamp":"1448000000000"}\ncZxid = 0x1';
const OTHER_CONTROLLER = '{"version":1,"brokerid":70,"timestamp":"1448000000000"}\ncZxid = 0x1';
const NO_ID = 'Node does not exist: /brokers/ids/7';
const NO_CONTROLLER = 'Node does not exist: /controller';
const NO_ZNODES = `${NO_ID}\n${NO_CONTROLLER}`;
const CONNECTION_LOSS =
  'Exception in thread "main" org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss';

let homes = 0;

/** A broker that has run before. ZooKeeper returns `answers` in order and repeats the last one. */
function broker(answers: readonly string[], { ran = true } = {}) {
  const home = join(root, `ho me ${++homes}`);
  const java = { home: join(home, 'java'), version: '17.0.15', major: 17 };
  const layout = layoutOf(resolvedFor({ hosts: [{ address: '10.0.0.1', home, java, ids: { kafka: 7 } }] }), 'kafka', '10.0.0.1');
  for (const { path } of [...layout.dirs, ...layout.dataDirs]) mkdirSync(path, { recursive: true });
  for (const { path, record } of layout.dataDirs) writeFileSync(join(path, 'fams-ops.json'), JSON.stringify(record));
  for (const { path, text, mode } of layout.files) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode });
  }
  if (ran) writeFileSync(join(home, 'kafka-logs/recovery-point-offset-checkpoint'), '');
  answers.forEach((answer, i) => writeFileSync(join(home, `answer${i + 1}`), answer));
  mkdirSync(join(java.home, 'bin'), { recursive: true });
  const fake = `#!/bin/sh
    case "$*" in *kafka.Kafka*) echo broker; exit 0 ;; esac
    n=$(cat '${home}/asked' 2>/dev/null || echo 0)
    n=$((n + 1))
    echo $n >'${home}/asked'
    echo "$@" >'${home}/words'
    cat >'${home}/commands'
    [ -e '${home}/answer'$n ] || n=${answers.length}
    cat '${home}/answer'$n
    ! grep -q Exception '${home}/answer'$n\n`;
  writeFileSync(join(java.home, 'bin/java'), fake, { mode: 0o755 });
  const text = (name: string): string => (existsSync(join(home, name)) ? readFileSync(join(home, name), 'utf8') : '');
  const marker = join(home, 'kafka-logs/.kafka_cleanshutdown');
  return {
    script: layout.service.run,
    mark: marker,
    asked: () => Number(text('asked')),
    text,
    waits: () => text('.fams-ops/fams/run/kafka.waits'),
  };
}

describe.each(SHELLS)('%s', (shell) => {
  const args = SHELL_ARGS[shell];
  const run = async ({ script }: { readonly script: string }): Promise<string> =>
    (await promisify(execFile)(shell, [...args, script], { timeout: LONG })).stdout;

  it.each<readonly [string, readonly string[], number]>([
    ['starts immediately when the broker has no znodes', [NO_ZNODES], 1],
    ['waits for its registration to expire', [`${OWN_REGISTRATION}\n${CONTROLLER}`, NO_ZNODES], 2],
    ['waits for its registration to expire, whatever the order of the JSON keys', [`${OWN_REORDERED}\n${NO_CONTROLLER}`, NO_ZNODES], 2],
    ['waits for its own controller znode to expire, even without a registration', [`${NO_ID}\n${CONTROLLER}`, NO_ZNODES], 2],
    ['does not wait for another controller', [`${NO_ID}\n${OTHER_CONTROLLER}`], 1],
    ['lets the broker report that another host has its id', [`${OTHER_HOST}\n${CONTROLLER}`], 1],
    ['does not wait for a registration with another port', [`${OTHER_PORT}\n${NO_CONTROLLER}`], 1],
    ['waits for ZooKeeper', [CONNECTION_LOSS, NO_ZNODES], 2],
    ['starts the broker when ZooKeeper cannot be queried at all', ['Error: could not open libjvm.so Exception'], 1],
  ])('%s', { timeout: LONG }, async (_what, answers, queries) => {
    const host = broker(answers);
    expect(await run(host)).toBe('broker\n');
    expect([host.asked(), host.waits()]).toEqual([queries, '']);
    expect(host.text('commands')).toBe('get /brokers/ids/7\nget /controller\nquit\n');
    expect(host.text('words')).toMatch(/ org\.apache\.zookeeper\.ZooKeeperMain -timeout 6000 -server 10\.0\.0\.1:2181\n$/);
  });

  it('does not query ZooKeeper before the first start', { timeout: LONG }, async () => {
    const host = broker([OWN_REGISTRATION], { ran: false });
    expect(await run(host)).toBe('broker\n');
    expect(host.asked()).toBe(0);
  });

  it('deletes the clean shutdown marker if the last start did not finish loading the logs', { timeout: LONG }, async () => {
    const host = broker([NO_ZNODES]);
    writeFileSync(host.mark, '');
    expect(await run(host)).toBe('broker\n');
    expect(existsSync(host.mark)).toBe(true);
    expect(await run(host)).toMatch(/^\S+ fams-ops: the previous start did not finish loading the logs in .*kafka-logs.*\nbroker\n$/);
    expect(existsSync(host.mark)).toBe(false);
    // Simulates the next clean shutdown.
    writeFileSync(host.mark, '');
    expect(await run(host)).toBe('broker\n');
    expect(existsSync(host.mark)).toBe(true);
  });

  it('rebuilds an empty checkpoint of the high watermarks, and keeps any other', { timeout: LONG }, async () => {
    const host = broker([NO_ZNODES]);
    const [checkpoint, replica] = [join(dirname(host.mark), 'replication-offset-checkpoint'), join(dirname(host.mark), 'web-1-0')];
    mkdirSync(replica);
    for (const offset of ['0', '80']) writeFileSync(join(replica, `${offset.padStart(20, '0')}.log`), 'records');
    writeFileSync(checkpoint, '');
    expect(await run(host)).toMatch(/^\S+ fams-ops: rebuilt the empty replication-offset-checkpoint in .*kafka-logs\nbroker\n$/);
    expect(readFileSync(checkpoint, 'utf8')).toBe('0\n1\nweb-1 0 80\n');
    writeFileSync(checkpoint, '0\n1\nweb-1 0 95\n');
    expect([await run(host), readFileSync(checkpoint, 'utf8')]).toEqual(['broker\n', '0\n1\nweb-1 0 95\n']);
  });

  it('reports what it is waiting for, and exits on SIGTERM', { timeout: LONG }, async () => {
    const host = broker([CONNECTION_LOSS]);
    const child = spawn(shell, [...args, host.script], { stdio: 'ignore' });
    const exited = new Promise<number | null>((resolve) => child.once('close', resolve));
    await waitUntil('the reason', LONG, () => Promise.resolve(host.waits().includes('is not responding') || host.waits()));
    expect(host.waits()).toBe('waiting for ZooKeeper, which is not responding (10.0.0.1:2181)\n');
    child.kill('SIGTERM');
    expect(await exited).toBe(143);
  });
});
