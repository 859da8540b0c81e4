// The checker of the soak's Kafka Connect pipeline.
import { expect, it } from 'vitest';
import { compareRows, judgeReports, type Deliveries, type Report } from '../../soak/pipeline/judge.js';

/** A delivery every 5 s, up to this second. */
const until = (seconds: number): readonly number[] => Array.from({ length: seconds / 5 + 1 }, (_, i) => i * 5000);

const report = (second: number, source: string, sink: string): Report => ({
  from: second * 1000,
  to: second * 1000 + 3000,
  statuses: { source: { status: source, message: 'why' }, sink: { status: sink, message: 'why' } },
});

it('allows two minutes to report a connector that does not deliver', () => {
  const deliveries = { source: until(600), sink: until(100) };
  expect(judgeReports(deliveries, [report(200, 'ok', 'ok'), report(300, 'ok', 'warn')])).toEqual([]);
  expect(judgeReports(deliveries, [report(300, 'ok', 'ok')])).toEqual([
    'after 300 s, the sink was ok, but had delivered nothing for 185 s',
  ]);
});

it('blames a stalled source, but not its sink, which has no input', () => {
  expect(judgeReports({ source: until(100), sink: until(100) }, [report(300, 'ok', 'ok')]).join()).toMatch(
    /^[^,]*, the source was ok[^,]*,[^,]*$/,
  );
});

it('accepts ok after a reported outage only if a delivery soon confirms it', () => {
  const outage = { ...report(280, '', ''), statuses: {} };
  const recovered = [report(300, 'ok', 'ok'), report(320, 'ok', 'ok')];
  const resumedAt = (second: number): Deliveries => ({ source: [...until(100), second * 1000], sink: until(100) });
  expect(judgeReports(resumedAt(330), [outage, ...recovered])).toEqual([]);
  expect(judgeReports(resumedAt(370), [outage, ...recovered])).toHaveLength(2);
  expect(judgeReports(resumedAt(330), recovered)).toHaveLength(2);
  expect(judgeReports(resumedAt(330), [report(50, 'warn', 'ok'), ...recovered])).toHaveLength(2);
});

it('finds a lasting false alarm', () => {
  const deliveries = { source: until(600), sink: until(600) };
  expect(judgeReports(deliveries, [report(200, 'crit', 'ok'), report(220, 'ok', 'ok')])).toEqual([]);
  expect(judgeReports(deliveries, [report(200, 'warn', 'ok'), report(220, 'warn', 'ok')])).toHaveLength(1);
});

it('finds missing, changed and surplus rows', () => {
  expect(compareRows(['1|a', '2|b'], ['2|b', '1|a'])).toEqual([]);
  expect(compareRows(['1|a', '2|b'], ['2|x', '3|c'])).toEqual([
    '2 rows are missing or different in the copy, such as 1|a, 2|b',
    '2 rows of the copy are not in the source, such as 2|x, 3|c',
  ]);
});
