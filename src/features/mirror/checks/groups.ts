// mirror.groups: where each group would continue after --source-lost.
import { formatList, pluralize, escapeInvisibleChars } from '../../../util/text.js';
import { check, ok, okFindingWithAdvice, unknown, warn, CLUSTER_FINDING_TARGET } from '../../../model/checks/check.js';
import { conditional, destroys, ops, reads, remedy } from '../../../model/checks/remedy.js';
import type { Finding } from '../../../model/check.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { ageSecondsOf, hasCheckpoints, isStale, STALE_GROUP_LIMITS, type GroupStatus, type StaleGroupLimits } from '../model/groups.js';
import type { PartitionFault } from '../model/member.js';
import { COMMON, judgeFlow, NOT_RUNNING, notComparedInTime, standbyFileOf } from './source.js';
import { sumOf } from '../../../util/collections.js';

const targetOf = (group: string): string => `group ${escapeInvisibleChars(group)}`;

function judgeSkip({ name, positions, isActiveOnStandby }: GroupStatus): Finding | null {
  const ahead = positions.filter(({ skipped }) => skipped > 0);
  if (ahead.length === 0) return null;
  const count = sumOf(ahead, ({ skipped }) => skipped);
  const message = `would skip about ${pluralize(count, 'unread record')} of ${formatList(ahead.map(({ snapshot }) => partitionName(snapshot)))}`;
  if (!ahead.some(({ isAhead }) => isAhead))
    return warn(targetOf(name), null, `${message}, which the standby has deleted`, 'Let the group catch up on the primary.');
  const stop = isActiveOnStandby ? 'Stop its consumers on the standby, or give them another group id. ' : '';
  return warn(
    targetOf(name),
    null,
    `${message}, because its offsets on the standby are further ahead`,
    remedy`${stop}Run ${conditional(ops.provision)}, which moves them back.`,
  );
}

function judgeGroup(group: GroupStatus, limits: StaleGroupLimits): Finding {
  const { name, type, missing, positions, acknowledged, unexamined } = group;
  const [target, isCurrent] = [targetOf(name), hasCheckpoints(type)];
  const update = remedy`MirrorMaker 2 does not copy the offsets of a ${type ?? ''} group. ${conditional(ops.provision)} sets them if they are missing or outdated.`;
  if (missing.length > 0) {
    const message = `has no offsets on the standby for ${formatList(missing.map(({ snapshot }) => partitionName(snapshot)))}`;
    const fix = remedy`MirrorMaker 2 copies them within a minute, unless the group reads records from before the last failover. Then run ${conditional(ops.provision)}.`;
    return warn(target, null, message, isCurrent ? fix : update);
  }
  const reread = sumOf(positions, (one) => one.reread);
  const seconds = ageSecondsOf(group);
  const estimated = unexamined === 0 ? '' : ` (estimated from the offsets in ${pluralize(unexamined, 'partition')})`;
  const message = `its offsets on the standby are ${seconds} s old; it would read about ${pluralize(reread + acknowledged, 'record')} again${estimated}`;
  if (!isCurrent) return (isStale(group, limits) ? warn : okFindingWithAdvice)(target, seconds, message, update);
  const fix = remedy`Run ${conditional(ops.provision)}, which moves them forward unless the group has members on the standby. If they fall behind again, check ${conditional(reads('fams-ops connectors'))} with the standby's inventory.`;
  return isStale(group, limits) ? warn(target, seconds, message, fix) : ok(target, seconds, message);
}

const withFault = (finding: Finding, fault: PartitionFault | undefined): Finding =>
  fault === undefined || finding.status !== 'ok'
    ? finding
    : unknown(finding.target, `its offsets in topic ${fault.topic} cannot be compared`, 'See the mirror.records check.');

const judgeDeleted = (name: string, file: string): Finding =>
  warn(
    targetOf(name),
    null,
    'has offsets on the standby that were deleted on the primary, so it would continue from them and not by its auto.offset.reset',
    remedy`Start it on the primary, or run ${conditional(destroys('fams-ops groups delete', name, '-i', file))}.`,
  );

/** No warning, because every run of kafka-console-consumer.sh can leave such a group. */
const noteUncopied = (groups: readonly string[]): Finding =>
  okFindingWithAdvice(
    CLUSTER_FINDING_TARGET,
    groups.length,
    `the offsets of ${formatList(groups.map(escapeInvisibleChars), 3)} are not copied, so only a planned failover keeps them`,
    'If an application uses such a group, give it a group id that does not start with console-consumer-.',
  );

export const mirrorGroups = check({
  ...COMMON,
  id: 'mirror.groups',
  title: 'The standby has recent group offsets',
  subject: 'applications',
  limits: STALE_GROUP_LIMITS,
  explain:
    "Compares the records at each group's offsets on both clusters. A group that would skip records after --source-lost is a warning, " +
    'as after a reset to an earlier offset. So are a group without offsets on the standby, and one that was deleted only on the primary. ' +
    'It reports how many records each group would read again, and how old its offsets are by the timestamps of those records. ' +
    "MirrorMaker 2 translates less exactly the more a group lags, so that is a warning only above the group's own lag, warnRecords and " +
    'warnSeconds. Share and streams groups get their offsets from "fams-ops provision". A planned failover does not use these offsets. ' +
    'Beyond 600 pairs of a group and a partition, it reads those that seem furthest ahead and estimates the rest.',
  judge: ({ status }, _resolved, _placed, limits) =>
    judgeFlow(
      status,
      ({ groups, deletedGroups, uncopiedGroups, faults, late }, all) =>
        groups === null
          ? NOT_RUNNING
          : [
              ...groups.map((group) => withFault(judgeSkip(group) ?? judgeGroup(group, limits), faults.groups.get(group.name))),
              ...late.groups.map((name) => notComparedInTime(targetOf(name))),
              ...deletedGroups.map((name) => judgeDeleted(name, standbyFileOf(all))),
              ...(uncopiedGroups.length === 0 ? [] : [noteUncopied(uncopiedGroups)]),
            ],
      'no group reads a mirrored topic',
    ),
});
