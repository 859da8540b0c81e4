// Pure: the scrape configuration for the JMX exporters.
import { stringify } from 'yaml';
import { metricsPortOf } from '../../../../model/queries/metrics.js';
import { componentSpecsFor } from '../../../../registry/specs.js';
import type { Cluster } from '../../../../model/cluster.js';

export function renderScrapeConfig(cluster: Cluster): string {
  const targets = componentSpecsFor(cluster.software).flatMap((spec) => {
    const port = metricsPortOf(cluster, spec)?.port;
    if (port === undefined) return [];
    return cluster.hosts
      .filter(({ roles }) => roles.includes(spec.name))
      .map(({ name, address }) => ({
        targets: [`${address}:${port}`],
        labels: { cluster: cluster.name, host: name, component: spec.name },
      }));
  });
  const job = { job_name: `fams-ops-${cluster.name}`, scrape_interval: '30s', static_configs: targets };
  const header = '# Add this file to scrape_config_files in prometheus.yml. Before Prometheus 2.43, copy the job to scrape_configs.';
  // Prometheus reads YAML 1.1, in which more words need quotes.
  return `${header}\n${stringify({ scrape_configs: [job] }, { version: '1.1' })}`;
}
