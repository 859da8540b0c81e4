// The checks of a pair, with a script in place of the child process.
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MonitorContext } from '../../../src/features/monitor/flows/context.js';
import { MonitorFiles } from '../../../src/features/monitor/live/files.js';
import { EMPTY_STATE } from '../../../src/features/monitor/model/state.js';
import { CliSandbox } from '../../cli/cli-process.js';

/** Only west has a record of the mirror. `masked` returns the checks that the step was told to skip. */
const STEP = `process.stdin.once('data', (line) => {
  const { skip } = JSON.parse(line);
  const own = skip === null ? { cluster: 'east', peer: null, isPrimary: false }
    : { cluster: 'west', peer: { name: 'east', inventory: 'east.yaml' }, isPrimary: process.env.ROLE === 'primary' };
  const value = { ...own, headline: '', partial: [], ignored: [], places: [], unreachable: [], problems: [], masked: skip ?? [], unknown: [], version: '', settings: null, isReachable: true };
  process.stdout.write(JSON.stringify({ result: { value } }), () => process.exit());
});`;

it.each(['primary', 'standby'])('checks the mirror from the %s if its own cluster was rebuilt', async (role) => {
  const sandbox = new CliSandbox();
  onTestFinished(() => sandbox.remove());
  sandbox.write('step.cjs', STEP);
  const peer = { name: 'west', inventory: 'west.yaml', isPrimary: role === 'primary' };
  const settings = {
    receivers: [],
    heartbeatEnv: null,
    everyMs: 1,
    waitMs: { critical: 0, warning: 0 },
    remindMs: 1,
    skip: [],
    backup: null,
  };
  const context = new MonitorContext(
    { ...EMPTY_STATE, cluster: 'east', settings, peer },
    new MonitorFiles('east.yaml', sandbox.env),
    { node: process.execPath, script: join(sandbox.dir, 'step.cjs'), env: { ROLE: role }, signal: new AbortController().signal },
    () => undefined,
  );
  expect((await context.check()).results).toMatchObject([{ cluster: 'east' }, { cluster: 'west', masked: [] }]);
  expect(context.state.peer).toEqual(peer);
});
