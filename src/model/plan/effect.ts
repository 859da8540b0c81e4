// The effect of an action on existing data and on clients. src/plan/consequences/effects.ts has an entry for every action kind.
import type { TopicAlteration } from '../kafka-admin.js';
import type { ObservedCluster } from '../resolved.js';
import type { ActionKind, ActionOfKind } from './action.js';
import type { Consequence } from './consequence.js';
import type { Topic } from '../cluster.js';

export interface ActionEffect {
  readonly consequences?: readonly Consequence[];
  /** Measured on the live cluster, together with `brokerConfig`. */
  readonly alteration?: TopicAlteration;
  /** A new topic, whose settings are judged against the brokers' defaults. */
  readonly created?: Topic;
  /** The config file that the broker on the action's host is going to load. */
  readonly brokerConfig?: string;
}

export type EffectsByKind = { readonly [K in ActionKind]: (action: ActionOfKind<K>, observed: ObservedCluster) => ActionEffect };

/** The action only adds something, whatever the inventory says. */
export const HARMLESS = (): ActionEffect => ({});

/** No edit of the inventory alone leads to a loss: a refusal, a flag, a risk or a question of its own precedes the action. */
export const GUARDED = (): ActionEffect => ({});

/** The effect depends on state that only the planner has read, so the planner sets `consequences` on the action. */
export const DECLARED_BY_PLANNER = (): ActionEffect => ({});
