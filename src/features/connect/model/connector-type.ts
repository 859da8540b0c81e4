// Tells a sink from a source by its config, because ACLs and topics are planned before a worker can be asked.
import { listIn } from './config-values.js';
import { profileOf } from './plugins/registry.js';
import type { Connector } from './settings.js';

/** Connect requires one of these keys of a sink, and few sources have them. */
export function isSink({ config }: Pick<Connector, 'config'>): boolean {
  const type = profileOf(config)?.type;
  if (type !== undefined) return type === 'sink';
  return (config['topics'] ?? config['topics.regex']) !== undefined && !/Source\w*$/.test(config['connector.class'] ?? '');
}

/** Those of `topics` that a sink subscribes to. A pattern in a syntax that only Java has selects none. */
export function selectedTopics({ config }: Pick<Connector, 'config'>, topics: readonly string[]): readonly string[] {
  const pattern = config['topics.regex']?.trim() ?? '';
  if (pattern === '') return topics.filter((topic) => listIn(config['topics']).includes(topic));
  try {
    const regex = new RegExp(`^(?:${pattern})$`);
    return topics.filter((topic) => regex.test(topic));
  } catch {
    return [];
  }
}
