// Registry of the inventory keys of the features. See "Add a feature" in docs/development/extending.md.
import { CONNECT_MERGE_KEYS, connectSettingsOf } from '../features/connect/inventory/build.js';
import { checkConnect } from '../features/connect/inventory/rules.js';
import { CONNECT_FIELDS } from '../features/connect/inventory/schema.js';
import { derivedTopicsOf } from '../features/connect/model/connector-topics.js';
import { CONNECT_TOPICS } from '../features/connect/model/names.js';
import type { FeatureBuildContext, FeatureRuleContext } from '../inventory/feature-context.js';
import { pathKeys, type MergeKeys } from '../inventory/include/keys.js';
import { checkMirror } from '../features/mirror/inventory/rules.js';
import { mirrorSchema, mirrorSettingsOf } from '../features/mirror/inventory/schema.js';
import type { Cluster } from '../model/cluster.js';
import { applicationSettingsOf, sparkStorageOf } from '../features/applications/inventory/build.js';
import { checkApplications } from '../features/applications/inventory/rules.js';
import { applicationsSchema, storageSchema } from '../features/applications/inventory/schema.js';
import { checkMonitor, monitorSchema, monitorSettingsOf } from '../features/monitor/inventory/schema.js';

/** Top-level keys. */
export const FEATURE_KEYS = {
  applications: applicationsSchema.optional(),
  mirror: mirrorSchema.optional(),
  monitor: monitorSchema.optional(),
};

/** The keys that a component's section has beyond those of every component. */
export const FEATURE_SECTION_KEYS = { connect: CONNECT_FIELDS, spark: { storage: storageSchema.optional() } };

/** How their keys merge across the files of an inventory. */
export const FEATURE_MERGE_KEYS: readonly MergeKeys[] = [
  CONNECT_MERGE_KEYS,
  {
    namedLists: { applications: {} },
    localPaths: pathKeys(['file', 'files.*', 'requirements', 'jars.*'].map((key) => `applications.*.${key}`)),
  },
  { namedLists: {}, localPaths: pathKeys(['mirror.from', 'monitor.backup.directory']) },
];

/** Whether the hosts get the roles of a Spark cluster by default even with `streaming: false`. */
export const needsSparkCluster = (inventory: object): boolean => sparkStorageOf(inventory) !== undefined;

export const buildFeatureSettings = (inventory: object, context: FeatureBuildContext): Partial<Cluster> => ({
  ...connectSettingsOf(inventory, context),
  ...monitorSettingsOf(inventory, context),
  ...mirrorSettingsOf(inventory, context),
  ...applicationSettingsOf(inventory, context),
});

export const FEATURE_RULES: readonly ((context: FeatureRuleContext) => void)[] = [
  checkConnect,
  checkMirror,
  checkApplications,
  checkMonitor,
];

/** The topics that a feature needs, which `provision` creates unless the inventory declares them. */
export const featureTopicsOf = derivedTopicsOf;

/** The topics that an inventory may not declare, each with the reason. */
export const RESERVED_FEATURE_TOPICS: Readonly<Record<string, string>> = Object.fromEntries(
  Object.values(CONNECT_TOPICS).map((name) => [name, 'Kafka Connect stores its state in this topic']),
);
