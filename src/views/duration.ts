// Formats a duration in the largest unit that keeps it readable.

const UNITS = [
  [172_800_000, 86_400_000, 'days'],
  [7_200_000, 3_600_000, 'h'],
  [120_000, 60_000, 'min'],
  [10_000, 1000, 's'],
] as const;

export function durationText(ms: number | undefined): string {
  if (ms === undefined) return '?';
  const [, size, name] = UNITS.find(([from]) => ms >= from) ?? [0, 1, 'ms'];
  return size === 1 && ms >= 1000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / size)} ${name}`;
}
