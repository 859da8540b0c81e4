// Durations, sizes and rates: each flag and key still reads what release 0.5.0 accepted there, with the same value.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseReassignmentPace } from '../../../src/cli/reassignment-flags.js';
import { AppError } from '../../../src/errors/app-error.js';
import { parseBackupDuration } from '../../../src/features/backup/flows/backup.js';
import { parseSinceFlag } from '../../../src/flows/history.js';
import { parseSeekPosition } from '../../../src/model/seek-position.js';
import { validateDuration } from '../../../src/inventory/schema/fields.js';
import { clientAuthSchemaFields } from '../../../src/inventory/schema/users.js';
import { parseByteRate, parseDurationMs } from '../../../src/util/units.js';

const NOW = Date.parse('2026-12-24T12:00:00Z');
const [HOUR, DAY] = [3_600_000, 86_400_000];

/** Null if the text is refused. */
type Parser = (text: string) => number | null;

const unlessRefused =
  (parse: Parser): Parser =>
  (text) => {
    try {
      return parse(text);
    } catch (error) {
      if (error instanceof AppError && error.code === 'USAGE') return null;
      throw error;
    }
  };

const CURRENT = {
  '--since': unlessRefused((text) => NOW - parseSinceFlag(text, NOW)),
  '--from': unlessRefused((text) => {
    const position = parseSeekPosition(text, NOW);
    return position.kind === 'time' ? NOW - position.at : null;
  }),
  '--keep': unlessRefused((text) => parseBackupDuration('--keep', text)),
  '--batch': unlessRefused((batch) => parseReassignmentPace({ batch, 'pause-above': 1 }).maxBytes),
  '--throttle': unlessRefused((throttle) => parseReassignmentPace({ batch: '1MB', 'pause-above': 1, throttle }).throttle ?? null),
  interval: (text) => (validateDuration(text) === undefined ? parseDurationMs(text) : null),
  quota: (text) => (clientAuthSchemaFields.users.safeParse([{ name: 'a', quota: { produce: text } }]).success ? parseByteRate(text) : null),
} satisfies Record<string, Parser>;

type Place = keyof typeof CURRENT;

function scaled(pattern: RegExp, units: Readonly<Record<string, number>>, text: string): number {
  const [, digits, unit = ''] = pattern.exec(text) ?? [];
  return Number(digits) * (units[unit.toLowerCase()] ?? NaN);
}

const within = (value: number, min: number, max = Infinity): number | null => (value >= min && value <= max ? value : null);
const AGO_UNITS = { s: 1000, m: 60_000, min: 60_000, h: HOUR, d: DAY };
const flagSize = (text: string): number => scaled(/^(\d{1,9})\s*([kmgt]b)$/i, { kb: 1e3, mb: 1e6, gb: 1e9, tb: 1e12 }, text.trim());
const QUOTA_UNITS = { '': 1, k: 1e3, m: 1e6, g: 1e9, ki: 2 ** 10, mi: 2 ** 20, gi: 2 ** 30 };

/** The grammars of release 0.5.0. */
const RELEASED: Record<Place, Parser> = {
  '--since': (text) => within(NOW - (NOW - scaled(/^-?(\d{1,9})(s|min|m|h|d)$/, AGO_UNITS, text.trim())), 0),
  '--from': (text) => within(NOW - (NOW - scaled(/^-(\d{1,9})(s|min|m|h|d)$/, AGO_UNITS, text.trim())), 0),
  '--keep': (text) => within(scaled(/^([1-9]\d{0,4})([hdw])$/, { h: HOUR, d: DAY, w: 7 * DAY }, text), 1),
  '--batch': (text) => within(flagSize(text), 1),
  '--throttle': (text) => within(/^\d+$/.test(text) ? Number(text) : flagSize(text.replace(/\/s$/i, '')), 1000, Number.MAX_SAFE_INTEGER),
  interval: (text) => within(scaled(/^([1-9]\d{0,8})(ms|s|m|h)$/, { ms: 1, s: 1000, m: 60_000, h: HOUR }, text), 1, DAY),
  quota: (text) =>
    within(Math.round(scaled(/^(\d{1,12}(?:\.\d{1,6})?) ?(?:([kKMG]i?)?B)?(?:\/s)?$/, QUOTA_UNITS, text)), 1, Number.MAX_SAFE_INTEGER),
};

/** Half of the time empty. */
const sometimes = (...texts: readonly string[]): fc.Arbitrary<string> => fc.oneof(fc.constant(''), fc.constantFrom(...texts));
const count = fc.oneof(fc.stringMatching(/^\d{1,3}$/), fc.stringMatching(/^\d{1,17}$/), fc.stringMatching(/^\d{1,4}\.\d{1,7}$/));
const spelled = (...parts: readonly fc.Arbitrary<string>[]): fc.Arbitrary<string> => fc.tuple(...parts).map((texts) => texts.join(''));
const duration = spelled(
  sometimes('-', ' -', ' '),
  count,
  fc.constantFrom('ms', 's', 'm', 'min', 'h', 'd', 'w', 'H', 'M'),
  sometimes('', ' '),
);
const sizeUnit = fc.oneof(fc.constantFrom('', 'B'), fc.stringMatching(/^[kKmMgGtT]i?[bB]$/));
const size = spelled(sometimes('', ' '), count, sometimes(' ', '  ', '\t'), sizeUnit, sometimes('/s', '/S', ' /s', ' '));

describe('a spelling that release 0.5.0 accepted', () => {
  it.each<[Place, fc.Arbitrary<string>]>([
    ['--since', duration],
    ['--from', duration],
    ['--keep', duration],
    ['interval', duration],
    ['--batch', size],
    ['--throttle', size],
    ['quota', size],
  ])('keeps its meaning for %s', async (place, texts) => {
    const accepted = texts.filter((text) => RELEASED[place](text) !== null);
    await fc.assert(
      fc.property(accepted, (text) => CURRENT[place](text) === RELEASED[place](text)),
      { seed: 1, numRuns: 400 },
    );
  });
});

it.each<[Place, string, number]>([
  ['--since', '1w', 7 * DAY],
  ['--from', '-2w', 14 * DAY],
  ['--keep', '90min', 1.5 * HOUR],
  ['interval', '2min', 120_000],
  ['--throttle', '5MiB', 5_242_880],
  ['--throttle', '1.5MB/s', 1_500_000],
  ['--batch', '1.5GiB', 1_610_612_736],
  ['quota', '5mb', 5_000_000],
])('%s accepts %s', (place, text, value) => {
  expect(CURRENT[place](text)).toBe(value);
});

it.each<[Place, string]>([
  ['--keep', '6m'],
  ['--keep', '120m'],
  ['--keep', '6ms'],
  ['--keep', '0d'],
  ['--keep', '30'],
  ['--since', '1y'],
  ['interval', '0s'],
  ['interval', '1w'],
  ['--batch', '512'],
  ['--batch', '0MB'],
  ['--batch', '5MB/s'],
  ['--throttle', '50'],
  ['--throttle', '5M'],
  ['quota', '5Mb'],
  ['quota', '0.1'],
])('%s refuses %s', (place, text) => {
  expect(CURRENT[place](text)).toBeNull();
});
