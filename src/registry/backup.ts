// The parts of later features in `backup` and `restore`: state that belongs with the records of topics.
import { checkpointSourcesOf, findUnsavedCheckpoints } from '../features/applications/flows/backup.js';
import { checkpointsOf, isStandby } from '../features/applications/flows/checkpoints.js';
import { planCheckpointRestores } from '../features/applications/flows/restore.js';
import type { BackupFeatures } from '../features/backup/flows/participants.js';
import { connectBackupOf } from '../features/connect/flows/backup.js';
import { connectRestoreOf } from '../features/connect/flows/restore.js';
import { checkStandbyBeforeRestore } from '../features/mirror/flows/restore.js';
import { INTERNAL_FEATURE_TOPICS } from './plan.js';

export const BACKUP_FEATURES: BackupFeatures = {
  internalTopics: INTERNAL_FEATURE_TOPICS,
  backupParticipantOf: connectBackupOf,
  checkpointSourcesOf,
  findUnsavedCheckpoints,
  checkpointRestorerOf: (hosts) => (context) => planCheckpointRestores(isStandby(hosts) ? [] : checkpointsOf(hosts), context),
  restoreParticipantOf: (resolved, live, ids, options) => async (manifest, topics, scope) => {
    const unfinished = topics.filter(({ isFinished }) => !isFinished).map(({ name }) => [name, ids.topics.get(name)] as const);
    const notes = await checkStandbyBeforeRestore(resolved, new Map(unfinished), options);
    const connectors = await connectRestoreOf(resolved, live)(manifest, topics, scope);
    return { ...connectors, notes: [...notes, ...connectors.notes] };
  },
};
