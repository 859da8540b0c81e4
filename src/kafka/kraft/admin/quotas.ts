// Describes and alters client quotas.
import { quotaEntityName } from '../../../model/queries/quotas.js';
import type { ClientQuota } from '../../../model/acls.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { withAnyBroker, type AdminContext } from './connections.js';
import { awaitMetadataPropagation } from './propagation.js';
import { booleanField, numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const entity = structArray({ entityType: stringField, entityName: nullableField(stringField) });
const alterQuotas = defineKafkaApiCall(
  'AlterClientQuotas',
  {
    entries: structArray({ entity, ops: structArray({ key: stringField, value: numberField, remove: booleanField }) }),
  },
  { entries: structArray(ERROR_FIELDS) },
);
const describeQuotas = defineKafkaApiCall(
  'DescribeClientQuotas',
  {
    components: structArray({ entityType: stringField, matchType: numberField, match: nullableField(stringField) }),
    strict: booleanField,
  },
  {
    ...ERROR_FIELDS,
    entries: nullableField(structArray({ entity, values: structArray({ key: stringField, value: numberField }) })),
  },
);

export async function readClientQuotas(broker: BrokerClient): Promise<readonly ClientQuota[]> {
  const response = await broker.send(describeQuotas, { components: [], strict: false });
  throwOnErrorCode(broker, 'Could not describe the client quotas', response, [], 'DescribeConfigs');
  return (response.entries ?? []).map((entry) => ({
    entity: Object.fromEntries(entry.entity.map(({ entityType, entityName }) => [entityType, entityName])),
    values: Object.fromEntries(entry.values.map(({ key, value }) => [key, value])),
  }));
}

/** Returns when the brokers report the changes. */
export async function alterClientQuotas(context: AdminContext, changes: readonly ClientQuota[]): Promise<void> {
  if (changes.length === 0) return;
  await withAnyBroker(context, async (broker) => {
    const { entries } = await broker.send(alterQuotas, {
      entries: changes.map((change) => ({
        entity: Object.entries(change.entity).map(([entityType, entityName]) => ({ entityType, entityName })),
        ops: Object.entries(change.values).map(([key, value]) => ({ key, value: value ?? 0, remove: value === null })),
      })),
    });
    for (const entry of entries) throwOnErrorCode(broker, 'Could not alter the client quotas', entry);
  });
  await awaitMetadataPropagation(context, 'the changed client quotas', async (broker) => {
    const stored = new Map((await readClientQuotas(broker)).map((quota) => [quotaEntityName(quota), quota.values]));
    return changes.every((change) =>
      Object.entries(change.values).every(([key, value]) => (stored.get(quotaEntityName(change))?.[key] ?? null) === value),
    );
  });
}
