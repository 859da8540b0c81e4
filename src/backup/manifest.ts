// The JSON files of a backup directory, format 1. docs/backup-format.md describes them.
import { z } from 'zod';

export const BACKUP_FORMAT = 1;

const count = z.int().min(0);
/** Epoch ms. */
const time = z.int().min(0).max(8.64e15);

/** The name becomes a directory name, so it is limited to what Kafka allows. */
const topicName = z.string().regex(/^(?!\.\.?$)[A-Za-z0-9._-]{1,255}$/);

export const backupIdentitySchema = z.object({
  format: z.literal(BACKUP_FORMAT),
  id: z.string(),
  /** The cluster name, or the bootstrap servers of a cluster that fams-ops does not manage. */
  source: z.string(),
  clusterId: z.string().nullable(),
  /** True for Kafka 0.8, which has no headers or timestamps and partitions keys differently. */
  isLegacy: z.boolean(),
});

const partitionSchema = z.object({
  /** The files cover the source offsets from `first` up to `next`, without a hole. */
  first: count,
  next: count,
  /** Where the next backup continues. It is beyond `next` if only transaction markers or deleted records followed. */
  position: count,
  records: count,
  bytes: count,
  /** Number of records that --keep has removed from the start. */
  pruned: count,
  /** Number of offsets that retention deleted before they were backed up. */
  lost: count,
  /** Number of offsets after `position` that an open transaction held back in the last run. */
  heldBack: count,
});

/** One unbroken sequence of a topic's records. A topic gets a new copy when it is deleted and created again. */
const copySchema = z.object({
  topic: topicName,
  directory: z.string().regex(/^[0-9a-f]{16}$/),
  topicId: z.string().nullable(),
  firstBackup: time,
  lastBackup: time,
  /** When a run first found the topic gone from the cluster, or began a newer copy. */
  closedAt: time.nullable(),
  /** Error messages for the partitions that the last backup of this topic could not read completely. */
  failures: z.array(z.string()),
  replicationFactor: count,
  config: z.record(z.string(), z.string()),
  partitions: z.array(partitionSchema).max(1_000_000),
  /** Committed offsets by group, as [partition, source offset]. */
  groups: z.array(z.object({ name: z.string(), kind: z.enum(['kafka', 'zookeeper', 'share']), offsets: z.array(z.tuple([count, count])) })),
  /** The calculator's snapshot in base64, if this is its input topic. */
  hotList: z.base64().nullable(),
});

const aclSchema = z.object({
  principal: z.string(),
  host: z.string(),
  permission: z.string(),
  operation: z.string(),
  resourceType: z.string(),
  resourceName: z.string(),
  patternType: z.string(),
});

export const manifestSchema = z.object({
  at: time,
  /** The copies of each topic are in chronological order. */
  copies: z.array(copySchema),
  acls: z.array(aclSchema),
  quotas: z.array(z.object({ entity: z.record(z.string(), z.string().nullable()), values: z.record(z.string(), z.number().nullable()) })),
  /** Reasons why the backup is incomplete, including the `failures` of the current copies. */
  missing: z.array(z.string()),
});

export type BackupIdentity = z.output<typeof backupIdentitySchema>;
export type Manifest = z.output<typeof manifestSchema>;
export type TopicCopy = z.output<typeof copySchema>;
export type PartitionCopy = z.output<typeof partitionSchema>;

export const sumOver = ({ partitions }: TopicCopy, key: 'records' | 'bytes' | 'lost' | 'heldBack'): number =>
  partitions.reduce((sum, partition) => sum + partition[key], 0);
