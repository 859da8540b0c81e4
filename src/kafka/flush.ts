// The configs with which the brokers of both generations flush records to disk.
import type { Cluster, Topic } from '../model/cluster.js';
import type { Instance } from '../model/component.js';
import { FLUSH_MESSAGES_KEY, FLUSH_MS_KEY } from '../model/queries/topics.js';
import { readTemplate } from '../service-files/formats/templates.js';

const NEVER = '9223372036854775807';
const TIMER_KEY = 'log.flush.scheduler.interval.ms';

/** The lines of server.properties, each with its line break. */
export function flushProperties({ settings }: Instance, { durability, topics }: Cluster): string {
  const needsTimer = !Object.hasOwn(settings.config, TIMER_KEY) && topics.some(({ config }) => Object.hasOwn(config, FLUSH_MS_KEY));
  return [
    durability === 'replicate' ? '' : readTemplate('kafka/flush.properties'),
    needsTimer ? readTemplate('kafka/flush-timer.properties') : '',
  ].join('');
}

/** Kafka flushes at whichever limit comes first, so a topic that asks for a timed flush must not inherit the flush of each batch. */
export const timedFlushConfig = (own: Topic['config'], { durability }: Pick<Cluster, 'durability'>): Topic['config'] =>
  durability !== 'replicate' && Number(own[FLUSH_MS_KEY]) > 0 ? { [FLUSH_MESSAGES_KEY]: NEVER } : {};
