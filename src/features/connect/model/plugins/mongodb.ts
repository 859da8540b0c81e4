// MongoDB's own sink connector.
import type { PluginFamily } from './family.js';

export const mongodb: PluginFamily = {
  connectors: [
    {
      type: 'sink',
      classes: ['com.mongodb.kafka.connect.MongoSinkConnector'],
      // It drops the rest of a batch that the database refuses, and tells Connect only if there is a dead letter topic.
      silentSkips: (config) => {
        const key = config['mongo.errors.tolerance'] === undefined ? 'errors.tolerance' : 'mongo.errors.tolerance';
        const isSilent = /^(all|data)$/i.test(config[key] ?? '') && config['errors.deadletterqueue.topic.name'] === undefined;
        return isSilent ? [{ key, fix: 'set errors.deadletterqueue.topic.name' }] : [];
      },
    },
  ],
};
