// A stream processor commits no offsets for its changelog, so it is not among the topic's consumers. Without the topic, it goes on from its
// committed offsets with empty stores, and its results are wrong.
import { AppError } from '../../errors/app-error.js';
import { featureResourcesOf } from '../../model/feature-resources.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import { isStateTopicName, ownersOf } from '../../model/queries/state-topics.js';
import type { ResolvedCluster } from '../../model/resolved.js';

const refusal = (topic: string, why: string, todo: string): AppError =>
  new AppError('RISK_REFUSED', `Cannot delete the records of ${topic}: ${why} (risk: data-loss). Nothing was changed.`, {
    todo: [todo, 'If you are about to restore the topic, or it has no such state, add --allow data-loss.'],
  });

/** A standby only has a copy of the state. @throws AppError RISK_REFUSED while a group depends on the topic, or may */
export async function requireNoStateOwner(
  topic: string,
  resolved: Pick<ResolvedCluster, 'featureResources'>,
  admin: Pick<KafkaAdmin, 'groups'>,
): Promise<void> {
  if (!isStateTopicName(topic) || featureResourcesOf(resolved).mirror?.role === 'standby') return;
  const { groups, missing } = await admin.groups();
  const [owner] = ownersOf(topic, groups);
  if (owner !== undefined)
    throw refusal(
      topic,
      `the group ${owner.name} keeps its state in it, and would go on from its offsets without that state`,
      `To start over, stop that application, run "fams-ops groups delete ${owner.name}", then delete all the topics that it names.`,
    );
  if (missing.length > 0)
    throw refusal(topic, 'it may have the state of a group that could not be read', 'Run "fams-ops verify" to find the cause.');
}
