// Mutants of the order of stages and actions.
import type { Mutant } from './mutant.js';

const FAILS = /failed without any fault|did not converge/;
const STAGES = 'apply/apply-stages.ts';
const PLAN = 'plan/plan.ts';
const ROLLS = ['roll', 'restart'] as const;

/** A runtime that never names an instance to stop last. */
const NO_LAST_TO_STOP = '(...args) => ({ ...original(...args), lastToStop: () => Promise.resolve(null) })';

export const ORDER: readonly Mutant[] = [
  {
    name: 'the leader is not restarted last',
    file: STAGES,
    functions: { nextAction: '([first]) => Promise.resolve(first)' },
    reported: /came after the restart of the leader/,
    chapters: ROLLS,
  },
  {
    name: 'the controller is not restarted last',
    file: 'kafka/live/broker.ts',
    functions: { createBrokerRuntime: NO_LAST_TO_STOP },
    reported: /kafka\/service-restart came after the restart of the leader/,
    chapters: ROLLS,
  },
  {
    name: 'the ZooKeeper leader is not restarted last',
    file: 'kafka/zk/zookeeper/live.ts',
    functions: { createZooKeeperRuntime: NO_LAST_TO_STOP },
    reported: /zookeeper\/service-restart came after the restart of the leader/,
    chapters: ['restart', 'restart zookeeper'],
  },
  {
    name: 'services start before their hosts are prepared',
    file: PLAN,
    functions: { planServices: "(...args) => original(...args).toSorted((a, b) => (a.id === 'prepare') - (b.id === 'prepare'))" },
    reported: /started with different files than planned/,
  },
  {
    name: 'components start before their dependencies',
    file: PLAN,
    functions: {
      planServices: '(resolved, ...rest) => original({ ...resolved, components: resolved.components.toReversed() }, ...rest)',
    },
    reported: FAILS,
  },
  {
    name: 'the rolling restart comes before the start',
    file: PLAN,
    functions: { serviceStages: '(...args) => original(...args).toReversed()' },
    reported: FAILS,
    chapters: ['roll'],
  },
  {
    name: 'all instances are restarted at once',
    file: PLAN,
    functions: { serviceStages: "(...args) => original(...args).map((stage) => ({ ...stage, width: 'all' }))" },
    reported: /without a stop risk check|observed to be ready/,
    chapters: ['roll'],
  },
  {
    name: 'dependencies are stopped first',
    file: 'plan/services.ts',
    functions: { planStop: '(...args) => original(...args).toReversed()' },
    reported: /service-stop started while \S+ on .* is still running/,
    chapters: ['stop', 'destroy'],
  },
  {
    name: 'destroy removes files before it stops services',
    file: 'flows/destroy.ts',
    functions: {
      decideDestroy: `(options) => (observation) => {
        const decision = original(options)(observation);
        const stages = decision.stages.map(({ late, ...stage }) => stage);
        return { ...decision, stages: stages.toSorted((a, b) => (b.id === 'remove') - (a.id === 'remove')) };
      }`,
    },
    reported: /remove\/.* started while \S+ is running on the host/,
    chapters: ['destroy', 'destroy --data'],
  },
  {
    name: 'the late stage is planned too early',
    file: STAGES,
    functions: {
      applyStages: '(stages, context) => original(stages.toSorted((a, b) => (a.late === undefined) - (b.late === undefined)), context)',
    },
    reported: FAILS,
  },
  {
    name: 'all new ZooKeeper servers start before the standalone server has joined them',
    file: 'plan/quorum-growth.ts',
    functions: {
      quorumGrowthOf: `(...args) => {
        const growth = original(...args);
        return growth && { ...growth, joining: [...growth.joining, ...growth.heldBack], heldBack: [] };
      }`,
    },
    reported: /acknowledged records were lost/,
    chapters: ['grow'],
  },
  {
    name: 'the existing quorum member gets its new config before the new members run',
    file: 'plan/quorum-growth.ts',
    functions: { deferGrowthFiles: '(stages) => stages' },
    reported: /acknowledged records were lost|did not converge/,
    chapters: ['grow'],
  },
];
