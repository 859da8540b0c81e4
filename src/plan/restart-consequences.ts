// Warns of what a restart changes for the worse although the service comes back healthy: its advertised address and its heap.
import type { DeployedConfig } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import type { Action, Stage } from '../model/plan/action.js';
import type { Consequence } from '../model/plan/consequence.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { heapSizeToKb, isHeapSize } from '../service-files/jvm.js';

/** The text is the key, so that the same warning for several hosts is shown once. */
const affectsClients = (text: string): Consequence => ({ kind: 'affects-clients', text, key: text });

export function withRestartConsequences(stages: readonly Stage[], resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const annotate = (action: Action): Action => {
    if (action.kind !== 'service-restart') return action;
    const placed = resolved.placed.find(({ instance }) => instance.host.name === action.host && instance.component === action.component);
    if (placed === undefined) return action;
    const texts = [...(action.component === KAFKA_COMPONENT ? advertisedChanges(placed, resolved) : []), ...heapChanges(placed, facts)];
    return texts.length === 0 ? action : { ...action, consequences: [...(action.consequences ?? []), ...texts.map(affectsClients)] };
  };
  return stages.map((stage) => ({ ...stage, actions: stage.actions.map(annotate) }));
}

const advertisedEndpoint = ({ advertised, address, ports }: DeployedConfig, name: string): string =>
  advertised?.[name] ?? `${address ?? ''}:${ports[name] ?? ''}`;

function advertisedChanges({ instance, layout, running }: PlacedInstance, { specs }: ResolvedCluster): readonly string[] {
  const text = layout.files.find(({ path }) => path === layout.config?.path)?.text;
  const reader = specs.find(({ name }) => name === KAFKA_COMPONENT)?.deployedConfig;
  const planned = text === undefined ? undefined : reader?.read(text);
  if (running === null || planned === undefined) return [];
  const keptListeners = Object.keys(running.advertised ?? planned.advertised ?? {}).filter(
    (name) => planned.ports[name] === running.ports[name],
  );
  const moved = keptListeners.flatMap((name) => {
    const before = advertisedEndpoint(running, name);
    const after = advertisedEndpoint(planned, name);
    return after === before ? [] : [`${after} instead of ${before}`];
  });
  return moved.map((change) => `the broker on ${instance.host.name} will advertise ${change}, and clients that cannot reach that fail`);
}

/** A service starts with too little heap, and fails only under load. A deleted `heap` line has this effect. */
function heapChanges({ instance, layout }: PlacedInstance, facts: FactsByHost): readonly string[] {
  const script = facts.get(instance.host.name)?.files[layout.service.watched.find((path) => path.endsWith('.run')) ?? ''];
  const [, before = ''] = /^.*-Xmx(\w+)/m.exec(script?.kind === 'file' ? (script.text ?? '') : '') ?? [];
  const after = instance.settings.heap;
  if (!isHeapSize(before) || heapSizeToKb(after) * 2 >= heapSizeToKb(before)) return [];
  return [`with heap ${before} -> ${after}, ${instance.component} can run out of memory under load`];
}
