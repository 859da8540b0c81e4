// Plans exec --rolling: on one host at a time, stop the services, run the command, start them, and wait until the cluster has recovered.
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../model/queries/instances.js';
import { formatList } from '../util/text.js';
import type { ComponentName, HostName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import { actionHead, type Action, type ReadinessGateRef, type Stage } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { isServiceActive } from '../service-files/actions.js';
import { isServiceExpectedUp } from './orphans.js';
import { preferredElectionStage } from './preferred-election.js';

export interface MaintenanceRequest {
  readonly command: readonly string[];
  readonly deadlineMs: number;
  readonly reboot: boolean;
}

/** The program without its arguments, which may contain secrets and so stay out of the journal and the history. */
export const programNameOf = ([first = '', second = '']: readonly string[]): string =>
  first === 'sudo' && /^[\w/.]/.test(second) && !second.includes('=') ? `sudo ${second}` : first;

/** A service that is stopped stays stopped. @param hosts in the order in which they are patched */
export function planMaintenance(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  hosts: readonly HostName[],
  { command, deadlineMs, reboot }: MaintenanceRequest,
): readonly Stage[] {
  const active = resolved.placed.filter(({ instance }) => isServiceActive(facts.get(instance.host.name)?.services[instance.component]));
  // A service that was already failing holds up only its own host.
  const gateOf = (component: ComponentName, current: HostName): ReadinessGateRef => ({
    component,
    hosts: placedInstancesOf({ placed: active }, component)
      .map(({ instance }) => instance.host.name)
      .filter((host) => host === current || isServiceExpectedUp(facts.get(host)?.services[component])),
  });
  return hosts.flatMap((host): readonly Stage[] => {
    const onHost = active.filter(({ instance }) => instance.host.name === host);
    const services = onHost.map(({ layout }) => layout.service);
    const [broker] = placedInstancesOf({ placed: onHost }, KAFKA_COMPONENT);
    const component = (broker ?? onHost[0])?.instance.component ?? KAFKA_COMPONENT;
    const stops =
      services.length === 0 ? '' : `stop ${formatList(services.map((service) => service.component).toReversed(), services.length)}, then `;
    const summary = `${stops}run ${programNameOf(command)}${reboot ? ' and wait if it reboots' : ''}`;

    const action: Action = {
      id: `${host}/exec`,
      host,
      component,
      kind: 'exec',
      summary,
      risks: [],
      services,
      stopped: resolved.placed.flatMap((placed) =>
        placed.instance.host.name === host && !onHost.includes(placed) ? [placed.instance.component] : [],
      ),
      command,
      deadlineMs,
      reboot,
    };
    const after = services.map((service) => gateOf(service.component, host));
    const stage: Stage = { id: `exec:${host}`, title: `Run the command on ${host}`, actions: [action], width: 'one', after };
    return broker === undefined ? [stage] : [stage, ...recoveryStages(host, runningBrokerId(broker))];
  });
}

function recoveryStages(host: HostName, broker: number): readonly Stage[] {
  const summary = `wait until the replicas of broker ${broker} are in sync`;
  const catchUp: Action = { ...actionHead(host, KAFKA_COMPONENT, 'catch-up'), summary, broker, failsIfStalled: true };
  return [
    { id: `catch-up:${host}`, title: `Wait for the replicas on ${host}`, actions: [catchUp], width: 'one', after: [] },
    { ...preferredElectionStage(host), id: `leaders:${host}` },
  ];
}
