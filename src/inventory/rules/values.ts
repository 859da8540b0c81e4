// Validates config values the way Java and Scala parse them.
import type { ConfigKey } from '../../model/component.js';
import type { FieldValidationError } from '../schema/fields.js';

const INT_MAX = 2n ** 31n - 1n;
const LONG_MAX = 2n ** 63n - 1n;

/** Formats a limit for a message. */
type LimitFormat = (limit: string) => string;

export function validateConfigValue(text: string, key: ConfigKey, format: LimitFormat = String): FieldValidationError | undefined {
  switch (key.type) {
    case 'int':
      return integerFault(text, key, INT_MAX, format);
    case 'long':
      return integerFault(text, key, LONG_MAX, format);
    case 'double':
      return doubleFault(text, key);
    case 'boolean':
      return booleanFault(text);
    case 'enum':
      return key.values?.includes(text) === false ? { message: `must be one of ${key.values.join(', ')}` } : undefined;
    case 'list':
      return listFault(text, key);
    case 'string':
      return undefined;
  }
}

function listFault(text: string, { each }: ConfigKey): FieldValidationError | undefined {
  if (each === undefined || text === '' || text.split(/\s*,\s*/).every((item) => each.regex.test(item))) return undefined;
  return { message: `must be a list of ${each.form}` };
}

/** YAML 1.1 also accepted yes, no, on and off. YAML 1.2 and Java treat them as strings. */
function booleanFault(text: string): FieldValidationError | undefined {
  if (/^(?:true|false)$/.test(text)) return undefined;
  const suggestion = /^(?:true|yes|on|y|1)$/i.test(text) ? 'true' : /^(?:false|no|off|n|0)$/i.test(text) ? 'false' : null;
  return { message: 'must be true or false', ...(suggestion !== null && { hint: `Use ${suggestion}.` }) };
}

function integerFault(text: string, { min, max }: ConfigKey, limit: bigint, format: LimitFormat): FieldValidationError | undefined {
  const lowerBound = min === undefined ? -limit - 1n : BigInt(min);
  const upperBound = max === undefined ? limit : BigInt(max);
  if (/^-?\d{1,19}$|^[1-9]\d{19,39}$/.test(text)) {
    const value = BigInt(text);
    if (value < lowerBound) return { message: `must be at least ${format(String(lowerBound))}` };
    return value > upperBound
      ? { message: `must be at most ${upperBound === LONG_MAX ? upperBound : format(String(upperBound))}` }
      : undefined;
  }
  const suggestion = /^[-+]?[\d.]+(?:[eE]\+?\d{1,2})?$|^0[xo][\da-fA-F]{1,12}$/.test(text) ? Number(text) : Number.NaN;
  const hint = Number.isSafeInteger(suggestion) && { hint: `Java cannot parse this notation. Use ${suggestion}.` };
  return { message: 'must be an integer', ...hint };
}

function doubleFault(text: string, { min, max }: ConfigKey): FieldValidationError | undefined {
  if (!/^-?\d{1,20}(?:\.\d{1,20})?(?:[eE]-?\d{1,3})?$/.test(text) || !Number.isFinite(Number(text))) return { message: 'must be a number' };
  const value = Number(text);
  if ((min === undefined || value >= min) && (max === undefined || value <= max)) return undefined;
  return { message: max === undefined ? `must be at least ${String(min)}` : `must be between ${String(min)} and ${max}` };
}
