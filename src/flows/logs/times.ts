// Pure: the times at the start of log lines. Log4j writes the host's local time, `2026-01-31 23:59:59,000`. The launcher of applications
// and the supervisor write UTC, `2026-01-31T23:59:59.000Z`, the latter without milliseconds.

/** The patterns are POSIX extended regular expressions, for the hosts. */
export const DATED_LINE = '^[0-9]{4}-[0-9]{2}-[0-9]{2}[ T][0-9]{2}:[0-9]{2}:[0-9]{2}(,|(\\.[0-9]+)?Z)';

/** Matches the lines from the second of `since` on. @param utcOffsetMs of the host */
export const linesSincePattern = (since: number, utcOffsetMs: number): string =>
  `^((${notBefore(since + utcOffsetMs)}),|(${notBefore(since)})(\\.[0-9]+)?Z)`;

/** A later time has the same first digits, and then a higher one. */
function notBefore(time: number): string {
  const text = new Date(time).toISOString().slice(0, 19);
  const later = [...text.matchAll(/[0-8]/g)].map(
    ({ 0: digit, index }) => `${text.slice(0, index)}[${Number(digit) + 1}-9]${text.slice(index + 1).replace(/\d/g, '[0-9]')}`,
  );
  return [text, ...later].join('|').replaceAll('T', '[ T]');
}

/** Null for a line without a time, as in a stack trace. */
export function timeOfLine(line: string, utcOffsetMs: number): number | null {
  const [, day, time, localMs, utcFraction = ''] = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:,(\d*)|(\.\d+)?Z)/.exec(line) ?? [];
  if (day === undefined || time === undefined) return null;
  const at = localMs === undefined ? Date.parse(`${day}T${time}${utcFraction}Z`) : Date.parse(`${day}T${time}.${localMs}Z`) - utcOffsetMs;
  return Number.isNaN(at) ? null : at;
}
