import type { FactsByHost, HostFacts } from '../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { jobStateOf } from '../registry/streaming.js';
import { componentSpecOf } from '../registry/specs.js';

export interface WebUi {
  /** Display name, such as `Spark master on n1`. */
  readonly name: string;
  readonly url: string;
}

/** Web UIs of the running services. A streaming job's URL comes from its state file, as its configured port may have been taken. */
export const webUisOf = ({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly WebUi[] =>
  placed.flatMap((placement) => {
    const { component, host } = placement.instance;
    const hostFacts = facts.get(host.name);
    if (hostFacts === undefined || (hostFacts.services[component]?.pid ?? null) === null) return [];
    return urlsOf(placement, hostFacts).map((url) => ({ name: `${componentSpecOf(component).title} on ${host.name}`, url }));
  });

function urlsOf(placed: PlacedInstance, facts: HostFacts): readonly string[] {
  const { instance, layout } = placed;
  const uiPorts = layout.ports.filter(({ webUi = false }) => webUi);
  if (layout.stateFile === null) return uiPorts.map(({ port }) => `http://${instance.host.address}:${port}`);
  const url = jobStateOf(placed, facts)?.webUrl;
  return url === undefined ? [] : [url];
}
