import { KAFKA_COMPONENT, instanceEndpoint, instancesOf } from '../../../model/queries/instances.js';
import { defaultReplicationFactor } from '../../../model/queries/internal-topics.js';
import { defaultMinIsr } from '../../../model/queries/topics.js';
import type { ComponentName } from '../../../model/cluster.js';
import type { Instance, ResolvedInstances } from '../../../model/component.js';
import { formatPropertyLines, renderProperties } from '../../../service-files/formats/properties.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import type { HostDirs } from '../../../service-files/paths.js';
import { flushProperties } from '../../flush.js';
import { brokerConfigsForControllers } from './cluster-settings.js';
import { quorumBootstrapServers, securityProperties } from '../node-layout.js';

/** Renders a node's main properties file. @param extraValues template values specific to this node type */
export function renderNodeProperties(
  template: string,
  extraValues: Readonly<Record<string, string>>,
  instance: Instance,
  places: HostDirs,
  resolved: ResolvedInstances,
): string {
  const brokers = instancesOf(resolved, KAFKA_COMPONENT).length;
  const { config } = instance.settings;
  const isBroker = instance.component === KAFKA_COMPONENT;
  return renderProperties({
    template: readTemplate(template),
    values: {
      id: String(instance.id),
      controllers: quorumBootstrapServers(resolved),
      replicationFactor: String(defaultReplicationFactor(brokers)),
      minInsyncReplicas: String(defaultMinIsr(brokers)),
      ...extraValues,
    },
    blocks: {
      entry: securityProperties(instance, places, resolved),
      ...(isBroker && { flush: flushProperties(instance, resolved.cluster) }),
    },
    config: isBroker ? config : { ...brokerConfigsForControllers(resolved.cluster.hosts), ...config },
  });
}

/** Renders the id and endpoint of every node of a component. @param prefix the key prefix, such as `broker` */
export function renderNodeIdList(
  template: string,
  prefix: string,
  component: ComponentName,
  port: string,
  resolved: ResolvedInstances,
): string {
  const entries = instancesOf(resolved, component).map((node) => [`${prefix}.${node.id}`, instanceEndpoint(node, port)] as const);
  return renderProperties({ template: readTemplate(template), values: {}, blocks: { [`${prefix}s`]: formatPropertyLines(entries) } });
}
