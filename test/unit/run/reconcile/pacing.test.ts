// Pacing of a rolling restart: --pause, --step, and hooks before and after each host.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { AppError } from '../../../../src/errors/app-error.js';
import { createRollingRestartPacer, type RollingRestartOptions } from '../../../../src/run/reconcile/pacing.js';
import type { Run } from '../../../../src/run/run.js';
import type { RollingRestartHooks } from '../../../../src/model/cluster.js';
import { resolvedCluster } from '../../../support/fixtures/evidence.js';
import { restart } from '../../../support/fixtures/actions.js';

const service = {
  component: 'kafka',
  base: '',
  run: '',
  watched: [],
  fingerprint: '',
  logs: [],
  stopMs: 0,
} as const;
const restartOn = (host: string) => ({ ...restart(service), host });

function createPacing(options: RollingRestartOptions, hooks: Partial<RollingRestartHooks> = {}, answers: readonly boolean[] = []) {
  const dir = mkdtempSync(join(tmpdir(), 'fams-pacing-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const remaining = [...answers];
  const { cluster } = resolvedCluster();
  const run = {
    command: 'restart',
    cluster: { ...cluster, file: join(dir, 'fams.yaml'), hooks: { beforeHost: [], afterHost: [], ...hooks } },
    options: {
      signal: new AbortController().signal,
      env: { PATH: process.env['PATH'] },
      questions: { confirm: () => Promise.resolve(remaining.shift() === true) },
    },
  } as unknown as Run;
  return { dir, pacing: createRollingRestartPacer(run, options) };
}

it('proceeds from host to host without prompting', async () => {
  const { pacing } = createPacing({});
  expect(await pacing.before(restartOn('n1'))).toBe(true);
  await pacing.after(restartOn('n1'));
  expect(await pacing.before(restartOn('n2'))).toBe(true);
});

it('prompts before each restart with --pause, and stops when the user declines', async () => {
  const { pacing } = createPacing({ pause: true }, {}, [true, false]);
  expect([await pacing.before(restartOn('n1')), await pacing.before(restartOn('n2'))]).toEqual([true, false]);
});

it('stops after one restart with --step', async () => {
  const { pacing } = createPacing({ step: true });
  expect(await pacing.before(restartOn('n1'))).toBe(true);
  await pacing.after(restartOn('n1'));
  expect(await pacing.before(restartOn('n2'))).toBe(false);
});

describe('hooks', () => {
  it('run in the inventory directory, with the host, component and command in the environment', async () => {
    const { dir, pacing } = createPacing({}, { beforeHost: ['sh', './note.sh', 'before'], afterHost: ['sh', './note.sh', 'after'] });
    writeFileSync(join(dir, 'note.sh'), 'echo "$1 $FAMS_OPS_HOST $FAMS_OPS_COMPONENT $FAMS_OPS_COMMAND" >>notes\n');
    await pacing.before(restartOn('n1'));
    await pacing.after(restartOn('n1'));
    expect(readFileSync(join(dir, 'notes'), 'utf8')).toBe('before n1 kafka restart\nafter n1 kafka restart\n');
  });

  it('abort the rolling restart on failure, and their output is reported', async () => {
    const { pacing } = createPacing({}, { beforeHost: ['sh', '-c', 'echo the load balancer is down; exit 3'] });
    await expect(pacing.before(restartOn('n1'))).rejects.toThrow(/load balancer is down/);
  });

  it('that were skipped are reported with a command that runs them', () => {
    const { dir, pacing } = createPacing({}, { afterHost: ['sh', './note.sh', 'bring back'] });
    writeFileSync(join(dir, 'note.sh'), 'echo "$1 $FAMS_OPS_HOST $FAMS_OPS_COMPONENT $FAMS_OPS_COMMAND" >>notes\n');
    const error = pacing.onAborted(restartOn('n1'), new AppError('GATE_TIMEOUT', 'Timed out.', { todo: ['Look.'] }));
    const [, command = ''] = /^hooks\.afterHost did not run for n1\. Once kafka is back up, run: (.*)$/.exec(error.todo[1] ?? '') ?? [];
    execFileSync('sh', ['-c', command]);
    expect(readFileSync(join(dir, 'notes'), 'utf8')).toBe('bring back n1 kafka restart\n');
  });
});
