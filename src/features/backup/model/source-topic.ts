// A topic as a backup finds it at the start of a run.
import type { TopicConfigs } from '../../../model/kafka-admin.js';
import type { TopicCopy } from './manifest.js';
import type { RestoreRecord } from './restore-record.js';

/** A partition's offsets and leadership at the start of the run. Values that could not be read are null. */
export interface PartitionBounds {
  readonly first: number | null;
  readonly end: number | null;
  readonly leadership: string | null;
}

export interface SourceTopic extends Pick<TopicCopy, 'topic' | 'topicId' | 'replicationFactor' | 'groups' | 'hotList'> {
  /** Null if they could not be read. For a topic that is being restored, those that it will get afterwards. */
  readonly configs: Required<TopicConfigs> | null;
  readonly isStaging: boolean;
  /** The restore that has written to the topic. */
  readonly restore: RestoreRecord | undefined;
  readonly partitions: readonly PartitionBounds[];
}
