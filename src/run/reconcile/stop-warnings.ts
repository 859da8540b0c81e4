// Asks before stopping Kafka services while the rest of the cluster is meant to stay up.
import { unacceptedRiskError } from '../../apply/gates.js';
import { componentSpecs } from '../../registry/specs.js';
import type { Action, Risk, RiskName, Stage } from '../../model/plan/action.js';
import { isApplication } from '../../model/queries/applications.js';
import { instancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import type { ObservedCluster } from '../../model/resolved.js';
import { componentTierFilter } from '../../plan/component-filter.js';
import { assignedBrokerIds } from '../observe.js';
import type { Run } from '../run.js';

interface PlannedStops {
  readonly stages: readonly Stage[];
  readonly observation: ObservedCluster;
  readonly confirmsStops?: 'always' | 'on-terminal';
}

const UNKNOWN_ROLE_RISK: Risk = {
  name: 'downtime',
  detail: 'the host does not have this role in the inventory, so it is unknown whether the cluster still depends on the service',
  lasting: true,
};

/**
 * Warns about the risks of stopping the services and asks for confirmation.
 * @param warned risks that this run has already warned about
 * @returns all risks warned about so far
 * @throws AppError RISK_REFUSED if the user declines, or cannot be asked
 */
export async function confirmServiceStops(
  { stages, observation, confirmsStops }: PlannedStops,
  run: Pick<Run, 'dependencies' | 'connections' | 'options'>,
  allow: readonly RiskName[],
  warned: readonly RiskName[] = [],
): Promise<readonly RiskName[]> {
  const { sink, questions } = run.options;
  const riskyStops = (await stopRisksOf(stages, observation, run))
    .map(({ action, risks }) => ({ action, risks: risks.filter(({ name }) => !warned.includes(name)) }))
    .filter(({ risks }) => risks.length > 0);
  for (const { action, risks } of riskyStops) {
    const details = risks.map(({ detail }) => detail).join('; ');
    const text = `warning: stopping ${action.component} on ${action.host} risks ${namesOf(risks).join(' and ')}: ${details}`;
    sink({ kind: 'note', text });
  }
  const all = riskyStops.flatMap(({ risks }) => risks);
  const unaccepted = namesOf(all).filter((name) => !allow.includes(name));
  const first = riskyStops.find(({ risks }) => risks.some(({ name }) => unaccepted.includes(name)));
  if (first !== undefined && (questions.interactive || confirmsStops === 'always') && !(await questions.confirm('Stop anyway?'))) {
    const risks = unaccepted.flatMap((name) => all.find((risk) => risk.name === name) ?? []);
    throw unacceptedRiskError(first.action, risks);
  }
  return [...warned, ...namesOf(all)];
}

const namesOf = (risks: readonly Risk[]): readonly RiskName[] => [...new Set(risks.map(({ name }) => name))];

/** Risks of each planned stop in the Kafka tier or of a service's instance, including transient ones, because "stop" does not wait for those to clear. */
function stopRisksOf(
  stages: readonly Stage[],
  { resolved, facts, metadata }: ObservedCluster,
  { dependencies, connections, options }: Pick<Run, 'dependencies' | 'connections' | 'options'>,
): Promise<readonly { readonly action: Action; readonly risks: readonly Risk[] }[]> {
  const live = { ...connections.live, signal: options.signal };
  const isKafkaTier = componentTierFilter(componentSpecs, 'storage');
  // A stop of all its instances is meant to take an application down.
  const stopsSomeInstances = ({ component, host }: Action): boolean => {
    const hosts = isApplication(component) ? instancesOf(resolved, component).map((one) => one.host.name) : [];
    return options.limit.includes(host) && hosts.includes(host) && hosts.some((one) => !options.limit.includes(one));
  };
  const stops = stages
    .flatMap(({ actions }) => actions)
    .filter((action) => action.kind === 'service-stop' && (isKafkaTier(action.component) || stopsSomeInstances(action)));
  const isDrained = (host: string): boolean => {
    const { address } = resolved.cluster.hosts.find(({ name }) => name === host) ?? {};
    const own = metadata.ok ? metadata.value.brokers.filter((broker) => broker.host === address) : [];
    return metadata.ok && own.length > 0 && !own.some(({ id }) => assignedBrokerIds(metadata.value).includes(id));
  };
  return Promise.all(
    stops.map(async (action) => {
      const { component, host } = action;
      const placed = resolved.placed.find(({ instance }) => instance.component === component && instance.host.name === host);
      // A service that keeps failing, or waits before its start, serves nobody.
      if (facts.get(host)?.services[component]?.state !== 'running') return { action, risks: [] };
      if (placed === undefined) return { action, risks: component === KAFKA_COMPONENT && isDrained(host) ? [] : [UNKNOWN_ROLE_RISK] };
      const together = stops.filter((other) => other.component === component && other.host !== host).map((other) => other.host);
      return { action, risks: (await dependencies.runtimeOf(component).stopRisks(placed.instance, resolved, live, together)).risks };
    }),
  );
}
