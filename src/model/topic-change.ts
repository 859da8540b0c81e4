export interface TopicChange {
  /** The new, larger partition count; null leaves it unchanged. */
  readonly partitions: number | null;
  readonly set: Readonly<Record<string, string>>;
  readonly unset: readonly string[];
}

export interface TopicAlteration {
  readonly name: string;
  readonly change: TopicChange;
}

export interface TopicDeletionBlocker {
  /** Why the topic cannot be deleted, such as `the producer writes to it`. */
  readonly why: string;
  readonly todo: string;
}
