// Writes values from another cluster as YAML that reads like a hand-written inventory.
import { configUnitOf } from '../../model/queries/config-units.js';
import { DAY_MS, HOUR_MS } from '../../util/units.js';
import { yamlScalar } from '../init.js';

/** Safe inside brackets and braces too. Characters beyond ASCII are escaped, because some count as lookalikes in an inventory. */
export function flowScalar(text: string): string {
  if (/^[\w.][\w.-]*$/.test(text) && yamlScalar(text) === text) return text;
  if (/^[ -&(-~]*$/.test(text)) return `'${text}'`;
  return JSON.stringify(text).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

export const flowList = (items: readonly string[]): string => `[${items.map(flowScalar).join(', ')}]`;

/** A key, and its value as YAML text or as a mapping. */
export type Field = readonly [key: string, value: string | readonly Field[]];

const flowMapping = (fields: readonly Field[]): string =>
  `{ ${fields.map(([key, value]) => `${key}: ${typeof value === 'string' ? value : flowMapping(value)}`).join(', ')} }`;

const blockLines = (fields: readonly Field[]): readonly string[] =>
  fields.flatMap(([key, value]) =>
    typeof value === 'string' ? `${key}: ${value}` : [`${key}:`, ...blockLines(value).map((line) => `  ${line}`)],
  );

const MAX_LINE = 110;

/** An entry of a top-level list, on one line if it fits. */
export function listItemLines(fields: readonly Field[]): readonly string[] {
  const line = `  - ${flowMapping(fields)}`;
  return line.length <= MAX_LINE ? [line] : blockLines(fields).map((one, i) => `${i === 0 ? '  - ' : '    '}${one}`);
}

const DURATION_UNITS = { d: DAY_MS, h: HOUR_MS, min: 60_000, s: 1000, ms: 1 };
const SIZE_UNITS = { TiB: 2 ** 40, TB: 1e12, GiB: 2 ** 30, GB: 1e9, MiB: 2 ** 20, MB: 1e6, KiB: 2 ** 10, kB: 1e3 };

/** Uses the largest unit that divides the amount, so that nothing is rounded. */
function withExactUnit(amount: number, units: Readonly<Record<string, number>>): string {
  const [name, size] = Object.entries(units).find(([, one]) => amount % one === 0) ?? ['', 1];
  return `${amount / size}${name}`;
}

export const sizeText = (bytes: number): string => withExactUnit(bytes, SIZE_UNITS);

export function configValueText(key: string, value: string): string {
  const unit = configUnitOf(key);
  if (unit?.factor === 1 && /^[1-9]\d{0,14}$/.test(value))
    return withExactUnit(Number(value), unit.measures === 'duration' ? DURATION_UNITS : SIZE_UNITS);
  return /^(?:-?\d+(?:\.\d+)?|true|false)$/.test(value) ? value : flowScalar(value);
}
