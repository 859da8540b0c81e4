// Parses and formats times in the local time zone, and the timestamps of records.
import { DAY_MS, parseDurationMs } from './units.js';

/** @returns ms since the epoch, or null if `text` is not a time */
export function parseTime(text: string, now: number): number | null {
  const agoMs = text.startsWith('-') ? parseDurationMs(text.slice(1)) : NaN;
  if (agoMs >= 0) return now - agoMs;
  const [, stamp] = /^s?@(\d{1,15})$/.exec(text) ?? [];
  if (stamp !== undefined) return Number(stamp);
  if (/^\d{1,2}:\d{2}(:\d{2})?$/.test(text)) return latestTimeOfDay(text, now);
  if (!/^\d{4}-\d{2}-\d{2}([T ]\d{2}:\d{2}(:\d{2}(\.\d+)?)?(Z|[-+]\d{2}:?\d{2})?)?$/.test(text)) return null;
  // Date.parse would take February 30 for a day in March.
  if (new Date(text.slice(0, 10)).getUTCDate() !== Number(text.slice(8, 10))) return null;
  // Date.parse would treat a bare date as UTC.
  const at = Date.parse(text.length === 10 ? `${text}T00:00` : text.replace(' ', 'T'));
  return Number.isNaN(at) ? null : at;
}

/** Most recent occurrence of a local time of day: today or yesterday. */
function latestTimeOfDay(text: string, now: number): number | null {
  const [hours = 0, minutes = 0, seconds = 0] = text.split(':').map(Number);
  if (hours > 23 || minutes > 59 || seconds > 59) return null;
  const today = new Date(now).setHours(hours, minutes, seconds, 0);
  return today <= now ? today : new Date(now - DAY_MS).setHours(hours, minutes, seconds, 0);
}

/** Formats as local time with the UTC offset: `2026-12-24 09:00:00 +01:00`. */
export function formatLocalTime(at: number): string {
  const minutes = -new Date(at).getTimezoneOffset();
  const local = new Date(at + minutes * 60_000).toISOString().slice(0, 19).replace('T', ' ');
  const pad = (number: number): string => String(number).padStart(2, '0');
  return `${local} ${minutes < 0 ? '-' : '+'}${pad(Math.floor(Math.abs(minutes) / 60))}:${pad(Math.abs(minutes) % 60)}`;
}

const MAX_DATE = 8.64e15;

/** ISO 8601. A producer can set a timestamp beyond the last date, as with nanoseconds, which is then shown as that date. */
export const formatRecordTime = (time: number): string => new Date(Math.min(MAX_DATE, time)).toISOString();
