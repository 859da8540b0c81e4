// The files that monitor writes for the metrics key and for --backup.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { CliSandbox } from './cli-process.js';

let sandbox: CliSandbox;
beforeAll(() => {
  sandbox = new CliSandbox();
});
afterAll(() => {
  sandbox.remove();
});

const read = (path: string): string => readFileSync(join(sandbox.dir, path), 'utf8');
const promtool = (...args: readonly string[]): string => execFileSync('promtool', args, { cwd: sandbox.dir, encoding: 'utf8' });

describe.each([
  { version: '0.8.2.1', quorum: 'zookeeper', other: /kraft|kafka_metadata|min_isr/i },
  { version: '4.4.0', quorum: 'controller', other: /zookeeper/i },
])('monitor with metrics on Kafka $version', ({ version, quorum, other }) => {
  beforeAll(async () => {
    sandbox.write('fams.yaml', `cluster: fams\nkafka: { version: ${version} }\nmetrics: { brokerPort: 9500 }\nhosts: [127.0.0.1]\n`);
    expect(await sandbox.run('monitor', '-o', version, '-i', 'fams.yaml')).toMatchObject({ code: 0 });
  });

  it('lists each exporter as a scrape target', () => {
    const target = (port: number, component: string) => ({
      targets: [`127.0.0.1:${port}`],
      labels: { cluster: 'fams', host: '127.0.0.1', component },
    });
    expect(parse(read(`${version}/prometheus-scrape.yaml`))).toMatchObject({
      scrape_configs: [{ job_name: 'fams-ops-fams', static_configs: [target(9405, quorum), target(9500, 'kafka')] }],
    });
  });

  it('omits the other generation, and the backup files', () => {
    expect(read(`${version}/prometheus-kafka-rules.yaml`) + read(`${version}/grafana-kafka-dashboard.json`)).not.toMatch(other);
    expect(readdirSync(join(sandbox.dir, version)).join()).not.toContain('backup');
  });

  it('writes files that promtool accepts', { tags: ['promtool'] }, () => {
    const rules = 'rule_files: [prometheus-rules.yaml, prometheus-kafka-rules.yaml]\n';
    sandbox.write(`${version}/prometheus.yml`, rules + read(`${version}/prometheus-scrape.yaml`));
    expect(promtool('check', 'config', `${version}/prometheus.yml`)).toContain('SUCCESS');
  });
});

describe('monitor --backup', () => {
  const NAME = String.raw`my 'backups' "100%" $HOME {{ .x }} \\%n`;
  let dir: string;
  const options = (): string =>
    `--check-every 7d --quiet -i ${sandbox.dir}/plain.yaml --metrics-file /var/lib/node_exporter/fams-backup.prom`;

  beforeAll(async () => {
    dir = join(sandbox.dir, NAME);
    sandbox.write('plain.yaml', 'cluster: fams\nhosts: [127.0.0.1]\n');
    const args = ['-o', 'kit', '-i', 'plain.yaml', '--metrics', '/var/lib/node_exporter/fams.prom', '--backup', NAME];
    expect(await sandbox.run('monitor', ...args)).toMatchObject({ code: 0 });
  });

  it('quotes the directory for systemd', () => {
    const quoted = String.raw`"${sandbox.dir}/my 'backups' \"100%%\" $$HOME {{ .x }} \\\\%%n"`;
    expect(read('kit/fams-ops-backup.service')).toContain(` backup ${quoted} ${options()}\n`);
  });

  it('quotes the directory for cron and the shell', () => {
    const [, args = ''] = /^\d+ \* \* \* \* .*? backup (.*)$/m.exec(read('kit/fams-ops-backup.cron')) ?? [];
    expect(args).not.toMatch(/(?<!\\)%|\\\\/);
    const words = execFileSync('sh', ['-c', `printf '%s\\n' ${args.replaceAll('\\%', '%')}`], { encoding: 'utf8' });
    expect(words.trimEnd().split('\n')).toEqual([dir, ...options().split(' ')]);
  });

  it('alerts if the backup is too old or its metric is absent', { tags: ['promtool'] }, () => {
    const annotations = {
      summary: `No backup of cluster fams to ${dir} has completed in the last 3 hours`,
      remedy: /remedy: '(.*)'/.exec(read('kit/prometheus-backup-rules.yaml'))?.[1],
    };
    const firing = [{ exp_labels: { cluster: 'fams', severity: 'warning' }, exp_annotations: annotations }];
    const at = (time: string, alerts: readonly object[]) => ({ eval_time: time, alertname: 'FamsOpsBackupTooOld', exp_alerts: alerts });
    const backupAtZero = (cluster: string) => [
      { series: `fams_ops_backup_last_success_timestamp_seconds{cluster="${cluster}"}`, values: '0+0x240' },
    ];
    const tests = [
      { interval: '1m', input_series: backupAtZero('fams'), alert_rule_test: [at('3h', []), at('3h20m', firing)] },
      { interval: '1m', input_series: backupAtZero('other'), alert_rule_test: [at('20m', firing)] },
    ];
    sandbox.write('kit/test.yaml', stringify({ rule_files: ['prometheus-backup-rules.yaml'], tests }, { aliasDuplicateObjects: false }));
    expect(promtool('test', 'rules', 'kit/test.yaml')).toContain('SUCCESS');
  });

  it.each(['', 'two\nlines'])('rejects the directory %j and writes nothing', async (name) => {
    expect(await sandbox.run('monitor', '-o', 'rejected', '-i', 'plain.yaml', '--backup', name)).toMatchObject({ code: 2 });
    expect(readdirSync(sandbox.dir)).not.toContain('rejected');
  });
});
