// mirror.*: the two clusters agree on their roles, and what a failover would lose or repeat now.
import { formatList, pluralize } from '../../../errors/format.js';
import { escapeInvisibleChars } from '../../../errors/visible-name.js';
import { check } from '../../../evidence/check.js';
import {
  changes,
  CLUSTER_FINDING_TARGET as CLUSTER,
  conditional,
  crit,
  destroys,
  ok,
  ops,
  reads,
  remedy,
  unknown,
  warn,
} from '../../../evidence/findings.js';
import { defineClusterDataSource } from '../../../evidence/sources.js';
import type { Check, Finding } from '../../../model/check.js';
import { groupBy } from '../../../model/collections.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { CONNECT } from '../../names.js';
import { sumOf } from '../readiness.js';
import type { MirrorStatus, SideStatus } from '../status.js';

/** Null outside a pair. For a cluster in a pair the flow supplies it, because reading the peer takes its inventory and SSH connections. */
export const mirrorSource = defineClusterDataSource<MirrorStatus | null>({
  id: 'mirror',
  what: 'the state of the mirror',
  fix: 'Run "fams-ops verify" with both inventories, and fix the other problems first.',
  deadlineMs: 120_000,
  maxAgeMs: 30_000,
  read: () => Promise.resolve(null),
});

type Flow = NonNullable<MirrorStatus['flow']>;

const NO_PAIR = [ok(CLUSTER, null, 'the cluster is neither a primary nor a standby')];
const COMMON = { phase: 'running', needs: { status: mirrorSource }, of: CONNECT } as const;
const PROVISION = remedy`Review the changes with ${ops.plan}, then run ${ops.provision}.`;

const roleText = ({ name, record }: SideStatus): string =>
  `${name} ${record === null ? 'has no role' : `is the ${record.role} of epoch ${record.epoch}`}`;

function judgeRoles({ own, peer, unfinished, isRemoved, refusals }: MirrorStatus): readonly Finding[] {
  const sides = typeof peer === 'string' ? [own] : [own, peer];
  const roles = sides.map(roleText).join(', and ');
  const epoch = own.record?.epoch ?? null;
  if (sides.length === 2 && sides.every(({ record }) => record?.role === 'primary'))
    return [
      crit(
        CLUSTER,
        epoch,
        `both clusters accept writes: ${roles}`,
        remedy`Run ${ops.provision}, which blocks writes on the one with the lower epoch.`,
      ),
    ];
  const findings = [
    ...sides.flatMap(({ name, record, writable }) =>
      record?.role === 'standby' && writable.length > 0
        ? [crit(CLUSTER, epoch, `the standby ${name} accepts writes to ${formatList(writable)}`, PROVISION)]
        : [],
    ),
    ...refusals.map(({ message, todo }) => crit(CLUSTER, epoch, message.replace(/\.$/, ''), todo.join(' '))),
  ];
  if (unfinished !== null || (typeof peer === 'string' && (own.record?.phase ?? null) !== null)) {
    const finish =
      unfinished === null
        ? 'If it is not running, run the same command again'
        : remedy`If it is not running, finish it with ${conditional(changes('fams-ops failover -i', unfinished))}`;
    findings.push(
      crit(
        CLUSTER,
        epoch,
        'a failover is running or was interrupted, so both clusters may refuse writes',
        remedy`${finish}, or add --abort to keep the old primary.`,
      ),
    );
  }
  if (isRemoved)
    findings.push(
      warn(
        CLUSTER,
        epoch,
        `neither inventory has the mirror key, but ${roles}`,
        remedy`Add it back, or run ${conditional(changes('fams-ops provision --allow unblock-writes'))}.`,
      ),
    );
  if (typeof peer === 'string')
    findings.push(
      unknown(
        CLUSTER,
        `${roles}; the other cluster is unknown: ${peer}`,
        'Bring it back. If it is gone for good, see "Standby cluster and failover" in the manual.',
      ),
    );
  else if (sides.some(({ record }) => record === null) && !isRemoved) findings.push(warn(CLUSTER, epoch, roles, PROVISION));
  return findings.length > 0 ? findings : [ok(CLUSTER, epoch, roles)];
}

/** Without a pair that can be compared, mirror.roles has the cause. */
function judgeFlow(
  status: MirrorStatus | null,
  judge: (flow: Flow, status: MirrorStatus) => readonly Finding[],
  healthy: string,
): readonly Finding[] {
  if (status === null) return NO_PAIR;
  if (status.flow === null) return [unknown(CLUSTER, 'the two clusters cannot be compared', 'See the mirror.roles check.')];
  const findings = judge(status.flow, status);
  return findings.length > 0 ? findings : [ok(CLUSTER, 0, healthy)];
}

const standbyFileOf = ({ own, peer }: MirrorStatus): string =>
  (own.record?.role === 'standby' || typeof peer === 'string' ? own : peer).file;

const mirrorRoles = check({
  ...COMMON,
  id: 'mirror.roles',
  title: 'Only the primary accepts writes',
  limits: {},
  explain:
    'Compares the role and the epoch that the hosts of both clusters record, and looks for ACLs that let an application write to a ' +
    'mirrored topic on the standby. Two primaries, as after --source-lost when the old one returns, are critical. So are a standby that ' +
    'accepts writes, and an unfinished failover. A peer that cannot be read is unknown.',
  judge: ({ status }) => (status === null ? NO_PAIR : judgeRoles(status)),
});

const mirrorTopics = check({
  ...COMMON,
  id: 'mirror.topics',
  title: 'Every selected topic is mirrored',
  limits: {},
  explain:
    'A topic that the mirror cannot continue is critical: it was created again or truncated on the primary, the standby has records of ' +
    'its own, or the settings differ. After --source-lost, the offsets of the records that only the old primary has are listed. A new ' +
    'topic or partition, a topic that was deleted only on the primary, and anything else that "fams-ops provision" would change in the mirror, is a warning.',
  judge: ({ status }) =>
    judgeFlow(
      status,
      ({ held, orphans }, all) => [
        ...held.map(({ name, reason, fix }) => crit(`topic ${name}`, null, `is not mirrored: ${reason}`, fix)),
        ...orphans.map((name) => {
          const fix = remedy`If you no longer need that copy, run ${conditional(destroys('fams-ops topics delete', name, '-i', standbyFileOf(all)))}.`;
          return warn(`topic ${name}`, null, 'was deleted on the primary, and is still on the standby', fix);
        }),
        ...(all.pending.length === 0
          ? []
          : [warn(CLUSTER, all.pending.length, `the mirror needs changes: ${all.pending.join('; ')}`, PROVISION)]),
      ],
      'the mirror has every selected topic and partition',
    ),
});

const LAG_LIMITS = { warnRecords: 100_000, warnSeconds: 60 };

function judgeLag({ lags, isMoving, skipped }: Flow, status: MirrorStatus, limits: typeof LAG_LIMITS): readonly Finding[] {
  const [{ at }, file] = [status, standbyFileOf(status)];
  const fix = remedy`Check ${reads('fams-ops connectors -i', file)} and ${reads('fams-ops logs connect -i', file)}. The standby's workers must reach the primary's brokers.`;
  if (lags === null) return [crit(CLUSTER, null, 'the mirror is not running, so its lag is unknown', fix)];
  return [...groupBy(lags, ({ topic }) => topic)].map(([topic, partitions]) => {
    const records = sumOf(partitions, (one) => one.records);
    const seconds = Math.round(Math.max(0, ...partitions.map(({ time }) => at - (time ?? at))) / 1000);
    // One offset is usually a transaction marker.
    const deleted = sumOf(partitions, (one) => (one.deleted > 1 ? one.deleted : 0));
    const [target, lag] = [`topic ${topic}`, `${pluralize(records, 'record')} and ${seconds} s behind`];
    if (deleted > 0)
      return crit(
        target,
        records,
        `the primary has deleted up to ${deleted} records before they were copied; ${lag}`,
        remedy`Raise the topic's retention. ${fix}`,
      );
    if (records > 0 && !isMoving) return crit(target, records, `the mirror is stalled, ${lag}`, fix);
    const passed = sumOf(partitions, (one) => skipped.get(partitionName(one)) ?? 0);
    if (passed > 0)
      return warn(
        target,
        records,
        `the standby lacks about ${passed} records that the primary deleted before they were copied; ${lag}`,
        "Raise the topic's retention above the longest outage of the mirror.",
      );
    return records > limits.warnRecords || seconds > limits.warnSeconds ? warn(target, records, lag, fix) : ok(target, records, lag);
  });
}

const mirrorLag = check({
  ...COMMON,
  id: 'mirror.lag',
  title: 'The standby keeps up with the primary',
  subject: 'applications',
  limits: LAG_LIMITS,
  explain:
    'Reports for each topic what --source-lost would lose now: the committed records that are not copied, and the age of the oldest by ' +
    'its timestamp. More than warnRecords or warnSeconds is a warning. A mirror that has lag and copies nothing for 10 seconds is ' +
    'critical. Records that retention has deleted before they were copied are critical too, and a warning once the mirror has passed ' +
    'them, until the next segment is deleted.',
  judge: ({ status }, _resolved, _placed, limits) => judgeFlow(status, (flow, all) => judgeLag(flow, all, limits), 'no topic is mirrored'),
});

const mirrorGroups = check({
  ...COMMON,
  id: 'mirror.groups',
  title: 'The standby has recent group offsets',
  subject: 'applications',
  limits: { warnRecords: 10_000, warnSeconds: 300 },
  explain:
    'Reports how many records each group would read again after --source-lost, and how old its offsets on the standby are by the ' +
    "timestamps of those records. MirrorMaker 2 translates less exactly the more a group lags, so it is a warning only above the group's " +
    'own lag, warnRecords and warnSeconds. A group without offsets on the standby is a warning. A planned failover does not use these offsets.',
  judge: ({ status }, _resolved, _placed, { warnRecords, warnSeconds }) =>
    judgeFlow(
      status,
      ({ groups }) =>
        groups.map(({ name, missing, lag, reread, ageMs }) => {
          const [target, seconds] = [`group ${escapeInvisibleChars(name)}`, Math.round(ageMs / 1000)];
          if (missing.length > 0)
            return warn(
              target,
              null,
              `has no offsets on the standby for ${formatList(missing)}`,
              remedy`They follow within a minute. If not, run ${conditional(ops.provision)}.`,
            );
          const message = `its offsets on the standby are ${seconds} s old; it would read about ${pluralize(reread, 'record')} again`;
          const isStale = reread > Math.max(lag, warnRecords) && seconds > warnSeconds;
          return isStale
            ? warn(
                target,
                seconds,
                message,
                remedy`Check ${conditional(reads('fams-ops connectors'))} with the standby's inventory, and that the group has no members there.`,
              )
            : ok(target, seconds, message);
        }),
      'no group reads a mirrored topic',
    ),
});

const mirrorUsers = check({
  ...COMMON,
  id: 'mirror.users',
  title: 'Applications could use the standby',
  subject: 'applications',
  limits: {},
  explain:
    'Each user that may read or write a mirrored topic on the primary needs the same ACLs and a password on the standby. Neither is ' +
    'copied. A planned failover is refused while one is missing.',
  judge: ({ status }) =>
    judgeFlow(
      status,
      ({ access }) =>
        access.map(({ principal, lacks }) =>
          warn(
            escapeInvisibleChars(principal),
            lacks.length,
            `lacks ${formatList(lacks)} on the standby`,
            remedy`Add the user to the standby's inventory, provision it, and run ${conditional(changes('fams-ops client-config --user NAME'))} with it.`,
          ),
        ),
      'the standby has every user of the mirrored topics',
    ),
});

export const mirrorChecks: readonly Check[] = [mirrorRoles, mirrorTopics, mirrorLag, mirrorGroups, mirrorUsers];
