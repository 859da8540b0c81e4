// The calculator's settings for its commits: a znode on Kafka 0.8, and a transaction on Kafka 4.
import { maxBrokerMessageBytes } from '../../../kafka/index.js';
import type { Cluster } from '../../../model/cluster.js';
import type { ResolvedInstances } from '../../../model/component.js';
import { instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../model/queries/internal-topics.js';
import { hotListJobGroupId } from '../../../model/queries/jobs.js';
import { renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { sparkGenerationOf } from '../spark/generations.js';

/** Bytes reserved for the parts of a record other than its value. */
const RECORD_OVERHEAD_BYTES = 1024;

/** The parent znode for the calculators' leader election. */
export const calculatorZnodePath = ({ name }: Pick<Cluster, 'name'>): string => `/fams-ops/${name}/calculator`;

/** The Kafka 0.8 client has no transactions. */
export const commitsToZooKeeper = (cluster: Cluster): boolean => sparkGenerationOf(cluster).hasLegacyClient;

export function commitProperties(resolved: ResolvedInstances): string {
  const { cluster } = resolved;
  const maxBytes = maxBrokerMessageBytes(instancesOf(resolved, 'kafka').map(({ settings }) => settings));
  const snapshots = { snapshots: HOT_LIST_SNAPSHOT_TOPIC, snapshotMaxBytes: String(maxBytes - RECORD_OVERHEAD_BYTES) };
  const render = (template: string, values: Readonly<Record<string, string>>): string =>
    renderProperties({ template: readTemplate(template), values: { ...snapshots, ...values } }).trimEnd();
  const group = hotListJobGroupId(cluster);
  if (!commitsToZooKeeper(cluster)) return render('jobs/4/commit.properties', { group, transactionalId: group });
  const servers = instancesOf(resolved, 'zookeeper').map((server) => instanceEndpoint(server, 'client'));
  return render('jobs/1.3/commit.properties', { zookeeperConnect: servers.join(','), root: calculatorZnodePath(cluster) });
}
