// How to get the records of incomplete replicas back.
import { formatList } from '../../util/text.js';
import type { Remedy } from '../check.js';
import { replicaName } from '../corruption.js';
import type { IncompleteReplica } from '../incomplete-replicas.js';
import { changes, conditional, destroys, on, ops, remedy, restarts } from './remedy.js';

/**
 * @param replicas all incomplete replicas of one broker
 * @param canReplace whether `replace --replica` works: on Kafka 4, for a running broker. It restarts the broker, so it suits only one replica.
 */
export function incompleteReplicaRemedy(replicas: readonly [IncompleteReplica, ...IncompleteReplica[]], canReplace: boolean): Remedy {
  const [{ host, ...first }] = replicas;
  const sourceless = replicas.filter(({ sources }) => sources.length === 0);
  const copied = replicas.filter(({ sources }) => sources.length > 0).map(({ dir }) => dir);
  const remove = on(host, destroys('rm -r', ...copied));
  const start = conditional(ops.start('kafka', host));
  if (sourceless.some(({ isOpen }) => isOpen === true)) {
    const giveUp =
      copied.length === 0
        ? conditional(destroys('fams-ops restart kafka --limit', host, '--allow', 'data-loss'))
        : remedy`${conditional(destroys('fams-ops stop kafka --limit', host, '--allow', 'data-loss'))}, then ${conditional(remove)} for the replicas that others have, then ${start}`;
    return remedy`No in-sync replica has all records of ${formatList(sourceless.map(replicaName), 3)} on disk, but the running broker may still serve them. To keep them, first run ${conditional(changes('fams-ops backup DIR'))}. To give them up, run ${giveUp}.`;
  }
  const sourcelessDirs = sourceless.map(({ dir }) => dir);
  if (sourceless.length > 0)
    return remedy`No in-sync replica of ${formatList(sourceless.map(replicaName), 3)} is running and complete, so delete none. Start any other broker that is stopped. If that does not help, stop this broker, copy the missing segment files from a peer into ${formatList(sourcelessDirs, 3)}, and run ${start}.`;
  if (canReplace && replicas.length === 1)
    return remedy`Run ${restarts('fams-ops replace', host, '--replica', replicaName(first))}, which copies an intact replica.`;
  const stop = conditional(restarts('fams-ops stop kafka --limit', host));
  const leaders = [...new Set(replicas.flatMap(({ incompleteLeader }) => incompleteLeader ?? []))];
  if (leaders.length > 0)
    return remedy`The leader on ${formatList(leaders)} is incomplete too, so a new copy would be as well. To let an intact replica lead, run ${stop}, then ${conditional(restarts('fams-ops stop kafka --limit', leaders.join(), '--allow', 'min-isr'))}; writes may fail meanwhile. Run ${conditional(remove)}, and delete the incomplete replicas on ${formatList(leaders)} too. Then run ${conditional(changes('fams-ops start'))}.`;
  return remedy`Other brokers have these records. To copy the replicas from them, run ${stop}, then ${conditional(remove)}, then ${start}.`;
}
