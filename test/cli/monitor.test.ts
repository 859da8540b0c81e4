// The monitoring kit: rules and panels use only metrics that fams-ops exports, and each tool can read its file.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseExposition } from '../unit/views/parse-exposition.js';
import { expectDocumented } from './documented.js';
import { CliSandbox, parseDocument, type CliResult } from './cli-process.js';

const EXPECTED = fileURLToPath(new URL('../unit/views/expected/', import.meta.url));
const ARTICLE = fileURLToPath(new URL('../../inventory/article.yaml', import.meta.url));

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly annotations: Readonly<Record<string, string>>;
}
interface Dashboard {
  readonly panels: readonly { readonly title: string; readonly targets: readonly { readonly expr: string }[] }[];
  readonly templating: { readonly list: readonly { readonly query: string }[] };
}

/** The labels of each metric in the expected Prometheus output. */
const metrics = new Map<string, Set<string>>();
for (const file of readdirSync(EXPECTED).filter((name) => name.endsWith('.prom')))
  for (const { name, series } of parseExposition(readFileSync(join(EXPECTED, file), 'utf8')))
    metrics.set(name, new Set([...(metrics.get(name) ?? []), ...series.flatMap(({ labels }) => Object.keys(labels))]));

let sandbox: CliSandbox;
let readKitFile: (name: string) => string;
beforeAll(async () => {
  sandbox = new CliSandbox();
  const result = parseDocument(await sandbox.run('monitor', '-o', 'kit', '-i', ARTICLE, '--json')).result;
  expectDocumented('monitor', result);
  readKitFile = (name) => readFileSync(join(sandbox.dir, 'kit', name), 'utf8');
});
afterAll(() => {
  sandbox.remove();
});

const rules = (): readonly Rule[] =>
  (parse(readKitFile('prometheus-rules.yaml')) as { groups: { rules: Rule[] }[] }).groups.flatMap((group) => group.rules);
const dashboard = (): Dashboard => JSON.parse(readKitFile('grafana-dashboard.json')) as Dashboard;

/** Returns the metrics and labels in an expression that fams-ops does not export. */
function unknownMetricsAndLabels(expr: string): readonly string[] {
  const named = [...expr.matchAll(/\b(?:fams_ops|kafka|zk)_\w+/g)].map(([name]) => name);
  const labels = new Set(named.flatMap((name) => [...(metrics.get(name) ?? [])]));
  const used = [...expr.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, list = '']) => list.split(/,\s*/));
  if (named.length === 0) return [`no fams-ops metric in ${expr}`];
  return [...named.filter((name) => !metrics.has(name)), ...used.filter((label) => !labels.has(label))];
}

describe('the monitoring kit', () => {
  it('alerts only on existing metrics and labels, and gives each alert a remedy', () => {
    expect(rules().length).toBeGreaterThan(5);
    for (const { alert, expr, annotations } of rules()) {
      expect([alert, unknownMetricsAndLabels(expr)]).toEqual([alert, []]);
      const labels = new Set([...expr.matchAll(/\b(?:fams_ops|kafka|zk)_\w+/g)].flatMap(([name]) => [...(metrics.get(name) ?? [])]));
      const shown = Object.values(annotations).flatMap((text) => [...text.matchAll(/\$labels\.(\w+)/g)].map(([, label = '']) => label));
      expect([alert, shown.filter((label) => !labels.has(label))]).toEqual([alert, []]);
      expect(annotations['remedy']).toBeTruthy();
    }
  });

  it('graphs only existing metrics', () => {
    for (const { title, targets } of dashboard().panels)
      for (const { expr } of targets) expect([title, unknownMetricsAndLabels(expr)]).toEqual([title, []]);
  });

  it('fills every placeholder and uses the absolute path of the inventory', () => {
    for (const name of readdirSync(join(sandbox.dir, 'kit'))) expect([name, readKitFile(name).match(/\$\{\w+\}/g)]).toEqual([name, null]);
    expect(readKitFile('fams-ops.service')).toContain(`-i ${ARTICLE}\n`);
  });

  it('has rules that promtool accepts', { tags: ['promtool'] }, () => {
    const output = execFileSync('promtool', ['check', 'rules', join(sandbox.dir, 'kit/prometheus-rules.yaml')], { encoding: 'utf8' });
    expect(output).toContain(`SUCCESS: ${rules().length} rules found`);
  });

  it('omits the ZooKeeper alert and panel for KRaft', async () => {
    sandbox.write('kraft.yaml', 'cluster: fams\nkafka: { version: 4.4.0 }\nhosts: [127.0.0.1]\n');
    expect(await sandbox.run('monitor', '-o', 'kraft', '-i', 'kraft.yaml')).toMatchObject({ code: 0 });
    const kraft = (name: string): string => readFileSync(join(sandbox.dir, 'kraft', name), 'utf8');
    for (const name of readdirSync(join(sandbox.dir, 'kraft')))
      expect([name, kraft(name).match(/zookeeper|\bzk_/gi)]).toEqual([name, null]);
    const { groups } = parse(kraft('prometheus-rules.yaml')) as { groups: { rules: Rule[] }[] };
    const alerts = groups.flatMap((group) => group.rules.map(({ expr }) => expr));
    expect(rules().filter(({ expr }) => !alerts.includes(expr))).toMatchObject([{ alert: 'ZooKeeperMemberIsOff' }]);
    const titles = (JSON.parse(kraft('grafana-dashboard.json')) as Dashboard).panels.map(({ title }) => title);
    expect(dashboard().panels.filter(({ title }) => !titles.includes(title))).toMatchObject([{ title: 'ZooKeeper latency' }]);
  });

  it('rejects a path that is unsafe in a crontab', async () => {
    expect(await sandbox.run('monitor', '-o', 'kit', '-i', ARTICLE, '--metrics', '/var/my metrics.prom')).toMatchObject({ code: 2 });
  });
});

describe('the commands of the monitoring kit', () => {
  /** A server on the only host's SSH port that does not speak SSH. */
  let nonSshServer: Server;
  let kit: (name: string) => string;
  beforeAll(async () => {
    nonSshServer = createServer((socket) => socket.on('error', () => undefined).end('220 no ssh server\r\n')).listen(0, '127.0.0.1');
    await once(nonSshServer, 'listening');
    const address = nonSshServer.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    sandbox.write('one.yaml', `cluster: fams\nssh: { port: ${port} }\nhosts: [127.0.0.1]\n`);
    expect(await sandbox.run('monitor', '-o', 'one', '-i', 'one.yaml', '--metrics', 'fams.prom')).toMatchObject({ code: 0 });
    kit = (name) => readFileSync(join(sandbox.dir, 'one', name), 'utf8');
  });
  afterAll(() => nonSshServer.close());

  const capture = (text: string, pattern: RegExp): string => pattern.exec(text)?.[1] ?? `no ${pattern.source}`;
  const cronLine = (command: string): string =>
    capture(kit('fams-ops.cron'), new RegExp(`^[\\d*][^a-z]*\\S+ +(\\S+ \\S+ ${command} .*)$`, 'm'));
  /** Runs a command line as cron, systemd and Nagios do, but with no programs on the PATH. */
  const runWithEmptyPath = (line: string): Promise<CliResult> =>
    sandbox.command(['/usr/bin/env', '-i', 'PATH=/nowhere', `HOME=${sandbox.dir}`, '/bin/sh', '-c', line]).ended;
  const metricsAfter = async (line: string): Promise<string> => {
    rmSync(join(sandbox.dir, 'fams.prom'), { force: true });
    expect(await runWithEmptyPath(line)).toMatchObject({ code: 0 });
    return readFileSync(join(sandbox.dir, 'fams.prom'), 'utf8');
  };

  it('write metrics from systemd and from cron', async () => {
    expect(await metricsAfter(capture(kit('fams-ops.service'), /^ExecStart=(.*)$/m))).toContain('fams_ops_up{cluster="fams"} 0');
    expect(await metricsAfter(cronLine('verify'))).toContain('fams_ops_up{cluster="fams"} 0');
  });

  it('report unreachable hosts in the nightly drift check', async () => {
    const { stdout, stderr } = await runWithEmptyPath(cronLine('plan'));
    expect(stdout).toContain('could not be checked');
    expect(stderr).toContain('220 no ssh server');
  });

  it('report a status to Nagios and Icinga', async () => {
    const words = JSON.parse(capture(kit('icinga2.conf'), /^ {2}command = (\[.*\])$/m)) as string[];
    for (const line of [capture(kit('nagios.cfg'), /^ {2}command_line +(.*)$/m), words.join(' ')]) {
      const { code, stdout } = await runWithEmptyPath(line);
      expect([code, stdout.split(':')[0]]).toEqual([2, 'FAMS-OPS CRITICAL']);
    }
  });
});
