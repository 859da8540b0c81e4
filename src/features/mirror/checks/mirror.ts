// mirror.*: the two clusters agree on their roles, and what a failover would lose or repeat now.
import { formatList, pluralize, escapeInvisibleChars } from '../../../util/text.js';
import { check, CLUSTER_FINDING_TARGET as CLUSTER, crit, ok, unknown, warn, okFindingWithAdvice } from '../../../model/checks/check.js';
import { changes, conditional, destroys, ops, reads, remedy } from '../../../model/checks/remedy.js';
import { FIRST_EPOCH } from '../model/state.js';
import type { Check, Finding } from '../../../model/check.js';
import type { MirrorFlow, MirrorStatus, OrphanedTopic, MemberStatus } from './status.js';
import { mirrorGroups } from './groups.js';
import { mirrorLag } from './lag.js';
import { mirrorRecords } from './records.js';
import { COMMON, judgeFault, judgeFlow, NO_PAIR, PROVISION, standbyFileOf } from './source.js';

const roleText = ({ name, record }: MemberStatus): string =>
  `${name} ${record === null ? 'has no role' : `is the ${record.role} of epoch ${record.epoch}`}`;

const fencedFinding = ({ name, file }: MemberStatus, epoch: number | null): Finding =>
  crit(
    CLUSTER,
    epoch,
    `${name} denies writes because the other cluster has taken over, and is not its standby yet`,
    remedy`Run ${ops.provision} once both clusters can be reached. If the other one is gone for good, run ${conditional(destroys('fams-ops failover --source-lost --allow data-loss -i', file))}.`,
  );

const PRIMARY_UNKNOWN = 'primary-unknown';

function unknownPeerFinding({ record, file }: MemberStatus, message: string): Finding {
  if (record?.role !== 'standby')
    return unknown(
      CLUSTER,
      message,
      remedy`Bring it back, then run ${conditional(ops.provision)} with its inventory. If it is gone for good, see "Standby cluster and failover" in the manual.`,
    );
  const takeOver = conditional(destroys('fams-ops failover --source-lost --allow data-loss -i', file));
  const fix = remedy`Bring it back. To take over without the records that were not yet copied, keep producers away from it and run ${takeOver}.`;
  return { ...unknown(CLUSTER, message, fix), value: PRIMARY_UNKNOWN };
}

function judgeRoles({ own, peer, unfinished, isRemoved, refusals }: MirrorStatus): readonly Finding[] {
  const pairMembers = typeof peer === 'string' ? [own] : [own, peer];
  const roles = pairMembers.map(roleText).join(', and ');
  const epoch = own.record?.epoch ?? null;
  const fenced = pairMembers.find(({ isFenced, record }) => isFenced && record?.role === 'primary');
  if (fenced !== undefined) return [fencedFinding(fenced, epoch)];
  if (pairMembers.length === 2 && pairMembers.every(({ record }) => record?.role === 'primary'))
    return [
      crit(
        CLUSTER,
        epoch,
        `both clusters accept writes: ${roles}`,
        remedy`Run ${ops.provision}, which blocks writes on the one with the lower epoch.`,
      ),
    ];
  const findings = [
    ...pairMembers.flatMap(({ name, record, writable }) =>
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
  if (typeof peer === 'string') findings.push(unknownPeerFinding(own, `${roles}; the other cluster is unknown: ${peer}`));
  else if (pairMembers.some(({ record }) => record === null) && !isRemoved) findings.push(warn(CLUSTER, epoch, roles, PROVISION));
  return findings.length > 0 ? findings : [ok(CLUSTER, epoch, roles)];
}

const mirrorRoles = check({
  ...COMMON,
  id: 'mirror.roles',
  title: 'Only the primary accepts writes',
  explain:
    'Compares the role and the epoch that the hosts of both clusters record, and looks for ACLs that let an application write to a ' +
    'mirrored topic on the standby. Two primaries, as after --source-lost when the old one returns, are critical. So are a standby that ' +
    'accepts writes, and an unfinished failover. A peer that cannot be read is unknown.',
  impact: ({ value }) => (value === PRIMARY_UNKNOWN ? 'primary-unknown' : null),
  judge: ({ status }) => (status === null ? NO_PAIR : judgeRoles(status)),
});

function judgeOrphan({ name, wasCopied, records }: OrphanedTopic, file: string): Finding {
  const remove = conditional(destroys('fams-ops topics delete', name, '-i', file));
  const save = conditional(reads('fams-ops backup DIR --topics', name, '-i', file));
  if (wasCopied || records === 0)
    return warn(
      `topic ${name}`,
      null,
      wasCopied ? 'was deleted on the primary, and is still on the standby' : 'exists only on the standby, and has no records',
      records === 0
        ? remedy`If you no longer need that copy, run ${remove}.`
        : remedy`That copy may be newer than any backup. If you need its records, first save them with ${save}. Then run ${remove}, after which you can restore them on the primary.`,
    );
  return warn(
    `topic ${name}`,
    records,
    `exists only on the standby, with up to ${pluralize(records, 'record')} from when that was the primary`,
    remedy`Save them with ${save}, and restore them on the primary. Only then run ${remove}.`,
  );
}

function judgeTopics({ held, newStateTopics, orphans, faults }: MirrorFlow, status: MirrorStatus): readonly Finding[] {
  const [{ pending }, file] = [status, standbyFileOf(status)];
  return [
    ...held.map(({ name, reason, fix }) => crit(`topic ${name}`, null, `is not mirrored: ${reason}`, fix)),
    ...newStateTopics.map(({ name, group }) =>
      warn(
        `topic ${name}`,
        null,
        `is not mirrored yet, so group ${escapeInvisibleChars(group)} would lose its state in a takeover`,
        PROVISION,
      ),
    ),
    ...faults.topics.map(judgeFault),
    ...orphans.map((orphan) => judgeOrphan(orphan, file)),
    ...(pending.length === 0 ? [] : [warn(CLUSTER, pending.length, `the mirror needs changes: ${pending.join('; ')}`, PROVISION)]),
  ];
}

const mirrorTopics = check({
  ...COMMON,
  id: 'mirror.topics',
  title: 'Every selected topic is mirrored',
  explain:
    'A topic that the mirror cannot continue is critical: it was created again or truncated on the primary, the standby has records of ' +
    'its own, or the settings differ. After --source-lost, the offsets of the records that only the old primary has are listed. A new ' +
    'topic or partition, a new changelog of a group that reads a mirrored topic, ' +
    'a topic that only the standby has, and anything else that "fams-ops provision" would change in the mirror, is a warning.',
  judge: ({ status }) => judgeFlow(status, judgeTopics, 'the mirror has every selected topic and partition'),
});

const LEFT_BEHIND = 'left-behind';

/** A standby runs no applications, so a failover ends those that only the old primary declares. */
function judgeLeftApplications({ own, peer }: MirrorStatus): readonly Finding[] {
  if (typeof peer === 'string' || (own.record?.epoch ?? FIRST_EPOCH) === FIRST_EPOCH) return [];
  const [standby, primary] = own.record?.role === 'standby' ? [own, peer] : [peer, own];
  const launch = conditional(changes('fams-ops launch -i', primary.file));
  return standby.applications
    .filter((name) => !primary.applications.includes(name))
    .map((name) =>
      warn(
        `application ${name}`,
        LEFT_BEHIND,
        `runs nowhere, because ${standby.name} is the standby and the inventory of ${primary.name} does not declare it`,
        remedy`Add it to ${primary.file}, provision that cluster, and run ${launch}. If it is no longer needed, remove it from ${standby.file}.`,
      ),
    );
}

const mirrorUsers = check({
  ...COMMON,
  id: 'mirror.users',
  title: 'Applications could use the standby',
  subject: 'applications',
  explain:
    'Each user that may read or write a mirrored topic on the primary needs the same ACLs on the standby, and a password, an issued ' +
    'certificate or a common CA in tls.clientCa. None of these is copied. A planned failover is refused while one is missing, ' +
    'or while the standby still has a supplied password that has changed, or a certificate that the primary has shut out. ' +
    'After a failover, an application that only the inventory of the standby declares is a warning, because it runs nowhere.',
  impact: ({ value }) => (value === LEFT_BEHIND ? 'application-absent' : null),
  judge: ({ status }) =>
    judgeFlow(
      status,
      ({ access, otherPasswords = [], uncheckedPasswords = [], staleCredentials = [] }, all) => [
        ...judgeLeftApplications(all),
        ...staleCredentials.map(({ principal, problem, needsRemoval }) =>
          warn(
            escapeInvisibleChars(principal),
            1,
            `${problem} on the standby`,
            needsRemoval
              ? remedy`Make the same change there: run ${conditional(changes('fams-ops provision --remove-user NAME -i', standbyFileOf(all)))}.`
              : remedy`Make the same change there: run ${conditional(changes('fams-ops provision -i', standbyFileOf(all)))}.`,
          ),
        ),
        ...uncheckedPasswords.map((user) =>
          okFindingWithAdvice(
            `User:${user}`,
            0,
            'has a password on the standby that cannot be checked here',
            'After a change, provision both clusters with it.',
          ),
        ),
        ...otherPasswords.map((user) =>
          okFindingWithAdvice(
            `User:${user}`,
            0,
            'has another password on the standby',
            'Its applications need that password after a failover. To avoid this, supply the same one in both inventories.',
          ),
        ),
        ...access.map(({ principal, lacks, isDenied }) =>
          warn(
            escapeInvisibleChars(principal),
            lacks.length,
            `lacks ${formatList(lacks)} on the standby`,
            isDenied
              ? remedy`Remove the DENY ACL that ${reads('fams-ops verify --only kafka.users -i', standbyFileOf(all))} lists.`
              : remedy`Make sure that the standby's inventory has the user and its credential, provision it, and run ${conditional(changes('fams-ops client-config --user NAME'))} with it.`,
          ),
        ),
      ],
      'the standby has every user of the mirrored topics',
    ),
});

export const mirrorChecks: readonly Check[] = [mirrorRoles, mirrorTopics, mirrorRecords, mirrorLag, mirrorGroups, mirrorUsers];
