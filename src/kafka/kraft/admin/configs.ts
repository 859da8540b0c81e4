import type { ConfigSource, EffectiveConfig } from '../../../model/kafka-config.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { arrayField, booleanField, numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

export const topicResource = (name: string) => ({ resourceType: 2, resourceName: name });
export const brokerResource = (id: number) => ({ resourceType: 4, resourceName: String(id) });
export const groupResource = (name: string) => ({ resourceType: 32, resourceName: name });
export const CLUSTER_DEFAULT_RESOURCE = { resourceType: 4, resourceName: '' } as const;

export const describeConfigs = defineKafkaApiCall(
  'DescribeConfigs',
  {
    resources: structArray({
      resourceType: numberField,
      resourceName: stringField,
      configurationKeys: nullableField(arrayField(stringField)),
    }),
  },
  {
    results: structArray({
      ...ERROR_FIELDS,
      resourceType: numberField,
      resourceName: stringField,
      configs: structArray({ name: stringField, value: nullableField(stringField), configSource: numberField, isSensitive: booleanField }),
    }),
  },
);

export const CONFIG_SOURCE_BY_CODE: Readonly<Record<number, ConfigSource>> = {
  1: 'DYNAMIC_TOPIC_CONFIG',
  2: 'DYNAMIC_BROKER_CONFIG',
  3: 'DYNAMIC_DEFAULT_BROKER_CONFIG',
  4: 'STATIC_BROKER_CONFIG',
  5: 'DEFAULT_CONFIG',
};

/** A broker only describes its own config, so `id` must be the id of `broker`. */
export async function readBrokerConfig(broker: BrokerClient, id: number): Promise<EffectiveConfig> {
  const { results } = await broker.send(describeConfigs, { resources: [{ ...brokerResource(id), configurationKeys: null }] });
  for (const result of results) throwOnErrorCode(broker, `Could not describe the config of broker ${id}`, result);
  return new Map(
    results
      .flatMap(({ configs }) => configs)
      .map(({ name, value, configSource }) => [name, { value, source: CONFIG_SOURCE_BY_CODE[configSource] ?? 'DEFAULT_CONFIG' }] as const)
      .filter(([, { value, source }]) => value !== null || source !== 'DEFAULT_CONFIG'),
  );
}

const SET = 0;
const DELETE = 1;

export const alterConfigs = defineKafkaApiCall(
  'IncrementalAlterConfigs',
  {
    resources: structArray({
      resourceType: numberField,
      resourceName: stringField,
      configs: structArray({ name: stringField, configOperation: numberField, value: nullableField(stringField) }),
    }),
  },
  {
    responses: structArray({ resourceName: stringField, ...ERROR_FIELDS }),
  },
);

/** A null `value` deletes the override, which restores the inherited value. */
export const toAlterableConfig = (name: string, value: string | null) => ({ name, configOperation: value === null ? DELETE : SET, value });

export async function setConfig(
  broker: BrokerClient,
  resource: ReturnType<typeof groupResource>,
  key: string,
  value: string,
): Promise<void> {
  const resources = [{ ...resource, configs: [toAlterableConfig(key, value)] }];
  const { responses } = await broker.send(alterConfigs, { resources });
  for (const result of responses) throwOnErrorCode(broker, `Could not set ${key}`, result);
}
