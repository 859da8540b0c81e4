// Converts a config value with a unit, such as `30d` or `50GB`, to the plain number that Kafka reads.
import type { ConfigKey } from '../../model/component.js';
import { configUnitOf, hasUnlimitedValue, type ConfigUnit } from '../../model/queries/config-units.js';
import { durationPartsOf, parseBytes, parseDurationMs, withoutDigitSeparators } from '../../util/units.js';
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
export function convertConfigValue(key: string, written: string, kind: ConfigKey | undefined): ConvertedValue {
  if (kind === undefined || !['int', 'long', 'double'].includes(kind.type)) return { text: written };
  const text = withoutDigitSeparators(written);
  const unit = configUnitOf(key);
  // Other notations for numbers, such as 1e3 and 0x1f, have their own messages.
  if (unit === undefined || !Number.isNaN(Number(text))) return { text };
  const converted = unit.measures === 'duration' ? convertDuration(key, text, unit) : convertSize(text, unit);
  return typeof converted === 'bigint'
    ? { text: String(converted) }
    : { text: written, fault: converted ?? invalidQuantity(key, unit, kind) };
}

/** Undefined for text that is no quantity at all. */
type Conversion = bigint | FieldValidationError | undefined;

function quantityOf(text: string): Quantity | undefined {
  const [, count, suffix] = /^(\d{1,19}(?:\.\d{1,9})?) ?([A-Za-z/]{1,12})$/.exec(text) ?? [];
  return count === undefined || suffix === undefined ? undefined : { count, suffix };
}

const durationFactor = (suffix: string): number => parseDurationMs(`1${suffix}`);
const sizeFactor = (suffix: string): number => parseBytes(`1${suffix}`);

const BILLION = 10n ** 9n;

/** Exact, because a long has more digits than a JavaScript number. */
function billionthsOf(count: string, factor: number): bigint {
  const [whole = '', fraction = ''] = count.split('.');
  return BigInt(whole + fraction.padEnd(9, '0')) * BigInt(factor);
}

function convertDuration(key: string, text: string, unit: ConfigUnit): Conversion {
  if (/^P[^T]*[YM]|\d ?(?:mo|months?|y|yrs?|years?)$/i.test(text))
    return { message: 'counts months or years, whose length varies', hint: 'Use days, such as 30d or 365d.' };
  const quantity = quantityOf(text);
  const fault = quantity && durationUnitFault(key, quantity);
  const parts = durationPartsOf(text);
  if (fault !== undefined || parts.length === 0) return fault;
  const total = parts.reduce((sum, { count, unitMs }) => sum + billionthsOf(count, unitMs), 0n);
  const step = BILLION * BigInt(unit.factor);
  return total % step === 0n ? total / step : fractionFault(unit);
}

/** Rounds to bytes. */
function convertSize(text: string, { measures }: ConfigUnit): Conversion {
  const quantity = quantityOf(measures === 'rate' ? text.replace(/\/s$/i, '') : text);
  if (quantity === undefined) return undefined;
  const factor = sizeFactor(quantity.suffix);
  return sizeUnitFault(quantity) ?? (Number.isNaN(factor) ? undefined : (billionthsOf(quantity.count, factor) + BILLION / 2n) / BILLION);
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
