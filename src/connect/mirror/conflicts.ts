// The remedy for a topic whose copy cannot be continued. It never advises deleting the records of the cluster that is in use.
import { changes, conditional, destroys, ops, reads, remedy } from '../../evidence/remedy.js';
import { mapInParallel } from '../../model/collections.js';
import type { Remedy } from '../../model/remedy.js';
import { activeRecordOf, lastRecordIn, offsetOf, PARALLEL_PARTITIONS, partitionsOf, type ObservedSide, type Pair } from './side.js';

async function newestTimeOf({ side, topics }: ObservedSide, name: string): Promise<number> {
  const partitions = partitionsOf([topics.get(name) ?? []].flat());
  const [first, end] = await Promise.all([side.offsets(partitions, 'first'), side.offsets(partitions, 'stable')]);
  const lasts = await mapInParallel(partitions, PARALLEL_PARTITIONS, (one) =>
    lastRecordIn(side, one, [offsetOf(first, one), offsetOf(end, one)]),
  );
  return lasts.reduce((newest, last) => Math.max(newest, last?.time ?? newest), -Infinity);
}

export const backupOn = ({ side }: ObservedSide, name: string): Remedy =>
  conditional(reads('fams-ops backup DIR --topics', name, '-i', side.cluster.file));

/** @param isUnlinked whether the standby's records are its own, and not copies */
export async function conflictRemedy(name: string, pair: Pair, isUnlinked: boolean): Promise<Remedy> {
  const { primary, standby } = pair;
  const [ofPrimary, ofStandby] = [primary.side.record(), standby.side.record()];
  const isPeer = ofStandby?.peer.clusterId === primary.side.clusterId;
  const lead = isPeer ? ofStandby.epoch - (ofPrimary?.epoch ?? 0) : null;
  // The user has declared the standby lost, and so its later records stray ones.
  const wasGivenUp = isUnlinked && ((lead !== null && lead < 0) || ofPrimary?.takeover.some((topic) => topic.name === name) === true);
  const isNewPair = activeRecordOf(standby.side) === null;
  const wasLastPrimary = isNewPair && lead !== null && (lead > 0 || (lead === 0 && ofStandby?.endedAs === 'primary'));
  const isNewer = !wasGivenUp && (await newestTimeOf(standby, name)) > (await newestTimeOf(primary, name));
  const [backup, { file }] = [backupOn(standby, name), standby.side.cluster];
  if (wasLastPrimary || (isNewer && isNewPair)) {
    const end = activeRecordOf(primary.side) === null ? '' : `remove the mirror key and provision ${primary.side.name}. Then `;
    return remedy`${standby.side.name} ${wasLastPrimary ? 'was the last primary' : 'has the newer records'}, and the copy on a standby must start empty. To keep those records, make it the primary: ${end}put the mirror key in ${primary.side.cluster.file} only.`;
  }
  if (isNewer) {
    const takeOver = conditional(changes('fams-ops failover --source-lost -i', file));
    return remedy`${standby.side.name} has newer records than ${primary.side.name}, so save them with ${backup} and restore what ${primary.side.name} needs. If ${primary.side.name} went back to an older state as a whole, stop it and run ${takeOver}. Otherwise the topic is copied anew once it is gone from ${standby.side.name}.`;
  }
  const remove = conditional(destroys('fams-ops topics delete', name, '-i', file));
  return remedy`Save what you need with ${backup}. Then run ${remove} and ${conditional(ops.provision)}, which copies the topic anew.`;
}
