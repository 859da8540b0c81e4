// Corrupted responses from a faulty or hostile peer, for property tests of parsers.
import * as fc from 'fast-check';
import { ByteReader } from '../../../src/wire/bytes.js';
import { FUZZ_SEED, interruptAfter, MAX_GROWTH_BYTES, memoryMeter, RUN_FACTOR } from './fuzz-limits.js';

/** Edge-case values for lengths and counts. */
const EDGE_NUMBERS = [-0x80000000, -14, -12, -2, -1, 0, 1, 13, 0x7fff, 0xffff, 0x7ffffff0, 0x7fffffff];
const EDGE_VARINTS = ['ffff03', 'feffffff07', 'feffffff0f', 'ffffffff0f', `${'ff'.repeat(9)}01`, '80'.repeat(11)];

const RUNS = 500;
/** Hundreds of responses take about 100 ms; the rest is headroom for a busy machine. */
const TIMEOUT_MS = 30_000 * RUN_FACTOR;

/** Passes many corrupted responses to `read`, and fails if it hangs or allocates too much for one of them. */
export async function fuzzBinaryParser<T>(answers: fc.Arbitrary<T>, read: (answer: T) => void, runs = RUNS): Promise<void> {
  const property = fc.property(answers, (answer) => {
    const growth = memoryMeter();
    interruptAfter(
      TIMEOUT_MS,
      () => read(answer),
      () => fc.stringify(answer),
    );
    if (growth() > MAX_GROWTH_BYTES) throw new Error(`allocated more than ${MAX_GROWTH_BYTES >> 20} MiB`);
  });
  // Shrinking a response that hangs would repeat the wait hundreds of times.
  const plugins = [fc.interruptAfterTimeLimit(TIMEOUT_MS, { failOnInterrupt: true })];
  await fc.assert(property, { seed: FUZZ_SEED, numRuns: runs * RUN_FACTOR, plugins });
}

/** Counts the nested values, including arrays and objects. */
export function countValues(value: unknown): number {
  if (value instanceof ByteReader || Buffer.isBuffer(value) || typeof value !== 'object' || value === null) return 1;
  const parts: readonly unknown[] = value instanceof Map ? [...value.entries()] : Object.values(value);
  return parts.reduce<number>((sum, part) => sum + countValues(part), 1);
}

type Damage = (bytes: Buffer) => Buffer;

const at = fc.nat({ max: 0xffff });
const damage = fc.oneof(
  fc.tuple(at, fc.nat({ max: 255 })).map(([place, byte]): Damage => (bytes) => {
    if (bytes.length > 0) bytes[place % bytes.length] = byte;
    return bytes;
  }),
  fc.tuple(at, fc.constantFrom(...EDGE_NUMBERS)).map(([place, number]): Damage => (bytes) => {
    if (bytes.length >= 4) bytes.writeInt32BE(number | 0, place % (bytes.length - 3));
    return bytes;
  }),
  // Varints of the largest values, which a single changed byte cannot produce.
  fc.tuple(at, fc.constantFrom(...EDGE_VARINTS)).map(([place, hex]): Damage => (bytes) => {
    const from = place % (bytes.length + 1);
    return Buffer.concat([bytes.subarray(0, from), Buffer.from(hex, 'hex'), bytes.subarray(from + 1)]);
  }),
  at.map(
    (place): Damage =>
      (bytes) =>
        bytes.subarray(0, place % (bytes.length + 1)),
  ),
  fc.tuple(at, at).map(([from, to]): Damage => (bytes) => {
    const [begin, end] = [from % (bytes.length + 1), to % (bytes.length + 1)];
    return Buffer.concat([bytes.subarray(0, end), bytes.subarray(begin)]);
  }),
);

/** Random bytes, or one of the responses: intact, or with parts changed, truncated or repeated. */
export const corrupted = (answers: readonly Buffer[]): fc.Arbitrary<Buffer> =>
  fc.oneof(
    { weight: 1, arbitrary: fc.uint8Array({ maxLength: 200 }).map((bytes) => Buffer.from(bytes)) },
    {
      weight: 4,
      arbitrary: fc
        .tuple(fc.constantFrom(...answers), fc.array(damage, { maxLength: 4 }))
        .map(([answer, damages]) => damages.reduce<Buffer>((bytes, harm) => harm(bytes), Buffer.from(answer))),
    },
  );
