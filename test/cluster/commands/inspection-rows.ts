// Rows for the commands that report on a healthy cluster.
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { PROBE_TOPIC } from '../../../src/model/queries/internal-topics.js';
import { BASE } from '../../support/faults/faults.js';
import { softwareJars } from '../../support/clients/kafka-jars.js';
import { HOSTS } from './generations.js';
import { nonEmptyLines, stdoutOf } from './kafka-tools.js';
import type { Row } from './row.js';
import { DEADLINE_MS, ORDERS, PARTITIONS, sum } from './shared-cluster.js';

/** Oldest first. The log is rotated at 10 MB, which can happen during any row. */
const BROKER_LOGS = ['log/kafka.log.1', 'log/kafka.log'];

export const INSPECTION_ROWS: readonly Row[] = [
  {
    command: 'check',
    title: 'recognizes the ports and the data of the provisioned cluster',
    test: async (cluster) => {
      const { checks } = (await cluster.fams.succeed('check')).result;
      expect(checks.filter(({ status }) => !['ok', 'skip'].includes(status))).toEqual([]);
      expect(checks.find(({ id }) => id === 'host.reach')?.message).toMatch(/^can reach .* on \d+ ports \([1-9]\d* in use\)/);
    },
  },
  {
    command: 'status',
    title: 'reports the broker ids that kcat sees and the pids of the JVMs',
    test: async (cluster) => {
      const { services } = (await cluster.fams.succeed('status')).result;
      const { brokers } = await cluster.kcat.metadata();
      for (const host of HOSTS) {
        const address = cluster.bed.address(host);
        const broker = services.find((service) => service.host === address && service.component === 'kafka');
        expect(broker).toMatchObject({ state: 'running', id: brokers.find(({ name }) => name.startsWith(`${address}:`))?.id });
        expect(await cluster.shell(host, `tr '\\0' '\\n' </proc/${String(broker?.pid)}/cmdline`)).toContain('kafka.Kafka');
      }
    },
  },
  {
    command: 'verify',
    title: 'reports a healthy cluster and writes only to its probe topic',
    test: async (cluster) => {
      const ends = async (topic: string): Promise<number> => sum(await cluster.kcat.ends(topic, 3));
      const [probes, orders] = [await ends(PROBE_TOPIC), await ends(ORDERS)];
      expect((await cluster.fams.succeed('verify', '--fast')).result.status).toBe('ok');
      expect(await ends(PROBE_TOPIC)).toBeGreaterThanOrEqual(probes + 3);
      expect(await ends(ORDERS)).toBe(orders);
    },
  },
  {
    command: 'verify',
    title: 'exports exactly one active controller to Prometheus',
    test: async ({ bed, fams }) => {
      const argv = fams.argv('verify', '--fast', '--format', 'prometheus').filter((argument) => argument !== '--json');
      const { stdout } = await bed.operator(argv, { timeoutMs: DEADLINE_MS });
      const samples = stdout.matchAll(/^kafka_controller_kafkacontroller_activecontrollercount\{.*\} (\d)$/gm);
      expect([...samples].map(([, value]) => value).toSorted()).toEqual(['0', '0', '1']);
    },
  },
  {
    command: 'whatif',
    title: 'predicts that the cluster survives the loss of one host, but not two',
    test: async (cluster) => {
      expect((await cluster.fams.succeed('whatif')).result.canLose).toBe(1);
      const { result } = await cluster.fams.run('whatif', '--lose', [2, 3].map((host) => cluster.bed.address(host)).join());
      expect(result.hosts).toMatchObject([{ quorum: false }]);
      expect(result.hosts.flatMap(({ offline, belowMinIsr }) => [...offline, ...belowMinIsr])).toEqual(
        expect.arrayContaining(PARTITIONS.map((partition) => `${ORDERS}/${partition}`)),
      );
    },
  },
  {
    command: 'web',
    title: 'serves the record count that kcat sees',
    test: async ({ bed, fams, kcat }) => {
      const records = sum(await kcat.ends(ORDERS, 3));
      const server = fams.spawn('web', '127.0.0.1:0');
      const closed = once(server, 'close');
      const output = { server: '', events: '' };
      server.stdout.on('data', (chunk: Buffer) => (output.server += chunk.toString()));
      try {
        await expect.poll(() => output.server, { timeout: DEADLINE_MS }).toMatch(/"http:.*\/"/);
        // curl exits when the server does.
        const viewer = bed.spawnOperator(['curl', '-sN', `${/http:[^"]+/.exec(output.server)?.[0] ?? ''}events`]);
        viewer.stdout.on('data', (chunk: Buffer) => (output.events += chunk.toString()));
        const row = new RegExp(`"${ORDERS}":\\{[^}]*"records":${records}[,}]`);
        await expect.poll(() => output.events, { timeout: DEADLINE_MS }).toMatch(row);
      } finally {
        server.kill('SIGINT');
        await closed;
      }
    },
  },
  {
    command: 'logs',
    title: "prints lines from each broker's log",
    test: async (cluster) => {
      const { lines } = (await cluster.fams.succeed('logs', 'kafka', '-n', '5')).result;
      for (const host of HOSTS) {
        const printed = lines.filter((one) => one.host === cluster.bed.address(host) && one.line.trim() !== '').map(({ line }) => line);
        expect(printed).not.toEqual([]);
        const logged = await cluster.shell(host, `cd ${BASE} && cat ${BROKER_LOGS.join(' ')} 2>/dev/null | tail -n 5000`);
        expect(logged).toEqual(expect.arrayContaining(printed));
      }
    },
  },
  {
    command: 'logs',
    title: 'finds the lines that grep finds on each host, and none from before --since',
    test: async (cluster) => {
      const text = 'Kafka Server';
      const search = async (...flags: readonly string[]) =>
        (await cluster.fams.succeed('logs', 'kafka', '--grep', text, ...flags)).result.lines;
      const lines = await search('--since', '1d');
      for (const host of HOSTS) {
        const logged = await cluster.shell(host, `cd ${BASE} && grep -hF '${text}' log/kafka.log*`);
        const printed = lines.filter((one) => one.host === cluster.bed.address(host)).map(({ line }) => line);
        expect(logged).not.toEqual([]);
        expect(printed).toEqual(expect.arrayContaining([...logged]));
      }
      expect(await search('--since', new Date().toISOString())).toEqual([]);
    },
  },
  {
    command: 'exec',
    title: 'passes its arguments unchanged',
    test: async (cluster) => {
      const { hosts } = (await cluster.fams.succeed('exec', '--', 'printf', '[%s]', '$(id)', "it's; a\nline")).result;
      expect(hosts.map(({ stdout }) => stdout)).toEqual(HOSTS.map(() => "[$(id)][it's; a\nline]"));
    },
  },
  {
    command: 'diag',
    title: "archives the check results and each broker's metadata, config and log, without private keys",
    test: async (cluster) => {
      const [archive, folder] = [join(cluster.bed.home, 'diag.tar.gz'), join(cluster.bed.home, 'diag')];
      // The archive has only the end of each log, which need not include any particular line of the broker's.
      const markerOf = (host: number): string => `a recent line on host ${host}`;
      for (const host of HOSTS)
        await cluster.shell(host, `test -f ${BASE}/log/kafka.log && echo '${markerOf(host)}' >>${BASE}/log/kafka.log`);
      expect((await cluster.fams.succeed('diag', '--output', archive)).result).toMatchObject({ missing: [] });
      mkdirSync(folder);
      await execa('tar', ['-xzf', archive, '-C', folder, '--strip-components', '1']);
      const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
      expect(JSON.parse(read('verdict.json'))).toMatchObject({ status: 'ok' });
      for (const number of HOSTS) {
        const host = `hosts/${cluster.bed.address(number)}`;
        expect(read(`${host}/kafka/metadata.json`)).toContain(`"${ORDERS}"`);
        expect(read(`${host}/conf/server.properties`)).toMatch(/^log\.retention\.hours=48$/m);
        const logs = BROKER_LOGS.map((name) => `${host}/${name}`).filter((path) => existsSync(join(folder, path)));
        const logged = logs.map(read).join('');
        expect(logged).toContain(markerOf(number));
        expect(logged).toMatch(/^\d{4}-\d\d-\d\d[ T][\d:,]+ (?:INFO|WARN) /m);
        expect(read(`${host}/process/kafka.threads`)).toMatch(/^Full thread dump/m);
      }
      const keys = await execa('grep', ['-rlE', '-e', '-----BEGIN [A-Z ]*PRIVATE KEY', folder], { reject: false });
      expect([keys.exitCode, keys.stdout]).toEqual([1, '']);
    },
  },
  {
    command: 'client-config',
    title: 'lists the brokers that kcat sees',
    only: 'zookeeper',
    test: async (cluster) => {
      const { brokers } = (await cluster.fams.succeed('client-config')).result;
      expect(brokers.split(',')).toEqual((await cluster.kcat.metadata()).brokers.map(({ name }) => name).toSorted());
    },
  },
  {
    command: 'client-config',
    title: "writes credentials that give Kafka's Java client access to the user's topic only",
    only: 'kraft',
    test: async (cluster) => {
      const { bed, kcat, generation } = cluster;
      const file = join(bed.home, 'shop.properties');
      const { brokers } = (await cluster.fams.succeed('client-config', '--user', 'shop', '--output', file)).result;
      const tool = join(dirname(await softwareJars(generation.software.kafka)), 'bin', 'kafka-get-offsets.sh');
      const argv = [tool, '--bootstrap-server', brokers, '--command-config', file];
      const offsets = nonEmptyLines(stdoutOf(argv, await bed.operator(argv, { timeoutMs: DEADLINE_MS })));
      expect(offsets).toEqual((await kcat.ends(ORDERS, 3)).map((end, partition) => `${ORDERS}:${partition}:${end}`));
    },
  },
];
