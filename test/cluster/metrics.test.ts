// The metrics key on both Kafka generations: added to, changed on and removed from a running cluster, and scraped by a real Prometheus.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { cacheJmxExporter } from '../support/clients/kafka-jars.js';
import { Kcat } from '../support/clients/kcat.js';
import { queryPrometheus, readDashboardQueries, readExporterAlerts, startPrometheus } from '../support/clients/prometheus.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const inventory = { streaming: false, kafka: { heap: '256m' }, topics: [{ name: 'orders' }] };
/** Follows an alert's query: the threshold, and possibly a clause that also fires if the metric is missing. */
const THRESHOLD = / (?:>|<|==) [\d.]+(?: or absent\([^()]+\))?$/;

/** Unlike `Kcat.write`, this reports a failed write: `stop` rejects. */
function writeSteadily(kcat: Kcat): { stop(): Promise<readonly string[]> } {
  const over = new AbortController();
  const writing = (async (): Promise<readonly string[]> => {
    const written: string[] = [];
    while (!over.signal.aborted) {
      const lines = Array.from({ length: 20 }, (_, i) => `record-${written.length + i}`);
      await kcat.produce('orders', lines);
      written.push(...lines);
      await sleep(1000);
    }
    return written;
  })();
  writing.catch(() => undefined);
  return {
    stop: () => {
      over.abort();
      return writing;
    },
  };
}

describeGenerations('metrics', { hosts: HOSTS.length, inventory }, ({ bed, generation, fams }) => {
  const kcat = new Kcat(bed, HOSTS, 9092, [...generation.kcat, '-X', 'message.send.max.retries=100']);
  let writer: ReturnType<typeof writeSteadily> | undefined;
  let portsWithoutMetrics: readonly string[];

  /** Applies the change, and checks that a second run changes nothing. @returns the restarted component of each restart */
  async function provision(changes: TestInventory): Promise<readonly string[]> {
    await fams.writeInventory(changes);
    const { actions } = (await fams.succeed('provision')).result;
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    return actions.flatMap(({ kind, component }) => (kind === 'service-restart' ? [component] : []));
  }
  const restartsOf = (...components: readonly string[]): readonly string[] => components.flatMap((name) => HOSTS.map(() => name));

  /** Listening sockets of the first host, without the port that only the ZooKeeper leader opens. */
  async function listeners(): Promise<readonly string[]> {
    const { stdout } = await bed.network(1, ['ss', '-Hlnt']);
    const sockets = stdout.split('\n').flatMap((line) => line.split(/\s+/)[3] ?? []);
    return sockets.filter((socket) => !socket.endsWith(':2888')).toSorted();
  }
  const withPorts = (...ports: readonly number[]): readonly string[] =>
    [...portsWithoutMetrics, ...ports.map((port) => `${bed.address(1)}:${port}`)].toSorted();

  beforeAll(async () => {
    await cacheJmxExporter();
    portsWithoutMetrics = await listeners();
    writer = writeSteadily(kcat);
  });

  afterAll(async () => {
    await writer?.stop().catch(() => undefined);
  });

  it('refuses a metrics port that another process uses, before any restart', async () => {
    await fams.writeInventory({ metrics: { brokerPort: 22 } });
    const run = await fams.run('provision');
    expect(run.code, describeRun(run)).not.toBe(0);
    expect(JSON.stringify(run.error)).toContain('metrics.brokerPort');
    await fams.writeInventory();
    await fams.succeed('plan', '--exit-code');
  });

  it("adds the exporters in one rolling restart, and opens only their ports on the host's address", async () => {
    expect(await provision({ metrics: true })).toEqual(restartsOf(generation.voter, 'kafka'));
    expect(await listeners()).toEqual(withPorts(9404, 9405));
  });

  it('gives Prometheus data for every dashboard query and every alert', { tags: ['prometheus', 'curl'] }, async () => {
    const dir = join(bed.home, 'monitoring');
    await fams.succeed('monitor', '--output', dir);
    await startPrometheus(bed, dir);
    await kcat.consume('orders');
    const alerts = (await readExporterAlerts(dir)).map(({ expr }) => expr);
    expect(alerts.filter((expr) => !THRESHOLD.test(expr))).toEqual([]);
    const pending = new Set([...(await readDashboardQueries(dir, 'fams')), ...alerts.map((expr) => expr.replace(THRESHOLD, ''))]);
    await waitUntil('data for every query', 180_000, async () => {
      await sleep(10_000);
      for (const expr of pending) {
        const samples = await queryPrometheus(bed, expr);
        if (samples.length > 0 && samples.every(({ value }) => Number.isFinite(value))) pending.delete(expr);
      }
      return pending.size === 0 || [...pending].join('\n');
    });
    const valuesOf = async (expr: string): Promise<readonly number[]> => (await queryPrometheus(bed, expr)).map(({ value }) => value);
    expect(await valuesOf('count(jmx_scrape_error == 0)')).toEqual([6]);
    expect(await valuesOf('sum(kafka_controller_active)')).toEqual([1]);
    expect(await valuesOf('sum(kafka_server_records_in_total) > bool 0')).toEqual([1]);
    expect(await valuesOf('count(kafka_metadata_lag_seconds < 30 or zookeeper_last_zxid > 2^32)')).toEqual([
      generation.voter === 'controller' ? 6 : 3,
    ]);
    expect(await queryPrometheus(bed, '{topic!=""} or {partition!=""} or {_objectname!=""}')).toEqual([]);
  });

  it('restarts only the brokers when their metrics port changes', async () => {
    expect(await provision({ metrics: { brokerPort: 9500 } })).toEqual(restartsOf('kafka'));
    expect(await listeners()).toEqual(withPorts(9500, 9405));
  });

  it('removes the exporters in one rolling restart', async () => {
    expect(await provision({})).toEqual(restartsOf(generation.voter, 'kafka'));
    expect(await listeners()).toEqual(withPorts());
  });

  it('has failed no write and lost no record', async () => {
    const written = (await writer?.stop()) ?? [];
    const found = new Set(await kcat.consume('orders'));
    expect(written.length).toBeGreaterThan(0);
    expect(written.filter((record) => !found.has(record))).toEqual([]);
  });

  it('leaves no exporter files after destroy, although the key is gone', async () => {
    await fams.succeed('destroy', '--confirm', 'fams');
    expect((await bed.user(1, ['sh', '-c', 'find "$HOME" -name "*jmx*" -o -name "*-metrics.yaml"'])).stdout).toBe('');
  });
});
