import type { ComponentSpec } from '../../model/component.js';
import type { HostEntry, HostEntryObject, Inventory, InventorySection } from '../schema/schema.js';
import type { KafkaSection, SparkSection } from '../schema/section.js';
import { inventorySectionSpecs, type InventorySectionSpec } from '../sections.js';
import type { KeyPath } from './path.js';

export const normalizeHostEntry = (entry: HostEntry): HostEntryObject => (typeof entry === 'string' ? { address: entry } : entry);

/** Returns a top-level or host-level section. Section keys come from the specs, so they are not statically typed. */
export const inventorySectionOf = (of: Inventory | HostEntryObject, key: string): InventorySection | undefined =>
  Reflect.get(of, key) as InventorySection | undefined;

export const kafkaSectionOf = (inventory: Inventory): KafkaSection => (Reflect.get(inventory, 'kafka') as KafkaSection | undefined) ?? {};
export const sparkSectionOf = (inventory: Inventory): SparkSection => (Reflect.get(inventory, 'spark') as SparkSection | undefined) ?? {};

/** The top-level `kafka.config` of the inventory, which applies to all brokers and provides the defaults for topics. */
export const topLevelBrokerConfig = (inventory: Inventory): InventorySection['config'] => inventorySectionOf(inventory, 'kafka')?.config;

export function declaredNodeIdOf(host: HostEntryObject, spec: ComponentSpec): number | undefined {
  return spec.id === null ? undefined : (Reflect.get(host, spec.id.key) as number | undefined);
}

/** Returns a directory that is set directly in the section, not under `config:`. */
export const sectionDirSetting = (section: InventorySection | undefined, key: string): string | undefined =>
  section === undefined ? undefined : (Reflect.get(section, key) as string | undefined);

interface LocatedSection {
  readonly path: KeyPath;
  readonly spec: InventorySectionSpec;
  readonly section: InventorySection;
}

export function locateInventorySections(inventory: Inventory, specs: readonly ComponentSpec[]): readonly LocatedSection[] {
  const sections = inventorySectionSpecs(specs);
  const at = (of: Inventory | HostEntryObject, path: KeyPath): LocatedSection[] =>
    sections.flatMap((spec) => {
      const section = inventorySectionOf(of, spec.key);
      return section === undefined ? [] : [{ path: [...path, spec.key], spec, section }];
    });
  return [...at(inventory, []), ...inventory.hosts.flatMap((entry, i) => at(normalizeHostEntry(entry), ['hosts', i]))];
}
