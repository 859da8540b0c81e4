// Restores the state of a plain program. Files that have survived stay; lost ones, or those of a named program, come from the backup.
// Invariant: its groups continue at the offsets that they had when its files were saved, unless the user accepts that they do not.
// Where the backup is known to lack part of its state, the program is held until the user accepts that.
import type { ApplicationRestore, CheckpointRestoreContext } from '../../../backup/flows/participants.js';
import { filesOf, type SavedCheckpoint } from '../../../backup/live/checkpoint-files.js';
import { matchesAnyPattern } from '../../../../model/queries/topic-patterns.js';
import { formatList } from '../../../../util/text.js';
import {
  classifyFiles,
  programDescriptionSchema,
  unsavedStateOf,
  type PlainProgram,
  type ProgramDescription,
} from '../../model/program-state.js';
import type { RestoredInstance } from './instances.js';
import { newerFilesError, noSavedStateError, partialStateError, runningError, unchanged, unsavedFilesError } from './outcomes.js';
import { commitGroupPositions, describeGroupPositions, translateProgramGroups, type GroupPosition } from './program-offsets.js';
import { chooseSaved } from './saved.js';
import type { Translation } from './translate.js';

interface SavedState {
  readonly saved: SavedCheckpoint;
  readonly description: ProgramDescription;
  readonly positions: readonly GroupPosition[];
  readonly translation: Translation;
}

const OFFSETS_STAY =
  'Its other instances go on, so the offsets of their groups stay, and the restored files lack what it has processed since the backup.';

export async function planProgramRestore(
  application: RestoredInstance,
  program: PlainProgram,
  context: CheckpointRestoreContext,
): Promise<ApplicationRestore> {
  const { name, id, isCache, isWorking, next } = application;
  const isNamed = context.named.includes(name);
  if (isCache && !isNamed) return unchanged(name);
  const { chosen, warnings } = await chooseSaved(id, context, async (saved): Promise<SavedState | null> => {
    const description = programDescriptionSchema.safeParse(saved.description).data;
    return description ? { saved, description, ...(await translateProgramGroups(description.groups, saved.entry.at, context)) } : null;
  });
  if (isNamed) {
    if (chosen === null && id !== name) return unchanged(name, ...warnings, `The backup has no files of its instance on ${next.host}.`);
    if (chosen === null) throw noSavedStateError(name, context, warnings);
    if (isWorking) throw runningError(name, application.hasSiblings === true ? next.host : undefined);
    const { unsaved } = chosen.description;
    if (unsaved !== undefined && !context.allowDataLoss) throw partialStateError(name, unsaved);
    const { hasState } = classifyFiles(await program.next.list(), context.topicIds.keys());
    const replaces = hasState ? [`This replaces its files on ${next.host}, in ${next.location} and in its working directory.`] : [];
    return planInstall(application, program, chosen, [...warnings, ...replaces], context);
  }
  return planUnnamed(application, program, { chosen, warnings }, context);
}

async function planUnnamed(
  application: RestoredInstance,
  program: PlainProgram,
  { chosen, warnings }: { readonly chosen: SavedState | null; readonly warnings: readonly string[] },
  context: CheckpointRestoreContext,
): Promise<ApplicationRestore> {
  const { name, isWorking, current } = application;
  const inputs = await restoredInputsOf(program.access.patterns, context);
  const { isOutdated, record } = await current.read();
  const files = classifyFiles(await program.current.list(), context.topicIds.keys());
  // The changelog of a store may be among the topics that are about to be restored.
  const unsavedNow = unsavedStateOf(program, files, (topic) => context.topicIds.has(topic) || context.topics.includes(topic));
  const hasState = files.hasState || program.elsewhere !== undefined || unsavedNow.length > 0;
  // Without a start, the files are those of an earlier run of the restore, which sets the offsets of the topics again.
  const hasSurvived = hasState && !isOutdated && 'start' in record;
  if (chosen === null) {
    if (inputs.length === 0 || (files.caches.length > 0 && unsavedNow.length === 0)) return unchanged(name, ...warnings);
    const certain = await restoredInputsOf([name, ...program.access.patterns.filter((pattern) => pattern !== '*')], context);
    if (hasSurvived && certain.length > 0 && !context.allowDataLoss) throw unsavedFilesError(name, certain);
    const effect = hasSurvived
      ? 'Its files stay, and may count restored records twice.'
      : 'If it keeps any in files, it continues at its offsets without them.';
    return unchanged(name, ...warnings, `The backup does not have its state. ${effect}`);
  }
  const readsSelected = chosen.description.groups.some(({ offsets }) => offsets.some(({ topic }) => context.topics.includes(topic)));
  const isAffected = inputs.length > 0 || (!hasState && (context.isWholeBackup || readsSelected));
  const goBack = `To go back to its saved state and offsets, run "fams-ops stop ${name}", and restore with --applications ${name}.`;
  if (!isAffected)
    return context.isWholeBackup && hasSurvived
      ? unchanged(name, `It keeps its files on ${current.host}, so its state in the backup is not restored. ${goBack}`)
      : unchanged(name);
  if (hasSurvived && readsSelected && !context.allowDataLoss) throw newerFilesError(name, inputs, context);
  if (hasSurvived)
    return unchanged(
      name,
      `It keeps its files on ${current.host}, which do not fit its restored offsets in ${formatList(inputs)}. ${goBack}`,
    );
  if (isWorking) return unchanged(name, `It is running without its saved state. ${goBack}`);
  const { unsaved } = chosen.description;
  if (unsaved === undefined || context.allowDataLoss) return planInstall(application, program, chosen, warnings, context);
  const held = `The backup lacks ${formatList(unsaved)}, so it is held. To let it continue without that, restore with --applications ${name} --allow data-loss.`;
  return { ...unchanged(name, ...warnings, held), apply: () => program.next.hold('none') };
}

/** The topics in which this run sets the offsets of a group that matches. */
async function restoredInputsOf(patterns: readonly string[], { topics, logOf }: CheckpointRestoreContext): Promise<readonly string[]> {
  const logs = await Promise.all(topics.map(logOf));
  return logs.flatMap((log) =>
    log?.isFinished === false && log.copy.groups.some(({ name }) => matchesAnyPattern(name, patterns)) ? [log.copy.topic] : [],
  );
}

async function planInstall(
  { name, keepsOffsets = false }: RestoredInstance,
  { next }: PlainProgram,
  { saved, description: { elsewhere, unsaved }, positions, translation }: SavedState,
  warnings: readonly string[],
  context: CheckpointRestoreContext,
): Promise<ApplicationRestore> {
  const { ahead } = translation;
  return {
    name,
    checkpoint: 'restored',
    savedAt: new Date(saved.entry.at).toISOString(),
    warnings: [
      ...warnings,
      ...(keepsOffsets ? [OFFSETS_STAY] : await describeGroupPositions(positions, context)),
      ...(ahead.length === 0 ? [] : [`It has read records of ${formatList(ahead)} that are not restored. They stay in its state.`]),
      ...translation.warnings,
      ...(unsaved === undefined ? [] : [`It continues without ${formatList(unsaved)}.`]),
      ...(elsewhere === undefined ? [] : [`The backup lacks its file ${elsewhere}, so it is held until that exists.`]),
    ],
    // The program is held from before its offsets change until it has the files that belong with them.
    apply: async () => {
      await next.stage(filesOf(saved));
      await next.hold('none');
      if (!keepsOffsets) await commitGroupPositions(positions, context);
      await next.install({ hasState: true, elsewhere });
    },
  };
}
