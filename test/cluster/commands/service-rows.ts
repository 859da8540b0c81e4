// Rows that stop and start services, and the `history` row that covers all rows before it.
import { expect } from 'vitest';
import { expectDocumented } from '../../cli/documented.js';
import { BASE, Faults } from '../../support/faults/faults.js';
import { OffsetSamplers } from '../../support/bed/offset-samplers.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import { backupDir } from './backup-rows.js';
import { HOSTS } from './generations.js';
import { stdoutOf } from './kafka-tools.js';
import { FIRST_RECORD } from './provision-rows.js';
import type { Row } from './row.js';
import { DEADLINE_MS, ORDERS, PARTITIONS, type SharedCluster } from './shared-cluster.js';

const OTHER_MACHINE = 'desk7';
const KILLED = /^exited with status 137 \(signal KILL\) .*and was restarted$/;

/** Without the JVM that may be writing a CDS archive. */
async function jvmCounts({ bed }: SharedCluster): Promise<readonly number[]> {
  const commands = await Promise.all(HOSTS.map((host) => new Faults(bed).commands(host)));
  return commands.map((lines) => lines.filter((line) => /^\S*java /.test(line) && !line.includes('/new.jsa')).length);
}

export const SERVICE_ROWS: readonly Row[] = [
  {
    command: 'status',
    title: 'counts the restart of a crashed broker, and its offset samples still match kcat',
    only: 'zookeeper',
    test: async (cluster) => {
      const { bed, kcat } = cluster;
      const samples = new OffsetSamplers(bed, HOSTS);
      const sampled = (host: number): Promise<void> =>
        waitUntil(`the offset samples of host ${host}`, DEADLINE_MS, async () => {
          const ends = await kcat.ends(ORDERS, 3);
          const stored = await samples.read([host]);
          const found = ends.map((_, partition) => stored.endAt({ topic: ORDERS, partition }, Infinity));
          return found.join() === ends.join() || `got ${found.join()}, expected ${ends.join()}`;
        });
      await samples.hurry();
      for (const host of HOSTS) await sampled(host);
      await new Faults(bed).signal(1, 'kafka', 'KILL');
      await kcat.produce(
        ORDERS,
        Array.from({ length: 300 }, (_, i) => `after the crash ${i}`),
      );
      await sampled(1);
      // The first checkpoint after a start contains the old end offsets.
      for (const partition of PARTITIONS) {
        const ends = (await samples.read([1])).series({ topic: ORDERS, partition }, 0, Infinity).map(({ end }) => end);
        expect(ends).toEqual(ends.toSorted((a, b) => a - b));
      }
      const { services } = (await cluster.fams.run('status')).result;
      expect(services.filter(({ component }) => component === 'kafka').map(({ restarts }) => restarts)).toEqual([1, 0, 0]);
    },
  },
  {
    command: 'stop',
    title: 'stops all processes, and verify reports that the cluster is down',
    test: async (cluster) => {
      await cluster.fams.succeed('stop');
      expect(await jvmCounts(cluster)).toEqual([0, 0, 0]);
      expect(await new OffsetSamplers(cluster.bed, HOSTS).running()).toEqual([]);
      // The streaming tier has not been launched.
      const installed = (await cluster.fams.processes()).filter((service) => !service.includes(' absent '));
      expect(installed.map((service) => service.split(' ').slice(1, 3).join(' '))).toEqual(
        [cluster.generation.software.voter, 'kafka'].flatMap((component) => HOSTS.map(() => `${component} stopped`)),
      );
      expect((await cluster.fams.run('verify', '--fast')).code).toBe(1);
    },
  },
  {
    command: 'start',
    title: 'starts the cluster with its records, but not the services that were never launched',
    essential: true,
    test: async (cluster) => {
      await cluster.fams.succeed('start');
      await cluster.fams.succeed('verify', '--fast');
      expect(await jvmCounts(cluster)).toEqual([2, 2, 2]);
      expect(await cluster.kcat.consume(ORDERS)).toContain(FIRST_RECORD);
      expect((await cluster.fams.fail(1, 'NOT_READY', 'start', 'calculator')).todo.join()).toContain('fams-ops launch');
    },
  },
  {
    command: 'restart',
    title: 'restarts only the selected services on one host, and waits until the replicas are in sync',
    test: async (cluster) => {
      const { bed, fams, generation } = cluster;
      const before = await cluster.fams.processes();
      const restart = fams.argv('restart', generation.software.voter, 'kafka', '--limit', bed.address(3));
      // Run under a different hostname, which the `history` row checks.
      const argv = ['unshare', '--uts', 'sh', '-c', `hostname ${OTHER_MACHINE}; exec "$@"`, 'sh', ...restart];
      stdoutOf(argv, await bed.operator(argv, { timeoutMs: 2 * DEADLINE_MS }));
      expect(await cluster.underReplicated()).toEqual([]);
      const changed = (await cluster.fams.processes()).filter((service) => !before.includes(service));
      expect(changed.map((service) => service.split(' ').slice(0, 3).join(' '))).toEqual(
        [generation.software.voter, 'kafka'].map((component) => `${bed.address(3)} ${component} running`),
      );
      const shutdowns = await cluster.shell(3, `grep -F 'shut down completed' ${BASE}/log/kafka.log`);
      expect(shutdowns.join()).toMatch(/(Kafka|Broker)Server/);
    },
  },
  {
    command: 'history',
    title: 'lists who changed what, including changes made outside fams-ops',
    test: async (cluster) => {
      const { bed, tools, generation } = cluster;
      const { voter, kafka, configure } = generation.software;
      const all = HOSTS.map((host) => bed.address(host)).join();
      await tools.run(...configure(ORDERS, { 'retention.ms': '7200000' }));
      await cluster.shell(2, `sh ${BASE}/bin/service.sh restart ${BASE} kafka 60`);
      const { result } = await cluster.fams.succeed('history');
      await tools.run(...configure(ORDERS, { 'retention.ms': null }));
      await expect.poll(() => cluster.underReplicated(), { timeout: DEADLINE_MS }).toEqual([]);
      // Restores the preferred leaders on the restarted broker.
      await cluster.fams.succeed('provision');

      expectDocumented('history', result);
      const events = result.events
        .filter((event) => event.kind !== 'run' || !event.command.startsWith('groups '))
        .map((event) => [
          ...(event.kind === 'run' ? [event.machine === OTHER_MACHINE ? 'another' : 'we', event.command] : ['outside']),
          ...event.changes.slice(0, 1).map(({ of, what, from, to, hosts }) => [of, what, from, to, hosts.join()]),
        ]);
      const crash = ['outside', ['kafka', expect.stringMatching(KILLED), undefined, undefined, bed.address(1)]];
      const restored = (records: string): readonly unknown[] => [
        'topic orders-restored',
        `restored ${records} from a backup of fams`,
        undefined,
        undefined,
        '',
      ];
      const isOutsideTopicChange = (event: readonly unknown[]): boolean => event.join().startsWith('outside,topic ');
      expect(events.filter((event) => !isOutsideTopicChange(event))).toEqual([
        ['outside', ['kafka', 'restarted', undefined, undefined, bed.address(2)]],
        ['another', `restart ${voter} kafka --limit ${bed.address(3)}`, [voter, 'restarted', undefined, undefined, bed.address(3)]],
        ['we', 'start', [voter, 'started', undefined, undefined, all]],
        ['we', 'stop', ['kafka', 'stopped', undefined, undefined, all]],
        ...(generation.id === 'zookeeper' ? [crash] : []),
        ['we', 'provision', ['kafka', 'log.retention.hours', null, '48', all]],
        ['we', 'topics delete orders-restored', ['topic orders-restored', 'deleted', undefined, undefined, '']],
        ['we', `restore ${backupDir(cluster)}`, restored('0 records')],
        ['we', `restore ${backupDir(cluster)} --staging`, restored('41 records')],
        ['we', 'topics delete by-hand', ['topic by-hand', 'deleted', undefined, undefined, '']],
        ['we', 'provision', ['kafka', 'software', undefined, `kafka_${kafka.scala}-${kafka.version}`, all]],
      ]);
      const times = result.events.map(({ at }) => at);
      expect(times).toEqual(times.toSorted().toReversed());
      expect(events.filter(isOutsideTopicChange)).toEqual([
        ['outside', [`topic ${ORDERS}`, 'retention.ms', null, '7200000', '']],
        ['outside', ['topic by-hand', 'created', undefined, undefined, '']],
      ]);
    },
  },
];
