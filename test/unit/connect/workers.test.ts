// Requests to workers that are failing, and the parts of a plan that concern the workers as a whole.
import { describe, expect, it } from 'vitest';
import { connectRestApi } from '../../../src/features/connect/live/admin.js';
import type { DeployedConnector } from '../../../src/features/connect/model/admin.js';
import type { HttpResponse } from '../../../src/wire/http-json.js';
import { ConnectModel, connectorNamed, resolvedWith } from '../../support/connect/connect-model.js';
import { planHalts, pluginVersionNotes } from '../../../src/features/connect/plan/workers.js';
import { patternOfAllFamilies } from '../../../src/features/connect/model/plugins/registry.js';
import { textWith } from '../../support/connect/connect-inventory.js';
import { warningsOf } from '../inventory/read.js';

const error = (status: number, message: string): HttpResponse => ({ status, text: JSON.stringify({ error_code: status, message }) });
const ACCEPTED: HttpResponse = { status: 202, text: '' };

/** A healthy worker that gives these responses to all other requests, in order. */
function workerWith(...responses: readonly (HttpResponse | Error)[]): ReturnType<typeof connectRestApi> {
  const left = [...responses];
  const send = ({ path }: { readonly path: string }): Promise<HttpResponse> => {
    const next = path === '/health' ? { status: 200, text: '{}' } : (left.shift() ?? new Error('one request too many'));
    return next instanceof Error ? Promise.reject(next) : Promise.resolve(next);
  };
  return connectRestApi([{ host: 'a.test', send }], new AbortController().signal);
}

describe('a request', () => {
  it('is repeated while the worker forwards it to a dead leader', async () => {
    const dead = error(500, 'IO Error trying to forward REST request: java.net.ConnectException: Connection refused');
    await expect(workerWith(dead, error(409, 'rebalance'), ACCEPTED).setState('db', 'stopped')).resolves.toBeUndefined();
  });

  it('is repeated if the chosen worker has died', async () => {
    const admin = workerWith(ACCEPTED, new Error('connection refused'), ACCEPTED);
    await admin.setState('db', 'paused');
    await expect(admin.setState('db', 'running')).resolves.toBeUndefined();
  });

  it('is not repeated after any other error, whose reason is kept', async () => {
    const failure = error(500, `Failed to run ${'x'.repeat(5000)}: permission denied`);
    await expect(workerWith(failure).setState('db', 'stopped')).rejects.toThrow(/permission denied$/);
    await expect(workerWith(error(409, 'Connector db already exists')).create('db', {})).rejects.toThrow('already exists');
  });
});

it('does not export offsets that Connect could not look up', async () => {
  const text = JSON.stringify({ offsets: [{ partition: { table: 't', protocol: '1' }, offset: null }] });
  await expect(workerWith({ status: 200, text }).exportOffsets('db')).rejects.toThrow('cannot find the offsets');
});

it('pauses without a worker only the connectors that are not to run', async () => {
  const connectors = [connectorNamed('on'), connectorNamed('off', { state: 'stopped' })];
  const model = new ConnectModel();
  for (const names of model.certificates.values()) names.add('gone');
  const { actions } = planHalts((await model.plan(connectors, ['gone'])).connectors.actions);
  expect(actions.map(({ summary }) => summary)).toEqual(['pause connector gone without a worker', 'pause connector off without a worker']);
});

describe('the plan of a plugin change', () => {
  const config = { 'connector.class': 'SourceConnector' };
  const deployed: DeployedConnector = {
    name: 'db',
    type: 'source',
    config,
    state: 'RUNNING',
    worker: null,
    trace: null,
    tasks: [],
    version: '3.9.0',
  };
  const notesFor = (versions: readonly string[], more = {}): string =>
    pluginVersionNotes(
      resolvedWith([connectorNamed('db', { config: { ...config, ...more } })]).cluster,
      [deployed],
      versions.map((version) => ({ version, classes: ['example.SourceConnector'] })),
    ).join();

  it('names the version to which a connector moves', () => {
    expect(notesFor(['3.8.0'])).toContain('from version 3.9.0 of its plugin to 3.8.0');
    expect(notesFor(['3.9.0', '3.10.0'])).toMatch(/to 3\.10\.0 .*set connector\.plugin\.version/);
    expect(notesFor(['3.9.0', 'unversioned'])).toContain('it runs the newest');
  });

  it('says nothing if the version stays', () => {
    expect([
      notesFor(['3.9.0']),
      notesFor(['3.9.0', '3.8.0']),
      notesFor(['3.9.0', '3.10.0'], { 'connector.plugin.version': '3.9.0' }),
    ]).toEqual(['', '', '']);
  });
});

it.each([
  ['4.2.0', false],
  ['4.3.9', false],
  ['4.4.0', true],
  ['4.10.0', true],
])('connect.version %s gets a warning as untested: %s', (version, isUntested) => {
  expect(
    warningsOf(textWith([], { connect: { version } }))
      .join()
      .includes('has not been tested'),
  ).toBe(isUntested);
});

it.each([
  ["Failed to properly convert data value for 'public.orders.price' of type numeric", true],
  ['Unexpected value for JDBC type 4 and column amount INT: class=java.util.Date', true],
  ['Error while processing event at offset {lsn=1}', true],
  ['Connection to node 1 could not be established', false],
])('the workers count the warning "%s" as a loss: %s', (warning, isLoss) => {
  expect(new RegExp(patternOfAllFamilies('skipWarning')).test(warning)).toBe(isLoss);
});
