// The pure functions of the dashboard's browser scripts.
import { describe, expect, it } from 'vitest';
import * as fc from 'fast-check';
import { createMergePatch } from '../../../src/views/web/dashboard.js';
import { hashOf, languageOf, parseHash, searchWith } from '../../../web/address.js';
import { Format } from '../../../web/format.js';
import { applyMergePatch } from '../../../web/merge.js';
import { COLOURS, Palette } from '../../../web/palette.js';
import { alignSeries, spreadLabels } from '../../../web/points.js';

describe('a merge patch', () => {
  const leaf = fc.oneof(fc.string(), fc.integer(), fc.boolean(), fc.array(fc.option(fc.integer()), { maxLength: 3 }));
  const key = fc.oneof(fc.constantFrom('a', 'b', '__proto__', 'constructor', '7'), fc.string({ maxLength: 2 }));
  const { value } = fc.letrec<{ value: Record<string, unknown>; inner: unknown }>((tie) => ({
    value: fc.dictionary(key, tie('inner'), { maxKeys: 4 }),
    inner: fc.oneof({ maxDepth: 3 }, leaf, tie('value')),
  }));
  const viaJson = (of: unknown): unknown => JSON.parse(JSON.stringify(of));

  it('turns the old value into the new one, for any keys', async () => {
    await fc.assert(
      fc.property(value, value, (before, after) => {
        const patch = createMergePatch(before, after);
        expect(viaJson(patch === null ? before : applyMergePatch(viaJson(before), viaJson(patch)))).toEqual(viaJson(after));
      }),
      { numRuns: 300 },
    );
  });

  it('contains only the changes, and is null if there are none', () => {
    const before = { hosts: { a: { disk: 1, list: [1] }, b: { disk: 2 } }, at: 1 };
    expect(createMergePatch(before, { hosts: { a: { disk: 9, list: [1] } }, at: 1 })).toEqual({ hosts: { a: { disk: 9 }, b: null } });
    expect(createMergePatch(before, structuredClone(before))).toBeNull();
  });

  it('preserves the identity of unchanged parts', () => {
    const before = { state: { at: 1, seen: { faults: [] } } };
    expect(applyMergePatch(before, { state: { at: 2 } })).toMatchObject({ state: { at: 2 } });
    const after = applyMergePatch(before, { state: { at: 2 } }) as typeof before;
    expect(after.state.seen).toBe(before.state.seen);
  });
});

describe('the URL', () => {
  it.each(['192.168.1.3', 'a/b c', '100%', '#?&', '页'])('encodes the section and item name in its hash: %s', (name) => {
    expect(parseHash(hashOf('hosts', name))).toEqual({ section: 'hosts', name });
  });

  it.each([
    ['', { section: '', name: '' }],
    ['#hot', { section: 'hot', name: '' }],
    ['#hosts/%', { section: 'hosts', name: '%' }],
  ])('may have the hash %j', (hash, place) => {
    expect(parseHash(hash)).toEqual(place);
  });

  it("overrides the browser's language", () => {
    expect(languageOf('', ['fr-CH', 'de-CH', 'en'])).toBe('de');
    expect(languageOf('?lang=zh-TW', ['de'])).toBe('zh');
    expect(languageOf('?lang=fr', ['de'])).toBe('en');
    expect(searchWith('?lang=zh&zone=utc', 'zone', null)).toBe('?lang=zh');
    expect(searchWith('', 'lang', 'de')).toBe('?lang=de');
  });
});

describe('numbers and times', () => {
  const english = new Format('en', 'UTC');
  it('are short and localized', () => {
    expect([100, 12_345, 1.5e9].map((bytes) => english.bytes(bytes))).toEqual(['100 bytes', '12 kB', '1.5 GB']);
    expect([900, 59_000, 61_000, 3_600_000, 5_400_000, 200_000_000].map((ms) => english.span(ms))).toEqual([
      ...['1 sec', '59 sec', '1 min', '1 hr', '1 hr 30 min', '2 days'],
    ]);
    expect([0.01, 12.34, -3].map((gain) => new Format('de', 'UTC').gain(gain))).toEqual(['0', '+12,3', '-3,0']);
  });

  it('include the date unless it is today', () => {
    const now = Date.parse('2026-12-24T03:00:00Z');
    expect(english.time(Date.parse('2026-12-24T01:02:00Z'), now)).toBe('01:02');
    expect(english.time(Date.parse('2026-12-23T23:59:00Z'), now)).toBe('Dec 23, 23:59');
  });
});

describe('chart series', () => {
  it('share one time axis, with null for missing values', () => {
    expect(alignSeries([{ 10: 1, 20: 2 }, { 20: 5 }])).toEqual([
      [10, 20],
      [1, 2],
      [null, 5],
    ]);
  });

  it('have a gap where there are no samples', () => {
    expect(alignSeries([{ 10: 1, 20: 2, 30: 3, 90: 4 }])).toEqual([
      [10, 20, 30, 40, 90],
      [1, 2, 3, null, 4],
    ]);
  });
});

describe('chart labels', () => {
  it('keep their order, stay within the chart, and move only to avoid overlap', () => {
    expect(spreadLabels([50, 10], 15, 0, 100)).toEqual([50, 10]);
    expect(spreadLabels([50, 50, 52], 15, 0, 100)).toEqual([50, 65, 80]);
    expect(spreadLabels([99, 98], 15, 0, 100)).toEqual([100, 85]);
  });

  it('never overlap', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 200 }), { minLength: 1, maxLength: 6 }), (positions) => {
        const sorted = spreadLabels(positions, 15, 0, 200).toSorted((a, b) => a - b);
        for (const [i, at] of sorted.entries()) expect(at - (sorted[i - 1] ?? -15)).toBeGreaterThanOrEqual(15);
        expect(sorted.at(-1)).toBeLessThanOrEqual(200);
      }),
    );
  });
});

describe('chart colours', () => {
  it('are stable and distinct per page', () => {
    const palette = new Palette();
    const first = new Map(palette.assign(['a', 'b', 'c']));
    const second = new Map(palette.assign(['d', 'c', 'e', 'a', 'f', 'g']));
    expect([second.get('a'), second.get('c')]).toEqual([first.get('a'), first.get('c')]);
    expect(new Set(second.values()).size).toBe(COLOURS);
  });
});
