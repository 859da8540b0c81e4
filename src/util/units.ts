// Durations, sizes and rates, as flags and inventory keys spell them. Invalid text gives NaN, and each caller checks its own range.
// Heap sizes are in JVM notation instead (service-files/jvm.ts), because they are passed to the JVM as written.

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: HOUR_MS, d: DAY_MS, w: 7 * DAY_MS };

export const DURATION_PATTERN = `^([0-9]{1,9})(${Object.keys(UNIT_MS).join('|')})$`;

/** Converts `500ms`, `5s`, `2m` or `2min`, `1h`, `3d` or `1w`. */
export function parseDurationMs(text: string): number {
  const [, count, unit = ''] = new RegExp(DURATION_PATTERN).exec(text) ?? [];
  return Number(count) * (UNIT_MS[unit] ?? NaN);
}

/** Converts `500kB`, `1.5 GB`, `5MiB` or a number of bytes. Case does not matter. */
export function parseBytes(text: string): number {
  const [, count, prefix, binary] = /^(\d+(?:\.\d+)?)\s*(?:(?:([kmgt])(i)?)?b)?$/.exec(text.trim().toLowerCase()) ?? [];
  return Math.round(Number(count) * (binary === undefined ? 1000 : 1024) ** (prefix === undefined ? 0 : 'kmgt'.indexOf(prefix) + 1));
}

/** Converts a size, optionally followed by `/s`, to bytes per second. */
export const parseByteRate = (rate: string | number): number => parseBytes(String(rate).replace(/\/s$/i, ''));

const SIZE_NAMES = ['B', 'kB', 'MB', 'GB', 'TB'] as const;

/** Formats a size in decimal units: `512 MB`. */
export function formatDecimalBytes(bytes: number): string {
  const unit = Math.min(SIZE_NAMES.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, bytes)) / 3)));
  const value = bytes / 1000 ** unit;
  return `${value < 10 && unit > 0 ? value.toFixed(1) : String(Math.round(value))} ${SIZE_NAMES[unit] ?? 'B'}`;
}

/** Formats memory or disk space, which Linux and the JVM count in KiB: `2,304 MiB`. "MB" always means 10^6 bytes. */
export const formatMebibytes = (kib: number): string => `${String(Math.round(kib / 1024)).replaceAll(/\B(?=(\d{3})+$)/g, ',')} MiB`;
