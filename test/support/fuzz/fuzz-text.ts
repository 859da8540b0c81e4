// Fuzzes text parsers with random and corrupted input. The seed is fixed, so failures are reproducible.
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { cpuTimer } from '../runner/cpu-time.js';
import { FUZZ_SEED, interruptAfter, MAX_GROWTH_BYTES, memoryMeter, RUN_FACTOR } from './fuzz-limits.js';

const RUNS = 100;
const LONG = 1 << 16;
/** CPU time, which does not depend on machine load. A quadratic parser takes far longer. */
const MAX_CPU_MS = 1000;
const HANG_MS = 30_000;

interface Edit {
  readonly at: number;
  readonly cut: number;
  readonly put: string;
}

const piece = fc.oneof(
  fc.constantFrom('', '\n', '\0', ' ', '"', '\\', '=', ':', '{', ']', '-1', '1e999', '9'.repeat(30), '__proto__', '\u2028', '\ud800'),
  fc.string({ unit: 'binary', maxLength: 8 }),
);
const edit: fc.Arbitrary<Edit> = fc.record({ at: fc.nat(9999), cut: fc.constantFrom(0, 1, 2, 8, 1e9), put: piece });

const edited = (text: string, { at, cut, put }: Edit): string => {
  const from = Math.floor((at / 10_000) * (text.length + 1));
  return text.slice(0, from) + put + text.slice(from + cut);
};

const corrupted = (valid: readonly string[]): fc.Arbitrary<string> =>
  fc.oneof(
    { weight: 1, arbitrary: fc.string({ unit: 'binary', maxLength: 300 }) },
    {
      weight: 4,
      arbitrary: fc
        .tuple(fc.constantFrom(...valid), fc.array(edit, { minLength: 1, maxLength: 4 }))
        .map(([text, edits]) => edits.reduce(edited, text)),
    },
  );

/** Valid text with one short part repeated many times. */
const inflated = (valid: readonly string[], long: number): fc.Arbitrary<string> =>
  fc.tuple(fc.constantFrom(...valid), fc.nat(9999), fc.integer({ min: 1, max: 12 })).map(([text, at, length]) => {
    const from = Math.floor((at / 10_000) * text.length);
    const part = text.slice(from, from + length);
    return text.slice(0, from) + part.repeat(Math.ceil(long / part.length)) + text.slice(from);
  });

/** Characters and tokens whose long runs make a careless regular expression backtrack. */
const FILLERS = [' ', '\t', '\n', '\\', '\\\n', '"', '-', '*', '%', '${', ',', '0', 'a', 'a '];

/** Valid text with a long run of one filler, which need not occur in it. */
const stretched = (valid: readonly string[], long: number): fc.Arbitrary<string> =>
  fc
    .tuple(fc.constantFrom(...valid), fc.noBias(fc.nat(9999)), fc.noBias(fc.constantFrom(...FILLERS)))
    .map(([text, at, filler]) => edited(text, { at, cut: 0, put: filler.repeat(long / filler.length) }));

interface FuzzOptions {
  /** Texts built from the format's grammar, which reach further into the parser than corrupted ones. */
  readonly generated?: fc.Arbitrary<string>;
  /** Defaults to accepting an AppError. */
  readonly isClear?: (error: unknown) => boolean;
  /** Lower this for slow parsers. */
  readonly runs?: number;
  /** Length of an inflated text, in characters. */
  readonly long?: number;
}

/** Asserts that valid texts parse, and that any text yields a value or a clear error within time and memory limits. */
export async function fuzzTextParser(
  valid: readonly string[],
  parse: (text: string) => unknown,
  { generated, isClear = (error) => error instanceof AppError, runs = RUNS, long = LONG }: FuzzOptions = {},
): Promise<void> {
  for (const text of valid) await parse(text);
  const take = async (text: string): Promise<void> => {
    const [cpuMs, growth] = [cpuTimer(), memoryMeter()];
    try {
      await interruptAfter(
        HANG_MS,
        () => parse(text),
        () => JSON.stringify(text.slice(0, 1000)),
      );
    } catch (error) {
      if (!isClear(error)) throw error;
    }
    expect(cpuMs()).toBeLessThan(MAX_CPU_MS);
    expect(growth()).toBeLessThan(MAX_GROWTH_BYTES);
  };
  const check = (texts: fc.Arbitrary<string>, count: number): Promise<void> =>
    fc.assert(fc.property(texts, take), { seed: FUZZ_SEED, numRuns: Math.ceil(count * RUN_FACTOR) });
  await check(corrupted(valid), runs);
  if (generated !== undefined) await check(generated, 3 * runs);
  // Shrinking a long text would repeat its slow parse hundreds of times.
  await check(fc.noShrink(inflated(valid, long)), runs / 10);
  await check(fc.noShrink(stretched(valid, long)), runs / 3);
}
