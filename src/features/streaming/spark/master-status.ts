// Parses the `/json/` endpoint of a Spark master's web UI.
import { z } from 'zod';
import type { SparkMasterStatus } from '../../../model/streaming.js';
import { sumOf } from '../../../util/collections.js';

const statusSchema = z.object({
  url: z.string(),
  status: z.string(),
  workers: z.array(
    z.object({
      host: z.string(),
      port: z.number(),
      cores: z.number(),
      coresused: z.number(),
      memory: z.number(),
      memoryused: z.number(),
      state: z.string(),
    }),
  ),
  activeapps: z.array(
    z.object({ id: z.string(), name: z.string(), state: z.string(), cores: z.number().optional(), starttime: z.number().optional() }),
  ),
});

export function parseMasterStatus(value: unknown): SparkMasterStatus {
  const parsed = statusSchema.safeParse(value);
  if (!parsed.success) throw new Error('the response is not a Spark master status');
  const { url, status, workers, activeapps } = parsed.data;
  return {
    url,
    status,
    workers: workers.map(({ host, port, cores, coresused, memory, memoryused, state }) => ({
      host,
      port,
      cores,
      coresUsed: coresused,
      memoryMb: memory,
      memoryUsedMb: memoryused,
      state,
    })),
    // Skip the zero-core dummy applications that a driver registers to trigger rescheduling (see LostCores.java).
    apps: activeapps
      .filter(({ cores }) => cores !== 0)
      .map(({ id, name, state, cores = null, starttime }) => ({
        id,
        name,
        state,
        coresAsked: cores,
        since: starttime === undefined ? null : new Date(starttime).toISOString(),
      })),
  };
}

export const activeMasterOf = (statuses: Iterable<SparkMasterStatus>): SparkMasterStatus | null =>
  [...statuses].find(({ status }) => status === 'ALIVE') ?? null;

/** Total and allocated cores of the ALIVE workers. */
export function coreUsageOf({ workers }: SparkMasterStatus): { readonly offered: number; readonly used: number } {
  const alive = workers.filter(({ state }) => state === 'ALIVE');
  return { offered: sumOf(alive, ({ cores }) => cores), used: sumOf(alive, ({ coresUsed }) => coresUsed) };
}
