// Adds the clients' view to a plan: what each broker presents, who loses trust in it, and which restarts must wait for a failed listener.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../util/text.js';
import { clientCaChangeOf, plannerOf } from '../../kafka/index.js';
import { clientListenersSource, summarizeClientListeners } from '../../kafka/live.js';
import type { ClusterPki, ProvisionScope } from '../../model/pki.js';
import type { Action, ActionKind, Risk, Stage } from '../../model/plan/action.js';
import type { ClusterObservation, ObservationWithReadCache, ReadAhead } from '../../run/observe.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { FlowOptions } from '../../run/options.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';

const isAnyBrokerRunning = (resolved: ResolvedCluster): boolean =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).some(({ running }) => running !== null);

/** The handshakes of `probeClientListeners` take more round trips than any other read. */
export const startProbingClientListeners: ReadAhead = (reads) => {
  if (reads.resolved.trust !== null && isAnyBrokerRunning(reads.resolved)) reads.each(clientListenersSource);
};

/** The health checks of a run without changes reuse these probes. */
export async function probeClientListeners(observed: ObservationWithReadCache): Promise<ClusterObservation> {
  const { resolved, reads } = observed;
  if (resolved.trust === null || !isAnyBrokerRunning(resolved)) return observed;
  const probes = [...(await reads.all(clientListenersSource))];
  const clientListeners = new Map(
    probes.flatMap(([host, read]) => (read.ok ? [[host, summarizeClientListeners(read.value)] as const] : [])),
  );
  return { ...observed, resolved: { ...resolved, trust: { ...resolved.trust, clientListeners } } };
}

const GIVE_BOTH_CAS = 'First give them both CAs: "fams-ops client-config --user NAME --keep-password" updates an existing config file.';

/** Asks before clients of the deployed CA are cut off. Without a terminal, only an edit that asks for another CA goes ahead. */
export function protectClients<S extends Stage>(
  planned: ReconcileDecision<S>,
  observed: ClusterObservation,
  { questions, limit }: Pick<FlowOptions, 'questions' | 'limit'>,
  scope: ProvisionScope,
): ReconcileDecision<S> {
  const { resolved, facts } = observed;
  const decision = { ...planned, stages: guardRestarts(planned.stages, observed) };
  const changes = placedInstancesOf(resolved, KAFKA_COMPONENT)
    .filter(({ instance }) => limit.length === 0 || limit.includes(instance.host.name))
    .flatMap((broker) => plannerOf(resolved).caChangeOf(broker, facts.get(broker.instance.host.name), resolved.trust) ?? []);
  if (changes.length === 0) return decision;
  const cas = formatList([...new Set(changes.flatMap(({ abandonedCas }) => abandonedCas))]);
  const effect = `will see a certificate from another CA, and cannot connect if they trust only ${cas}`;
  const warning = `warning: clients ${effect}. ${GIVE_BOTH_CAS}`;
  const warned = { ...decision, notes: [...decision.notes, warning], warnings: [...(decision.warnings ?? []), warning] };
  if (questions.interactive) return { ...warned, confirmation: 'Do all clients trust the new CA?' };
  if (scope === 'all' && changes.every(({ isDeliberate }) => isDeliberate)) return warned;
  const blocker = new AppError('CERTIFICATE_REFUSED', `Clients ${effect}. Nothing was changed.`, {
    todo: [
      'To keep these clients working, use a chain that is cross-signed by the CA that they trust.',
      `Or move them to the new CA. ${GIVE_BOTH_CAS} Then run "fams-ops provision" in a terminal, or after removing the previous root from tls.ca.`,
    ],
  });
  return { ...decision, blockers: [...(decision.blockers ?? []), blocker] };
}

/**
 * Restarts the brokers whose client listener fails first. If the plan does not repair one, restarting another is a risk: a rolling
 * restart that ended at a failed listener must not go on to the next broker when the command is repeated.
 */
function guardRestarts<S extends Stage>(stages: readonly S[], { resolved }: ClusterObservation): readonly S[] {
  const listeners = resolved.trust?.clientListeners;
  const failing = [...(listeners ?? [])].filter(([, { problem }]) => problem !== null);
  const caRisks = replacedClientCaRisks(resolved.trust);
  if (failing.length + caRisks.length === 0) return stages;
  const repairs = stages
    .flatMap(({ actions }) => actions)
    .filter(({ kind, component }) => component === KAFKA_COMPONENT && REPAIRS.includes(kind));
  const risks = failing
    .filter(([host]) => !repairs.some((action) => action.host === host))
    .map(([host, { problem }]): Risk => ({
      name: 'downtime',
      detail: `clients already fail on ${host} (${problem ?? ''})`,
      lasting: true,
      remedy: FIX_LISTENER,
    }));
  const stopsWorkingBroker = ({ kind, component, host }: Action): boolean =>
    kind === 'service-restart' && component === KAFKA_COMPONENT && listeners?.get(host)?.problem === null;
  return stages.map((stage) => ({
    ...stage,
    actions: [
      ...stage.actions.filter((action) => !stopsWorkingBroker(action)),
      ...stage.actions.filter(stopsWorkingBroker).map((action) => ({ ...action, risks: [...action.risks, ...risks, ...caRisks] })),
    ],
  }));
}

/** If one edit adds a CA and removes another, no client has had a chance to move. */
function replacedClientCaRisks(trust: ClusterPki | null): readonly Risk[] {
  const { added, removed } = clientCaChangeOf(trust);
  const detail = `clients with a certificate from the CA ${formatList(removed)} are cut off`;
  const remedy = 'Keep both CAs in tls.clientCa until every client has moved.';
  return added.length > 0 && removed.length > 0 ? [{ name: 'downtime', detail, lasting: true, remedy }] : [];
}

const REPAIRS: readonly ActionKind[] = ['service-start', 'service-restart', 'listener-certificate'];
const FIX_LISTENER =
  'If an inventory edit caused this, revert it. Otherwise run "fams-ops verify --only kafka.client-listener" for the remedy.';
