// Reads and raises feature levels, such as metadata.version.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import { AppError } from '../../../errors/app-error.js';
import { requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { FeatureAdmin } from '../../../model/kafka-admin.js';
import type { ClusterFeatures, FeatureLevels } from '../../../model/observed.js';
import { CHECK_BROKER_REMEDY } from '../../../wire/dial.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { runKafkaTool } from '../../live/run-tool.js';
import { defaultLevelsOf, featureTableOf } from '../releases/versions.js';
import { kafkaToolConnectionArgs } from '../tool-commands.js';
import { withAnyBroker, type AdminContext } from './connections.js';
import { awaitMetadataPropagation } from './propagation.js';
import { ERROR_FIELDS, throwOnErrorCode } from './error-codes.js';
import { booleanField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const describeFeatures = defineKafkaApiCall(
  'ApiVersions',
  { clientSoftwareName: stringField, clientSoftwareVersion: stringField },
  {
    supportedFeatures: structArray({ name: stringField, maxVersion: numberField }),
    finalizedFeaturesEpoch: numberField,
    finalizedFeatures: structArray({ name: stringField, maxVersionLevel: numberField }),
  },
);

/** Null until the node has replayed the metadata log up to the high watermark. */
export async function readFeatures(node: BrokerClient): Promise<ClusterFeatures | null> {
  const response = await node.send(describeFeatures, { clientSoftwareName: 'fams-ops', clientSoftwareVersion: '1' });
  if (response.finalizedFeaturesEpoch < 0) return null;
  return {
    finalized: Object.fromEntries(response.finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])),
    supported: Object.fromEntries(response.supportedFeatures.map(({ name, maxVersion }) => [name, maxVersion])),
  };
}

const UPGRADE = 1;

const updateFeatures = defineKafkaApiCall(
  'UpdateFeatures',
  {
    timeoutMs: numberField,
    validateOnly: booleanField,
    featureUpdates: structArray({ feature: stringField, maxVersionLevel: numberField, upgradeType: numberField }),
  },
  ERROR_FIELDS,
);

const sendUpdate = (broker: BrokerClient, levels: FeatureLevels, validateOnly: boolean) =>
  broker.send(updateFeatures, {
    timeoutMs: broker.remainingMs(),
    validateOnly,
    featureUpdates: Object.entries(levels).map(([feature, maxVersionLevel]) => ({ feature, maxVersionLevel, upgradeType: UPGRADE })),
  });

export const featureAdmin = (context: AdminContext): FeatureAdmin => ({
  releaseDefaults: async () => {
    const table = featureTableOf(context.resolved.cluster.software.kafka.version);
    return table === null ? readDefaultsFromJars(context) : defaultLevelsOf(table);
  },
  validate: (levels) =>
    withAnyBroker(context, async (broker) => {
      const response = await sendUpdate(broker, levels, true);
      throwOnErrorCode(broker, 'Could not validate the feature levels', response, ['INVALID_UPDATE_VERSION']);
      return response.errorCode === 0 ? null : (response.errorMessage ?? 'invalid feature level');
    }),
  finalize: async (levels) => {
    await withAnyBroker(context, async (broker) => {
      throwOnErrorCode(broker, 'Could not finalize the feature levels', await sendUpdate(broker, levels, false));
    });
    await awaitMetadataPropagation(context, 'the new feature levels', async (broker) => {
      const finalized = (await readFeatures(broker))?.finalized ?? {};
      return Object.entries(levels).every(([name, level]) => (finalized[name] ?? 0) >= level);
    });
  },
});

/** Runs `kafka-features.sh version-mapping`. The highest supported level would not do, because it may be a preview. */
export async function readDefaultsFromJars({ resolved, live }: Pick<AdminContext, 'resolved' | 'live'>): Promise<FeatureLevels> {
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => live.isReachable(instance.host.name));
  if (broker === undefined) throw new AppError('NOT_READY', 'No broker host is reachable.', { todo: [CHECK_BROKER_REMEDY] });
  const args = kafkaToolConnectionArgs(resolved, [broker]);
  const outcome = await runKafkaTool(broker, live, { script: 'feature-defaults', args, seconds: 60, signal: live.signal });
  const { stdout } = requireScriptSuccess(live.session(broker.instance.host.name), outcome, 'read the default feature levels');
  return Object.fromEntries([...stdout.matchAll(/^([a-z.]+)=(\d+)/gm)].map(([, name = '', level]) => [name, Number(level)]));
}
