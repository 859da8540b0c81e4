// Deletes a topic while disks are full. Its replicas go from the stopped brokers, and it leaves the metadata before they start, so that no
// producer can write to it again.
import { actionHead, type Action, type Stage } from '../../model/plan/action.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import type { ReplicaFiles } from '../../model/segments.js';
import { bytesOf } from '../../plan/disks/cuts.js';
import type { DiskIncident, LowDisk } from '../../plan/disks/incident.js';
import { parallelStage } from '../../plan/disks/repair.js';
import { planTopicRepair } from '../../plan/disks/topic-repair.js';
import { readDiskIncident } from '../../run/disk-incident.js';
import type { ClusterObservation } from '../../run/observe.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';
import type { Run } from '../../run/run.js';
import { formatDecimalBytes } from '../../util/units.js';

const replicasOf = (topic: string, disks: readonly LowDisk[]): readonly ReplicaFiles[] =>
  disks.flatMap(({ replicas }) => replicas.filter((replica) => replica.topic === topic));

/** Null unless deleting the topic helps a full disk. */
export async function readIncidentOfTopic(topic: string, observed: ClusterObservation, run: Run): Promise<DiskIncident | null> {
  // The KRaft metadata log looks like a replica.
  const incident = topic.startsWith('__') ? null : await readDiskIncident(observed, run, topic);
  return incident !== null && (incident.isResumed || replicasOf(topic, incident.disks).length > 0) ? incident : null;
}

export const describeImpactOnDisks = (topic: string, { disks }: DiskIncident): readonly string[] => [
  `${topic} takes ${formatDecimalBytes(bytesOf(replicasOf(topic, disks).flatMap(({ segments }) => segments)))} on disks that are full. The brokers that have failed there are started again.`,
];

/** @param deletion waits until no broker has the topic */
export function decideDeletionOnFullDisks(topic: string, incident: DiskIncident, deletion: Stage): ReconcileDecision {
  const failed = incident.brokers.filter(({ condition }) => condition !== 'serving').flatMap(({ disks }) => disks);
  const cuts = replicasOf(topic, failed).map((replica) => ({ replica, count: replica.segments.length }));
  const marks = deletion.actions.map(({ host }): Action => ({
    ...actionHead(host, KAFKA_COMPONENT, 'topic-metadata', topic),
    summary: `delete ${topic} from the metadata`,
    topic,
    change: null,
  }));
  const beforeBrokers = parallelStage('disks:topic', 'Delete the topic first', marks).map((stage): Stage => ({
    ...stage,
    ignoresLimit: true,
  }));
  return { ...planTopicRepair(incident, { cuts, beforeBrokers, afterBrokers: [deletion] }), notes: [] };
}
