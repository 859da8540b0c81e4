// The `inventory` parts of the features, and their keys in the schema.
import { applicationsInventory } from '../features/applications/inventory/hooks.js';
import { applicationsSchema, storageSchema } from '../features/applications/inventory/schema.js';
import { connectInventory } from '../features/connect/inventory/hooks.js';
import { CONNECT_FIELDS } from '../features/connect/inventory/schema.js';
import { mirrorInventory } from '../features/mirror/inventory/hooks.js';
import { mirrorSchema } from '../features/mirror/inventory/schema.js';
import { monitorInventory } from '../features/monitor/inventory/hooks.js';
import { monitorSchema } from '../features/monitor/inventory/schema.js';

export const FEATURES = [connectInventory, mirrorInventory, applicationsInventory, monitorInventory];

/** Top-level keys. */
export const FEATURE_KEYS = {
  applications: applicationsSchema.optional(),
  mirror: mirrorSchema.optional(),
  monitor: monitorSchema.optional(),
};

/** The keys that a component's section has beyond those of every component. */
export const FEATURE_SECTION_KEYS = { connect: CONNECT_FIELDS, spark: { storage: storageSchema.optional() } };

export const needsSparkCluster = (inventory: object): boolean => FEATURES.some((feature) => feature.needsSparkCluster?.(inventory));
