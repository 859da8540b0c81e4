import { changes, conditional, destroys, ops, remedy } from '../../model/checks/remedy.js';
import type { Remedy } from '../../model/check.js';

export const resetCommandOf = (name: string): Remedy => destroys('fams-ops applications reset', name);

/** The ways on for an application whose checkpoint is missing or does not fit the cluster. */
export const checkpointRemedy = (name: string): Remedy =>
  remedy`If you have the right checkpoint, replace that directory with it and run ${conditional(changes('fams-ops restart', name))}. To start over without the state, run ${resetCommandOf(name)}.`;

export const REASSIGN_REMEDY = remedy`Run ${ops.launch}, which assigns each application to one host.`;
