// Pure: parses log positions (offsets, times and keywords), accepting the spellings of Kafka's own tools, kcat and rpk.
import { AppError } from '../errors/app-error.js';
import { parseTime } from '../util/local-time.js';

export type SeekPosition =
  | { readonly kind: 'first' | 'end' }
  | { readonly kind: 'offset'; readonly offset: number }
  /** A relative offset such as `-100` or `+100`. Each command decides what it is relative to. */
  | { readonly kind: 'step'; readonly by: number }
  /** Milliseconds since the epoch. */
  | { readonly kind: 'time'; readonly at: number };

const KEYWORDS: Readonly<Record<string, SeekPosition>> = {
  ...Object.fromEntries(['earliest', 'beginning', 'start', 'oldest', 'first'].map((word) => [word, { kind: 'first' }] as const)),
  ...Object.fromEntries(['latest', 'end', 'newest', 'last'].map((word) => [word, { kind: 'end' }] as const)),
};

/** Times without a zone are local. @param now epoch ms. @throws AppError USAGE */
export function parseSeekPosition(typed: string, now: number): SeekPosition {
  const text = typed.trim();
  const word = Object.hasOwn(KEYWORDS, text.toLowerCase()) ? KEYWORDS[text.toLowerCase()] : undefined;
  if (word !== undefined) return word;
  if (/^\d{1,15}$/.test(text)) return { kind: 'offset', offset: Number(text) };
  if (/^[-+]\d{1,15}$/.test(text)) return { kind: 'step', by: Number(text) };
  const at = parseTime(text, now);
  if (at !== null) return { kind: 'time', at };
  throw new AppError('USAGE', `"${typed}" is not a valid offset or time.`, {
    todo: ['Use earliest, latest, an offset, or a value such as -100, 09:00, 2026-12-24T09:00 or -2h.'],
  });
}
