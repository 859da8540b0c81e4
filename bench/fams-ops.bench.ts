// Compares fams-ops on fresh hosts with pyinfra, Ansible, a minimal SSH baseline, a hand-written script and the article's commands.
// FAMS_OPS_BENCH_HOSTS sets the number of hosts (default 3), FAMS_OPS_BENCH_ROUNDS the number of runs per contender.
import { cpus } from 'node:os';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable, type Bed } from '../test/support/bed/bed.js';
import type { Fams } from '../test/support/bed/fams.js';
import { runInterleaved, printFigures, SHORT_RUN_FACTOR } from './figures.js';
import { assertExitCode, FreshHosts } from './fresh-hosts.js';
import { findPeers, type Peer } from './peers.js';

const HOSTS = Array.from({ length: Number(process.env['FAMS_OPS_BENCH_HOSTS'] ?? 3) }, (_, i) => i + 1);
const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 5);
const ON = `${HOSTS.length} hosts`;
const BY_HAND = fileURLToPath(new URL('by-hand.sh', import.meta.url));
const available = bedAvailable();

// The reporter does not show why a test was skipped.
if (!available.ok) console.log(`skipped, ${ON}: ${available.reason}`);

describe.skipIf(!available.ok)(`${ON}${available.ok ? '' : `: ${available.reason}`}`, () => {
  let fresh: FreshHosts;
  let bed: Bed;
  let fams: Fams;
  let peers: readonly Peer[];
  let software = '';

  beforeAll(async () => {
    // Uses the inventory from "init": with many hosts, only some of them run ZooKeeper.
    fresh = await FreshHosts.start(HOSTS);
    ({ bed, fams } = fresh);
    console.log(`\n${cpus().length} cores of ${cpus()[0]?.model ?? 'an unknown model'}, shared by the hosts and fams-ops`);
    software = fresh.archive();
    peers = await findPeers({ bed, hosts: HOSTS, archive: software });
  });
  afterAll(async () => {
    await bed.stop();
  });

  it('installs software and files on empty hosts', async () => {
    const contenders = peers.map((peer) => ({
      name: peer.name,
      run: async () => {
        for (const host of HOSTS) await bed.user(host, ['rm', '-rf', peer.home]);
        const began = performance.now();
        await peer.run();
        return performance.now() - began;
      },
    }));
    const figures = await runInterleaved([{ name: 'fams-ops', run: timeInstallation }, ...contenders], Math.min(3, ROUNDS));
    printFigures(`Installing software and files on ${ON}, without starting services`, figures);
  });

  /** Times "provision" until it begins to start services, then destroys the cluster. */
  const timeInstallation = async (): Promise<number> => {
    const child = fams.spawn('provision');
    const began = performance.now();
    const taken = await new Promise<number>((resolve, reject) => {
      let stderr = '';
      child.stdout.resume();
      child.stderr.setEncoding('utf8').on('data', (text: string) => {
        stderr += text;
        if (!stderr.includes('== Start ')) return;
        resolve(performance.now() - began);
        child.kill('SIGINT');
      });
      child.once('close', () => reject(new Error(stderr)));
    });
    await new Promise((resolve) => child.once('close', resolve));
    assertExitCode(await fams.run('destroy', '--confirm', 'fams', '--data'));
    return taken;
  };

  it('provisions a cluster on empty hosts', async () => {
    printFigures(
      `First provision of ${ON}, software cached`,
      await runInterleaved(fresh.firstProvision(BY_HAND, software), Math.min(3, ROUNDS)),
    );
  });

  it('provisions hosts that are already up to date', async () => {
    assertExitCode(await fams.run('provision'));
    printFigures(`No-op provision of ${ON}`, await runInterleaved(fresh.nothingToChange(), SHORT_RUN_FACTOR * ROUNDS));
    const contenders = peers.map((peer) => ({ name: peer.name, run: () => peer.run().then(() => undefined) }));
    // Leave out the baseline.
    const figures = await runInterleaved([...fresh.nothingToChange().slice(1), ...contenders], ROUNDS);
    printFigures('No-op provision compared with other tools', figures);
  });

  it('verifies', async () => {
    const run = async (...args: readonly string[]): Promise<undefined> => {
      assertExitCode(await fams.run('verify', ...args));
      return undefined;
    };
    const fast = [
      { name: 'baseline: connect, one command, one metadata request', run: () => fresh.floor('metadata') },
      { name: 'fams-ops verify --fast', run: () => run('--fast') },
    ];
    printFigures(`Health check without a JVM on ${ON}`, await runInterleaved(fast, SHORT_RUN_FACTOR * ROUNDS));
    const full = [
      { name: "the article's commands, scripted", run: articleCommands },
      { name: 'fams-ops verify', run: () => run() },
    ];
    printFigures(`Health check with the console round trip on ${ON}`, await runInterleaved(full, Math.min(3, ROUNDS)));
  });

  let messages = 0;
  /** Checks the processes on each host, describes the topic, then produces a record on one host and consumes it on another. */
  const articleCommands = async (): Promise<undefined> => {
    for (const host of HOSTS) await on(host, 'cat /proc/[0-9]*/cmdline | tr "\\0" " " | grep -c kafka.Kafka');
    await on(1, 'bin/kafka-topics.sh --describe --topic user-behavior-topic --zookeeper 192.168.1.1:2181');
    messages += 1;
    await on(1, 'date | bin/kafka-console-producer.sh --broker-list 192.168.1.1:9092 --topic user-behavior-topic');
    // Without a limit, the consumer never exits.
    const all = `--from-beginning --max-messages ${messages}`;
    await on(2, `timeout 60 bin/kafka-console-consumer.sh --zookeeper 192.168.1.2:2181 --topic user-behavior-topic ${all}`);
    return undefined;
  };

  const on = async (host: number, command: string): Promise<void> => {
    const line = `. ~/.fams-ops/fams/conf/tools.env; cd ~/kafka_2.10-0.8.2.1; ${command}`;
    const { code, stdout, stderr } = await bed.ssh(host, [line], { timeoutMs: 120_000 });
    if (code !== 0) throw new Error(`${command}: exit ${code}\n${stdout}${stderr}`);
  };
});
