// Progress that is redrawn in place on a terminal.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Stage } from '../../../../src/model/plan/action.js';
import { createLiveProgressDisplay } from '../../../../src/views/progress/live.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('does not redraw the stages of a finished run during later phases', () => {
  const stage: Stage = { id: 'prepare', title: 'Prepare', actions: [], width: 'all', after: [] };
  const drawn: (readonly string[])[] = [];
  const { sink, end } = createLiveProgressDisplay({
    terminalWidthOf: () => 80,
    keepProgressOnScreen: () => undefined,
    printNote: () => undefined,
    redrawProgress: (lines) => void drawn.push(lines),
  });
  sink({ kind: 'run-begins', command: 'launch', cluster: 'c', hosts: ['a'], stages: [stage] });
  sink({ kind: 'stage-begins', stage });
  sink({ kind: 'stage-ends', stage });
  sink({ kind: 'run-ends', exitCode: 0 });
  expect(drawn.at(-1)?.join()).toContain('Prepare');
  const before = drawn.length;
  sink({ kind: 'phase-begins', doing: 'Connecting to 3 hosts' });
  vi.advanceTimersByTime(1000);
  sink({ kind: 'phase-ends', doing: 'Connecting to 3 hosts' });
  vi.advanceTimersByTime(5000);
  end();
  const later = drawn.slice(before).flat();
  expect(later.join()).toContain('Connecting');
  expect(later.join()).not.toContain('Prepare');
});
