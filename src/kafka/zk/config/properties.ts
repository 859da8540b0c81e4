// Renders the properties files on a broker host: the broker's own, and those for local producers and consumers.
import type { ComponentSettings } from '../../../model/cluster.js';
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import { instanceDirsOf, instanceEndpoint, instancesOf, portOf, memoizePerCluster } from '../../../model/queries/instances.js';
import { fillTemplate, readTemplate } from '../../../service-files/formats/templates.js';
import { formatPropertyLines, renderProperties } from '../../../service-files/formats/properties.js';
import { zookeeperConnect } from '../zookeeper/connect-string.js';
import { logCleanerConfig } from './compaction.js';
import { isCompacted, defaultMinIsr } from '../../../model/queries/topics.js';
import { defaultReplicationFactor } from '../../../model/queries/internal-topics.js';
import { flushProperties } from '../../flush.js';
import { maxRecordBytes, replicaFetchMaxBytes } from '../../message-size.js';

const settingsOf = memoizePerCluster((resolved): readonly ComponentSettings[] =>
  instancesOf(resolved, 'kafka').map((broker) => broker.settings),
);
const fetchMaxBytes = memoizePerCluster((resolved) => replicaFetchMaxBytes(settingsOf(resolved)));

const hasCompactedTopics = memoizePerCluster(({ cluster }) => cluster.topics.some(({ config }) => isCompacted(config)));

export function serverProperties(instance: Instance, resolved: ResolvedInstances): string {
  const brokers = settingsOf(resolved);
  return renderProperties({
    template: readTemplate('kafka/server.properties'),
    values: {
      id: String(instance.id),
      address: instance.host.address,
      port: String(portOf(instance, 'broker')),
      logDirs: instanceDirsOf(instance, 'log.dirs').join(','),
      zookeeperConnect: zookeeperConnect(resolved),
      replicationFactor: String(defaultReplicationFactor(brokers.length)),
      minInsyncReplicas: String(defaultMinIsr(brokers.length)),
      replicaFetchMaxBytes: String(fetchMaxBytes(resolved)),
    },
    blocks: { cleanerBuffer: cleanerBuffer(instance, resolved), flush: flushProperties(instance, resolved.cluster) },
    config: instance.settings.config,
  });
}

/** The log cleaner section of server.properties. It is tuned only if a topic is compacted, because any change restarts the brokers. */
function cleanerBuffer({ settings }: Instance, resolved: ResolvedInstances): string {
  if (!hasCompactedTopics(resolved)) return readTemplate('kafka/cleaner.properties').trimEnd();
  const { 'log.cleaner.dedupe.buffer.size': bufferBytes, 'log.cleaner.io.buffer.load.factor': loadFactor } = logCleanerConfig(
    settings.heap,
  );
  return fillTemplate(readTemplate('kafka/compaction.properties'), { bufferBytes, loadFactor }).trimEnd();
}

export const renderBrokerIdList = memoizePerCluster((resolved) => {
  const brokers = instancesOf(resolved, 'kafka').map((broker) => [`broker.${broker.id}`, instanceEndpoint(broker, 'broker')] as const);
  return renderProperties({
    template: readTemplate('kafka/brokers.properties'),
    values: {},
    blocks: { brokers: formatPropertyLines(brokers) },
  });
});

export const producerProperties = memoizePerCluster((resolved) => {
  const brokers = instancesOf(resolved, 'kafka').map((broker) => instanceEndpoint(broker, 'broker'));
  return renderProperties({ template: readTemplate('kafka/producer.properties'), values: { brokers: brokers.join(',') } });
});

export const consumerProperties = memoizePerCluster((resolved) => {
  return renderProperties({
    template: readTemplate('kafka/consumer.properties'),
    values: {
      zookeeperConnect: zookeeperConnect(resolved),
      group: `${resolved.cluster.name}-consumers`,
      fetchMaxBytes: String(maxRecordBytes(settingsOf(resolved), resolved.cluster.topics)),
    },
  });
});
