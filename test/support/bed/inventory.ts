// Inventories of test clusters, typed by the product's schema.
import { stringify } from 'yaml';
import type { z } from 'zod';
import type { storageSchema } from '../../../src/features/applications/inventory/schema.js';
import type { ConnectSection } from '../../../src/features/connect/inventory/schema.js';
import type { HostEntryObject, Inventory, InventorySection } from '../../../src/inventory/schema/schema.js';
import type { KafkaSection, SparkSection } from '../../../src/inventory/schema/section.js';
import { addressOf } from './bed.js';

/** The schema derives these keys from the component specs, so its type lacks them. */
interface Sections {
  kafka?: InventorySection & KafkaSection;
  controller?: InventorySection;
  zookeeper?: InventorySection & { dataDir?: string };
  connect?: (InventorySection & ConnectSection) | undefined;
  spark?: InventorySection & SparkSection & { storage?: z.input<typeof storageSchema> };
}

export type TestHost = Omit<HostEntryObject, 'address'> & Sections & { address: number | string; brokerId?: number };

/** A number stands for the address of that host of the test bed. */
export type TestInventory = Partial<Omit<Inventory, 'hosts'>> & Sections & { hosts?: readonly (number | TestHost)[] };

export const STREAMING_ROLES = ['spark-master', 'spark-worker', 'calculator', 'producer'];

/** Hosts 1, 2, ..., each with the `shared` roles and its own. */
export const hostsWith = (shared: readonly string[], own: readonly (readonly string[])[]): readonly TestHost[] =>
  own.map((roles, i) => ({ address: i + 1, roles: [...shared, ...roles] }));

const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> => value instanceof Object && !Array.isArray(value);

function merge(base: unknown, changes: unknown): unknown {
  if (!isMapping(base) || !isMapping(changes)) return changes;
  return { ...base, ...Object.fromEntries(Object.entries(changes).map(([key, value]) => [key, merge(base[key], value)])) };
}

/** Later layers win. Mappings are merged, lists are replaced, and `undefined` removes a key. */
export function inventoryText(...layers: readonly TestInventory[]): string {
  const hosts = layers.findLast((layer) => layer.hosts !== undefined)?.hosts?.map(withAddress);
  return stringify([...layers, { hosts }].reduce(merge, {}), { aliasDuplicateObjects: false });
}

function withAddress(host: number | TestHost): string | TestHost {
  if (typeof host === 'number') return addressOf(host);
  return typeof host.address === 'number' ? { ...host, address: addressOf(host.address) } : host;
}
