// Applying --limit to the stages of a plan.
import { expect, it } from 'vitest';
import { applyHostLimit } from '../../../src/run/scope.js';
import type { Stage } from '../../../src/model/plan/action.js';
import { startAction } from '../../../src/service-files/actions.js';
import { resolvedCluster } from '../../support/fixtures/evidence.js';

const brokers = resolvedCluster().placed.filter(({ instance }) => instance.component === 'kafka');
const hosts = brokers.map(({ instance }) => instance.host.name);
const [first = '', ...others] = hosts;
const start: Stage = {
  id: 'start:kafka',
  title: 'Start kafka',
  actions: brokers.map(startAction),
  width: 'all',
  after: [{ component: 'kafka', hosts }],
};

it('does not wait for services whose start --limit skips', () => {
  const { stages, skipped } = applyHostLimit([start], [first]);
  expect(stages.map(({ actions, after }) => [actions.map(({ host }) => host), after])).toEqual([
    [[first], [{ component: 'kafka', hosts: [first] }]],
  ]);
  expect(skipped.map(({ host }) => host)).toEqual(others);
});

it('waits for services that are already running on other hosts', () => {
  const { stages } = applyHostLimit([{ ...start, actions: start.actions.slice(0, 1) }], [first]);
  expect(stages[0]?.after).toEqual(start.after);
});

it('keeps all actions of a stage that ignores the limit', () => {
  const { stages, skipped } = applyHostLimit([{ ...start, ignoresLimit: true }], [first]);
  expect([stages[0]?.actions.length, skipped]).toEqual([hosts.length, []]);
});
