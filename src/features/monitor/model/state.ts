// What the monitor's steps report to its loop, and what the loop stores. Times are in epoch ms.
import { z } from 'zod';
import { settingsSchema } from './settings.js';

const findingSchema = z.object({ check: z.string(), target: z.string(), message: z.string() });

/** A root cause. */
const problemSchema = findingSchema.extend({
  cluster: z.string(),
  /** Stays the same while the problem lasts, whatever its message or its number of partitions. */
  subject: z.string(),
  severity: z.enum(['critical', 'warning']),
  remedy: z.string(),
  /** One of each check. `count` is the number of its findings. */
  consequences: z.array(findingSchema.extend({ count: z.number().default(1) })),
  /** Those that are not listed. */
  moreConsequences: z.number(),
  /** How long the command that holds the cluster lock may explain it; 0 if none does. */
  excusedMs: z.number(),
  /** `nodes`: its check fails while a broker or a quorum member is down. `pair`: also while one of the other cluster is. */
  scope: z.enum(['nodes', 'pair', 'own']).default('own'),
  /** See `Impact.isUrgent`. */
  isUrgent: z.boolean().default(true),
  /** Whether the headline of its cluster says what it is. */
  isInHeadline: z.boolean().default(false),
});

export const errorSchema = z.object({ code: z.string(), message: z.string(), remedy: z.string() });

const peerSchema = z.object({ name: z.string(), inventory: z.string() });

export const checkResultSchema = z.object({
  /** See `installedBuild`. */
  version: z.string(),
  cluster: z.string(),
  settings: settingsSchema.nullable(),
  headline: z.string(),
  problems: z.array(problemSchema),
  /** The subjects that follow from another problem. */
  masked: z.array(z.string()),
  /** What was skipped or could not be judged. Without `check`, everything on that host. */
  unknown: z.array(z.object({ check: z.string().optional(), target: z.string() })),
  /** The checks that lack the data of a host, and have not passed for the whole cluster. */
  partial: z.array(z.string()),
  /** The checks in `monitor.skip`. */
  ignored: z.array(z.string()),
  /** Each host, and each `host/component` that it should have. */
  places: z.array(z.string()),
  unreachable: z.array(z.string()),
  isReachable: z.boolean(),
  isPrimary: z.boolean(),
  peer: peerSchema.nullable(),
});

const trackSchema = z.object({
  problem: problemSchema,
  /** Since when it has lasted without a break, and for how long. */
  since: z.number(),
  unbrokenMs: z.number().default(0),
  /** For how long it has been urgent without a break. */
  urgentMs: z.number().default(0),
  rounds: z.number(),
  /** For how long it was seen, with an excuse and without. */
  excusedMs: z.number(),
  seenMs: z.number(),
  /** Since it was last seen. */
  clearRounds: z.number(),
  clearMs: z.number(),
  clearedAt: z.number().nullable().default(null),
  longestGapMs: z.number(),
  /** The incident that has reported it. */
  incident: z.string().nullable(),
  /** A critical incident whose message has named this warning too. */
  mentionedIn: z.string().nullable(),
});

const incidentSchema = z.object({
  id: z.string(),
  severity: problemSchema.shape.severity,
  since: z.number(),
  /** When its last problem ended. It is set only once they have all stayed away. */
  resolvedAt: z.number().nullable(),
  /** When the latest of those that are over ended. */
  endedAt: z.number().default(0),
  /** As they were first reported. */
  problems: z.array(problemSchema),
  /** By receiver: when it has last accepted a message; null until then. The entry goes with the resolution. */
  accepted: z.record(z.string(), z.number().nullable()),
});

const noticeSchema = incidentSchema.omit({ accepted: true, endedAt: true }).extend({ event: z.enum(['alert', 'reminder', 'resolved']) });

export const messageSchema = z.object({
  cluster: z.string(),
  /** The monitor's machine. */
  machine: z.string(),
  /** Empty for a test. */
  notices: z.array(noticeSchema).readonly(),
  /** By cluster, of the round that has just ended. */
  headlines: z.record(z.string(), z.string()).default({}),
  /** What is still wrong, beside the notices. */
  remaining: z.array(problemSchema),
});

/** The ids of the incidents that have fitted into the message. */
export const sendResultSchema = z.object({ accepted: z.array(z.string()) });

const jobSchema = z.object({
  /** The last success, or the first attempt. */
  since: z.number(),
  succeededAt: z.number().nullable(),
  nextAt: z.number(),
  error: errorSchema.nullable(),
  /** Records that no later backup can fetch. It stays until it has been reported. */
  loss: z.string().nullable(),
});

export const stateSchema = z.object({
  format: z.literal(1),
  cluster: z.string(),
  settings: settingsSchema,
  /** As it was last seen. */
  peer: peerSchema.extend({ isPrimary: z.boolean() }).nullable(),
  checkedAt: z.number().nullable(),
  heartbeatAt: z.number().nullable(),
  tracks: z.array(trackSchema),
  incidents: z.array(incidentSchema),
  /** By receiver, and for the heartbeat. */
  failures: z.record(z.string(), z.object({ reason: z.string(), count: z.number(), at: z.number() })),
  /** By the directory of a backup, and `off-site`. */
  jobs: z.record(z.string(), jobSchema),
  prunedAt: z.number(),
});

export type Problem = Readonly<z.infer<typeof problemSchema>>;
export type StepError = Readonly<z.infer<typeof errorSchema>>;
export type CheckResult = Readonly<z.infer<typeof checkResultSchema>>;
export type Track = Readonly<z.infer<typeof trackSchema>>;
export type Incident = Readonly<z.infer<typeof incidentSchema>>;
export type Notice = Readonly<z.infer<typeof noticeSchema>>;
export type Message = Readonly<z.infer<typeof messageSchema>>;
export type Job = Readonly<z.infer<typeof jobSchema>>;
export type MonitorState = Readonly<z.infer<typeof stateSchema>>;

/** `secrets` are those of the envFile, and no part of the state. */
export const configurationSchema = stateSchema
  .pick({ cluster: true, settings: true })
  .extend({ envFile: z.string().nullable().default(null), secrets: z.record(z.string(), z.string()).nullable().default(null) });

/** `missing`: a later backup can complete it. */
export const backupResultSchema = z.object({ missing: z.array(z.string()), lost: z.array(z.string()) });

export const EMPTY_STATE: Omit<MonitorState, 'cluster' | 'settings'> = {
  format: 1,
  peer: null,
  checkedAt: null,
  heartbeatAt: null,
  tracks: [],
  incidents: [],
  failures: {},
  jobs: {},
  prunedAt: 0,
};

/** A problem of the monitor itself. */
export const ownProblem = (fields: Pick<Problem, 'cluster' | 'severity' | 'check' | 'target' | 'message' | 'remedy'>): Problem => ({
  ...fields,
  subject: `${fields.check} ${fields.target}`,
  consequences: [],
  moreConsequences: 0,
  excusedMs: 0,
  scope: 'own',
  isUrgent: fields.severity === 'critical',
  isInHeadline: false,
});

/** Only such a notice gets a receiver's top priority. */
export const isUrgent = ({ severity, resolvedAt, problems }: Pick<Notice, 'severity' | 'resolvedAt' | 'problems'>): boolean =>
  resolvedAt === null && severity === 'critical' && problems.some((problem) => problem.severity === 'critical' && problem.isUrgent);
