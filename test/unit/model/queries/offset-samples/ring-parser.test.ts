// Parsing the ring files of one host: frames, deltas, truncated lines and multiple rings.
import { expect, it } from 'vitest';
import {
  parseOffsetSamples,
  OffsetSampleParser,
  type HostOffsetSamples,
} from '../../../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../../../src/model/queries/offset-samples/merge.js';

const changes = ({ times, tracks }: HostOffsetSamples, name: string): readonly (readonly number[])[] => {
  const { samples, ends, kib } = tracks.get(name) ?? { samples: [], ends: [], kib: [] };
  return [...samples].map((sample, i) => [times[sample] ?? -1, ends[i] ?? -1, kib[i] ?? -1]);
};

it('stores only the changes', () => {
  const parsed = parseOffsetSamples(
    'a',
    'ring 60\nmarks 1000 2\nx-0 5 1\ny-y-12 7 2\n@0 .\n@60 2:8:2 .\n@120 .\n@180 2:8:3 z-0:1:0 .\n@240 1:- .',
  );
  expect([...parsed.times]).toEqual([1000, 1060, 1120, 1180, 1240]);
  expect(changes(parsed, 'x-0')).toEqual([
    [1000, 5, 1],
    [1240, NaN, 0],
  ]);
  expect(changes(parsed, 'y-y-12')).toEqual([
    [1000, 7, 2],
    [1060, 8, 2],
    [1180, 8, 3],
  ]);
  expect(changes(parsed, 'z-0')).toEqual([[1180, 1, 0]]);
});

it('skips a truncated line and reads the next one', () => {
  const parsed = parseOffsetSamples('a', 'ring 60\nmarks 1000 1\nx-0 5 1\n@0 .\n@60 1:89\n@120 1:890:3 .\n@18');
  expect(changes(parsed, 'x-0')).toEqual([
    [1000, 5, 1],
    [1120, 890, 3],
  ]);
  expect(parsed.times).toHaveLength(2);
});

it('takes each period from the ring with the finest resolution', () => {
  const hour = 'ring 3600\nmarks 0 1\nx-0 1 1\n@0 .\n@3600 1:2:1 .\n@7200 1:3:1 .\n@10800 1:4:1 .\n';
  const minute = 'ring 60\nmarks 7150 1\nx-0 30 1\n@0 .\n@60 1:31:1 .\nmarks 7270 1\nx-0 32 1\n@0 .\n';
  const parsed = parseOffsetSamples('a', hour + minute);
  expect([...parsed.times]).toEqual([0, 3600, 7150, 7210, 7270]);
  expect([...parsed.steps]).toEqual([3600, 3600, 60, 60, 60]);
  expect(changes(parsed, 'x-0').map(([, end]) => end)).toEqual([1, 2, 30, 31, 32]);
});

it('keeps only the last state before the requested period', () => {
  const hour = 'ring 3600\nmarks 0 2\nx-0 1 1\ny-0 5 1\n@0 .\n@3600 1:2:1 .\n@7200 1:3:1 .\n';
  const minute = 'ring 60\nmarks 10000 2\nx-0 3 1\ny-0 5 1\n@0 .\n@60 1:4:1 .\n';
  const parsed = parseOffsetSamples('a', `until 10060\n${hour}${minute}`, 5000);
  expect([...parsed.times]).toEqual([3600, 7200, 10_000, 10_060]);
  expect(changes(parsed, 'x-0').map(([at, end]) => [at, end])).toEqual([
    [3600, 2],
    [7200, 3],
    [10_060, 4],
  ]);
  expect(changes(parsed, 'y-0')).toEqual([[3600, 5, 1]]);
});

it('parses chunked input and keeps only the requested replicas', () => {
  const text = 'ring 60\nmarks 1000 2\nx-0 5 1\ny-0 7 2\n@0 .\n@60 1:6:1 2:8:2 z-0:1:0 .\n';
  const unchunked = parseOffsetSamples('a', text);
  for (let cut = 1; cut < text.length; cut++) {
    const reader = new OffsetSampleParser('a', Infinity, (name) => name !== 'y-0');
    reader.push(text.slice(0, cut));
    reader.push(text.slice(cut));
    const { times, tracks } = reader.done();
    expect([[...times], [...tracks.keys()]]).toEqual([
      [1000, 1060],
      ['x-0', 'z-0'],
    ]);
    expect(tracks.get('x-0')).toEqual(unchunked.tracks.get('x-0'));
  }
});

it('treats a replica that a new frame omits as deleted', () => {
  const parsed = parseOffsetSamples('a', 'ring 60\nmarks 0 2\nx-0 5 1\ny-0 1 1\n@0 .\nmarks 60 1\ny-0 1 1\n@0 .\n');
  expect(changes(parsed, 'x-0')).toEqual([
    [0, 5, 1],
    [60, NaN, 0],
  ]);
  expect(changes(parsed, 'y-0')).toEqual([[0, 1, 1]]);
});

it('discards samples that were taken while the clock was ahead', () => {
  const parsed = parseOffsetSamples('a', 'ring 60\nmarks 9000000 1\nx-0 5 1\n@0 .\nmarks 60 1\nx-0 6 1\n@0 .\n');
  expect(changes(parsed, 'x-0')).toEqual([[60, 6, 1]]);
});

it('skips a frame that a power loss corrupted, and its deltas', () => {
  const parsed = parseOffsetSamples('a', 'ring 60\nmarks 1000 2\n\0\0\0\ny-0 7 2\n@0 .\n@60 2:8:2 .\nmarks 1120 1\ny-0 9 2\n@0 .\n');
  expect([...parsed.times]).toEqual([1120]);
});

it('needs less than 10 MB for 1,000 partitions that change in each of 700 samples', () => {
  const names = Array.from({ length: 100 }, (_, i) => `topic-${i}-0`);
  const line = (sample: number): string =>
    `@${sample * 60} ${names.map((_, i) => `${i + 1}:${sample * 1000 + i}:${sample}`).join(' ')} .\n`;
  const frame = `marks 0 100\n${names.map((name) => `${name} 0 0\n`).join('')}@0 .\n`;
  const host = parseOffsetSamples('a', `ring 60\n${frame}${Array.from({ length: 699 }, (_, i) => line(i + 1)).join('')}`);
  const bytes = [...host.tracks.values()].map((track) => track.samples.byteLength + track.ends.byteLength + track.kib.byteLength);
  expect(10 * bytes.reduce((sum, size) => sum + size, 0)).toBeLessThan(10e6);
  expect(mergeOffsetSamples([host]).endAt({ topic: 'topic-99', partition: 0 }, 699 * 60_000)).toBe(699_099);
});
