// Output of `hot`.
import { describe, expect, it } from 'vitest';
import { formatHotList } from '../../../../src/features/streaming/views/hot.js';

const page = (rank: number, name: string, popularity: number) => ({
  rank,
  page: name,
  popularity,
  records: rank * 10,
  clicks: 1,
  stay: 2,
  likes: 1,
});
const list = (...top: ReturnType<typeof page>[]) => ({
  batchTime: '2026-11-23T10:00:02Z',
  day: '2026-11-23',
  records: 1323,
  malformed: 0,
  epoch: 3,
  offsets: {},
  ageMs: 400,
  stale: false,
  foreign: 0,
  top,
});

describe('the hot list on a terminal', () => {
  it('shows the changes since the previous list', () => {
    const before = list(page(1, 'page1', 50), page(2, 'page2', 40), page(3, 'page3', 30));
    const text = formatHotList(list(page(1, 'page2', 60), page(2, 'page1', 50), page(3, 'page9', 31)), before);
    expect(
      text
        .split('\n')
        .slice(2)
        .map((line) => line.replace(/ +/g, ' ').trim()),
    ).toEqual(['PAGE POPULARITY RECORDS CHANGE', '1 page2 60.00 10 +20.00, up 1', '2 page1 50.00 20 down 1', '3 page9 31.00 30 new']);
  });

  it('shows the public list of a site, and why a page is left out', () => {
    const published = [{ ...page(1, '/a', 4), title: 'A\u001b title', visitors: 5 }];
    const text = formatHotList({ ...list(page(1, '/draft', 9)), published, leftOut: [{ page: '/draft', reason: 'noindex' }] }, null);
    expect(text).toMatch(/VISITORS.*TITLE\n1 +\/a +4.00 +5 +10 +A[^\u001b]+title\n\nLEFT OUT +REASON\n\/draft +noindex/);
  });

  it('shows malformed records, the age of a stale list, and the read error', () => {
    const text = formatHotList({ ...list(page(1, 'a', 1)), stale: true, ageMs: 65_000, malformed: 2 }, null, 'no broker is responding');
    expect(text).toContain('2 malformed');
    expect(text).toContain('65 s old');
    expect(text).toContain('no broker is responding');
  });

  it('strips control characters from page names and truncates them', () => {
    const text = formatHotList(list(page(1, 'a\u001b[2J\u202eb\n' + 'x'.repeat(100), 1)), null);
    expect(text).not.toMatch(/[\u001b\u202e]/);
    expect(text.split('\n').every((line) => line.length < 120)).toBe(true);
  });
});
