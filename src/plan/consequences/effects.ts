// Every action kind declares what it can do to existing data and to clients. The compiler rejects a kind that is missing here.
import { deployedProperties } from '../../kafka/index.js';
import { readProperties } from '../../service-files/formats/properties-parser.js';
import type { HostName, Topic } from '../../model/cluster.js';
import type { Action, ActionKind, ActionOfKind } from '../../model/plan/action.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { DECLARED_BY_PLANNER, GUARDED, HARMLESS, type ActionEffect, type EffectsByKind } from '../../model/plan/effect.js';
import { KAFKA_INTERNAL_TOPICS, PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { MIN_ISR_KEY } from '../../model/queries/topics.js';
import type { ObservedCluster, PlacedInstance } from '../../model/resolved.js';
import { FEATURE_ACTION_EFFECTS } from '../../registry/plan.js';
import { pluralize } from '../../util/text.js';
import type { PlannedAlterations } from './topic-settings.js';
import { closingPortWarnings, unauthenticatedPortWarnings } from '../../model/queries/client-ports.js';

const REAUTH_KEY = 'connections.max.reauth.ms';

const EFFECTS: EffectsByKind = {
  dir: HARMLESS,
  bundle: HARMLESS,
  identity: HARMLESS,
  'disk-reserve': HARMLESS,
  'segments-expire': HARMLESS,
  'password-history': HARMLESS,
  'scram-placeholders': HARMLESS,
  'service-boot': HARMLESS,
  'service-supervisor': HARMLESS,
  'catch-up': HARMLESS,
  elect: HARMLESS,
  unthrottle: HARMLESS,
  'log-dir-move': HARMLESS,
  'log-dir-cleanup': GUARDED,
  format: GUARDED,
  'voter-endpoints': GUARDED,
  'set-aside': GUARDED,
  'service-stop': GUARDED,
  'topic-delete': GUARDED,
  finalize: GUARDED,
  succeed: GUARDED,
  'replica-discard': GUARDED,
  forget: GUARDED,
  remove: GUARDED,
  'segments-delete': DECLARED_BY_PLANNER,
  'segments-restart': DECLARED_BY_PLANNER,
  'topic-metadata': DECLARED_BY_PLANNER,
  secret: DECLARED_BY_PLANNER,
  certificate: DECLARED_BY_PLANNER,
  'listener-certificate': DECLARED_BY_PLANNER,
  'user-rights': DECLARED_BY_PLANNER,
  'user-quota': DECLARED_BY_PLANNER,
  'user-password': DECLARED_BY_PLANNER,
  'user-remove': DECLARED_BY_PLANNER,
  ...FEATURE_ACTION_EFFECTS,
  file: ({ host, path, text }, observed) => {
    if (brokerOn(host, observed)?.layout.config?.path !== path) return {};
    return { brokerConfig: text, consequences: [...listenerConsequences(observed), ...reauthenticationWarnings(host, text, observed)] };
  },
  'service-start': ({ host, component }, observed) => (component === KAFKA_COMPONENT ? brokerStart(host, observed) : {}),
  'service-restart': ({ host, component }, observed) => (component === KAFKA_COMPONENT ? brokerStart(host, observed) : {}),
  'replica-set-aside': ({ host }, observed) => brokerStart(host, observed),
  exec: ({ host, services }, observed) =>
    services.some(({ component }) => component === KAFKA_COMPONENT) ? brokerStart(host, observed) : {},
  'topic-create': ({ topic }) => ({ created: topic }),
  'topic-alter': ({ topic, change }) => ({ alteration: { name: topic.name, change } }),
  'cluster-setting': ({ key, value }, { metadata }) => {
    const current = metadata.ok ? metadata.value.settings?.[key] : undefined;
    const text = `with the default ${key} ${current ?? ''} -> ${value}, a write with acks=all is acknowledged with fewer replicas`;
    return key === MIN_ISR_KEY && Number(value) < Number(current) ? { consequences: [{ kind: 'weakens-durability', text }] } : {};
  },
  reassign: ({ move: { topic, from, to } }) => {
    const text = `${topic}: with replication factor ${from.length} -> ${to.length}, it survives the loss of ${to.length === 1 ? 'no disk' : `only ${pluralize(to.length - 1, 'disk')}`}`;
    return to.length < from.length && !isInternal(topic) ? { consequences: [{ kind: 'weakens-durability', text }] } : {};
  },
};

const isInternal = (topic: string): boolean => topic === PROBE_TOPIC || KAFKA_INTERNAL_TOPICS.has(topic);

const brokerOn = (host: HostName, { resolved }: ObservedCluster): PlacedInstance | undefined =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);

/** A start loads the file on the host, which an interrupted run may have changed. */
function brokerStart(host: HostName, observed: ObservedCluster): ActionEffect {
  const file = observed.facts.get(host)?.files[brokerOn(host, observed)?.layout.config?.path ?? ''];
  return file?.kind === 'file' && file.text !== null ? { brokerConfig: file.text } : {};
}

function listenerConsequences({ resolved }: ObservedCluster): readonly Consequence[] {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  return [
    ...closingPortWarnings(brokers).map((text): Consequence => ({ kind: 'removes-access', text })),
    ...unauthenticatedPortWarnings(brokers).map((text): Consequence => ({ kind: 'opens-access', text })),
  ];
}

function reauthenticationWarnings(host: HostName, planned: string, observed: ObservedCluster): readonly Consequence[] {
  const broker = brokerOn(host, observed);
  const deployed = broker === undefined ? null : deployedProperties(broker, observed.facts.get(host));
  const sessionMsIn = (properties: string): number => Number(readProperties(properties).get(REAUTH_KEY) ?? 0);
  const { access, users } = observed.resolved.cluster;
  if (deployed === null || access === 'open' || users.length === 0 || sessionMsIn(deployed) > 0 || sessionMsIn(planned) === 0) return [];
  const text =
    `SASL clients will log in again every ${sessionMsIn(planned) / 60_000} min, so that a replaced password also ends open connections. A client ` +
    `that cannot do so is disconnected and has to reconnect. "${REAUTH_KEY}: 0" under kafka.config turns it off`;
  return [{ kind: 'affects-clients', key: REAUTH_KEY, text }];
}

const isOf = <K extends ActionKind>(kind: K, action: Action): action is ActionOfKind<K> => action.kind === kind;

/** `K` lets the compiler verify that the action fits its entry of the table. */
const effectOf = <K extends ActionKind>(kind: K, table: Pick<EffectsByKind, K>, action: Action, observed: ObservedCluster): ActionEffect =>
  isOf(kind, action) ? table[kind](action, observed) : {};

export interface PlanEffects {
  readonly consequences: readonly Consequence[];
  readonly alterations: PlannedAlterations;
  readonly created: readonly Topic[];
  /** By host: the config file that its broker is going to load. */
  readonly brokerConfigs: ReadonlyMap<HostName, string>;
}

/** @param actions in the order in which they run */
export function effectsOf(actions: readonly Action[], observed: ObservedCluster): PlanEffects {
  const effects = actions.map((action) => ({ host: action.host, ...effectOf(action.kind, EFFECTS, action, observed) }));
  const firstConfig = effects.findIndex(({ brokerConfig }) => brokerConfig !== undefined);
  const split = firstConfig === -1 ? 0 : firstConfig;
  const alterationsIn = (some: readonly ActionEffect[]): PlannedAlterations['early'] => some.flatMap(({ alteration }) => alteration ?? []);
  // A file action precedes the start that loads it, and its text replaces the one on the host.
  const configs = effects
    .toReversed()
    .flatMap(({ host, brokerConfig }) => (brokerConfig === undefined ? [] : [[host, brokerConfig] as const]));
  return {
    consequences: effects.flatMap(({ consequences = [] }) => consequences),
    alterations: { early: alterationsIn(effects.slice(0, split)), late: alterationsIn(effects.slice(split)) },
    created: effects.flatMap(({ created }) => created ?? []),
    brokerConfigs: new Map(configs),
  };
}
