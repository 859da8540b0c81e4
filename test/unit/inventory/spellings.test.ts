// Other spellings of an inventory give the same cluster, and errors in them keep their line.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { changeHostAddress } from '../../../src/inventory/text/change-address.js';
import { YamlSource } from '../../../src/inventory/text/source.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';
import { parse, problemsOf } from './read.js';

const HEAD = 'cluster: a\nhosts: [h1, h2, h3]\nkafka: { version: 4.4.0 }\n';
const topicsOf = (text: string): unknown => parse(HEAD + text).cluster.topics;
const withRetention = (value: string): string => `${HEAD}topics: [{ name: t, config: { retention.ms: ${value} } }]`;

describe('merge keys', () => {
  it("give the mapping's own keys precedence, then the first merged one", () => {
    const merged = `x-long: &long { retention.ms: 9223372036854775806 }
x-big: &big { partitions: 12, replicationFactor: 2, config: *long }
topics:
  - { name: a, <<: [{ partitions: 6 }, *big] }
  - { <<: *big, name: b, partitions: 1, config: { <<: *long, retention.bytes: 1kB } }`;
    const plain = `topics:
  - { name: a, partitions: 6, replicationFactor: 2, config: { retention.ms: 9223372036854775806 } }
  - { name: b, partitions: 1, replicationFactor: 2, config: { retention.ms: 9223372036854775806, retention.bytes: 1000 } }`;
    expect(topicsOf(merged)).toEqual(topicsOf(plain));
  });

  it("agree with the YAML library's own", async () => {
    const mapping = fc.record({
      own: fc.dictionary(fc.constantFrom('a', 'b', 'c'), fc.nat(9)),
      merged: fc.array(fc.nat(), { maxLength: 2 }),
    });
    await fc.assert(
      fc.property(fc.array(mapping, { minLength: 1, maxLength: 5 }), (mappings) => {
        const lines = mappings.map(({ own, merged }, i) => {
          const merge = i === 0 ? [] : [`<<: [${merged.map((other) => `*m${other % i}`).join(', ')}]`];
          return `k${i}: &m${i} { ${[...Object.entries(own).map(([key, value]) => `${key}: ${value}`), ...merge].join(', ')} }`;
        });
        expect(new YamlSource(lines.join('\n')).value).toEqual(parseYaml(lines.join('\n'), { merge: true }));
      }),
      { seed: FUZZ_SEED },
    );
  });

  it.each([
    ['x-a: &a\n  partitons: 2\ntopics: [{ <<: *a, name: t }]', /^5:3 .*Did you mean "partitions"/],
    ['x-a: &a\n  partitions: 0\ntopics: [{ <<: *a, name: t }]', /^5:15 .*must be at least 1/],
    ['topics: [{ <<: 5, name: t }]', /^4:16 .*must be a mapping/],
    ['topics: [&t { <<: *t, name: t }]', /contains it/],
    ['topics: [{ name: t, x-note: 1 }]', /top level/],
  ])('report the line for %j', (text, problem) => {
    expect(problemsOf(HEAD + text)).toEqual([expect.stringMatching(problem)]);
  });

  it('stay within the limit on aliases', () => {
    const levels = Array.from({ length: 30 }, (_, i) => `x-${i + 1}: &m${i + 1} { <<: [*m${i}, *m${i}] }`);
    expect(problemsOf(`${HEAD}x-0: &m0 { a: 1 }\n${levels.join('\n')}`).join()).toContain('more than 10000 values');
  });

  it('keep replace from writing an id into an entry that others merge', () => {
    expect(
      changeHostAddress('hosts: [&h { address: a }, { <<: *h, address: b }]', { from: 'a', to: 'c', ids: { brokerId: 0 } }),
    ).toBeNull();
  });
});

describe('numbers', () => {
  it('may be quoted or have separators', () => {
    expect(topicsOf(`topics: [{ name: "6", partitions: 1_000, replicationFactor: '2' }]`)).toEqual(
      topicsOf('topics: [{ name: "6", partitions: 1000, replicationFactor: 2 }]'),
    );
  });

  it.each(['"0"', '"06"', '"1.5"', '"6 "', '60_00', '"1e3"'])('refuse %s partitions', (value) => {
    expect(problemsOf(`${HEAD}topics: [{ name: t, partitions: ${value} }]`)).toEqual([expect.stringMatching(/^4:33 /)]);
  });
});

describe('durations', () => {
  const retention = (value: string): string | undefined => parse(withRetention(value)).cluster.topics[0]?.config['retention.ms'];

  it.each(['7 days', '7D', '6d24h', '6d 23h 60m', 'P7D', 'P1W', 'PT168H', 'P6DT1440M', '604_800_000', '1 Week', '10_080 minutes'])(
    'read %s as a week',
    (value) => {
      expect(retention(value)).toBe('604800000');
    },
  );

  it.each(['1M', '1m', '1 M', 'P1M', 'P1Y', '1 month', '1h30M', '1m2d', '12h1d', '1d1d', 'P', 'PT', 'P7DT', '60_4800_000', '7 days ago'])(
    'refuse %s',
    (value) => {
      expect(problemsOf(withRetention(value))).toHaveLength(1);
    },
  );

  it('add up their parts', async () => {
    await fc.assert(
      fc.property(fc.nat(400), fc.nat(99), fc.nat(99), fc.integer({ min: 1, max: 99 }), (d, h, m, s) => {
        const ms = String((((d * 24 + h) * 60 + m) * 60 + s) * 1000);
        expect([retention(`${d}d${h}h${m}m${s}s`), retention(`P${d}DT${h}H${m}M${s}S`)]).toEqual([ms, ms]);
      }),
      { seed: FUZZ_SEED, numRuns: 25 },
    );
  });
});
