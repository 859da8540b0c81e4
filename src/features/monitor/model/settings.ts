// The `monitor` section with its defaults. It has only the names of secrets, and is stored for the time when the inventory is invalid.
import { z } from 'zod';

export const RECEIVER_TYPES = ['mail', 'webhook', 'ntfy', 'slack', 'discord', 'telegram', 'dingtalk', 'wecom', 'feishu'] as const;

const receiverSchema = z.object({
  type: z.enum(RECEIVER_TYPES),
  urlEnv: z.string(),
  secretEnv: z.string().optional(),
  /** Each address or chat is a receiver of its own, so that a refused one causes no repeats for the others. */
  to: z.string().optional(),
  from: z.string().optional(),
});

const backupSchema = z.object({
  directory: z.string(),
  everyMs: z.number(),
  keepMs: z.number().nullable(),
  exclude: z.array(z.string()),
  /** Null for a share of the disk. */
  reserveBytes: z.number().nullable(),
  restic: z.union([z.boolean(), z.literal('append-only')]),
});

export const settingsSchema = z.object({
  receivers: z.array(receiverSchema),
  heartbeatEnv: z.string().nullable(),
  everyMs: z.number(),
  waitMs: z.object({ critical: z.number(), warning: z.number() }),
  remindMs: z.number(),
  skip: z.array(z.string()),
  backup: backupSchema.nullable(),
});

export type Receiver = Readonly<z.infer<typeof receiverSchema>>;
export type BackupSettings = Readonly<z.infer<typeof backupSchema>>;
export type MonitorSettings = Readonly<z.infer<typeof settingsSchema>>;

declare module '../../../model/cluster.js' {
  interface Cluster {
    readonly monitor?: MonitorSettings;
  }
}

export const receiverNameOf = ({ type, urlEnv, to }: Receiver): string => `${type}${to === undefined ? '' : ` to ${to}`} (${urlEnv})`;

export const monitorVariablesOf = (settings: MonitorSettings | undefined): readonly string[] =>
  [...(settings?.receivers ?? []).flatMap(({ urlEnv, secretEnv }) => [urlEnv, secretEnv]), settings?.heartbeatEnv].flatMap(
    (name) => name ?? [],
  );
