// Output of `verify --watch`.
import { describe, expect, it } from 'vitest';
import { displayWidth } from '../../../src/views/terminal/table.js';
import { createVerifyWatchRenderer } from '../../../src/views/watch.js';
import { diffCheckReports } from '../../../src/verify/changes.js';
import { allUnreachable, healthyOutcome, hostUnreachable } from './verify-outcomes.js';

const size = { columns: 80, rows: 0 };
const view = { intervalS: 5, showAll: false, inventory: null };
const poll = (number: number, of: typeof healthyOutcome, before?: typeof healthyOutcome) => {
  const { result } = of();
  return { ...result, look: number, changes: before === undefined ? [] : diffCheckReports(before().result.checks, result.checks) };
};

describe('a frame of verify --watch', () => {
  it('shows the poll time, the verdict and the changes', async () => {
    const frame = createVerifyWatchRenderer(view)('fams', poll(2, hostUnreachable, healthyOutcome), size);
    const time = new Date(healthyOutcome().result.startedAt).toTimeString().slice(0, 8);
    await expect(`${frame.replaceAll(time, 'HH:MM:SS')}\n`).toMatchFileSnapshot('expected/watch.txt');
  });

  it('keeps the latest changes on the screen', () => {
    const render = createVerifyWatchRenderer(view);
    expect(render('fams', poll(1, healthyOutcome), size)).not.toContain('Changed');
    const changed = render('fams', poll(2, hostUnreachable, healthyOutcome), size);
    const later = render('fams', poll(3, hostUnreachable, hostUnreachable), size);
    expect(changed).toMatch(/new +ok > warn +host\.ssh/);
    expect(later).toMatch(/new +ok > warn +host\.ssh/);
    const back = render('fams', poll(4, healthyOutcome, hostUnreachable), size);
    expect(back).toMatch(/gone +warn > ok +host\.ssh +n2\n +cannot be reached/);
    expect(back).not.toContain('new ');
  });

  it('fits the terminal', () => {
    for (const rows of [10, 24, 200]) {
      const lines = createVerifyWatchRenderer(view)('fams', poll(2, allUnreachable, healthyOutcome), { columns: 80, rows }).split('\n');
      // One row is reserved for the cursor.
      expect(lines.length).toBeLessThan(rows);
      if (rows < 24) expect(lines.at(-1)).toMatch(/^\.\.\. \d+ more lines$/);
      for (const line of lines) expect(displayWidth(line)).toBeLessThanOrEqual(80);
    }
  });
});
