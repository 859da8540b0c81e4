// A key-value store in the cluster metadata, shared by all fams-ops runs. Each entry is a client quota for an unused client id.
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import type { AdminContext } from './connections.js';
import { alterClientQuotas, readClientQuotas } from './quotas.js';

const QUOTA = 'consumer_byte_rate';

/** @returns the value of each entry whose name starts with `prefix`, by name */
export async function readQuotaEntries(broker: BrokerClient, prefix: string): Promise<ReadonlyMap<string, number>> {
  return new Map(
    (await readClientQuotas(broker)).flatMap(({ entity, values }) => {
      const [name, value] = [entity['client-id'] ?? '', values[QUOTA] ?? null];
      return Object.keys(entity).length === 1 && name.startsWith(prefix) && value !== null ? [[name, value] as const] : [];
    }),
  );
}

/** Returns when the brokers report the change. @param value a positive integer; null deletes the entries */
export const writeQuotaEntries = (context: AdminContext, names: readonly string[], value: number | null): Promise<void> =>
  alterClientQuotas(
    context,
    names.map((name) => ({ entity: { 'client-id': name }, values: { [QUOTA]: value } })),
  );
