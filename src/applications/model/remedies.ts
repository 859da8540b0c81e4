import { changes, conditional, destroys, ops, remedy } from '../../model/checks/remedy.js';
import type { Remedy } from '../../model/check.js';

export const resetCommandOf = (name: string): Remedy => destroys('fams-ops applications reset', name);

/** The ways on for an application whose checkpoint is missing or does not fit the cluster. */
export const checkpointRemedy = (name: string): Remedy =>
  remedy`If you have the right checkpoint, replace that directory with it and run ${conditional(changes('fams-ops restart', name))}. To start over without the state, run ${resetCommandOf(name)}.`;

export const REASSIGN_REMEDY = remedy`Run ${ops.launch}, which assigns each application to one host.`;

/** Spark fails a query on every start once records that it has not read are gone. */
export const deletedRecordsRemedy = (name: string, failure: string): Remedy | null =>
  /failOnDataLoss|KAFKA_DATA_LOSS|Some data may have been lost/.test(failure)
    ? remedy`Records were deleted before the query read them. To go on without them and keep its state, set the option failOnDataLoss of its source to false, and run ${conditional(ops.launch)}. To start over, run ${resetCommandOf(name)}.`
    : null;
