// The order of the stages of `provision`. The core and the features put their stages at these places, and no other code orders them.
// Like every command that applies a plan, `provision` first removes a replication throttle that an interrupted run has left.
import type { Stage } from '../model/plan/action.js';

export const PROVISION_ORDER = [
  // A standby denies writes before anything else can fail, above all an old primary that has returned.
  'block-writes',
  // Every later stage may write to the disks.
  'free-space',
  // Pauses connectors that crash the workers, so that the workers can become ready.
  'halt-connectors',
  // Nodes that have left the inventory are unregistered before a restart counts on them.
  'unregister',
  // A topic gets its own retention before a broker can start with a stricter default.
  'keep-records',
  // Before the configs are rewritten, because only they show that a host has moved.
  'new-addresses',
  // Feature levels that the next Kafka release requires.
  'before-services',
  // Directories, software, certificates and config files.
  'prepare',
  // After the stage that creates their directory, and before a service reads them.
  'secrets',
  // After the software, which has the first claim to the space.
  'reserve',
  // Starts and restarts the quorum, and starts the brokers. In between, an old primary denies writes through its controllers.
  'start',
  // With its new replicas in sync, a partition stays available while its only broker restarts.
  'add-replicas-first',
  'restart-brokers',
  'add-replicas',
  'topics',
  // The same as block-writes, if the brokers were down at that point. A writer is denied before it is allowed.
  'block-writes-late',
  'users',
  // Clients of the brokers, such as Connect workers, cannot become ready without their topics and ACLs.
  'clients',
  'remove-replicas',
  // A preferred leader election, after everything that moves leaders.
  'leaders',
  // Removes listener certificates that are no longer used.
  'after-services',
  'connectors',
  // Needs the workers, and the topics of both clusters.
  'mirror',
  // Last, because it ends the option to roll back.
  'finalize',
] as const;

export type ProvisionPlace = (typeof PROVISION_ORDER)[number];

export interface ProvisionStage extends Stage {
  readonly place: ProvisionPlace;
}

/** Leaves out the stages that have nothing to do. */
export const placeStages = (place: ProvisionPlace, stages: readonly Stage[]): readonly ProvisionStage[] =>
  stages.filter(({ actions, late }) => actions.length > 0 || late !== undefined).map((stage) => ({ ...stage, place }));

/** Stages at the same place keep their order. */
export const inProvisionOrder = (stages: readonly ProvisionStage[]): readonly ProvisionStage[] =>
  stages.toSorted((a, b) => PROVISION_ORDER.indexOf(a.place) - PROVISION_ORDER.indexOf(b.place));
