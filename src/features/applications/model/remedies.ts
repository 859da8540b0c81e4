import { changes, conditional, destroys, ops, remedy } from '../../../model/checks/remedy.js';
import type { Remedy } from '../../../model/check.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { formatList } from '../../../util/text.js';
import { offsetsIn, type StoredQuery } from './queries.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import type { Application } from './settings.js';
import type { ApplicationState } from './state.js';

export const resetCommandOf = (name: string, ...flags: readonly string[]): Remedy =>
  destroys('fams-ops applications reset', name, ...flags);

/** Accepts the checkpoint, and moves a position that Kafka has deleted to the start of the log. */
const resumeCommandOf = (name: string): Remedy => conditional(changes('fams-ops groups reset', name, '--to', '+0'));
const stopCommandOf = (name: string): Remedy => conditional(changes('fams-ops stop', name));

/** The ways on for an application that is held. A plain program reports no `problem` but `reverted`. */
export function checkpointRemedy(
  name: string,
  { problem, topic = 'TOPIC', acceptFile = '' }: Pick<ApplicationState, 'problem' | 'topic' | 'acceptFile'>,
  instanceHost?: string,
): Remedy {
  const flags = instanceHost === undefined ? [] : ['--limit', instanceHost];
  const launch = conditional(ops.launch);
  const restart = conditional(changes('fams-ops restart', name, ...flags));
  const startOver = remedy`To start over without the state, run ${resetCommandOf(name, ...flags)}.`;
  const byHand = remedy`If you have the right checkpoint, replace that directory with it and run ${restart}.`;
  const restore = conditional(
    instanceHost === undefined
      ? changes('fams-ops restore DIR --applications', name)
      : changes('fams-ops restore DIR --applications', name, '--limit', instanceHost),
  );
  const fromBackup = remedy`To get it from a backup, run ${restore}, then ${launch}.`;
  switch (problem) {
    case 'missing':
      return remedy`Check that its disk or spark.storage is mounted. ${fromBackup} ${byHand} ${startOver}`;
    case 'outdated':
      return remedy`${byHand} To continue from this one and repeat the output since, run ${resumeCommandOf(name)}, then ${launch}. ${startOver}`;
    case 'reverted':
      return remedy`To get newer files from a backup, run ${restore}, then ${launch}. To go on with those that are there, as after you have copied newer ones, delete ${acceptFile} on its host. ${startOver}`;
    case 'left-behind':
      return remedy`To continue from it and repeat the output since, run ${resumeCommandOf(name)}, then ${launch}. ${startOver}`;
    case 'other-cluster':
    case 'other-topic':
      return remedy`To keep its state, restore the topic with ${conditional(changes('fams-ops restore DIR --topics', topic))}, or set a new position as with ${conditional(changes('fams-ops groups reset', name, '--topic', topic, '--to', 'earliest'))}; then run ${launch}. ${startOver}`;
    case 'in-use':
      return remedy`For a drill, give this cluster a spark.storage of its own. To take the checkpoint over, stop the application on the other cluster. Then run ${conditional(changes('fams-ops restore DIR'))} and ${launch}.`;
    case 'sink-ahead':
      return remedy`Give the query a new output directory, or its earlier checkpointLocation, and run ${launch}. Or move the output directory away, and run ${restart}.`;
    case 'unclaimed':
      return remedy`If that is the checkpoint of this query, delete the new directory and move that one in its place; if its query is gone, delete that one. Then run ${restart}.`;
    case 'not-reset':
      return remedy`Run ${resetCommandOf(name)} again. If that checkpoint is in another bucket than spark.storage, delete it yourself and run ${restart}.`;
    case 'unknown-format':
      return remedy`If a later release has written it, update fams-ops and run ${launch}. ${fromBackup} ${startOver}`;
    default:
      return remedy`${byHand} For a program without Spark, ${restore} gets it from a backup, which has no file from outside its directories. ${startOver}`;
  }
}

/** For a crash loop in which a query repeats one batch; null if none has an uncommitted batch. */
export function failingBatchRemedy(name: string, queries: readonly StoredQuery[]): Remedy | null {
  const ranges = queries.flatMap(({ positions, planned }) => {
    const starts = new Map(offsetsIn(positions).map((one) => [partitionName(one), one.offset]));
    return offsetsIn(planned)
      .map((one) => ({ ...one, from: starts.get(partitionName(one)) ?? 0 }))
      .filter(({ from, offset }) => offset > from);
  });
  const [first] = ranges;
  if (first === undefined) return null;
  const where = formatList(
    ranges.map(
      ({ from, offset, ...one }) =>
        `${offset - from === 1 ? `offset ${from}` : `offsets ${from} to ${offset - 1}`} of ${partitionName(one)}`,
    ),
  );
  const isOneRecord = ranges.length === 1 && first.offset - first.from === 1;
  const partition = ranges.length === 1 ? String(first.partition) : 'N';
  const to = isOneRecord ? String(first.offset) : 'OFFSET';
  const reset = conditional(destroys('fams-ops groups reset', name, '--topic', first.topic, '--partition', partition, '--to', to));
  return remedy`It repeats the batch with ${where}. To skip a bad record and keep the state, run ${stopCommandOf(name)}, ${reset} and ${conditional(ops.launch)}${isOneRecord ? '' : '; that skips all unread records before OFFSET'}.`;
}

const REASSIGN_REMEDY = remedy`Run ${ops.launch}, which assigns each application to its hosts.`;

/** For an instance that is held on this host. */
export function holdRemedy({ name, hosts }: Pick<Application, 'name' | 'hosts'>, host: string, state: ApplicationState): Remedy {
  const logs = ops.logs(applicationComponentOf(name));
  switch (state.cause) {
    case 'checkpoint':
      return checkpointRemedy(name, state, hosts === undefined ? undefined : host);
    case 'unassigned':
      return REASSIGN_REMEDY;
    case 'disk':
      return remedy`Delete or move what it has written on ${host}, or enlarge the disk. It then starts by itself.`;
    default:
      return remedy`Check ${logs}.`;
  }
}

/** Spark fails a query on every start once records that it has not read are gone. */
export const deletedRecordsRemedy = (name: string, failure: string): Remedy | null =>
  /failOnDataLoss|KAFKA_DATA_LOSS|Some data may have been lost/.test(failure)
    ? remedy`Records were deleted before the query read them. To go on without them and keep its state, run ${stopCommandOf(name)}, ${resumeCommandOf(name)} and ${conditional(ops.launch)}. If its topic was deleted, restore that instead; if an update has dropped a topic on purpose, set the option failOnDataLoss of its source to false. To start over, run ${resetCommandOf(name)}.`
    : null;

/** The state is read from its files only at a start, so the newest backups may have the damaged file too. */
export const damagedStateRemedy = (name: string, failure: string): Remedy | null =>
  failure.includes('CANNOT_LOAD_STATE_STORE')
    ? remedy`A file of its state is missing or damaged. To go back to a checkpoint from before that, run ${stopCommandOf(name)}, ${conditional(changes('fams-ops restore DIR --applications', name, '--until', 'TIME'))} and ${conditional(ops.launch)}. To start over, run ${resetCommandOf(name)}.`
    : null;
