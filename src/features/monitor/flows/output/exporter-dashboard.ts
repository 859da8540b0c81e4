// Pure: the Grafana dashboard for the metrics of the JMX exporters, and the panels of the applications.
import type { MetadataQuorumKind } from './templates.js';

interface Panel {
  readonly title: string;
  readonly description: string;
  /** A Grafana unit id. */
  readonly unit: string;
  /** PromQL expressions by legend. */
  readonly queries: Readonly<Record<string, string>>;
}

const CLUSTER = 'cluster="$cluster"';
/** Other applications export JVM metrics under the same names, and may have a cluster label too. */
const JOB = 'job="fams-ops-$cluster"';
/** The high 32 bits of a zxid are the epoch, so only the low 32 bits count transactions. */
const NEWEST_ZXID = `scalar(max(zookeeper_last_zxid{${CLUSTER}}))`;

const BROKER_PANELS: readonly Panel[] = [
  {
    title: 'Bytes in and out',
    description: 'Bytes that producers write and consumers read. On Kafka 0.8, bytes out include replication.',
    unit: 'Bps',
    queries: {
      '{{host}} in': `rate(kafka_server_bytes_in_total{${CLUSTER}}[$__rate_interval])`,
      '{{host}} out': `rate(kafka_server_bytes_out_total{${CLUSTER}}[$__rate_interval])`,
    },
  },
  {
    title: 'Records in',
    description: 'Records that producers write to each broker.',
    unit: 'cps',
    queries: { '{{host}}': `rate(kafka_server_records_in_total{${CLUSTER}}[$__rate_interval])` },
  },
  {
    title: 'Produce latency',
    description: 'Total time of recent produce requests. With acks=all, it includes replication.',
    unit: 's',
    queries: {
      '{{host}} p50': `kafka_network_request_duration_seconds{${CLUSTER}, component="kafka", request="Produce", quantile="0.5"}`,
      '{{host}} p99': `kafka_network_request_duration_seconds{${CLUSTER}, component="kafka", request="Produce", quantile="0.99"}`,
    },
  },
  {
    title: 'Consumer fetch latency',
    description: 'Total time of recent fetch requests. It includes the time that a fetch waits for new records.',
    unit: 's',
    queries: {
      '{{host}} p50': `kafka_network_request_duration_seconds{${CLUSTER}, component="kafka", request="FetchConsumer", quantile="0.5"}`,
      '{{host}} p99': `kafka_network_request_duration_seconds{${CLUSTER}, component="kafka", request="FetchConsumer", quantile="0.99"}`,
    },
  },
  {
    title: 'Requests',
    description: 'Produce and fetch requests of all brokers, and those that failed.',
    unit: 'reqps',
    queries: {
      '{{request}}': `sum by (request) (rate(kafka_network_requests_total{${CLUSTER}, component="kafka"}[$__rate_interval]))`,
      'Failed produce': `sum(rate(kafka_server_failed_produce_requests_total{${CLUSTER}}[$__rate_interval]))`,
      'Failed fetch': `sum(rate(kafka_server_failed_fetch_requests_total{${CLUSTER}}[$__rate_interval]))`,
    },
  },
  {
    title: 'Request handler idle time',
    description: 'A broker below 20% is overloaded.',
    unit: 'percentunit',
    queries: { '{{host}}': `kafka_server_request_handler_idle_ratio{${CLUSTER}, component="kafka"}` },
  },
  {
    title: 'Under-replicated and offline partitions',
    description: 'Each leader reports its under-replicated partitions, and the controller reports those without a leader.',
    unit: 'none',
    queries: {
      '{{host}} under-replicated': `kafka_server_under_replicated_partitions{${CLUSTER}}`,
      Offline: `max(kafka_controller_offline_partitions{${CLUSTER}})`,
    },
  },
  {
    title: 'ISR changes',
    description: 'Shrinks without a broker restart mean that followers cannot keep up.',
    unit: 'ops',
    queries: {
      Shrinks: `sum(rate(kafka_server_isr_shrinks_total{${CLUSTER}}[$__rate_interval]))`,
      Expansions: `sum(rate(kafka_server_isr_expands_total{${CLUSTER}}[$__rate_interval]))`,
    },
  },
  {
    title: 'Leaders and replicas',
    description: 'Uneven numbers mean uneven load; see fams-ops rebalance.',
    unit: 'none',
    queries: { '{{host}} leaders': `kafka_server_leaders{${CLUSTER}}`, '{{host}} replicas': `kafka_server_replicas{${CLUSTER}}` },
  },
  {
    title: 'Active controller',
    description: 'Exactly one node should report 1.',
    unit: 'none',
    queries: { '{{host}}': `kafka_controller_active{${CLUSTER}}` },
  },
];

const QUORUM_PANELS: Readonly<Record<MetadataQuorumKind, readonly Panel[]>> = {
  kraft: [
    {
      title: 'Quorum lag',
      description: 'Age of the last metadata record that each controller and broker applied.',
      unit: 's',
      queries: { '{{host}} {{component}}': `kafka_metadata_lag_seconds{${CLUSTER}}` },
    },
    {
      title: 'Partitions below min ISR',
      description: 'These partitions reject writes with acks=all.',
      unit: 'none',
      queries: { '{{host}}': `kafka_server_under_min_isr_partitions{${CLUSTER}}` },
    },
  ],
  zookeeper: [
    {
      title: 'Quorum lag',
      description: 'Transactions that each ZooKeeper server lacks. Servers are scraped at different times, so small values are normal.',
      unit: 'none',
      queries: { '{{host}}': `clamp(${NEWEST_ZXID} - zookeeper_last_zxid{${CLUSTER}}, 0, ${NEWEST_ZXID} % 2^32)` },
    },
    {
      title: 'ZooKeeper latency',
      description: 'Request latency since the last leader election.',
      unit: 's',
      queries: {
        '{{host}} average': `zookeeper_request_latency_avg_seconds{${CLUSTER}}`,
        '{{host}} maximum': `zookeeper_request_latency_max_seconds{${CLUSTER}}`,
      },
    },
  ],
};

const JVM_PANELS: readonly Panel[] = [
  {
    title: 'Heap',
    description: 'Used share of the maximum heap.',
    unit: 'percentunit',
    queries: { '{{host}} {{component}}': `jvm_memory_used_bytes{${JOB}, area="heap"} / jvm_memory_max_bytes{${JOB}, area="heap"}` },
  },
  {
    title: 'GC time',
    description: 'Share of the time spent in garbage collection pauses.',
    unit: 'percentunit',
    queries: {
      '{{host}} {{component}}': `sum without (gc) (rate(jvm_gc_collection_seconds_sum{${JOB}, gc!~".* Cycles"}[$__rate_interval]))`,
    },
  },
];

const APPLICATION_PANELS: readonly Panel[] = [
  {
    title: 'Applications running',
    description: '1 while an application runs or is on schedule.',
    unit: 'none',
    queries: { '{{application}}': `fams_ops_application_running{${CLUSTER}}` },
  },
  {
    title: 'Application lag',
    description: 'Records that no committed batch has covered.',
    unit: 'none',
    queries: { '{{application}}': `fams_ops_application_lag_records{${CLUSTER}}` },
  },
  {
    title: 'Application input rate',
    description: 'Records that its structured queries read.',
    unit: 'cps',
    queries: { '{{application}}': `fams_ops_application_records_per_second{${CLUSTER}}` },
  },
  {
    title: 'Application batch time',
    description: 'Duration of the last batch.',
    unit: 's',
    queries: { '{{application}}': `fams_ops_application_batch_seconds{${CLUSTER}}` },
  },
];

/** The health dashboard's templates use the ids and rows before this slot. */
const FIRST_FREE_SLOT = 12;

export const applicationPanels = (): readonly object[] => APPLICATION_PANELS.map((panel, i) => toGrafanaPanel(panel, FIRST_FREE_SLOT + i));

const DATASOURCE = { type: 'prometheus', uid: '$datasource' };
const PANEL_SIZE = { w: 12, h: 8 };

export function renderExporterDashboard(quorum: MetadataQuorumKind): string {
  const clusters = `label_values(${quorum === 'kraft' ? 'kafka_raft_epoch' : 'zookeeper_znodes'}, cluster)`;
  const dashboard = {
    title: `fams-ops: Kafka with ${quorum === 'kraft' ? 'KRaft' : 'ZooKeeper'}`,
    uid: `fams-ops-${quorum}`,
    tags: ['kafka', quorum],
    timezone: 'browser',
    schemaVersion: 39,
    version: 1,
    refresh: '1m',
    time: { from: 'now-6h', to: 'now' },
    templating: {
      list: [
        { name: 'datasource', label: 'Data source', type: 'datasource', query: 'prometheus' },
        { name: 'cluster', label: 'Cluster', type: 'query', datasource: DATASOURCE, query: clusters, definition: clusters, refresh: 2 },
      ],
    },
    panels: [...BROKER_PANELS, ...QUORUM_PANELS[quorum], ...JVM_PANELS].map(toGrafanaPanel),
  };
  return `${JSON.stringify(dashboard, null, 2)}\n`;
}

const toGrafanaPanel = ({ title, description, unit, queries }: Panel, i: number): object => ({
  id: i + 1,
  type: 'timeseries',
  title,
  description,
  datasource: DATASOURCE,
  // Grafana derives $__rate_interval from this, and would otherwise assume a shorter scrape interval.
  interval: '30s',
  gridPos: { ...PANEL_SIZE, x: (i % 2) * PANEL_SIZE.w, y: Math.floor(i / 2) * PANEL_SIZE.h },
  targets: Object.entries(queries).map(([legendFormat, expr], j) => ({ refId: String.fromCharCode(65 + j), expr, legendFormat })),
  fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
});
