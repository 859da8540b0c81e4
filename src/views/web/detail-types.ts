// Types of the answers to /details, which the page requests while a topic or a group is open. They hold no records, because the dashboard
// has no login. Like events.ts, this file must not import from flows.

export interface ReplicaView {
  readonly broker: number;
  readonly host: string | null;
  readonly inSync: boolean;
}

export interface TopicPartitionView {
  readonly partition: number;
  /** Null if the partition is offline. */
  readonly leader: Omit<ReplicaView, 'inSync'> | null;
  /** The preferred leader first. */
  readonly replicas: readonly ReplicaView[];
  readonly first: number | null;
  readonly end: number | null;
  /** Of all replicas; null unless each could be read. */
  readonly bytes: number | null;
}

export interface TopicConfigView {
  readonly key: string;
  readonly value: string;
  /** Where it is set; empty for a default of Kafka. */
  readonly source: string;
}

interface Details {
  /** Number of partitions omitted from the list. */
  readonly more: number;
  /** The remarks of the command, such as why something could not be read. */
  readonly notes: readonly string[];
}

export interface TopicDetailsView extends Details {
  readonly kind: 'topic';
  readonly retention: string;
  readonly partitions: readonly TopicPartitionView[];
  readonly configs: readonly TopicConfigView[];
  /** The names of their rows. */
  readonly groups: readonly string[];
}

export interface GroupMemberView {
  readonly id: string;
  readonly clientId: string | null;
  readonly host: string | null;
  /** The number of partitions that are assigned to it. */
  readonly partitions: number;
}

export interface GroupPartitionView {
  readonly topic: string;
  readonly partition: number;
  readonly committed: number | null;
  readonly end: number | null;
  readonly lag: number | null;
  /** The ids of its consumers. Only a share group has several. */
  readonly consumers: readonly string[];
}

export interface GroupDetailsView extends Details {
  readonly kind: 'group';
  readonly members: readonly GroupMemberView[];
  readonly partitions: readonly GroupPartitionView[];
}

export type DetailsView = TopicDetailsView | GroupDetailsView;
