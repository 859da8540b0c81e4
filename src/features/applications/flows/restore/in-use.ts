// Keeps a restore from changing a checkpoint that another cluster uses, as in a drill with production's spark.storage.
import type { CheckpointRestoreContext } from '../../../backup/flows/participants.js';
import { AppError } from '../../../../errors/app-error.js';
import type { ApplicationCheckpoint } from '../../model/checkpoint.js';
import { IN_USE_HINT } from '../../model/consequences.js';
import { chooseSavedCheckpoint } from './saved.js';

/** Three intervals of Heartbeat.java. */
const WATCH_SECONDS = 15;

/** @param applications those whose checkpoint the restore changes @throws AppError RISK_REFUSED */
export async function refuseCheckpointsInUse(
  applications: readonly ApplicationCheckpoint[],
  context: CheckpointRestoreContext,
): Promise<void> {
  const watched: { readonly name: string; readonly location: string; readonly hasAdvanced: () => Promise<boolean> }[] = [];
  for (const { name, next } of applications.filter((one) => one.next.isShared)) {
    const clusterId = (await context.readIds()).cluster;
    const saved = (await chooseSavedCheckpoint(name, context)).chosen?.description;
    // A checkpointLocation outside FAMS_OPS_CHECKPOINT is the same for clusters of any name.
    const hasCommonQuery = saved?.queries.some(({ place, location }) => next.locationOf(place) === location) === true;
    for (const location of new Set([next.location, ...(hasCommonQuery ? [saved.location] : [])])) {
      const first = await next.activityAt(location);
      if (first !== null && first.clusterId !== clusterId)
        watched.push({ name, location, hasAdvanced: async () => (await next.activityAt(location))?.progress !== first.progress });
    }
  }
  for (let second = 0; second < WATCH_SECONDS && watched.length > 0; second += 1) {
    await context.sleep(1000);
    for (const { name, location, hasAdvanced } of watched)
      if (await hasAdvanced())
        throw new AppError('RISK_REFUSED', `Application ${name} of another cluster is using ${location}. Nothing was changed.`, {
          todo: [IN_USE_HINT],
        });
  }
}
