// The topic configs of a cluster that fams-ops does not manage. Read does not imply DescribeConfigs, so each topic can fail on its own.
import { errorReasonOf } from '../../../errors/reason.js';
import type { TopicConfigs } from '../../../model/kafka-admin.js';
import type { TopicState } from '../../../model/observed.js';
import type { ReadResult } from '../../../model/read-result.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import { CONFIG_SOURCE_BY_CODE, describeConfigs, topicResource } from './configs.js';
import { TOPICS_PER_REQUEST } from './metadata.js';
import type { WithConnection } from './record-log.js';

type ConfigsByTopic = ReadonlyMap<string, ReadResult<TopicConfigs>>;

export async function readExternalTopicConfigs(
  withBootstrap: WithConnection,
  topics: readonly Pick<TopicState, 'name'>[],
  signal: AbortSignal,
): Promise<ConfigsByTopic> {
  const results = new Map<string, ReadResult<TopicConfigs>>();
  for (let at = 0; at < topics.length; at += TOPICS_PER_REQUEST) {
    const names = topics.slice(at, at + TOPICS_PER_REQUEST).map(({ name }) => name);
    try {
      const described = await withBootstrap((broker) => describeTopicConfigs(broker, names));
      for (const name of names) results.set(name, described.get(name) ?? { ok: false, reason: 'the broker returned no result' });
    } catch (error) {
      if (signal.aborted) throw error;
      for (const name of names) results.set(name, { ok: false, reason: errorReasonOf(error) });
    }
  }
  return results;
}

async function describeTopicConfigs(broker: BrokerClient, names: readonly string[]): Promise<ConfigsByTopic> {
  const resources = names.map((name) => ({ ...topicResource(name), configurationKeys: null }));
  const { results } = await broker.send(describeConfigs, { resources });
  return new Map(
    results.map((result): [string, ReadResult<TopicConfigs>] => {
      const error = brokerErrorOf(result, [], 'DescribeConfigs');
      if (error !== null) return [result.resourceName, { ok: false, reason: error.message }];
      const [config, inherited]: [[string, string][], [string, string][]] = [[], []];
      for (const { name, value, configSource, isSensitive } of result.configs)
        if (value !== null && !isSensitive)
          (CONFIG_SOURCE_BY_CODE[configSource] === 'DYNAMIC_TOPIC_CONFIG' ? config : inherited).push([name, value]);
      return [result.resourceName, { ok: true, value: { config: Object.fromEntries(config), inherited: Object.fromEntries(inherited) } }];
    }),
  );
}
