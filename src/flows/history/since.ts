import { AppError } from '../../errors/app-error.js';
import { parseTime } from '../../util/local-time.js';

/** Parses --since to epoch ms: a time, or a duration such as `2d` with or without a leading minus. @throws AppError USAGE */
export function parseSinceFlag(input: string, now: number): number {
  const text = input.trim();
  const at = parseTime(/^\d+[a-z]+$/.test(text) ? `-${text}` : text, now);
  if (at !== null) return at;
  throw new AppError('USAGE', `"${input}" is not a valid time.`, {
    todo: ['Use one of these formats: 1w, 2d, 12h, 30m, 09:00, 2026-12-20, 2026-12-20T09:00.'],
  });
}
