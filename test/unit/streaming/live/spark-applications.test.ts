// Distinguishing the users' Spark applications from the calculator.
import { expect, it } from 'vitest';
import { formatSparkApp, runningSparkApps } from '../../../../src/features/streaming/spark/live/applications.js';
import type { ChildJvm } from '../../../../src/model/facts.js';
import type { SparkAppInfo } from '../../../../src/model/streaming.js';
import { APP, executor, hostOf, masterStatus, STANDBY, streamingCluster } from '../../../support/fixtures/evidence-streaming.js';

const NAME = 'Web Page Popularity Value Calculator';
const app = (id: string, name: string): SparkAppInfo => ({ id, name, state: 'RUNNING', coresAsked: 1, since: '2026-12-24T00:45:10.000Z' });
const withUiPort = (uiPort: number, of: ChildJvm): ChildJvm => ({ ...of, arguments: [`-Dspark.ui.port=${uiPort}`, ...of.arguments] });

/** Facts in which the worker on host b has these executors. */
const factsWith = (children: readonly ChildJvm[], jobs = {}) =>
  new Map(['a', 'b', 'c'].map((host) => [host, hostOf(host, { jobs, services: { b: { 'spark-worker': { children } } } })]));

it('lists the applications that are not a calculator, with details from their executors', () => {
  const facts = factsWith([executor(2, { app: 'app-2' }), executor(1)]);
  const answer = masterStatus({ apps: [app(APP, NAME), app('app-2', 'Top')] });
  const [submitted, ...more] = runningSparkApps(answer, streamingCluster, facts);
  expect(more).toEqual([]);
  expect(submitted).toEqual({ id: 'app-2', name: 'Top', since: '2026-12-24T00:45:10.000Z', cores: 2, driver: 'a', workers: ['b'] });
  expect(submitted && formatSparkApp(submitted)).toBe('"Top" (app-2), using 2 cores since 2026-12-24 00:45:10 UTC, with its driver on a');
  expect(runningSparkApps(null, streamingCluster, facts).map(formatSparkApp)).toEqual(['app-2, using 2 cores, with its driver on a']);
});

it("includes an application with the calculator's name, but not a calculator that is starting", () => {
  const starting = { a: { ...STANDBY, state: 'starting' } };
  const answer = masterStatus({ apps: [app('app-3', NAME)] });
  const ids = (uiPort: number): readonly string[] =>
    runningSparkApps(answer, streamingCluster, factsWith([withUiPort(uiPort, executor(1, { app: 'app-3' }))], starting)).map(
      ({ id }) => id,
    );
  expect(ids(4041)).toContain('app-3');
  expect(ids(4040)).not.toContain('app-3');
});
