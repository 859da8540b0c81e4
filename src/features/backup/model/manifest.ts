// The JSON files of a backup directory, format 1. docs/reference/backup-format.md describes them. fams-ops 0.5.0 writes no optional field.
import { z } from 'zod';
import { sumOf } from '../../../util/collections.js';
import { checkpointEntrySchema } from './checkpoints.js';

export const BACKUP_FORMAT = 1;

const count = z.int().min(0);
/** Epoch ms. */
const time = z.int().min(0).max(8.64e15);

/** The name becomes a directory name, so it is limited to what Kafka allows. */
export const topicNameSchema = z.string().regex(/^(?!\.\.?$)[A-Za-z0-9._-]{1,255}$/);

export const backupIdentitySchema = z.object({
  format: z.literal(BACKUP_FORMAT),
  id: z.string(),
  /** The cluster name, or the bootstrap servers of a cluster that fams-ops does not manage. */
  source: z.string(),
  clusterId: z.string().nullable(),
  /** True for Kafka 0.8, which has no headers or timestamps and partitions keys differently. */
  isLegacy: z.boolean(),
});

/** Identifies a record. `crc` is the CRC-32 of its key, value and headers. */
const markSchema = z.object({ offset: count, time: z.number(), crc: count });

const rangeSchema = z.object({ from: count, next: count });

/** Kafka had deleted the records below `offset` by the time `at`. */
const logStartSchema = z.object({ offset: count, at: time });

const partitionSchema = z.object({
  /** The files cover the source offsets from `first` up to `next`, except for `gaps`. */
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
  /** The offset up to which that has happened. */
  lostUpTo: count.optional(),
  /** Number of offsets after `position` that an open transaction held back in the last run. */
  heldBack: count,
  /** The last saved record. If the log has another record there, it was truncated. */
  tail: markSchema.optional(),
  /** The leader epoch and the broker processes at the last backup. A log cannot be truncated while they stay the same. */
  leadership: z.string().optional(),
  /** The offsets that Kafka dropped by truncation and then used again. An earlier copy has the dropped records. */
  truncated: rangeSchema.optional(),
  /** The offsets of lost files, and an upper bound of their records. The user has accepted the loss. */
  gaps: z.object({ ranges: z.array(rangeSchema), records: count }).optional(),
  /** An upper bound of the size of a batch, in bytes. */
  largestBatch: count.optional(),
  /** How the log start offset has advanced, in ascending order. The last one is from the latest run. */
  logStarts: z.array(logStartSchema).optional(),
});

const groupSchema = z.object({
  name: z.string(),
  kind: z.enum(['kafka', 'zookeeper', 'share']),
  /** Committed offsets, as [partition, source offset]. */
  offsets: z.array(z.tuple([count, count])),
  /** Commit metadata, as [partition, text]. */
  metadata: z.array(z.tuple([count, z.string()])).optional(),
  /** Whether the group committed other offsets while the backup ran. */
  hasMoved: z.boolean().optional(),
});

export const directorySchema = z.string().regex(/^[0-9a-f]{16}$/);

/** One sequence of a topic's records, in which each source offset occurs once. */
const copySchema = z.object({
  topic: topicNameSchema,
  /** Also the id of the copy. */
  directory: directorySchema,
  topicId: z.string().nullable(),
  firstBackup: time,
  lastBackup: time,
  /** How far the hosts' clocks were ahead of `lastBackup`, in ms. */
  clockOffsetMs: z.number().optional(),
  /** True until a run has read every partition to its end. */
  isUnfinished: z.boolean().optional(),
  /** When a run first found the topic gone from the cluster, or began a newer copy. */
  closedAt: time.nullable(),
  /** When a run first found that the topic's latest state no longer depends on this copy. */
  obsoleteAt: time.optional(),
  /** Error messages for the partitions that the last backup of this topic could not read completely. */
  failures: z.array(z.string()),
  replicationFactor: count,
  config: z.record(z.string(), z.string()),
  /** The broker defaults that applied to the topic; empty if they could not be read. */
  inherited: z.record(z.string(), z.string()).optional(),
  /** The restore that filled the topic. While `source` is set, a restore uses that copy instead of this one. */
  restore: z.object({ id: z.string(), source: directorySchema.nullable() }).optional(),
  /** The role of the cluster for this topic at the last run. Absent without a standby, and before 0.11.0. */
  mirror: z.enum(['primary', 'standby', 'none']).optional(),
  partitions: z.array(partitionSchema).max(1_000_000),
  groups: z.array(groupSchema),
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

const connectorSchema = z.object({
  name: z.string(),
  /** The start of the run that read the offsets. */
  at: time,
  /** The JSON of Connect's REST API, as text, because its numbers can exceed 53 bits. */
  offsets: z.string(),
  /** The topics that the connector has written to. */
  topics: z.array(z.string()),
});

export const manifestSchema = z.object({
  at: time,
  /** A second copy of backup.json, which has no checksum of its own. */
  identity: backupIdentitySchema.optional(),
  /** When a run last verified the checksums of all files. */
  checkedAt: time.optional(),
  /** The patterns of --topics that have matched a topic. They stay valid after it is deleted and pruned. */
  patterns: z.array(z.string()).optional(),
  /** The copies of each topic are in chronological order. */
  copies: z.array(copySchema),
  /** Kafka Connect's source connectors. */
  connectors: z.array(connectorSchema).optional(),
  /** The checkpoints of each application are in chronological order. */
  checkpoints: z.array(checkpointEntrySchema).optional(),
  /** The components in the cluster's deployment record. */
  deployments: z.array(z.string()).optional(),
  acls: z.array(aclSchema),
  quotas: z.array(z.object({ entity: z.record(z.string(), z.string().nullable()), values: z.record(z.string(), z.number().nullable()) })),
  /** Reasons why the backup is incomplete, including the `failures` of the current copies. */
  missing: z.array(z.string()),
});

export type BackupIdentity = z.output<typeof backupIdentitySchema>;
export type Manifest = z.output<typeof manifestSchema>;
export type TopicCopy = z.output<typeof copySchema>;
export type PartitionCopy = z.output<typeof partitionSchema>;
export type SavedGroup = z.output<typeof groupSchema>;
export type SavedConnector = z.output<typeof connectorSchema>;
export type LogStart = z.output<typeof logStartSchema>;
export type RecordMark = z.output<typeof markSchema>;
/** The offsets from `from` up to, but not including, `next`. */
export type OffsetRange = z.output<typeof rangeSchema>;

export const sumOver = ({ partitions }: TopicCopy, key: 'records' | 'bytes' | 'pruned' | 'lost' | 'heldBack'): number =>
  sumOf(partitions, (partition) => partition[key]);
