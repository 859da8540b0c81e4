// Saves the state of a plain program. Invariant: the saved offsets are those that its groups had when its files were copied.
import type { CheckpointBackup, GroupReader } from '../../../backup/flows/participants.js';
import { AppError } from '../../../../errors/app-error.js';
import { isSelected, matchesAnyPattern, type TopicSelection } from '../../../../model/queries/topic-patterns.js';
import type { ApplicationCheckpoint } from '../../model/checkpoint.js';
import { programGroupsOf, type SavedProgramGroup } from '../../model/program-groups.js';
import {
  cachedGroupsOf,
  classifyFiles,
  storesWithoutChangelog,
  unsavedStateOf,
  type PlainProgram,
  type ProgramDescription,
} from '../../model/program-state.js';
import { describeUncovered, lostCheckpointError, skipped } from './outcomes.js';

export async function planProgramBackup(
  { name, current }: ApplicationCheckpoint,
  program: PlainProgram,
  selection: TopicSelection,
  kafka: GroupReader,
): Promise<CheckpointBackup> {
  const { hasRun, isOutdated, record } = await current.read();
  const hasRecord = Object.keys(record).length > 0;
  if (!hasRun && (isOutdated || !hasRecord)) return skipped();
  if (isOutdated || !hasRecord) throw lostCheckpointError(current.location, current.host);
  const { topics } = await kafka.log.ids();
  const files = classifyFiles(await program.current.list(), topics.keys());
  const missingLinks = files.links.map(
    (link) =>
      `The files behind the link ${current.location}/${link} of application ${name} are not saved. Move them there, or link that whole directory.`,
  );
  const missingStores = storesWithoutChangelog(files, (topic) => topics.has(topic)).map(
    (store) =>
      `The store ${store} of application ${name} has no changelog topic, so it is not saved. Enable its logging. If it is rebuilt from its source topic, set "state: cache"; if it is no longer used, delete its directories.`,
  );
  const missing = [...missingLinks, ...missingStores];
  const { elsewhere } = program;
  const unsaved = unsavedStateOf(program, files, (topic) => topics.has(topic));
  // An entry without files still tells a restore to hold the program.
  if (!files.hasState && elsewhere === undefined && unsaved.length === 0) return { ...skipped(), missing };
  const readGroups = async (): Promise<readonly SavedProgramGroup[]> => {
    const { groups, missing: unlisted } = await kafka.groups();
    const own = groups.filter((group) => matchesAnyPattern(group.name, program.access.patterns));
    const problem = [...unlisted, ...own.flatMap(({ partitions }) => partitions.map(({ reason }) => reason))].find((one) => one !== '');
    if (problem !== undefined) throw new AppError('WIRE_FAILED', `its offsets are unknown: ${problem}`, { todo: [] });
    return programGroupsOf(program.access, groups, topics, cachedGroupsOf(files));
  };
  if (selection.topics.length > 0 && !(await readGroups()).some(({ offsets }) => offsets.some(({ topic }) => isSelected(topic, selection))))
    return skipped(`The state of application ${name} is not saved, because it reads none of the selected topics.`);
  let groups: readonly SavedProgramGroup[] = [];
  const whilePaused = async (): Promise<void> => {
    groups = await readGroups();
  };
  return {
    read: (isKnown) => ({
      files: program.current.copy(files, whilePaused, isKnown),
      description: (): ProgramDescription => ({
        kind: 'program',
        host: current.host,
        groups,
        elsewhere,
        ...(unsaved.length > 0 && { unsaved }),
      }),
    }),
    notes: [],
    missing,
    uncoveredBy: (copies) =>
      describeUncovered(
        name,
        groups.filter(({ claim }) => claim === 'own').flatMap(({ offsets }) => offsets),
        copies,
      ),
  };
}
