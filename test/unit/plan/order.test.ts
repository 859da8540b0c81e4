// Merging the start stages of independent components.
import { describe, expect, it } from 'vitest';
import type { Stage } from '../../../src/model/plan/action.js';
import { specs } from '../../support/fixtures/specs.js';
import { filterComponents, componentTierFilter } from '../../../src/plan/component-filter.js';
import { applyHostLimit } from '../../../src/run/scope.js';
import { mergeStartStages } from '../../../src/plan/order.js';
import { placedInstancesOf } from '../../../src/model/queries/instances.js';
import { planLaunch } from '../../../src/plan/plan.js';
import { planStart, startStage } from '../../../src/plan/services.js';
import { clusterFor, fresh, provisioned, runningService } from '../../support/fixtures/facts.js';

const resolved = clusterFor({
  hosts: [
    { address: 'a', roles: ['zookeeper', 'kafka', 'spark-master', 'spark-worker', 'calculator'] },
    { address: 'b', roles: ['zookeeper', 'kafka', 'spark-worker'] },
    { address: 'c', roles: ['zookeeper', 'kafka', 'spark-worker', 'producer'] },
  ],
});
const streaming = filterComponents(resolved, componentTierFilter(specs, 'streaming'));
const describeStages = (stages: readonly Stage[]): readonly string[] =>
  stages.map(
    ({ title, after }) => `${title}; then ready: ${after.map(({ component, hosts }) => `${component} ${hosts.join('')}`).join(', ')}`,
  );

describe('independent components', () => {
  it('start together, and the calculator starts with the workers that it waits for', () => {
    expect(describeStages(mergeStartStages(planLaunch(streaming, fresh(resolved)).stages, specs)).slice(1)).toEqual([
      'Start spark-master and producer; then ready: spark-master a, producer c',
      'Start spark-worker and calculator; then ready: spark-worker abc, calculator a',
    ]);
  });

  it('are neither listed nor awaited if --limit excludes all their instances', () => {
    const { stages } = applyHostLimit(planLaunch(streaming, fresh(resolved)).stages, ['a']);
    expect(describeStages(mergeStartStages(stages, specs)).slice(1)).toEqual([
      'Start spark-master; then ready: spark-master a',
      'Start spark-worker and calculator; then ready: spark-worker a, calculator a',
    ]);
  });

  it('also start together after a stop, with brokers still after ZooKeeper', () => {
    const stopped = new Map([...provisioned(resolved)].map(([name, facts]) => [name, { ...facts, services: {} }]));
    expect(
      mergeStartStages(
        planStart(resolved, stopped, () => true),
        specs,
      ).map(({ id }) => id),
    ).toEqual(['start:zookeeper', 'start:kafka+spark-master', 'start:spark-worker+producer+calculator']);
  });

  it('do not start before a restart that was planned earlier', () => {
    const older = runningService('older');
    const facts = new Map(
      [...provisioned(resolved)].map(([name, host]) => {
        const services = name === 'a' ? { ...host.services, 'spark-master': older } : host.services;
        return [name, { ...host, services: name === 'c' ? {} : services }];
      }),
    );
    expect(mergeStartStages(planLaunch(streaming, facts).stages, specs).map(({ id }) => id)).toEqual([
      'roll:spark-master',
      'start:spark-worker+producer',
    ]);
  });
});

describe('two start stages of one component', () => {
  it('stay apart, so that the first ZooKeeper quorum forms without the server that starts late', () => {
    const members = placedInstancesOf(resolved, 'zookeeper');
    const first = members.slice(0, 2);
    const stages = [startStage('zookeeper', first, first), startStage('zookeeper', members.slice(2), members)];
    expect(describeStages(mergeStartStages(stages, specs))).toEqual([
      'Start zookeeper; then ready: zookeeper ab',
      'Start zookeeper; then ready: zookeeper abc',
    ]);
  });
});
