// The `monitor` key.
import { z } from 'zod';
import type { FeatureBuildContext, FeatureRuleContext } from '../../../inventory/feature-context.js';
import { FIELD_PATTERNS, validatePlainText } from '../../../inventory/schema/fields.js';
import { validatedStringSchema } from '../../../inventory/schema/shared.js';
import type { Cluster } from '../../../model/cluster.js';
import { parseBytes, parseDurationMs } from '../../../util/units.js';
import { RECEIVER_TYPES, receiverNameOf, type BackupSettings, type Receiver } from '../model/settings.js';

const DEFAULTS = { every: '30s', critical: '90s', warning: '15m', remind: '4h', backup: '1h' } as const;
const MAX_RECEIVERS = 20;
const ADDRESS = /^[^\s@<>,;"]+@[^\s@<>,;"]+$/;

const duration = (description: string, min: string, max: string, fallback?: string) =>
  validatedStringSchema(
    (text) =>
      parseDurationMs(text) >= parseDurationMs(min) && parseDurationMs(text) <= parseDurationMs(max)
        ? undefined
        : {
            message: `is not a duration between ${min} and ${max}`,
            hint: `Use a number with a unit, such as ${fallback ?? '30d'}. m is minutes.`,
          },
    description,
    { default: fallback },
  ).optional();

const variable = (description: string) =>
  validatedStringSchema(
    (text) =>
      new RegExp(FIELD_PATTERNS.variable).test(text)
        ? undefined
        : {
            message: 'is not the name of a variable',
            hint: 'The value is a secret. Export it, and write only the name here, such as SLACK_URL.',
          },
    description,
    { pattern: FIELD_PATTERNS.variable },
  );

const recipient = z.union([z.string().min(1), z.int()]);

const receiverSchema = z
  .strictObject({
    type: z.enum(RECEIVER_TYPES).meta({ description: 'Kind of the receiver.' }),
    urlEnv: variable('Name of the environment variable with its URL.'),
    secretEnv: variable(
      'Name of the variable with the signing secret of dingtalk or feishu, or a bearer token for ntfy or webhook.',
    ).optional(),
    to: z
      .union([recipient, z.array(recipient).min(1).max(MAX_RECEIVERS)])
      .meta({ description: 'The addresses for mail, or the chat ids for telegram.' })
      .optional(),
    from: z
      .string()
      .meta({ description: 'The sender for mail. Default: the SMTP user if that is an address, otherwise the recipient.' })
      .optional(),
  })
  .check(({ value: { type, to = [], from, secretEnv }, issues }) => {
    const report = (path: string[], message: string, hint: string): void =>
      void issues.push({ code: 'custom', input: type, path, message, params: { hint } });
    const recipients = [to].flat().map(String);
    if (type === 'mail' && recipients.length === 0) report([], 'has no recipient', 'Add to: [ops@example.com].');
    if (type === 'mail' && !recipients.every((one) => ADDRESS.test(one)))
      report(['to'], 'is not a list of addresses', 'Use [a@example.com, b@example.com].');
    if (type !== 'mail' && type !== 'telegram' && recipients.length > 0) report(['to'], `has no effect on ${type}`, 'Remove this key.');
    if (from !== undefined && (type !== 'mail' || !ADDRESS.test(from)))
      report(['from'], 'must be an address, and applies only to mail', 'Use one such as kafka@example.com.');
    if (secretEnv !== undefined && !['dingtalk', 'feishu', 'ntfy', 'webhook'].includes(type))
      report(['secretEnv'], `has no effect on ${type}`, 'Put the credentials into its URL.');
  });

const backupSchema = z.strictObject({
  directory: validatedStringSchema(
    (text) => (text.trim() === '' ? { message: 'is empty', hint: 'Give a path.' } : validatePlainText(text)),
    "Directory of the backup on the monitor's machine.",
  ),
  every: duration('Time from the start of one backup to the next.', '1s', '31d', DEFAULTS.backup),
  keep: duration('How long records stay after Kafka has deleted them, as with "backup --keep". Default: keep everything.', '1h', '36500d'),
  exclude: z.array(z.string()).meta({ description: 'Topics to leave out; * matches any text.' }).optional(),
  reserve: validatedStringSchema(
    (text) => (parseBytes(text) > 0 ? undefined : { message: 'is not a size', hint: 'Use a size such as 20GB.' }),
    'Free space at which a backup stops. Default: a tenth of the disk, and at most 10 GB.',
  ).optional(),
  restic: z
    .union([z.boolean(), z.literal('append-only')])
    .meta({ description: 'Copy each backup to RESTIC_REPOSITORY with restic. append-only: never prune its snapshots.', default: false })
    .optional(),
});

export const monitorSchema = z
  .strictObject({
    notify: z.array(receiverSchema).min(1).max(MAX_RECEIVERS).meta({ description: 'The receivers. Each gets every message.' }),
    heartbeatEnv: variable('Name of the environment variable with a URL to request for as long as the monitor works.').optional(),
    backup: backupSchema.meta({ description: 'Scheduled backups.' }).optional(),
    every: duration('Time from the start of one round of checks to the next.', '1s', '5m', DEFAULTS.every),
    wait: z
      .strictObject({
        critical: duration('For a critical problem.', '0s', '1d', DEFAULTS.critical),
        warning: duration('For any other problem.', '0s', '7d', DEFAULTS.warning),
      })
      .meta({ description: 'How long a problem lasts before it is reported.' })
      .optional(),
    remind: duration('Time between the reminders of an incident.', '1s', '31d', DEFAULTS.remind),
    skip: z.array(z.string()).meta({ description: 'Checks to leave out, as with "verify --skip".' }).optional(),
  })
  .meta({
    description: 'Alerts and scheduled backups, which "fams-ops monitor install" starts. Nothing of this is applied to the cluster.',
  });

type MonitorEntry = z.output<typeof monitorSchema>;

export function monitorSettingsOf(
  { monitor }: { readonly monitor?: MonitorEntry | undefined },
  { resolvePath }: FeatureBuildContext,
): Pick<Cluster, 'monitor'> {
  if (monitor === undefined) return {};
  const { notify, heartbeatEnv = null, backup, every = DEFAULTS.every, wait, remind = DEFAULTS.remind, skip = [] } = monitor;
  const receivers = notify.flatMap(({ to, ...rest }): Receiver[] =>
    to === undefined ? [rest] : [to].flat().map((one) => ({ ...rest, to: String(one) })),
  );
  return {
    monitor: {
      receivers: [...new Map(receivers.map((receiver) => [receiverNameOf(receiver), receiver])).values()],
      heartbeatEnv,
      everyMs: parseDurationMs(every),
      waitMs: {
        critical: parseDurationMs(wait?.critical ?? DEFAULTS.critical),
        warning: parseDurationMs(wait?.warning ?? DEFAULTS.warning),
      },
      remindMs: parseDurationMs(remind),
      skip,
      backup: backup === undefined ? null : backupSettingsOf({ ...backup, directory: resolvePath(backup.directory) }),
    },
  };
}

const backupSettingsOf = ({
  directory,
  every = DEFAULTS.backup,
  keep,
  exclude = [],
  reserve,
  restic = false,
}: z.output<typeof backupSchema>): BackupSettings => ({
  directory,
  everyMs: parseDurationMs(every),
  keepMs: keep === undefined ? null : parseDurationMs(keep),
  exclude,
  reserveBytes: reserve === undefined ? null : parseBytes(reserve),
  restic,
});

export function checkMonitor({ cluster, problems }: FeatureRuleContext): void {
  const { keepMs = null, everyMs = 0 } = cluster.monitor?.backup ?? {};
  if (keepMs !== null && keepMs < everyMs)
    problems.error(['monitor', 'backup', 'keep'], 'is shorter than every, the interval at which it is applied', 'Raise keep.');
}
