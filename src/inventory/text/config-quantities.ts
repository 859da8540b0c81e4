// Converts a config value with a unit, such as `30d` or `50GB`, to the plain number that Kafka reads.
import type { ConfigKey } from '../../model/component.js';
import { configUnitOf, hasUnlimitedValue, type ConfigUnit } from '../../model/queries/config-units.js';
import { parseBytes, parseDurationMs } from '../../util/units.js';
import type { FieldValidationError } from '../schema/fields.js';

/** `text` is what Kafka gets: the number, or the value as written if it has no unit or a `fault`. */
export interface ConvertedValue {
  readonly text: string;
  readonly fault?: FieldValidationError;
}

interface Quantity {
  /** Decimal digits, possibly with a fraction. */
  readonly count: string;
  readonly suffix: string;
}

const EXAMPLES: Readonly<Record<ConfigUnit['measures'], string>> = {
  duration: 'ms, s, min, h, d or w, such as 30d',
  size: 'kB, MB, GB, TB, KiB, MiB, GiB or TiB, such as 50GB',
  rate: 'kB, MB, GB, KiB, MiB or GiB, such as 50MB/s',
};

/** Periods that may well last months, so that `m` cannot be taken for minutes as it is in a timeout. */
const LONG_PERIOD = /retention|compaction|expir|lifetime|timestamp|\broll\.|\bsegment\.ms$/;

/** Only a key that is known to be a number is converted; a plugin may give its own meaning to any other. */
export function convertConfigValue(key: string, text: string, kind: ConfigKey | undefined): ConvertedValue {
  const unit = configUnitOf(key);
  if (unit === undefined || kind === undefined || !['int', 'long', 'double'].includes(kind.type)) return { text };
  // Other notations for numbers, such as 1e3 and 0x1f, have their own messages.
  if (!Number.isNaN(Number(text))) return { text };
  const [, count, suffix] = /^(\d{1,19}(?:\.\d{1,9})?) ?([A-Za-z/]{1,12})$/.exec(text) ?? [];
  if (count === undefined || suffix === undefined) return { text, fault: invalidQuantity(key, unit, kind) };
  const quantity = { count, suffix: unit.measures === 'rate' ? suffix.replace(/\/s$/i, '') : suffix };
  const fault = unit.measures === 'duration' ? durationUnitFault(key, quantity) : sizeUnitFault(quantity);
  if (fault !== undefined) return { text, fault };
  const factor = unit.measures === 'duration' ? durationFactor(quantity.suffix) : sizeFactor(quantity.suffix);
  if (Number.isNaN(factor)) return { text, fault: invalidQuantity(key, unit, kind) };
  const number = scale(count, factor, unit);
  return number === null ? { text, fault: fractionFault(unit) } : { text: String(number) };
}

const durationFactor = (suffix: string): number => parseDurationMs(`1${suffix}`);
const sizeFactor = (suffix: string): number => parseBytes(`1${suffix}`);

/** Exact, because a long has more digits than a JavaScript number. A size is rounded to bytes; a duration must be whole, or is null. */
function scale(count: string, factor: number, unit: ConfigUnit): bigint | null {
  const [whole = '', fraction = ''] = count.split('.');
  const numerator = BigInt(whole + fraction) * BigInt(factor);
  const denominator = 10n ** BigInt(fraction.length) * BigInt(unit.factor);
  if (unit.measures !== 'duration') return (numerator + denominator / 2n) / denominator;
  return numerator % denominator === 0n ? numerator / denominator : null;
}

function durationUnitFault(key: string, { count, suffix }: Quantity): FieldValidationError | undefined {
  if (suffix === 'M' || (suffix === 'm' && LONG_PERIOD.test(key)))
    return { message: `is ambiguous: "${suffix}" could mean minutes or months`, hint: `Use ${count}min, or days for months, such as 30d.` };
  if (Number.isNaN(sizeFactor(suffix))) return undefined;
  return { message: 'is a size, but this config is a duration', hint: `Use ${EXAMPLES.duration}.` };
}

function sizeUnitFault({ count, suffix }: Quantity): FieldValidationError | undefined {
  const [, prefix, binary, bits] = /^([kmgtKMGT])(i)?(b)?$/.exec(suffix) ?? [];
  // As in quotas, `Mb` is refused because it usually means megabits, but `mb` is not.
  if (prefix !== undefined && (bits === undefined || prefix === prefix.toUpperCase())) {
    const letter = prefix.toUpperCase();
    const decimal = `${count}${letter === 'K' ? 'k' : letter}B (powers of 1000) or `;
    return { message: `has the ambiguous unit "${suffix}"`, hint: `Use ${binary ? '' : decimal}${count}${letter}iB (powers of 1024).` };
  }
  if (Number.isNaN(durationFactor(suffix))) return undefined;
  return { message: 'is a duration, but this config is a size', hint: `Use ${EXAMPLES.size}.` };
}

function invalidQuantity(key: string, { measures, name }: ConfigUnit, { min = -1 }: ConfigKey): FieldValidationError {
  const unlimited = hasUnlimitedValue(key) && min < 0 ? ' For no limit, use -1.' : '';
  return { message: `is not a valid ${measures}`, hint: `Use a number of ${name}, or a number with ${EXAMPLES[measures]}.${unlimited}` };
}

const fractionFault = ({ name }: ConfigUnit): FieldValidationError => ({
  message: `is not a whole number of ${name}`,
  hint: `Kafka counts this config in ${name}. Round the value.`,
});
