// An action that would kill a running Spark application gets a risk for that application.
import { expect, it } from 'vitest';
import { addSparkAppRisks } from '../../../../src/run/reconcile/spark-app-risks.js';
import { refuseUnacceptedRisks } from '../../../../src/run/reconcile/risks.js';
import type { Action } from '../../../../src/model/plan/action.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import { restartAction } from '../../../../src/service-files/restart.js';
import { stopAction } from '../../../../src/service-files/actions.js';
import { executor, hostOf, streamingCluster } from '../../../support/fixtures/evidence-streaming.js';
import { runningService } from '../../../support/fixtures/facts.js';

const children = [executor(1, { app: 'app-2' })];
const facts = new Map(['a', 'b', 'c'].map((host) => [host, hostOf(host, { services: { b: { 'spark-worker': { children } } } })]));
const refuseDial = (): Promise<never> => Promise.reject(new Error('refused'));
const live: LiveCluster = {
  signal: new AbortController().signal,
  isReachable: () => false,
  session: () => {
    throw new Error('no session');
  },
  dial: refuseDial,
};

const restartOf = (component: string, host: string): Action => {
  const placed = streamingCluster.placed.find(({ instance }) => instance.component === component && instance.host.name === host);
  if (placed === undefined) throw new Error(`no ${component} on ${host}`);
  return restartAction(placed, facts);
};
const stopOf = (component: string, host: string): Action => {
  const action = restartOf(component, host);
  if (action.kind !== 'service-restart') throw new Error(action.kind);
  return stopAction(host, action.service, false);
};
const removal = (host: string): Action => ({
  id: `${host}/remove`,
  host,
  component: 'kafka',
  summary: 'remove /b',
  risks: [],
  kind: 'remove',
  path: '/b',
  real: '/b',
  proof: { of: 'base', names: '' },
});

const stagesWithRisks = async (action: Action, hostFacts = facts, resolved = streamingCluster) => {
  const [stage] = await addSparkAppRisks(
    [{ id: 's', title: 's', actions: [action], width: 'all', after: [] }],
    { resolved, facts: hostFacts },
    live,
  );
  return stage === undefined ? [] : [stage];
};

it.each([
  ['restarting the worker that runs its executor', restartOf('spark-worker', 'b')],
  ['stopping that worker', stopOf('spark-worker', 'b')],
  ["removing its driver's files", removal('a')],
])('%s is refused without --allow programs, and the error names the application', async (_, action) => {
  const stages = await stagesWithRisks(action);
  expect(() => refuseUnacceptedRisks(stages, ['downtime'])).toThrow(
    'Spark application app-2, using 1 core, with its driver on a, would lose',
  );
  expect(() => refuseUnacceptedRisks(stages, ['programs'])).not.toThrow();
});

it.each([
  ['restarting a worker that runs none of its executors', restartOf('spark-worker', 'a')],
  ['restarting the master, which recovers it', restartOf('spark-master', 'a')],
  ['restarting a broker', restartOf('kafka', 'b')],
  ['removing the files of another host', removal('c')],
])('%s is no risk to the application', async (_, action) => {
  expect((await stagesWithRisks(action))[0]?.actions[0]?.risks).toEqual([]);
});

it('does not take a launched application for a submitted one while its id is unknown', async () => {
  const remedies = async (name: string, app: string): Promise<readonly (string | undefined)[] | undefined> => {
    const driver = { ...hostOf('a'), services: { [`app-${name}`]: runningService('') } };
    // Without a master, the id stands for the name.
    const worker = hostOf('b', { services: { b: { 'spark-worker': { children: [executor(1, { app })] } } } });
    const [stage] = await stagesWithRisks(removal('a'), new Map(facts).set('a', driver).set('b', worker));
    return stage?.actions[0]?.risks.map(({ remedy }) => remedy);
  };
  expect(await remedies('totals', 'totals')).toEqual([]);
  expect(await remedies('totals', 'Own name')).toEqual([expect.stringContaining('stop it with "fams-ops stop app-totals"')]);
});

it('warns that an application cannot get new executors after the secret is rotated', async () => {
  const placed = streamingCluster.placed.map((one) => {
    const { secret } = one.layout;
    return secret === undefined ? one : { ...one, layout: { ...one.layout, secret: { ...secret, sha256: 'new' } } };
  });
  const detail = async (secret: string): Promise<string | undefined> => {
    const worker = { children, javaOptions: `-javaagent:jobs.jar=${secret},conf` };
    const hostFacts = new Map([...facts, ['b', hostOf('b', { services: { b: { 'spark-worker': worker } } })]]);
    const [stage] = await stagesWithRisks(restartOf('spark-worker', 'b'), hostFacts, { ...streamingCluster, placed });
    return stage?.actions[0]?.risks[0]?.detail;
  };
  expect(await detail('old')).toContain('cannot get new ones without the new secret');
  expect(await detail('new')).toContain('may fail');
});
