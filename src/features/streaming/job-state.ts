// Parses the state file of a job (producer or calculator) and matches it to the running process.
import { z } from 'zod';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { StreamingJobState } from '../../model/streaming.js';
import { tryParseJson } from '../../util/json.js';

const amount = z.number().nonnegative().optional();
const counts = z.record(z.string(), z.number());

const schema = z.object({
  state: z.string(),
  pid: z.number(),
  at: z.string(),
  reason: z.string().optional(),
  epoch: amount,
  batchTime: z.string().optional(),
  intervalMs: amount,
  batchMs: amount,
  delayMs: amount,
  slowBatches: amount,
  lag: counts.optional(),
  records: amount,
  malformed: amount,
  late: amount,
  filtered: counts.optional(),
  recent: z.object({ records: z.number(), malformed: z.number(), example: z.string().optional() }).optional(),
  requests: z
    .object({ counted: z.number(), filtered: counts, sampled: z.number(), fromOneAddress: z.number(), withoutAddress: z.number() })
    .optional(),
  log: z.object({ lastAt: z.string(), usualPauseMs: z.number() }).optional(),
  site: z
    .object({
      origin: z.string(),
      listed: z.number(),
      unread: z.number(),
      needed: z.number(),
      failed: z.number(),
      failure: z.string().optional(),
      leftOut: counts,
    })
    .optional(),
  pages: amount,
  snapshotAt: z.string().optional(),
  snapshotOffset: amount,
  appId: z.string().optional(),
  webUrl: z.string().optional(),
  sent: amount,
  acknowledged: amount,
  failed: amount,
  perSecond: amount,
});

export function parseJobState(text: string): StreamingJobState | null {
  const parsed = schema.safeParse(tryParseJson(text));
  return parsed.success
    ? (Object.fromEntries(Object.entries(parsed.data).filter(([, value]) => value !== undefined)) as unknown as StreamingJobState)
    : null;
}

/** The state written by the running process or, if the service is stopped, by the last one. Null if there is none. */
export function jobStateOf({ instance, layout }: PlacedInstance, facts: HostFacts): StreamingJobState | null {
  const file = layout.stateFile === null ? undefined : facts.files[layout.stateFile];
  if (file?.kind !== 'file' || file.text === null) return null;
  const state = parseJobState(file.text);
  const service = facts.services[instance.component];
  // While the service runs, ignore a state file written by an earlier process. That includes the gap between restarts (no pid).
  return service?.state === 'running' && service.pid !== state?.pid ? null : state;
}

/** Age of a timestamp when the facts were gathered, by the host's own clock. */
export const ageByHostClockMs = (at: string, { clockMs }: Pick<HostFacts, 'clockMs'>): number => Math.max(0, clockMs - Date.parse(at));
