// One step of a history.
import type { WorldEvent } from './events.js';
import type { Fault } from './world.js';

export type Step =
  | WorldEvent
  | { readonly kind: 'verify' | 'compare' }
  /** The hosts of both clusters boot, and start their brokers. */
  | { readonly kind: 'boot' }
  /** The primary is down, or only SSH to it, or SSH and the link to the standby. */
  | { readonly kind: 'source-lost'; readonly lost: 'primary' | 'ssh' | 'network' | 'frozen' }
  | { readonly kind: 'provision'; readonly onStandby: boolean; readonly fault: Fault | null }
  /** Starts the standby or the old primary, if it is down. */
  | { readonly kind: 'start'; readonly killedAfter: number | null }
  | { readonly kind: 'failover'; readonly fault: Fault | null }
  /** Removes the key and provisions one cluster, then puts the key into one inventory and provisions that. */
  | { readonly kind: 'move-key'; readonly removesOnStandby: boolean; readonly addsOnStandby: boolean };
