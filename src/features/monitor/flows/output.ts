// monitor: generates monitoring configuration for Prometheus, Grafana, Nagios, Icinga, systemd and cron. It contacts no host.
import { mkdir } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join, resolve } from 'node:path';
import type { Cluster } from '../../../model/cluster.js';
import { AppError } from '../../../errors/app-error.js';
import { loadInventory } from '../../../inventory/load.js';
import { replaceFile } from '../../../util/replace-file.js';
import { applicationPanels, renderExporterDashboard } from './output/exporter-dashboard.js';
import {
  renderHealthDashboard,
  renderMonitoringFile,
  renderRules,
  type MetadataQuorumKind,
  type Placeholders,
} from './output/templates.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../../run/options.js';
import { backupMonitoring } from '../../backup/plan/monitoring.js';
import { renderScrapeConfig } from './output/exporters.js';

/** Each has a folder in templates/monitor, whose alert rules apply if the inventory has the section. */
const SECTIONS_WITH_RULES = ['applications', 'connect', 'mirror'] as const;

const ADD_RULES = 'add it to rule_files in prometheus.yml';
const IMPORT_DASHBOARD = 'import it in Grafana: Dashboards > New > Import';

const SCHEDULING_FILES = [
  ['fams-ops.service', 'copy it to /etc/systemd/system/'],
  ['fams-ops.timer', 'copy it to the same directory, then run: systemctl enable --now fams-ops.timer'],
  ['fams-ops.cron', 'or, without systemd, copy it to /etc/cron.d/fams-ops'],
  ['icinga2.conf', 'copy it to /etc/icinga2/conf.d/'],
  ['nagios.cfg', 'copy it to a directory listed as cfg_dir in your main nagios.cfg'],
] as const;

interface MonitoringFile {
  readonly name: string;
  readonly use: string;
  readonly text: string;
}

export interface MonitorOptions extends FlowOptions {
  readonly output: string;
  /** Paths of Node.js and the fams-ops script. Timers and monitoring agents do not have nvm, fnm or volta on their PATH. */
  readonly node: string;
  readonly program: string;
  /** Metrics file, in the directory of node_exporter's textfile collector. */
  readonly metrics: string;
  /** Directory for an hourly backup; undefined for none. */
  readonly backup?: string | undefined;
}

export interface MonitorResult {
  readonly output: string;
  readonly files: readonly { readonly name: string; readonly use: string }[];
}

/** @throws AppError USAGE for a path that would need quoting in the generated files */
export async function monitor(options: MonitorOptions): Promise<Outcome<MonitorResult>> {
  const { inventory, output, node, program, metrics } = options;
  const { cluster } = await loadInventory(inventory);
  const placeholders = {
    cluster: cluster.name,
    user: userInfo().username,
    node: requireUnquotedPath(node),
    program: requireUnquotedPath(program),
    metrics: requireUnquotedPath(metrics),
    inventory: requireUnquotedPath(inventory),
  };
  const quorum = cluster.hosts.some(({ roles }) => roles.includes('zookeeper')) ? 'zookeeper' : 'kraft';
  const ofBackup = backupMonitoring(options, placeholders.metrics);
  const files = [
    ...healthCheckFiles(cluster, quorum, placeholders),
    ...(cluster.metrics === undefined ? [] : exporterFiles(cluster, quorum, placeholders)),
    ...renderFiles(ofBackup.files, { ...placeholders, ...ofBackup.placeholders }),
  ];
  await mkdir(output, { recursive: true }).catch((cause: unknown) => {
    throw new AppError('USAGE', 'Cannot create the output directory.', {
      where: { file: output },
      todo: ['Choose another directory with --output.'],
      cause,
    });
  });
  for (const { name, text } of files) await replaceFile(join(output, name), text);
  return successOutcome(cluster.name, { output, files: files.map(({ name, use }) => ({ name, use })) });
}

const healthCheckFiles = (cluster: Cluster, quorum: MetadataQuorumKind, placeholders: Placeholders): readonly MonitoringFile[] => [
  {
    name: 'prometheus-rules.yaml',
    use: ADD_RULES,
    text: renderRules('prometheus-rules.yaml', [quorum, ...SECTIONS_WITH_RULES.filter((key) => cluster[key] !== undefined)], placeholders),
  },
  {
    name: 'grafana-dashboard.json',
    use: IMPORT_DASHBOARD,
    text: renderHealthDashboard(quorum, cluster.applications === undefined ? [] : applicationPanels()),
  },
  ...renderFiles(SCHEDULING_FILES, placeholders),
];

const exporterFiles = (cluster: Cluster, quorum: MetadataQuorumKind, placeholders: Placeholders): readonly MonitoringFile[] => [
  { name: 'prometheus-scrape.yaml', use: 'add it to scrape_config_files in prometheus.yml', text: renderScrapeConfig(cluster) },
  { name: 'prometheus-kafka-rules.yaml', use: ADD_RULES, text: renderRules('prometheus-kafka-rules.yaml', [quorum], placeholders) },
  { name: 'grafana-kafka-dashboard.json', use: IMPORT_DASHBOARD, text: renderExporterDashboard(quorum) },
];

const renderFiles = (files: readonly (readonly [name: string, use: string])[], placeholders: Placeholders): readonly MonitoringFile[] =>
  files.map(([name, use]) => ({ name, use, text: renderMonitoringFile(name, placeholders) }));

/** cron, systemd and Nagios have different quoting rules, so only paths that need no quoting are accepted. */
function requireUnquotedPath(path: string): string {
  const absolute = resolve(path);
  if (/^[\w@+=:,./-]+$/.test(absolute)) return absolute;
  throw new AppError('USAGE', `The path ${absolute} contains characters that are special to cron or systemd.`, {
    where: { file: absolute },
    todo: ['Use a path that contains only letters, digits and /._-+@ characters.'],
  });
}
