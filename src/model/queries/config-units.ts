// The units of Kafka's configs, which follow from their names, and their values in readable form.
import { DAY_MS, formatDecimalBytes, HOUR_MS } from '../../util/units.js';

export interface ConfigUnit {
  readonly measures: 'duration' | 'size' | 'rate';
  /** The unit of the config's value, such as `hours`. */
  readonly name: string;
  /** The milliseconds or bytes in one of them. */
  readonly factor: number;
}

const UNITS: readonly (ConfigUnit & { readonly keys: RegExp })[] = [
  { keys: /\.ms$/, measures: 'duration', name: 'milliseconds', factor: 1 },
  { keys: /\.(?:seconds|secs)$/, measures: 'duration', name: 'seconds', factor: 1000 },
  { keys: /\.minutes$/, measures: 'duration', name: 'minutes', factor: 60_000 },
  { keys: /\.hours$/, measures: 'duration', name: 'hours', factor: HOUR_MS },
  { keys: /\.(?:bytes|buffer\.size|bytes\.between\.snapshots)$/, measures: 'size', name: 'bytes', factor: 1 },
  { keys: /\.bytes\.per\.second$/, measures: 'rate', name: 'bytes per second', factor: 1 },
];

/** Undefined for a key that is neither a duration nor a size. */
export const configUnitOf = (key: string): ConfigUnit | undefined => UNITS.find(({ keys }) => keys.test(key));

/** Whether -1 means "no limit". For other keys it selects a default, such as the operating system's socket buffer. */
export const hasUnlimitedValue = (key: string): boolean => /(?:^|\.)retention\.\w+$|^queued\.max\.request\.bytes$/.test(key);

const LONG_MAX = '9223372036854775807';

/** `30 d`, `43 min`, `50 GB` or `unlimited`. Null if the key has no unit or the value is no quantity. */
export function humanConfigValue(key: string, value: string): string | null {
  const unit = configUnitOf(key);
  if (unit === undefined) return null;
  if (value === LONG_MAX || (value === '-1' && hasUnlimitedValue(key))) return 'unlimited';
  if (!/^\d{1,19}$/.test(value)) return null;
  const amount = Number(value) * unit.factor;
  if (unit.measures === 'duration') return formatConfigDuration(amount);
  return unit.measures === 'rate' ? `${formatConfigSize(amount)}/s` : formatConfigSize(amount);
}

/** `2592000000 (30 d)`, or the value alone if a unit would add nothing. */
export function describeConfigValue(key: string, value: string): string {
  const human = humanConfigValue(key, value);
  return human === null || human.startsWith(`${value} `) ? value : `${value} (${human})`;
}

const DURATION_STEPS = Object.entries({ d: DAY_MS, h: HOUR_MS, min: 60_000, s: 1000 });

function formatConfigDuration(ms: number): string {
  const [name, step] = DURATION_STEPS.find(([, size]) => ms >= size) ?? ['ms', 1];
  const count = ms / step;
  return `${Number(count.toFixed(count < 10 ? 1 : 0))} ${name}`;
}

const BINARY_STEPS = Object.entries({ TiB: 2 ** 40, GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10 });

/** Most of Kafka's defaults are powers of two, so a small multiple of a binary unit is shown in that unit. */
function formatConfigSize(bytes: number): string {
  const binary = BINARY_STEPS.find(([, size]) => bytes >= size && bytes % size === 0 && bytes / size < 1024);
  if (binary === undefined) return formatDecimalBytes(bytes).replace('.0 ', ' ');
  const [name, step] = binary;
  return `${bytes / step} ${name}`;
}
