// Parsing of offsets and times, including the keywords that other Kafka tools use.
import { expect, it } from 'vitest';
import { parseSeekPosition } from '../../../src/model/seek-position.js';
import { formatLocalTime } from '../../../src/util/local-time.js';

const NOW = new Date(2026, 11, 24, 8, 30).getTime();
const local = (day: number, hours: number, minutes = 0): number => new Date(2026, 11, day, hours, minutes).getTime();

it.each([
  ['earliest', { kind: 'first' }],
  ['Beginning', { kind: 'first' }],
  ['end', { kind: 'end' }],
  ['1234', { kind: 'offset', offset: 1234 }],
  ['-100', { kind: 'step', by: -100 }],
  ['+5', { kind: 'step', by: 5 }],
  ['-2h', { kind: 'time', at: NOW - 7_200_000 }],
  ['-15m', { kind: 'time', at: NOW - 900_000 }],
  ['07:15', { kind: 'time', at: local(24, 7, 15) }],
  // It is 08:30, so 9:00 means yesterday.
  ['9:00', { kind: 'time', at: local(23, 9) }],
  ['2026-12-20', { kind: 'time', at: local(20, 0) }],
  ['2026-12-20 14:05', { kind: 'time', at: local(20, 14, 5) }],
  ['2026-12-20T14:05:00Z', { kind: 'time', at: Date.UTC(2026, 11, 20, 14, 5) }],
  ['s@1700000000000', { kind: 'time', at: 1_700_000_000_000 }],
])('%s', (input, position) => {
  expect(parseSeekPosition(input, NOW)).toEqual(position);
});

it.each(['', 'yesterday', '25:00', '2026-13-40', '1.5', 'constructor', '-'])('rejects "%s"', (input) => {
  expect(() => parseSeekPosition(input, NOW)).toThrow('is not a valid offset or time');
});

it('formats a local time with its UTC offset', () => {
  const text = formatLocalTime(NOW);
  expect(text).toMatch(/^2026-12-24 08:30:00 [-+]\d{2}:\d{2}$/);
  expect(Date.parse(text.replace(' ', 'T').replace(' ', ''))).toBe(NOW);
});
