// Rules for `config:`. Each key must be known to the release or listed in `allowUnknown`, and each value must have the right type.
import { nearestName } from '../../errors/nearest.js';
import type { ConfigKey, ConfigKeyTable } from '../../model/component.js';
import { configUnitOf, describeConfigValue } from '../../model/queries/config-units.js';
import { convertConfigValue } from '../text/config-quantities.js';
import { validatePlainText, type FieldValidationError } from '../schema/fields.js';
import { formatYamlKey, type KeyPath } from '../text/path.js';
import type { InventoryProblemCollector } from '../text/problems.js';
import { locateInventorySections } from '../text/accessors.js';
import type { InventorySection } from '../schema/schema.js';
import type { InventorySource } from '../include/source.js';
import type { InventoryRuleContext } from './context.js';
import { validateConfigValue } from './values.js';
import { formatConfigValue } from '../text/config-values.js';

export function checkConfigSections({ inventory, specs, source, problems }: InventoryRuleContext): void {
  const places = locateInventorySections(inventory, specs);
  for (const { path, spec, section } of places) {
    // A top-level `allowUnknown` also applies to every host.
    const shared = places.find((place) => place.spec === spec && place.path.length === 1)?.section.allowUnknown ?? [];
    const own = section.allowUnknown ?? [];
    const rules = { table: spec.keys, dirs: spec.settings.configDirs, allowed: [...shared, ...own] };
    checkConfigMapping(section.config, [...path, 'config'], source, problems, rules);
    for (const [i, key] of own.entries()) {
      if (/^[A-Za-z0-9._-]{1,200}$/.test(key)) continue;
      const hint = 'Use only letters, digits and . _ -, as in properties files.';
      problems.error([...path, 'allowUnknown', i], 'is not a valid config key', hint);
    }
  }
}

interface ConfigKeyRules {
  readonly table: ConfigKeyTable;
  /** Keys whose values are directories on the host; directories.ts validates them. */
  readonly dirs: readonly string[];
  /** Unknown keys that the inventory permits with `allowUnknown`; null if the configured software would reject them anyway. */
  readonly allowed: readonly string[] | null;
}

export function checkConfigMapping(
  config: InventorySection['config'],
  path: KeyPath,
  source: InventorySource,
  problems: InventoryProblemCollector,
  rules: ConfigKeyRules,
): void {
  const { table, dirs, allowed } = rules;
  for (const [key, value] of Object.entries(config ?? {})) {
    if (dirs.includes(key)) continue;
    const at = [...path, key];
    const pattern = table.patterns.find(({ regex }) => regex.test(key));
    const owned = lookup(table.owned, key) ?? pattern?.owned ?? undefined;
    const kind = lookup(table.known, key) ?? pattern?.key;
    if (owned !== undefined) problems.keyError(at, 'cannot be set in the inventory', `Remove this line: ${owned}.`);
    else if (kind === undefined && allowed?.includes(key) !== true && table.isIncomplete !== true)
      problems.keyError(at, `unknown config for ${table.of}`, () => unknownKeyHint(key, rules));
    else if (Array.isArray(value) && kind?.type !== 'list') problems.error(at, 'must be a single value, not a list', 'Specify one value.');
    else {
      const text = formatConfigValue(value, at, source);
      const fault = validateValue(key, text, kind);
      problems.fault(at, fault);
      if (fault === undefined && mayMeanSeconds(key, text, kind))
        problems.warning(at, `is only ${text} milliseconds`, `If you mean seconds, write ${text}s. Otherwise write ${text}ms.`);
      if (kind === undefined && allowed?.includes(key) !== true)
        problems.warning(at, `${key} is unknown to this fams-ops and is passed to ${table.of} unchecked`, unknownKeyHint(key, rules));
      if (kind?.unused !== undefined) problems.warning(at, 'has no effect', kind.unused);
    }
  }
}

/** A timeout below a second breaks connections or sessions under load, which the checks of a rolling restart can miss. */
const mayMeanSeconds = (key: string, text: string, kind: ConfigKey | undefined): boolean =>
  /(?:timeout|^connections\.max\.idle)\.ms$/.test(key) && /^[1-9]\d{0,2}$/.test(text) && (kind?.type === 'int' || kind?.type === 'long');

export function validateValue(key: string, written: string, kind: ConfigKey | undefined): FieldValidationError | undefined {
  const { text, fault: unitFault } = convertConfigValue(key, written, kind);
  const textFault = validatePlainText(written) ?? unitFault;
  if (textFault !== undefined || kind === undefined) return textFault;
  const fault = validateConfigValue(text, kind, (limit) => describeConfigValue(key, limit)) ?? excludedValueFault(text, kind);
  if (fault === undefined || text === written) return fault;
  return { ...fault, hint: `${written} is ${text} ${configUnitOf(key)?.name ?? ''}.` };
}

const excludedValueFault = (text: string, { except = [] }: ConfigKey): FieldValidationError | undefined =>
  except.includes(Number(text)) ? { message: `must not be ${text}` } : undefined;

function unknownKeyHint(key: string, { table, allowed }: ConfigKeyRules): string {
  const renamedTo = lookup(table.renamed ?? {}, key);
  const removalReason = renamedTo === undefined ? table.dropped?.find(({ regex }) => regex.test(key))?.why : lookup(table.owned, renamedTo);
  if (removalReason !== undefined) return `Remove this line: ${removalReason}.`;
  if (renamedTo !== undefined) return `This config has been renamed to "${renamedTo}".`;
  const guess = nearestName(key, Object.keys({ ...table.known, ...table.owned }));
  const owned = guess === undefined ? undefined : lookup(table.owned, guess);
  if (guess !== undefined && owned !== undefined)
    return `Did you mean "${guess}"? That config cannot be set in the inventory, so remove this line: ${owned}.`;
  const allowHint = allowed === null ? '' : ` To use the key anyway, add allowUnknown: [${formatYamlKey(key)}].`;
  return guess === undefined ? `This version has no config with a similar name.${allowHint}` : `Did you mean "${guess}"?${allowHint}`;
}

/** Ignores inherited properties such as `constructor`. */
const lookup = <T>(table: Readonly<Record<string, T>>, key: string): T | undefined => (Object.hasOwn(table, key) ? table[key] : undefined);
