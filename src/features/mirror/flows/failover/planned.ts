// Decides whether a planned failover can run, and refuses what it can know before it blocks writes.
import { HEADROOM_KEYS } from '../../model/claims.js';
import { AppError, throwIfRefused } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import type { MirrorRecord } from '../../model/state.js';
import type { TopicAlteration } from '../../../../model/kafka-admin.js';
import { abortAfterFailure } from './abort.js';
import {
  failoverCommand,
  refuse,
  type FailoverContext,
  type FailoverDecision,
  type FailoverReport,
  type FailoverSituation,
} from './decision.js';
import { checkLogs } from './equal-logs.js';
import { handOver } from './handover.js';
import { RECORDS_CONNECTOR } from '../../model/names.js';
import { hasStateName, selectTopics, type Selection } from '../../model/selection.js';
import { atLeastOnceErrors, heldTopicError, planMirror } from '../../plan/plan.js';
import type { PlannedStep } from '../../plan/steps.js';
import { copiedOffsets } from '../../model/positions.js';
import { checkReadiness } from './readiness.js';
import { activeRecordOf, hasCredentials, type PairMember, type ObservedMember } from '../../model/member.js';
import { waitForMirror } from '../../live/steps.js';
import { planTopics } from '../../plan/topics.js';
import { usersWithUncheckedPassword } from '../../model/acls.js';
import { repartitionRetentionAfterFailover } from '../../model/configs.js';
import { standbyLosses } from '../../plan/standby-losses.js';
import { mapInParallel } from '../../../../util/collections.js';

export async function decideHandover({ pair, record, plan: base, request }: FailoverSituation): Promise<FailoverDecision> {
  const { allow, pause } = request;
  const { own, observed } = pair;
  const { member } = own;
  if (observed === null)
    throw new AppError('HOST_UNREACHABLE', `A planned failover needs ${base.standby}, which cannot be read: ${pair.reason}`, {
      todo: [`Bring it back, then run the same command again. If it is gone, run ${failoverCommand(member, ' --source-lost')}.`],
    });
  const theirs = activeRecordOf(observed.member);
  const hasReleased = theirs?.role === 'standby' && theirs.epoch === record.epoch + 1;
  if (!hasReleased && (theirs?.role !== 'primary' || theirs.epoch !== record.epoch || ![null, 'handover'].includes(theirs.phase)))
    throw refuse(
      `${observed.member.name} is not the primary of epoch ${record.epoch}.`,
      'Run "fams-ops verify --only mirror" to see what is unfinished.',
    );
  const selection = await selectTopics({ primary: observed, standby: own });
  const { primary, standby, selected: topics } = selection;
  const hasConnector = standby.connectors?.some(({ name }) => name === RECORDS_CONNECTOR) === true;
  const copied = hasConnector ? await copiedOffsets(member) : null;
  const isResumed = hasReleased || theirs.phase === 'handover';
  const incomplete = await mirrorErrors(standby, primary, record, { topics, copied, isResumed });
  const readiness = await checkReadiness({ primary, standby }, topics, copied, allow, isResumed || incomplete.length > 0 ? null : pause);
  // A resumed run must end the block of writes. Its plan still names what runs.
  const running = isResumed ? [] : request.participant.refusalsOf({ primary, standby });
  throwIfRefused([...incomplete, ...(isResumed ? [] : deletedStateErrors(selection)), ...readiness.refusals, ...running]);
  // A resumed run compares the logs only once the mirror has caught up again.
  const { differences, proven } = isResumed ? { differences: [], proven: [] } : await checkLogs({ primary, standby, topics }, request);
  const unchecked = usersWithUncheckedPassword(standby);
  const applications = await request.participant.planHandover({ primary, standby }, topics);
  const plan: FailoverReport = {
    ...base,
    differences,
    epoch: record.epoch + 1,
    topics: topics.map(({ name }) => ({ name, lastCopied: null })),
    lag: readiness.lag,
    groups: readiness.groups.map((group) => ({ ...group, reread: 0, missing: 0 })),
    applications: applications.applications(),
    keptGroups: readiness.keptGroups,
    ...(unchecked.length > 0 && { uncheckedPasswords: unchecked }),
  };
  const run = async (context: FailoverContext): Promise<FailoverReport> => {
    const result = await handOver({ primary, standby, topics, proven, applications, epoch: record.epoch }, context).catch(
      (error: unknown) => abortAfterFailure(error, { primary, standby }, context),
    );
    const problems = [
      ...(await applications.finish()),
      ...(await retentionProblems(primary, topics)),
      ...(await reverseMirrorProblems(primary.member, context)),
    ];
    return { ...plan, ...result, applications: applications.applications(), problems };
  };
  return { plan, run, changesPeer: true };
}

/** A reset of a Kafka Streams application deletes its state topics. With their copies, it would count its input on top of the old state. */
const deletedStateErrors = ({ primary, standby, isSelected }: Selection): readonly AppError[] =>
  [...standby.topics.keys()]
    .filter((name) => hasStateName(name) && isSelected(name) && !primary.topics.has(name))
    .map((name) =>
      refuse(
        `Only ${standby.member.name} has ${name}, so a stream processor would continue from a state that ${primary.member.name} does not have.`,
        `Save it with "fams-ops backup" if you need it. Then run "fams-ops topics delete ${name} -i ${standby.member.cluster.file}" and "fams-ops provision".`,
      ),
    );

interface Mirrored {
  readonly topics: Parameters<typeof planTopics>[1];
  readonly copied: Parameters<typeof planTopics>[3] | null;
  readonly isResumed: boolean;
}

/** Errors for missing workers, topics, credentials or connectors, in either direction. */
async function mirrorErrors(
  standby: ObservedMember,
  primary: ObservedMember,
  record: MirrorRecord,
  { topics, copied, isResumed }: Mirrored,
): Promise<readonly AppError[]> {
  const error = (problem: string, todo: string): AppError => new AppError('RISK_REFUSED', `${problem}.`, { todo: [todo] });
  const down = [primary, standby].filter(({ connectors }) => connectors === null);
  if (down.length > 0)
    return down.map(({ member }) =>
      error(`No Connect worker of ${member.name} responds`, `Run "fams-ops start connect -i ${member.cluster.file}".`),
    );
  const provision = `${isResumed ? `Run ${failoverCommand(standby.member, ' --abort')}, then` : 'Run'} "fams-ops provision".`;
  if (topics.length === 0) return [error('No topic is mirrored', 'Check mirror.topics, and run "fams-ops provision".')];
  const { held, starts, alter } = await planTopics({ primary, standby }, topics, record.topics, copied ?? new Map());
  // The failover itself raises the headroom, and a resumed one must not wait for `provision`.
  const isPending = ({ change: { partitions, set, unset } }: TopicAlteration): boolean =>
    partitions !== null || (!isResumed && [...Object.keys(set), ...unset].some((key) => !HEADROOM_KEYS.includes(key)));
  const lacking = [...starts, ...alter.filter(isPending)].map(({ name }) => name);
  const isRunning = (standby.connectors ?? []).some(
    ({ name, state, tasks }) =>
      name === RECORDS_CONNECTOR && state === 'RUNNING' && tasks.length > 0 && tasks.every((task) => task.state === 'RUNNING'),
  );
  const credentials = await Promise.all([hasCredentials(standby.member, primary.member), hasCredentials(primary.member, standby.member)]);
  const pending = isResumed || lacking.length > 0 ? [] : await pendingSteps(standby, primary);
  return [
    ...held.map(heldTopicError),
    ...[primary, standby].flatMap(atLeastOnceErrors),
    ...(lacking.length === 0
      ? []
      : [error(`${standby.member.name} lacks topics, partitions or configs: ${formatList(lacking)}`, provision)]),
    ...(credentials.includes(false) ? [error('The workers lack credentials for the mirror', provision)] : []),
    ...(pending.length === 0
      ? []
      : [
          error(
            `The mirror is incomplete: ${formatList(
              pending.map(({ member, summary }) => `${member.name}: ${summary}`),
              3,
            )}`,
            provision,
          ),
        ]),
    ...(isRunning || isResumed || pending.length + lacking.length + held.length > 0
      ? []
      : [
          error(
            `The mirror is not running on ${standby.member.name}`,
            `Check "fams-ops connectors -i ${standby.member.cluster.file}". If it is absent or stopped, run "fams-ops provision".`,
          ),
        ]),
  ];
}

/** The pending ACL steps of `provision`, which a failover does not apply. */
async function pendingSteps(own: ObservedMember, observed: ObservedMember): Promise<readonly PlannedStep[]> {
  const { block, rest } = await planMirror({ own, peer: observed.member, observed, reason: '' });
  return [...block, ...rest].filter(({ step }) => step.kind === 'acls');
}

/** Sets the retention only where it deletes no record, because a failover asks for no confirmation of that. */
async function retentionProblems(oldPrimary: ObservedMember, topics: Mirrored['topics']): Promise<readonly string[]> {
  const { member } = oldPrimary;
  try {
    const alterations = repartitionRetentionAfterFailover(member, topics);
    const losses = await mapInParallel(alterations, 4, (one) => standbyLosses([one], oldPrimary));
    const safe = alterations.filter((_, i) => losses[i]?.length === 0);
    if (safe.length > 0) await member.changeTopics([], [], safe);
    const left = alterations.filter((one) => !safe.includes(one)).map(({ name }) => name);
    return left.length === 0
      ? []
      : [
          `No retention was set for ${formatList(left)} on ${member.name}, because it may delete records. Run "fams-ops provision", which asks first.`,
        ];
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return [`The repartition topics have no retention on ${member.name}: ${error.message} Run "fams-ops provision".`];
  }
}

/** The failover is complete by now, so a mirror that does not start is reported instead of thrown. */
async function reverseMirrorProblems(member: PairMember, { wait }: FailoverContext): Promise<readonly string[]> {
  const hint = `Check "fams-ops connectors -i ${member.cluster.file}".`;
  try {
    await waitForMirror(member, wait);
    const found = (await member.connect.connectors()).find(({ name }) => name === RECORDS_CONNECTOR);
    return [found, ...(found?.tasks ?? [])].some((one) => one?.state === 'FAILED')
      ? [`The mirror has failed on ${member.name}. ${hint}`]
      : [];
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return [`The mirror has not started on ${member.name}: ${error.message} ${hint}`];
  }
}
