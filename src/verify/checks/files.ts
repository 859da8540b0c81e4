import type { Finding, Remedy } from '../../model/check.js';
import {
  asRootCause,
  check,
  CLUSTER_FINDING_TARGET,
  conditional,
  crit,
  facts,
  ok,
  on,
  ops,
  reads,
  remedy,
  restarts,
  unknown,
} from '../../model/checks/check.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import { flatMapWithFacts, quorumMembersOf } from '../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { damagedDataFiles, describeDamage } from '../../plan/repair/damage.js';
import { LAST_COPY_ADVICE, quorumRepairsOf } from '../../plan/repair/methods.js';
import { formatList } from '../../util/text.js';

export const hostFiles = check({
  id: 'host.files',
  title: 'No data file is damaged',
  needs: { facts },
  impact: { crit: 'data-at-risk' },
  explain:
    'A power loss can leave a file empty, truncated or full of NUL bytes. The check is critical for such a file if Kafka or ZooKeeper ' +
    'does not repair it by itself: a checkpoint, partition.metadata, an index, a metadata snapshot or log, or an epoch file. In a ' +
    'directory that a running service has loaded, it reads only the offset checkpoints and the end of the newest metadata snapshot.',
  judge: ({ facts }, resolved, placed) => {
    const nodes = placed.filter(({ instance, layout }) => layout.dataDirs.length > 0 && facts.has(instance.host.name));
    const findings = flatMapWithFacts(nodes, facts, (node, host) => {
      const target = `${host.host}/${node.instance.component}`;
      const files = damagedDataFiles(node, host);
      const [first] = files;
      return first === undefined
        ? unreadableFiles(target, node, host)
        : [asRootCause([target], crit(target, first.path, describeDamage(files), repairRemedy(resolved, facts)))];
    });
    return findings.length > 0 || nodes.length === 0 ? findings : [ok(CLUSTER_FINDING_TARGET, null, 'no damaged file was found')];
  },
});

function unreadableFiles(target: string, { layout }: PlacedInstance, host: HostFacts): readonly Finding[] {
  const paths = layout.dataDirs.flatMap(({ path }) => (host.scans?.[path]?.unreadable ?? []).map((name) => `${path}/${name}`));
  if (paths.length === 0) return [];
  const fix = remedy`Check their owner and mode with ${on(host.host, reads('ls -l', ...paths.slice(0, 3)))}. They must belong to ${host.user}.`;
  return [unknown(target, `could not read ${formatList(paths, 3)}`, fix)];
}

/** One `provision` repairs all nodes, so they share the remedy. With facts from only some quorum members, it decides what else it needs. */
export function repairRemedy(resolved: ResolvedCluster, facts: FactsByHost): Remedy {
  const isComplete = quorumMembersOf(resolved).every(({ instance }) => facts.has(instance.host.name));
  const methods = isComplete ? quorumRepairsOf(resolved, facts).map(({ method }) => method) : [];
  if (methods.includes(null)) return remedy`No quorum member has an intact copy of the metadata. ${LAST_COPY_ADVICE}`;
  if (methods.includes('recover-unproven'))
    return remedy`Most quorum members are damaged, so a repair could lose the latest metadata changes. To accept that, run ${conditional(restarts('fams-ops provision --allow quorum'))}.`;
  return remedy`Run ${ops.provision} to set the damaged files aside and start the service.`;
}
