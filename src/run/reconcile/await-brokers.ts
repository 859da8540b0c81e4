// Makes the first cluster observation of a run. Commands that depend on replica placement first wait for brokers that are starting.
// Other commands may be about to fix whatever keeps a broker from starting, so provision waits only if it has nothing else to do.
import { waitForReadinessGate } from '../../apply/gates.js';
import { KAFKA_COMPONENT, quorumComponent } from '../../model/queries/instances.js';
import { AppError } from '../../errors/app-error.js';
import type { ReadinessGateRef } from '../../model/plan/action.js';
import { gatesForStartingServices } from '../../plan/readiness-gates.js';
import type { ClusterObservation, ObservationWithReadCache } from '../observe.js';
import type { Run } from '../run.js';

const COMMANDS_NEEDING_BROKERS: readonly string[] = ['launch', 'replace', 'drain', 'rebalance'];

/** Observes the cluster once starting brokers are up, if the command needs them. A failed start is reported later, during planning. */
export async function observeAfterBrokersStart(run: Run): Promise<ObservationWithReadCache> {
  const observation = await run.observe(run.options);
  return COMMANDS_NEEDING_BROKERS.includes(run.command) ? awaitStartingBrokers(run, observation) : observation;
}

/** @returns a new observation after the wait, or the given one if no broker is starting */
export async function awaitStartingBrokers(run: Run, observation: ObservationWithReadCache): Promise<ObservationWithReadCache> {
  const gate = startingBrokers(observation);
  if (gate === undefined) return observation;
  const { connections, dependencies, options } = run;
  const { sink, signal } = options;
  try {
    await waitForReadinessGate(gate, {
      ...dependencies,
      resolved: observation.resolved,
      live: { ...connections.live, signal },
      sink,
      signal,
    });
  } catch (error) {
    if (!(error instanceof AppError) || !IGNORED_GATE_ERRORS.includes(error.code)) throw error;
  }
  return run.observe(run.options);
}

const IGNORED_GATE_ERRORS: readonly string[] = ['GATE_TIMEOUT', 'SERVICE_FAILED'];

/** Readiness check for the starting brokers; undefined if there are none, or they cannot register because the quorum is down. */
function startingBrokers(observation: ClusterObservation): ReadinessGateRef | undefined {
  const starting = gatesForStartingServices(observation);
  const quorum = quorumComponent(observation.resolved.specs);
  const canRegister = observation.metadata.ok || starting.some(({ component }) => component === quorum);
  return canRegister ? starting.find(({ component }) => component === KAFKA_COMPONENT) : undefined;
}
