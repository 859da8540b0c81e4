// The applications' part in `restore`. A checkpoint that has survived is translated; a lost one, or one that is named, comes from the backup.
// Invariant: a query continues at the first restored record that its state has not counted, or the plan says why not.
import { randomUUID } from 'node:crypto';
import type { ApplicationRestore, CheckpointRestoreContext } from '../../backup/flows/participants.js';
import { filesOf, locatedEntriesOf } from '../../backup/live/checkpoint-files.js';
import { AppError } from '../../../errors/app-error.js';
import { refuseUnknown } from '../../../run/scope.js';
import { groupBy } from '../../../util/collections.js';
import { formatLocalTime } from '../../../util/local-time.js';
import { formatList } from '../../../util/text.js';
import type { CheckpointChange, Move } from '../model/changes.js';
import {
  installOf,
  pendingChangesOf,
  type ApplicationCheckpoint,
  type CheckpointSite,
  type StoredCheckpoint,
} from '../model/checkpoint.js';
import { batchIdWarnings, ONLY_STRUCTURED_QUERIES, sinksOf, startOverHint, unsavedOutputWarnings } from '../model/consequences.js';
import { isInReach, isOnDisk } from '../model/places.js';
import type { StoredQuery } from '../model/queries.js';
import { refuseCheckpointsInUse } from './restore/in-use.js';
import { instancesToRestore } from './restore/instances.js';
import { noSavedStateError, runningError, unchanged } from './restore/outcomes.js';
import { planProgramRestore } from './restore/program.js';
import { chooseSavedCheckpoint, type Candidate } from './restore/saved.js';
import {
  mergeTranslations,
  moveIdOf,
  readsAgainWarning,
  translateCheckpoint,
  translateTopic,
  withoutProvisionalMoves,
  type PlannedMove,
} from './restore/translate.js';

const SAVED_UNDER_EARLIER_RELEASE =
  'It then ran under an earlier release of fams-ops, so a query with a checkpoint outside FAMS_OPS_CHECKPOINT was not saved.';

/** @throws AppError for an application that --applications names, and for a checkpoint that another cluster uses */
export async function planCheckpointRestores(
  applications: readonly ApplicationCheckpoint[],
  context: CheckpointRestoreContext,
): Promise<readonly ApplicationRestore[]> {
  const declared = applications.map(({ name }) => name);
  refuseUnknown('application', context.named, declared);
  const plans: ApplicationRestore[] = [];
  const byName = [...groupBy(applications, ({ name }) => name).values()];
  const instances = (await Promise.all(byName.map((own) => instancesToRestore(own, context)))).flat();
  for (const application of instances) {
    const { name, program } = application;
    const plan = (ofQueries: typeof planNamed): Promise<ApplicationRestore> =>
      program === null ? ofQueries(application, context) : planProgramRestore(application, program, context);
    if (context.named.includes(name)) plans.push(await plan(planNamed));
    else if (context.topics.length > 0 || context.isWholeBackup)
      plans.push(
        await plan(planUnnamed).catch((error: unknown) => {
          if (!(error instanceof AppError) || error.code === 'INTERRUPTED' || error.code === 'RISK_REFUSED') throw error;
          return unchanged(
            name,
            `Its checkpoint cannot be read: ${error.message}`,
            'Run the same command again once it can, or once the application has another host.',
          );
        }),
      );
  }
  const changed = applications.filter(({ name }) => plans.some((plan) => plan.name === name && plan.apply !== null));
  await refuseCheckpointsInUse(changed, context);
  const saved = new Set(context.isWholeBackup ? (await locatedEntriesOf(context.backups)).map(({ application }) => application) : []);
  const undeclared = [...saved].filter((id) => !instances.some((one) => one.id === id));
  return [
    ...[...groupBy(plans, ({ name }) => name).values()]
      .map(combined)
      .filter(({ apply, warnings }) => apply !== null || warnings.length > 0),
    ...undeclared.map((id) => {
      const [name = id, instance] = id.split('_');
      const what = instance === undefined ? 'its checkpoint' : `the files of its instance ${instance}`;
      return unchanged(
        name,
        `The backup has ${what}, but this cluster does not run it. Once it is declared, restore with --applications ${name}.`,
      );
    }),
  ];
}

/** The plans of one application's instances, which are applied in their order. */
function combined(plans: readonly [ApplicationRestore, ...ApplicationRestore[]]): ApplicationRestore {
  const applied = plans.filter(({ apply }) => apply !== null);
  const overlap = 'Its instances were saved one after another, so some may process records again that their files have counted.';
  const applyAll = async (): Promise<void> => {
    for (const { apply } of applied) await apply?.();
  };
  return {
    ...(applied[0] ?? plans[0]),
    warnings: [...new Set(plans.flatMap(({ warnings }) => warnings)), ...(applied.length > 1 ? [overlap] : [])],
    apply: applied.length === 0 ? null : applyAll,
  };
}

async function planNamed(application: ApplicationCheckpoint, context: CheckpointRestoreContext): Promise<ApplicationRestore> {
  const { name, mayHaveQueries, isWorking, next } = application;
  const { chosen, warnings } = await chooseSavedCheckpoint(name, context);
  // A backup only names a checkpoint on S3. That of another cluster in the same bucket can be copied as it is now.
  const isOwn = chosen?.description.location === next.location;
  const remote = chosen?.description.queries.find(({ location }) => !isOnDisk(location) && (isOwn || !isInReach(location, next.location)));
  if (chosen === null || !mayHaveQueries || remote !== undefined)
    throw noSavedStateError(
      name,
      context,
      warnings,
      remote && `Its state is only in ${remote.location}, and the backup has no files of it.`,
    );
  if (isWorking) throw runningError(name);
  const stored = await next.read().catch((error: unknown) => {
    // A checkpoint that cannot be understood is the very thing to replace.
    if (error instanceof AppError && error.code === 'NOT_READY') return null;
    throw error instanceof AppError
      ? error.withTodo(`If ${next.host} is lost, give the application another host in the inventory.`)
      : error;
  });
  const replaces =
    stored?.install === null && stored.queries.length > 0
      ? [`This replaces its checkpoint on ${next.host}, and any offsets that were set for its next start.`]
      : [];
  const isSaved = ({ place }: StoredQuery): boolean => chosen.description.queries.some((query) => query.place === place);
  const others = stored?.install === null && !stored.isOutdated ? stored.queries.filter((query) => !isSaved(query)) : [];
  const kept = others.map(({ location }) => `The saved checkpoint has no query in ${location}, so that one keeps its current state.`);
  const keepsOthers = others.length > 0 || stored?.install?.keepsOthers === true;
  return planInstall(application, { ...chosen, keepsOthers }, [...warnings, ...replaces, ...kept], context);
}

async function planUnnamed(application: ApplicationCheckpoint, context: CheckpointRestoreContext): Promise<ApplicationRestore> {
  const { name, mayHaveQueries, isWorking, current } = application;
  const inputs = await groupOffsetsOf(name, context);
  const consumed = inputs.filter(({ log: { copy } }) => copy.topicId !== context.topicIds.get(copy.topic));
  const lacksState = (reason: string): readonly string[] =>
    context.isWholeBackup || consumed.length > 0 ? [`The backup does not have its state: ${reason}. ${startOverHint(name)}`] : [];
  if (!mayHaveQueries) return unchanged(name, ...lacksState(ONLY_STRUCTURED_QUERIES));
  const stored = await current.read();
  const { chosen, warnings } = await chooseSavedCheckpoint(name, context);
  if (stored.queries.length > 0 && (!stored.isOutdated || chosen === null))
    return planSurvivor(application, { ...stored, moves: await withoutProvisionalMoves(stored, context) }, chosen, context);
  const isAffected = context.isWholeBackup || topicsOf(chosen?.description.queries ?? []).some((topic) => context.topics.includes(topic));
  // Nothing on new hosts can read a checkpoint on S3 before `launch`. Its position is at or after that of the group in the backup.
  const isOnS3 = !isOnDisk(current.location) && (chosen === null || chosen.description.location === current.location);
  const emptied = inputs.filter((input) => isOnS3 && !consumed.includes(input) && !input.log.isFinished);
  const repeats = emptied.map(
    ({ log: { copy } }) =>
      `It will take the restored records of ${copy.topic} for new ones. To avoid that, delete the empty topic before the restore.`,
  );
  if (repeats.length > 0 && consumed.length === 0) return unchanged(name, ...repeats);
  if (isOnS3 && consumed.length > 0) {
    const translation = mergeTranslations(await Promise.all(consumed.map(({ log, offsets }) => translateTopic(log, offsets, true))));
    const note = `If ${current.location} has gone on since the backup, it keeps what it has counted, and does not write that output again.`;
    // The pending move of an earlier restore would take the offsets to a topic that is gone.
    const isReplaced = (change: CheckpointChange): boolean =>
      change.kind === 'move' && translation.moves.some(({ fromTopicId }) => fromTopicId === change.fromTopicId);
    const earlier = pendingChangesOf(stored).filter((change) => !isReplaced(change));
    return translated(name, [note, ...repeats, ...translation.warnings], () => request(current, earlier, translation.moves, context));
  }
  if (chosen === null) return unchanged(name, ...warnings, ...lacksState('no checkpoint of a structured query was saved'));
  if (!isAffected || isOnS3) return unchanged(name);
  if (isWorking)
    return unchanged(name, `It is running without its saved state. Run "fams-ops stop ${name}", and restore with --applications ${name}.`);
  const outOfReach = outOfReachWarnings(name, chosen.description.queries, current);
  return outOfReach.length > 0 ? unchanged(name, ...outOfReach) : planInstall(application, chosen, warnings, context);
}

const topicsOf = (queries: readonly StoredQuery[]): readonly string[] => [
  ...new Set(queries.flatMap(({ topicIds }) => Object.keys(topicIds))),
];

/** The offsets of the application's consumer group in the restored topics. */
async function groupOffsetsOf(name: string, { topics, logOf }: CheckpointRestoreContext) {
  const logs = await Promise.all(topics.map(logOf));
  return logs.flatMap((log) => {
    const group = log?.copy.groups.find((one) => one.name === name);
    if (log === null || group === undefined) return [];
    return [{ log, offsets: group.offsets.map(([partition, offset]) => ({ partition, offset })) }];
  });
}

const outOfReachWarnings = (name: string, queries: readonly StoredQuery[], site: CheckpointSite): readonly string[] =>
  queries
    .filter(({ location }) => !isInReach(location, site.location))
    .map(
      ({ location }) =>
        `${location} is outside spark.storage, so its offsets cannot be translated, and it will be held. ${startOverHint(name)}`,
    );

const translated = (name: string, warnings: readonly string[], apply: () => Promise<void>): ApplicationRestore => ({
  name,
  checkpoint: 'translated',
  savedAt: null,
  warnings,
  apply,
});

async function planSurvivor(
  { name, isWorking, current }: ApplicationCheckpoint,
  stored: StoredCheckpoint,
  saved: Candidate | null,
  context: CheckpointRestoreContext,
): Promise<ApplicationRestore> {
  const own = topicsOf(stored.queries);
  // A query with subscribePattern forgets its position in a topic that is deleted.
  const forgotten = (saved?.translation.moves ?? []).filter(({ topic, log }) => !own.includes(topic) && !log.isFinished);
  if (forgotten.length === 0 && !own.some((topic) => context.topics.includes(topic))) {
    const isForeign =
      context.isWholeBackup && pendingChangesOf(stored).length === 0 && stored.record['cluster'] !== (await context.readIds()).cluster;
    return isForeign
      ? unchanged(
          name,
          `It reads no restored topic, and will be held, because its checkpoint is from another cluster. Restore it with --applications ${name}.`,
        )
      : unchanged(name);
  }
  const translation = await translateCheckpoint(name, stored, false, context);
  const readLive = translation.moves.filter(({ topic, fromTopicId }) => isWorking && fromTopicId === context.topicIds.get(topic));
  const moves = translation.moves.filter((move) => !readLive.includes(move));
  const goBack = `To go back to its saved state, restore with --applications ${name} afterwards.`;
  const warnings = [
    ...translation.warnings,
    ...[...forgotten, ...readLive].map(({ topic }) => readsAgainWarning(name, topic)),
    ...aheadWarnings(translation.ahead),
    ...(translation.ahead.length > 0 && saved !== null && isOnDisk(current.location) ? [goBack] : []),
    ...stored.lost.map((location) => `${location} has lost its files, so it will be held. ${goBack}`),
    ...(moves.length === 0 ? [] : outOfReachWarnings(name, stored.queries, current)),
    ...(moves.length > 0 && context.isWholeBackup
      ? ['What it has written to Kafka since the backup is not restored, and it does not write that again.']
      : []),
  ];
  return moves.length === 0
    ? unchanged(name, ...warnings)
    : translated(name, warnings, () => request(current, pendingChangesOf(stored), moves, context));
}

const aheadWarnings = (topics: readonly string[]): readonly string[] =>
  topics.length === 0
    ? []
    : [
        `It has read records of ${formatList(topics)} that are not restored. They stay counted, and it continues after the last restored one.`,
      ];

function planInstall(
  { name, next }: ApplicationCheckpoint,
  { saved, description, translation, keepsOthers = false }: Candidate & { readonly keepsOthers?: boolean },
  warnings: readonly string[],
  context: CheckpointRestoreContext,
): ApplicationRestore {
  const { queries } = description;
  const savedAt = new Date(saved.entry.at).toISOString();
  return {
    name,
    checkpoint: 'restored',
    savedAt,
    warnings: [
      ...warnings,
      queries.some(({ location }) => isOnDisk(location))
        ? `It processes the records since then again, so that output repeats in ${sinksOf(queries)}. Its state counts them once.`
        : `Its next start copies ${description.location} as it is then, so it must no longer run there.`,
      ...unsavedOutputWarnings(name, queries),
      ...('startedAt' in description.record ? [] : [SAVED_UNDER_EARLIER_RELEASE]),
      ...batchIdWarnings(queries),
      ...aheadWarnings(translation.ahead),
      ...translation.warnings,
    ],
    apply: async () => {
      const copy = await next.stage(description, () => filesOf(saved));
      const install = installOf(copy, {
        id: randomUUID(),
        chosen: await next.chosen(),
        keepsOthers,
        origin: `from the backup of ${formatLocalTime(saved.entry.at)}`,
      });
      await request(next, [install, ...description.moves], translation.moves, context);
    },
  };
}

async function request(
  site: CheckpointSite,
  earlier: readonly CheckpointChange[],
  planned: readonly PlannedMove[],
  context: CheckpointRestoreContext,
): Promise<void> {
  const ids = await context.readIds();
  const moves = planned.map(({ log, ...move }): Move => {
    const toTopicId = ids.topics.get(move.topic) ?? '';
    return { kind: 'move', id: moveIdOf(log, toTopicId), ...move, toTopicId };
  });
  await site.request(ids.cluster ?? '', [...earlier.filter(({ id }) => !moves.some((move) => move.id === id)), ...moves]);
}
