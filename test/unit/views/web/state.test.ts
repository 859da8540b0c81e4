// Conversion of an overview to the state that the dashboard receives.
import { describe, expect, it } from 'vitest';
import { ops, remedy } from '../../../../src/model/checks/remedy.js';
import { HotListHistory } from '../../../../src/features/streaming/flows/hot/trend.js';
import { toHotListView } from '../../../../src/views/web/hot.js';
import { toHealthView } from '../../../../src/views/web/state.js';
import { toHostsView } from '../../../../src/views/web/tables.js';
import { report } from '../verify-outcomes.js';
import { listAt } from './hot-lists.js';
import { healthOverview } from './overviews.js';

describe('the health view', () => {
  it('has the verify status, each fault with its location and start time, and the notes', () => {
    const health = healthOverview(
      [
        report('warn', 'host.service', 'n2/kafka', 'is stopped', remedy`Start it with ${ops.start('kafka', 'n2')}.`),
        report('ok', 'host.boot', 'n1', 'crontab is not installed', 'Install cron.'),
        report('ok', 'host.ssh', 'n1', 'reached'),
        report('skip', 'kafka.console', 'cluster', 'not selected'),
      ],
      new Map([['host.service n2/kafka', 7]]),
    );
    expect(toHealthView(health, null)).toEqual({
      status: 'warn',
      headline: health.impact.headline,
      counts: { ok: 2, warn: 1, crit: 0, unknown: 0 },
      faults: [
        {
          findings: [
            {
              status: 'warn',
              id: 'host.service',
              target: 'n2/kafka',
              message: 'is stopped',
              also: '',
              since: 7,
              place: { section: 'hosts', name: 'n2' },
            },
          ],
          more: 0,
          remedy: [{ text: 'Start it with' }, { command: 'fams-ops start kafka --limit n2', copy: true }],
        },
      ],
      more: 0,
      notes: [expect.objectContaining({ remedy: [{ text: 'Install cron.' }] })],
    });
  });

  it('limits the number and size of faults', () => {
    const many = Array.from({ length: 500 }, (_, i) => report('crit', 'kafka.isr', `t${i}/0`, `x${i}`.padEnd(5000, '长'), `do ${i}`));
    const { faults, more } = toHealthView(healthOverview(many), null);
    expect([faults.length, more, JSON.stringify(faults).length < 40_000]).toEqual([20, 480, true]);
  });
});

it('shows the worst status of each service and of each host', () => {
  const { components, rows } = toHostsView(
    healthOverview([report('warn', 'host.service', 'n2/kafka', 'is stopped'), report('crit', 'host.disk', 'n2', 'is full')]),
    new Map([['n1', 3_600_000]]),
  );
  expect(components).toEqual(['zookeeper', 'kafka']);
  expect(rows['n1']).toMatchObject({ status: 'ok', fullAt: 3_600_000, disks: { '/': { bytes: 102_400, freeBytes: 40_960 } } });
  expect(rows['n2']).toMatchObject({
    status: 'crit',
    services: { zookeeper: { status: 'ok', state: 'running' }, kafka: { status: 'warn', state: 'stopped' } },
  });
});

describe('the hot list view', () => {
  it('limits the number of rows and the length of page names', () => {
    const many = Object.fromEntries(Array.from({ length: 70 }, (_, i) => [`page${i}`.padEnd(5000, '长'), 100 - i]));
    const { rows, more } = toHotListView(new HotListHistory().add(listAt(0, many)));
    expect([Object.keys(rows).length, more]).toEqual([50, 20]);
    expect(Math.max(...Object.values(rows).map(({ page }) => page.length))).toBe(255);
  });

  it('replaces bidirectional and control characters in page names', () => {
    const { rows } = toHotListView(new HotListHistory().add(listAt(0, { 'a\u202eb\n\u0000': 1 })));
    expect(Object.values(rows).map(({ page }) => page)).toEqual(['a\ufffdb\ufffd\ufffd']);
  });

  it('keeps pages apart whose names are cut to the same text', () => {
    const start = 'a'.repeat(300);
    const { rows } = toHotListView(new HotListHistory().add(listAt(0, { [`${start}1`]: 9, [`${start}2`]: 5 })));
    expect(Object.values(rows).map(({ total }) => total)).toEqual([9, 5]);
  });

  it('is the public list with its titles, and has the gain of a page that was left out before', () => {
    const history = new HotListHistory();
    const leftOut = [{ page: '/tag/a', reason: 'is a listing' }];
    history.add(listAt(0, { '/tag/a': 90, '/post': 20 }, { published: [], leftOut }));
    const published = listAt(30, { '/post': 25 }).top.map((entry) => ({ ...entry, title: 'A post' }));
    const view = toHotListView(history.add(listAt(30, { '/tag/a': 190, '/post': 25 }, { published, leftOut })));
    expect([view.rows, view.leftOut]).toEqual([
      { '/post': { page: '/post', title: 'A post', rank: 1, total: 25, gain: 5, clicks: 4 } },
      leftOut,
    ]);
  });
});
