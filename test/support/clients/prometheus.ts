// A real Prometheus on the operator side of a test bed, configured with the files that `monitor` writes.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import type { Bed } from '../bed/bed.js';

const ADDRESS = '127.0.0.1:9090';

const responseSchema = z.object({
  data: z.object({ result: z.array(z.object({ metric: z.record(z.string(), z.string()), value: z.tuple([z.number(), z.string()]) })) }),
});
const rulesSchema = z.object({ groups: z.array(z.object({ rules: z.array(z.object({ alert: z.string(), expr: z.string() })) })) });
const dashboardSchema = z.object({
  panels: z.array(z.object({ targets: z.array(z.object({ expr: z.string() })) })),
  templating: z.object({ list: z.array(z.object({ definition: z.string().optional() })) }),
});

export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Stops with the test bed. @param dir the output directory of `monitor` */
export async function startPrometheus(bed: Bed, dir: string): Promise<void> {
  const scrape = await readFile(join(dir, 'prometheus-scrape.yaml'), 'utf8');
  const config = join(dir, 'prometheus.yml');
  await writeFile(config, `rule_files: [prometheus-kafka-rules.yaml]\n${scrape.replace('scrape_interval: 30s', 'scrape_interval: 10s')}`);
  const flags = [`--config.file=${config}`, `--storage.tsdb.path=${join(dir, 'data')}`, `--web.listen-address=${ADDRESS}`];
  const child = bed.spawnOperator(['prometheus', ...flags]);
  child.stdout.resume();
  child.stderr.resume();
}

export async function queryPrometheus(bed: Bed, expr: string): Promise<readonly Sample[]> {
  const url = `http://${ADDRESS}/api/v1/query`;
  const { code, stdout, stderr } = await bed.operator(['curl', '-sS', '--noproxy', '*', '--data-urlencode', `query=${expr}`, url]);
  if (code !== 0 || !stdout.includes('"status":"success"')) throw new Error(`${expr}: ${stdout}${stderr}`);
  return responseSchema.parse(JSON.parse(stdout)).data.result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }));
}

export async function readExporterAlerts(dir: string): Promise<readonly { readonly alert: string; readonly expr: string }[]> {
  const { groups } = rulesSchema.parse(parse(await readFile(join(dir, 'prometheus-kafka-rules.yaml'), 'utf8')));
  return groups.flatMap(({ rules }) => rules);
}

/** The queries of all panels and variables, with the variables replaced as Grafana would. */
export async function readDashboardQueries(dir: string, cluster: string): Promise<readonly string[]> {
  const { panels, templating } = dashboardSchema.parse(JSON.parse(await readFile(join(dir, 'grafana-kafka-dashboard.json'), 'utf8')));
  const variables = templating.list.flatMap(({ definition }) => definition?.replace(/^label_values\((\w+), (\w+)\)$/, '$1{$2!=""}') ?? []);
  const queries = panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
  return [...variables, ...queries].map((expr) => expr.replaceAll('$cluster', cluster).replaceAll('$__rate_interval', '2m'));
}
