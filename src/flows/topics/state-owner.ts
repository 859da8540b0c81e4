// A stream processor commits no offsets for its changelog, so it is not among the topic's consumers. Without the topic, it goes on from its
// committed offsets with empty stores, and its results are wrong.
import { AppError } from '../../errors/app-error.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import { isStateTopicName, ownersOf } from '../../model/queries/state-topics.js';

/**
 * @returns what the user must know before the deletion of a topic with a stream processor's state; nothing for any other topic
 * @throws AppError DATA_REFUSED while that processor runs
 */
export async function reviewStateTopicDeletion(topic: string, admin: Pick<KafkaAdmin, 'groups'>): Promise<readonly string[]> {
  if (!isStateTopicName(topic)) return [];
  const { groups, missing } = await admin.groups();
  const [owner] = ownersOf(topic, groups);
  if (owner === undefined)
    return missing.length === 0 ? [] : ['It may have the state of a stream processor whose group could not be read.'];
  const startOver = `To process its input again, also run "fams-ops groups delete ${owner.name}".`;
  if ((owner.members?.length ?? 0) > 0)
    throw new AppError(
      'DATA_REFUSED',
      `Cannot delete topic ${topic}: the running group ${owner.name} keeps its state in it. Nothing was changed.`,
      {
        todo: [`Stop that application, wait until "fams-ops groups" shows no members, then try again. ${startOver}`],
      },
    );
  return [`The group ${owner.name} keeps its state in the topic, and would go on from its offsets without that state. ${startOver}`];
}
