// Mutants of the readiness gates and stop risk checks.
import type { Mutant } from './mutant.js';

const STAGES = 'apply/apply-stages.ts';
const GATES = 'apply/gates.ts';
const QUORUM = 'model/queries/quorum.ts';
const ROLLS = ['roll', 'restart'] as const;

/** Skips the gate after a restart if the condition holds for `left`, the number of remaining restarts including that one. */
const rollWithoutGate = (where: string): Mutant['functions'] => ({
  nextAction: '(left, context) => { context.left = left.length; return original(left, context); }',
  passGates: `(gates, context) => {
    const { left } = context;
    delete context.left;
    return original(${where} ? [] : gates, context);
  }`,
});
/** Skips the stop risk check for this component. */
const withoutRiskCheck = (component: string): Mutant['functions'] => ({
  waitUntilSafeToStop: `(action, context) => (action.component === '${component}' ? Promise.resolve() : original(action, context))`,
});

export const STOPS: readonly Mutant[] = [
  // Gates.
  {
    name: 'the gate after a start is skipped',
    file: STAGES,
    functions: { applyInParallel: '(stage, ...rest) => original({ ...stage, after: [] }, ...rest)' },
    reported: /before zookeeper on .* was observed to be ready/,
  },
  {
    name: 'the gate between two restarts is skipped',
    file: STAGES,
    functions: rollWithoutGate('left > 1'),
    reported: /started before \S+ on .* was observed to be ready/,
    chapters: ROLLS,
  },
  {
    name: 'the gate after the last restart is skipped',
    file: STAGES,
    functions: rollWithoutGate('left === 1'),
    reported: /(the command finished|started) before \S+ on .* was observed to be ready/,
    chapters: ROLLS,
  },
  {
    name: 'a rolling restart waits for the gate of another component',
    file: STAGES,
    functions: {
      applySerially: `(stage, ...rest) =>
        original({ ...stage, after: stage.after.map(({ hosts }) => ({ component: 'zookeeper', hosts })) }, ...rest)`,
    },
    reported: /before kafka on .* was observed to be ready/,
    chapters: ROLLS,
  },
  {
    name: 'the gate waits for any quorum, not for the started members',
    file: QUORUM,
    functions: { quorumStatus: '(members) => original(members, [])' },
    reported: /before zookeeper on .* was observed to be ready/,
  },
  {
    name: 'unregistered brokers count as ready',
    file: 'kafka/live/readiness.ts',
    functions: {
      assessBrokerReadiness: `(replies, metadata) => {
        const registered = replies.filter(({ place }) => metadata.brokers.some(({ id }) => id === place.id));
        return original(registered, metadata);
      }`,
    },
    reported: /before kafka on .* was observed to be ready|failed without any fault/,
  },
  {
    name: 'services started by another run are not awaited',
    file: 'plan/readiness-gates.ts',
    functions: { gatesForStartingServices: '() => []' },
    reported: /provision failed without any fault|is unavailable and cannot receive replicas/,
    chapters: ['immediate rerun'],
  },
  {
    name: 'a command that needs the brokers plans while they are still starting',
    file: 'run/reconcile/await-brokers.ts',
    functions: { startingBrokers: '() => undefined' },
    reported: /(launch|rebalance|drain|replace) failed without any fault/,
    chapters: ['immediate rerun'],
  },
  {
    name: 'a run without changes verifies services that are still starting',
    file: 'flows/provision/settle.ts',
    functions: {
      checkHealthAfterSettling:
        "async ({ kind, observation }, judge, wait) => judge(kind === 'changed' ? await wait() : (observation?.reads ?? null))",
    },
    reported: /failed without any fault: unchanged, 0 changes, checks failed/,
    chapters: ['immediate rerun'],
  },
  // Risks.
  {
    name: 'stop risks are not checked',
    file: GATES,
    functions: { waitUntilSafeToStop: '() => Promise.resolve()' },
    reported: /without a stop risk check|was stopped while/,
    chapters: ROLLS,
  },
  {
    name: 'stop risks are not checked for brokers',
    file: GATES,
    functions: withoutRiskCheck('kafka'),
    reported: /kafka\/service-restart started without a stop risk check/,
    chapters: ROLLS,
  },
  {
    name: 'stop risks are not checked for ZooKeeper',
    file: GATES,
    functions: withoutRiskCheck('zookeeper'),
    reported: /zookeeper\/service-restart started without a stop risk check/,
    chapters: ['restart', 'restart zookeeper'],
  },
  {
    name: 'stop risks are checked but ignored',
    file: GATES,
    functions: { waitUntilSafeToStop: '(action, context) => original(action, { ...context, allow: { has: () => true } })' },
    reported: /was stopped(, leaving| without checking| while)/,
    chapters: ROLLS,
  },
  {
    name: 'another offline or lagging broker is not a risk',
    file: 'kafka/live/stop-risks.ts',
    functions: { otherBrokerRisks: '() => []' },
    reported: /was stopped while/,
    chapters: ROLLS,
    shape: 'loose',
  },
  {
    name: 'a partition below min.insync.replicas is not a risk',
    file: 'model/queries/partition-losses.ts',
    functions: { predictPartitionOutage: "(...args) => (original(...args) === 'offline' ? 'offline' : null)" },
    reported: /was not refused|was stopped, leaving/,
    chapters: ['risky restart', 'roll'],
  },
  {
    name: 'a quorum member may stop during an election',
    file: QUORUM,
    functions: { mayBeElecting: '() => false' },
    reported: /was stopped during an election that needs its vote/,
    chapters: ['restart', 'restart zookeeper'],
  },
  {
    name: 'another unavailable quorum member is not a risk',
    file: QUORUM,
    functions: { addsSecondOutage: '() => false' },
    reported: /the member on .* was stopped while the member on .* is unavailable|without checking the member on/,
    chapters: ['restart', 'restart zookeeper'],
    shape: 'five',
  },
  {
    name: 'risks that need --allow are not refused up front',
    file: 'run/reconcile/risks.ts',
    functions: { refuseUnacceptedRisks: '() => undefined' },
    reported: /was refused after \d+ actions/,
    chapters: ['risky restart'],
  },
];
