import { CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, conditional, destroys, check } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding, RemedyOrText } from '../../model/check.js';
import type { RegisteredBroker, TopicState } from '../../model/observed.js';
import { metadata } from '../live/sources.js';

export const kafkaPending = check({
  id: 'kafka.pending',
  title: 'The controller has no pending operations',
  needs: { metadata },
  of: 'kafka',
  transient: true,
  disturbedBy: ['reassignment'],
  explain:
    'Reports operations that the controller has not finished: partition reassignments, preferred leader elections and topic ' +
    'deletions. They complete automatically while all brokers are up. An operation that stays pending is waiting for a broker; a ' +
    'deletion also requires delete.topic.enable=true. This is a warning, because the cluster remains available.',
  judge: ({ metadata: { reassigning, electing, deleting, topics, brokers } }) => {
    const findings = [
      ...warnIfAny('reassignment in progress', reassigning, reassignmentFix(reassigning, topics, brokers)),
      ...warnIfAny(
        'preferred leader election pending',
        electing,
        'Wait a moment. If the election stays pending, see the kafka.controller check.',
      ),
      ...warnIfAny(
        'topic deletion pending',
        deleting,
        remedy`Wait for the deletion to finish. It needs all brokers that host a replica to be up (${ops.status}) and delete.topic.enable=true, which fams-ops sets.`,
      ),
    ];
    return findings.length > 0 ? findings : [ok(CLUSTER_FINDING_TARGET, 0, 'no pending reassignments, elections or topic deletions')];
  },
});

const warnIfAny = (problem: string, pending: readonly string[], fix: RemedyOrText): readonly Finding[] =>
  pending.length === 0 ? [] : [warn(CLUSTER_FINDING_TARGET, pending.length, `${problem}: ${formatList(pending)}`, fix)];

/** A reassignment waits indefinitely for a target broker that is down. */
function reassignmentFix(
  reassigning: readonly string[],
  topics: readonly TopicState[],
  brokers: readonly RegisteredBroker[],
): RemedyOrText {
  const replicaIds = topics.flatMap(({ name, partitions }) =>
    partitions.filter(({ partition }) => reassigning.includes(`${name}/${partition}`)).flatMap(({ replicas }) => replicas),
  );
  const down = [...new Set(replicaIds)].filter((id) => !brokers.some((broker) => broker.id === id));
  if (down.length === 0) return 'Wait for the reassignment to finish; no action is needed.';
  return remedy`Start broker ${formatList(down.map(String))} with ${ops.start('kafka')}, and the reassignment will resume. If its host is lost, run ${conditional(destroys('fams-ops replace HOST'))}.`;
}
