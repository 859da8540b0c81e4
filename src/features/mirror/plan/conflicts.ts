// The remedy for a topic whose copy cannot be continued. It never advises deleting the records of the cluster that is in use.
import { changes, conditional, destroys, ops, reads, remedy } from '../../../model/checks/remedy.js';
import { mapInParallel } from '../../../util/collections.js';
import type { Remedy } from '../../../model/check.js';
import {
  activeRecordOf,
  lastRecordIn,
  offsetOf,
  PARALLEL_PARTITIONS,
  partitionsOf,
  type ObservedMember,
  type Pair,
} from '../model/member.js';

async function newestTimeOf({ member, topics }: ObservedMember, name: string): Promise<number> {
  const partitions = partitionsOf([topics.get(name) ?? []].flat());
  const [first, end] = await Promise.all([member.offsets(partitions, 'first'), member.offsets(partitions, 'stable')]);
  const lasts = await mapInParallel(partitions, PARALLEL_PARTITIONS, (one) =>
    lastRecordIn(member, one, [offsetOf(first, one), offsetOf(end, one)]),
  );
  return lasts.reduce((newest, last) => Math.max(newest, last?.time ?? newest), -Infinity);
}

export const backupOn = ({ member }: ObservedMember, name: string): Remedy =>
  conditional(reads('fams-ops backup DIR --topics', name, '-i', member.cluster.file));

/** For a topic that the primary has deleted and created again. */
export async function recreatedRemedy(name: string, pair: Pair): Promise<Remedy> {
  const { primary, standby } = pair;
  if (activeRecordOf(standby.member)?.peer.clusterId !== primary.member.clusterId) return conflictRemedy(name, pair, false);
  const remove = conditional(destroys('fams-ops topics delete', name, '-i', standby.member.cluster.file));
  const restore = conditional(changes('fams-ops restore DIR --topics', name, '-i', primary.member.cluster.file));
  return remedy`Some of its earlier records may exist only on ${standby.member.name}. Save them with ${backupOn(standby, name)}, and only then run ${remove}. To get them back, run ${restore}, with --as NAME if the new topic has records. Then ${conditional(ops.provision)} copies the topic anew.`;
}

/** @param isUnlinked whether the standby's records are its own, and not copies */
export async function conflictRemedy(name: string, pair: Pair, isUnlinked: boolean): Promise<Remedy> {
  const { primary, standby } = pair;
  const [ofPrimary, ofStandby] = [primary.member.record(), standby.member.record()];
  const isPeer = ofStandby?.peer.clusterId === primary.member.clusterId;
  const lead = isPeer ? ofStandby.epoch - (ofPrimary?.epoch ?? 0) : null;
  // The user has declared the standby lost, so its later records do not count as the newer state.
  const wasGivenUp = isUnlinked && ((lead !== null && lead < 0) || ofPrimary?.takeover.some((topic) => topic.name === name) === true);
  const isNewPair = activeRecordOf(standby.member) === null;
  const wasLastPrimary = isNewPair && lead !== null && (lead > 0 || (lead === 0 && ofStandby?.endedAs === 'primary'));
  const isNewer = !wasGivenUp && (await newestTimeOf(standby, name)) > (await newestTimeOf(primary, name));
  const [backup, { file }] = [backupOn(standby, name), standby.member.cluster];
  if (wasLastPrimary || (isNewer && isNewPair)) {
    const end = activeRecordOf(primary.member) === null ? '' : `remove the mirror key and provision ${primary.member.name}. Then `;
    const swap = remedy`${standby.member.name} ${wasLastPrimary ? 'was the last primary' : 'has the newer records'}, and the copy on a standby must start empty. To keep those records, make it the primary: ${end}put the mirror key in ${primary.member.cluster.file} only.`;
    // Each cluster may have the newer records of some topic, so swapping the roles cannot be the only way.
    return wasLastPrimary
      ? swap
      : remedy`${swap} If ${primary.member.name} must be the primary, leave the topic out of mirror.topics, or save it with ${backup}: it is copied once it is gone from ${standby.member.name}.`;
  }
  if (isNewer) {
    const takeOver = conditional(changes('fams-ops failover --source-lost -i', file));
    return remedy`${standby.member.name} has newer records than ${primary.member.name}, so save them with ${backup}. If ${primary.member.name} went back to an older state as a whole, stop it and run ${takeOver}. Otherwise the topic is copied anew once it is gone from ${standby.member.name}, and you can restore what ${primary.member.name} needs from that backup.`;
  }
  const remove = conditional(destroys('fams-ops topics delete', name, '-i', file));
  return remedy`Save what you need with ${backup}. Then run ${remove} and ${conditional(ops.provision)}, which copies the topic anew.`;
}
