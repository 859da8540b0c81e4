// Blocks writes on an old primary after its controllers have started, and before its brokers do. A broker replays the metadata log before
// it serves clients, so it denies the first write. A run that is killed earlier has started no broker.
import type { Acl } from '../../../model/acls.js';
import type { ComponentName, HostName } from '../../../model/cluster.js';
import type { Stage } from '../../../model/plan/action.js';
import { KAFKA_COMPONENT, quorumComponent } from '../../../model/queries/instances.js';
import type { ClusterObservation } from '../../../run/observe.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { aclsWithout, planWriteBlock, standingAcls } from '../model/acls.js';
import { activeRecordOf, type StoppedMember, type Wait } from '../model/member.js';
import { isSelectedTopic } from '../model/names.js';
import { isSuperseded, wantedRecord } from '../model/roles.js';
import type { StartBlock } from '../model/state.js';
import { patternsOf } from '../model/selection.js';
import { isUnlinkedStandby, withTopics } from '../plan/plan.js';
import { namesIn } from '../plan/steps.js';
import type { ReadPair } from './pair-reader.js';

/** The index at which the block goes into the stages; null if they bring up no broker. */
export function startBlockIndex(
  stages: readonly Stage[],
  { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>,
  limit: readonly HostName[],
): number | null {
  const starts = ({ actions }: Stage, wanted: ComponentName): boolean =>
    actions.some(
      ({ kind, component, host }) =>
        (kind === 'service-start' || kind === 'service-restart') && component === wanted && (limit.length === 0 || limit.includes(host)),
    );
  const brokers = stages.findIndex((stage) => starts(stage, KAFKA_COMPONENT));
  if (brokers >= 0) return brokers;
  // Brokers that are waiting for the quorum come up with it.
  const quorum = stages.findLastIndex((stage) => starts(stage, quorumComponent(resolved.specs)));
  return quorum >= 0 && [...facts.values()].some(({ services }) => isServiceActive(services[KAFKA_COMPONENT])) ? quorum + 1 : null;
}

export interface StartBlockPlan {
  readonly step: StartBlock | null;
  readonly warnings: readonly string[];
}

const NO_BLOCK: StartBlockPlan = { step: null, warnings: [] };

export function planStartBlock({ stopped, peer, peerCluster }: ReadPair): StartBlockPlan {
  const record = activeRecordOf(stopped);
  const isRemoved = peerCluster !== null && (stopped.cluster.mirror ?? peerCluster.mirror) === undefined;
  if (record === null || isRemoved) return NO_BLOCK;
  if (typeof peer !== 'string' && isSuperseded(stopped, peer))
    return {
      step: { kind: 'block-before-start', record: wantedRecord(stopped, peer), patterns: patternsOf(stopped, peer) },
      warnings: [`${peer.name} has taken over, so ${stopped.name} starts as its standby and denies writes to the mirrored topics`],
    };
  if (isUnlinkedStandby(record)) return { ...NO_BLOCK, step: { kind: 'block-before-start', record, patterns: [] } };
  if (typeof peer !== 'string' || record.role !== 'primary') return NO_BLOCK;
  // A lost standby must not keep the primary from starting.
  const unknown = `${record.peer.name} cannot be read (${peer}), so ${stopped.name} starts as the primary unless its brokers learn of a takeover`;
  return { ...NO_BLOCK, warnings: [`${unknown}. If ${record.peer.name} has taken over, keep producers away from ${stopped.name}`] };
}

export async function applyStartBlock({ record, patterns }: StartBlock, member: StoppedMember, wait: Wait): Promise<void> {
  const onDisk = patterns.length === 0 ? [] : await member.topicsOnDisk();
  const wanted = withTopics(record, [...namesIn(record), ...onDisk.filter((name) => isSelectedTopic(name, patterns))]);
  // A controller lists no ACLs until it has loaded them. Every member of a pair needs these, so they show that it has.
  const acls = await createAndConfirm(member, standingAcls([]), wait);
  const { denied, create } = planWriteBlock({ acls, declaredAcls: member.declaredAcls }, wanted.denied, namesIn(wanted));
  await member.save({ ...wanted, denied });
  if (create.length > 0) await createAndConfirm(member, create, wait);
}

/** @returns all ACLs */
async function createAndConfirm(member: StoppedMember, create: readonly Acl[], wait: Wait): Promise<readonly Acl[]> {
  let acls: readonly Acl[] = [];
  await wait(`the controllers of ${member.name} to apply the ACLs`, async () => {
    await member.createAcls(create);
    acls = await member.acls();
    const done = aclsWithout(create, acls).length === 0;
    return { done, detail: done ? 'confirmed' : 'pending' };
  });
  return acls;
}
