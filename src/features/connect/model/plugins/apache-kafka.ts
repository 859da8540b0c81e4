// The plugins that come with Kafka Connect: MirrorMaker 2 and the transformations.
import type { PluginFamily } from './family.js';

export const apacheKafka: PluginFamily = {
  connectors: [
    // These sources have the key `topics`, which otherwise marks a sink.
    {
      type: 'source',
      classes: ['Source', 'Checkpoint', 'Heartbeat'].map((kind) => `org.apache.kafka.connect.mirror.Mirror${kind}Connector`),
    },
  ],
  keepsTopic: (type) => type.startsWith('org.apache.kafka.connect.transforms.') && !type.endsWith('Router'),
};
