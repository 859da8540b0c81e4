// The closing line of exec --rolling.
import { expect, it } from 'vitest';
import { formatExecResult } from '../../../src/views/exec.js';

const ran = (host: string, rebooted: boolean) => ({ host, exitCode: 0, stdout: '', stderr: '', truncated: false, rebooted });

it.each([
  [[ran('a', false), ran('b', true)], [], 'Done on 2 hosts. Rebooted: b.'],
  [[ran('a', false)], [], 'Done on 1 host. No host rebooted.'],
  [[ran('a', true)], ['b', 'c'], 'Not done on 2 hosts. To continue, run the command again with --limit b,c.'],
])('says how far the run got', (hosts, remaining, line) => {
  expect(formatExecResult({ hosts, mostBytes: 1, remaining })).toBe(line);
});

it('is left out without --rolling', () => {
  expect(formatExecResult({ hosts: [ran('a', false)], mostBytes: 1 })).toBe('');
});
