// Parses and orders hot list documents. Any client may write to the topic, so implausible documents are skipped.
import { z } from 'zod';
import type { HotList } from '../../../model/streaming.js';
import { DAY_MS } from '../../../util/units.js';
import { pluralize } from '../../../util/text.js';
import { tryParseJson } from '../../../util/json.js';

/** Tolerated clock difference between two machines. */
export const CLOCK_SKEW_TOLERANCE_MS = 5000;
/** The largest list size that a calculator can be configured with. */
const MAX_PAGES = 10_000;
const MAX_PAGE_LENGTH = 1024;
/** Days by which a hot list's `day` may differ from its batch time: `day` is in local time and is kept when the clock is set back. */
const MAX_DAY_OFFSET = 2;

const count = z.int().nonnegative();

const pageSchema = z.object({
  rank: count,
  page: z.string().min(1).max(MAX_PAGE_LENGTH),
  title: z.string().optional(),
  popularity: z.number(),
  records: count,
  clicks: z.number().nonnegative(),
  visitors: z.number().nonnegative().optional(),
  stay: z.number().nonnegative(),
  likes: z.number(),
});
const schema = z.object({
  epoch: count,
  batchTime: z.string().regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,3})?Z$/),
  day: z.string().regex(/^\d{4}-\d\d-\d\d$/),
  offsets: z.record(
    z.string().regex(/^(0|[1-9]\d{0,5})$/),
    z.object({ from: count, next: count }).refine(({ from, next }) => from <= next),
  ),
  records: count,
  malformed: count,
  top: z.array(pageSchema).max(MAX_PAGES),
  published: z.array(pageSchema).max(MAX_PAGES).optional(),
  leftOut: z
    .array(z.object({ page: z.string(), reason: z.string() }))
    .max(MAX_PAGES)
    .optional(),
});

/** Returns null for an invalid or implausible document, such as one whose batch time exceeds `now` (epoch ms) plus the clock tolerance. */
export function parseHotList(text: string, now = Date.now()): HotList | null {
  const { data } = schema.safeParse(tryParseJson(text));
  return data !== undefined && isPlausible(data, now) ? data : null;
}

function isPlausible({ batchTime, day, top }: HotList, now: number): boolean {
  const at = Date.parse(batchTime);
  const dayStart = Date.parse(`${day}T00:00:00Z`);
  if (!isValidDate(batchTime, at) || !isValidDate(day, dayStart) || at > now + CLOCK_SKEW_TOLERANCE_MS) return false;
  return Math.abs(dayStart - at) <= MAX_DAY_OFFSET * DAY_MS && top.every(({ rank }, i) => rank === i + 1);
}

/** Rejects impossible dates such as February 30, which Date.parse either rolls over into March or parses as NaN. */
const isValidDate = (text: string, ms: number): boolean =>
  !Number.isNaN(ms) && new Date(ms).toISOString().startsWith(text.slice(0, 19).replace('Z', ''));

/** Whether `list` supersedes `other`. Epochs are compared first, because a fenced calculator may still publish a late document. */
export function isNewerHotList(list: HotList, other: HotList | null): boolean {
  if (other === null) return true;
  return list.epoch === other.epoch ? Date.parse(list.batchTime) > Date.parse(other.batchTime) : list.epoch > other.epoch;
}

/** Keeps each hot list (page ranking) that is newer than `last` and than all lists before it. The result is oldest first. */
export const dropStaleHotLists = (lists: readonly HotList[], last: HotList | null): readonly HotList[] =>
  lists.reduce<readonly HotList[]>((kept, list) => (isNewerHotList(list, kept.at(-1) ?? last) ? [...kept, list] : kept), []);

/** Parses the epoch from the calculator's commit, `EPOCH OFFSET`. Returns null for any other text. */
export function parseCalculatorEpoch(text: string): number | null {
  const epoch = Number(/^(\d{1,16}) (?:-1|\d{1,18})$/.exec(text.trim())?.[1] ?? Number.NaN);
  return Number.isSafeInteger(epoch) ? epoch : null;
}

export const formatInvalidHotListCount = (number: number): string => pluralize(number, 'foreign document');
