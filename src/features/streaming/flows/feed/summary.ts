// Parses what the producer prints at the end of a feed.
import { z } from 'zod';
import { tryParseJson } from '../../../../util/json.js';

export interface FeedCounts {
  readonly sent: number;
  /** Acknowledged by all in-sync replicas. */
  readonly acknowledged: number;
  readonly failed: number;
  /** Sent without a response; these records may or may not be in the topic. */
  readonly unanswered: number;
  /** Lines that are not valid page views and were not sent. */
  readonly malformed: number;
  /** Total lines read, including malformed and blank ones. */
  readonly lines: number;
}

const COUNTS = /sent (\d+), acknowledged (\d+), failed (\d+)(?:, unanswered (\d+))?, malformed (\d+), blank (\d+)/;

/** Parses the producer's last output line; null if it is not a summary. */
export function parseProducerSummary(stdout: string): FeedCounts | null {
  const match = COUNTS.exec(stdout.trimEnd().split('\n').at(-1) ?? '');
  if (match === null) return null;
  const number = (group: number): number => Number(match[group] ?? 0);
  const [sent, malformed] = [number(1), number(5)];
  return { sent, acknowledged: number(2), failed: number(3), unanswered: number(4), malformed, lines: sent + malformed + number(6) };
}

const previewSchema = z.object({
  /** Today, in the calculator's time zone. */
  day: z.string(),
  counted: z.number(),
  late: z.number(),
  filtered: z.record(z.string(), z.number()),
  /** Only for a plan: the pages with the most clicks, late ones included. */
  top: z.array(z.object({ page: z.string(), clicks: z.number(), visitors: z.number().optional() })),
  /** Only for a plan: one line of an access log, and the fields that were read from it. */
  sample: z.record(z.string(), z.string()).optional(),
  /** Only for a plan: the first line for each reason. */
  examples: z.record(z.string(), z.string()).optional(),
});

/** The counts that the inventory's rules give for the valid lines. */
export type FeedPreview = Readonly<z.infer<typeof previewSchema>>;

/** Parses the line before the summary; null if the producer was given no rules. */
export const parseFeedPreview = (stdout: string): FeedPreview | null =>
  previewSchema.safeParse(tryParseJson(stdout.trimEnd().split('\n').at(-2) ?? '')).data ?? null;
