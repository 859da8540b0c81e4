// Compares one cluster with what its role needs, and returns the steps that are missing.
import { isDeepStrictEqual } from 'node:util';
import { isMirrorAcl } from '../model/claims.js';
import { formatList, pluralize } from '../../../util/text.js';
import type { Acl } from '../../../model/acls.js';
import type { MirrorRecord, MirrorStep } from '../model/state.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import { aclsWithout, copyingAcls, copyingAclsIn, denialsOf, planWriteBlock, standingAcls } from '../model/acls.js';
import {
  declaredOn,
  missingRepartitionRetention,
  REPARTITION_RETENTION_DAYS,
  topicsWithHeadroom,
  withoutHeadroom,
} from '../model/configs.js';
import { mirrorConfigs, mirrorInternalTopics } from '../model/connectors.js';
import { formatPeerConfig, takeoverAclsIn } from '../model/fence.js';
import { MIRROR_NAME, isMirrorConnector } from '../model/names.js';
import { activeRecordOf, hasCredentials, type PairMember, type ObservedMember, type Pair } from '../model/member.js';
import type { TopicsPlan } from './topics.js';
import { changedKeys } from '../../connect/model/connector-config.js';
import { reportedTargetState } from '../../connect/model/admin.js';
import type { ConnectorConfig } from '../../connect/model/settings.js';
import type { Consequence } from '../../../model/plan/consequence.js';

export interface PlannedStep {
  readonly consequences?: readonly Consequence[];
  readonly member: PairMember;
  readonly step: MirrorStep;
  readonly summary: string;
  /** The topics whose write block the step lifts. */
  readonly unblocks?: readonly string[];
}

export const namesIn = ({ topics }: MirrorRecord): readonly string[] => topics.map(({ name }) => name);

/** A primary is blocked only by `failover`. Once it is, new writers are blocked too. */
export function blockSteps(
  observed: ObservedMember,
  wanted: MirrorRecord,
): { readonly record: MirrorRecord; readonly steps: readonly PlannedStep[] } {
  const { member } = observed;
  const isBlocked = wanted.role === 'standby' || wanted.denied.length > 0;
  const { denied, create } = isBlocked ? planWriteBlock(observed, wanted.denied, namesIn(wanted)) : { denied: [], create: [] };
  const record = { ...wanted, denied };
  const isCurrent = isDeepStrictEqual(record, member.record()) && member.isRecordComplete();
  const summary = `record that it is the ${record.role} of epoch ${record.epoch}, with ${pluralize(record.topics.length, 'mirrored topic')}`;
  const users = [...new Set(create.map(({ principal }) => principal))];
  return {
    record,
    steps: [
      ...(isCurrent ? [] : [{ member, step: { kind: 'record', record }, summary } as const]),
      ...aclSteps(member, create, [], `deny Write on ${formatList(resourcesIn(create))} to ${formatList(users)}`),
    ],
  };
}

const resourcesIn = (acls: readonly Acl[]): readonly string[] => [...new Set(acls.map(({ resourceName }) => resourceName))];

const aclSteps = (member: PairMember, create: readonly Acl[], remove: readonly Acl[], summary: string): readonly PlannedStep[] =>
  create.length + remove.length === 0 ? [] : [{ member, step: { kind: 'acls', create, remove }, summary }];

function headroomSteps(member: PairMember, record: MirrorRecord, names: readonly string[]): readonly PlannedStep[] {
  const topics = topicsWithHeadroom(record).filter((name) => names.includes(name));
  const summary = `reset the limits on the size and timestamp of records in ${formatList(topics)}`;
  return topics.length === 0 ? [] : [{ member, step: { kind: 'reset-headroom', topics }, summary }];
}

const liftedBlockWarning = (topic: string, { name }: PairMember): Consequence => ({
  kind: 'affects-clients',
  key: `write block ${topic}`,
  text: `${topic} no longer exists on ${name} and leaves the mirror, so its write block is lifted: if it is created there again, applications can write to it`,
});

/** Lifting the block is a risk if the topic exists or the inventory creates it, and otherwise a warning. */
export function dropSteps({ member, topics }: ObservedMember, record: MirrorRecord, dropped: readonly string[]): readonly PlannedStep[] {
  if (dropped.length === 0) return [];
  const remove = denialsOf(record.denied.filter(({ topic }) => dropped.includes(topic)));
  const isGone = (name: string): boolean => dropped.includes(name) && !topics.has(name);
  const unblocks = dropped.filter((name) => topics.has(name) || declaredOn(member, name) !== undefined);
  const rest = {
    ...record,
    copiedConfigs: (withoutHeadroom(record, dropped).copiedConfigs ?? []).filter(({ topic }) => !isGone(topic)),
    topics: record.topics.filter(({ name }) => !dropped.includes(name)),
    denied: record.denied.filter(({ topic }) => !dropped.includes(topic)),
  };
  return [
    { member, step: { kind: 'stop' }, summary: `stop mirroring ${formatList(dropped)}` },
    ...headroomSteps(member, record, dropped),
    {
      member,
      step: { kind: 'acls', create: [], remove },
      summary: `allow writes to ${formatList(dropped, Infinity)}`,
      unblocks,
      consequences: dropped.filter((name) => !unblocks.includes(name)).map((name) => liftedBlockWarning(name, member)),
    },
    {
      member,
      step: { kind: 'record', record: rest },
      summary: `record that ${formatList(dropped)} ${dropped.length === 1 ? 'is' : 'are'} no longer mirrored`,
    },
  ];
}

export async function credentialSteps({ member, connectors }: ObservedMember, peer: ObservedMember): Promise<readonly PlannedStep[]> {
  if (connectors === null) return [];
  const stepFor = (summary: string): readonly PlannedStep[] => [{ member, step: { kind: 'credentials' }, summary }];
  if (!(await hasCredentials(member, peer.member)))
    return stepFor(`give the workers a certificate, and the password of a new user ${MIRROR_NAME} on ${peer.member.name}`);
  const config = formatPeerConfig(peer.clientListener, (await member.credentials()).password ?? '');
  return (await member.hasPeerConfig(config))
    ? []
    : stepFor(`let the brokers ask ${peer.member.name} at their start whether it has taken over`);
}

/** The standby's go first: without the primary's later claim, an earlier one could fence the primary. */
const takeoverCleanupSteps = ({ primary, standby }: Pair): readonly PlannedStep[] =>
  [standby, primary].flatMap(({ member, acls }) => aclSteps(member, [], takeoverAclsIn(acls), 'remove the ACLs of the last takeover'));

/** Both clusters get everything that either role needs, so that a failover needs few steps. */
async function stepsForBothRoles(
  observed: ObservedMember,
  peer: ObservedMember,
  topics: readonly string[],
): Promise<readonly PlannedStep[]> {
  const { member, acls } = observed;
  const [wanted, actual] = [standingAcls(topics), aclsWithout(acls.filter(isMirrorAcl), [...copyingAclsIn(acls), ...takeoverAclsIn(acls)])];
  return [
    ...aclSteps(
      member,
      aclsWithout(wanted, actual),
      aclsWithout(actual, wanted),
      `let user ${MIRROR_NAME} read ${formatList(topics) || 'no topic'} and the offsets of all groups`,
    ),
    ...(await credentialSteps(observed, peer)),
  ];
}

export async function copySteps(
  { primary, standby }: Pair,
  { mirrored, create, alter, starts }: TopicsPlan,
  drop: readonly PlannedStep[],
): Promise<readonly PlannedStep[]> {
  const { member } = standby;
  const names = mirrored.map(({ name }) => name);
  const configs = mirrorConfigs(primary, standby, mirrored);
  const when = (isNeeded: boolean, on: PairMember, step: MirrorStep, summary: string): readonly PlannedStep[] =>
    isNeeded ? [{ member: on, step, summary }] : [];
  const isRunning = ({ connectors, acls }: ObservedMember): boolean =>
    connectors !== null && (connectors.some(isMirrorConnector) || copyingAclsIn(acls).length > 0);
  const list = (topics: readonly { readonly name: string }[]): string => formatList(topics.map(({ name }) => name));
  const unlimited = missingRepartitionRetention(mirrored, standby);
  const internal = standby.hasMirrorTopics || starts.length > 0 || names.length === 0 ? [] : mirrorInternalTopics(standby.brokers);
  return [
    ...when(isRunning(primary), primary.member, { kind: 'stop' }, 'delete the mirror connectors, because it is the primary'),
    ...takeoverCleanupSteps({ primary, standby }),
    ...drop,
    ...(await Promise.all([stepsForBothRoles(primary, standby, names), stepsForBothRoles(standby, primary, names)])).flat(),
    ...when(
      create.length + internal.length > 0,
      member,
      { kind: 'topics', create: [...create, ...internal], alter: [] },
      `create topic ${list([...create, ...internal])}`,
    ),
    ...when(alter.length > 0, member, { kind: 'topics', create: [], alter }, `alter topic ${formatList(alter.map(describeAlteration), 3)}`),
    ...when(
      unlimited.length > 0,
      member,
      { kind: 'topics', create: [], alter: unlimited },
      `keep ${list(unlimited)} for ${REPARTITION_RETENTION_DAYS} days, because Kafka Streams purges only the primary`,
    ),
    ...when(starts.length > 0, member, { kind: 'link', topics: starts, configs }, `add ${list(starts)} to the mirror`),
    ...(names.length === 0
      ? when(isRunning(standby), member, { kind: 'stop' }, 'delete the mirror connectors, because no topic can be mirrored')
      : when(
          drop.length + starts.length > 0 || !runsAsPlanned(standby, configs, names),
          member,
          { kind: 'run', configs },
          `run the mirror from ${primary.member.name}`,
        )),
  ];
}

function describeAlteration({ name, change: { partitions, set, unset } }: TopicAlteration): string {
  const changes = [
    ...(partitions === null ? [] : [pluralize(partitions, 'partition')]),
    ...Object.entries(set).map(([key, value]) => `${key}=${value}`),
    ...unset.map((key) => `${key}=(default)`),
  ];
  return `${name} (${changes.join(', ')})`;
}

function runsAsPlanned({ connectors, acls }: ObservedMember, configs: readonly ConnectorConfig[], topics: readonly string[]): boolean {
  const [wanted, actual] = [copyingAcls(topics), copyingAclsIn(acls)];
  const isDeployed = (config: ConnectorConfig): boolean =>
    connectors?.some((one) => changedKeys(one.config, config).length === 0 && reportedTargetState(one) === 'running') === true;
  return configs.every(isDeployed) && aclsWithout(wanted, actual).length + aclsWithout(actual, wanted).length === 0;
}

/** Ends the pair on these clusters. The record goes last, because it names what there is to remove. */
export const planMirrorRemoval = (pairMembers: readonly PairMember[]): readonly PlannedStep[] =>
  pairMembers.flatMap((member): readonly PlannedStep[] => {
    const record = activeRecordOf(member);
    if (record === null) return [];
    const unblocks = record.denied.map(({ topic }) => topic);
    const raised = topicsWithHeadroom(record);
    // The record of the takeover is kept, in case the old primary returns.
    const ended: MirrorRecord = {
      ...withoutHeadroom(record, raised),
      role: 'none',
      endedAs: record.role === 'primary' ? 'primary' : 'standby',
      phase: null,
      topics: [],
      denied: [],
    };
    return [
      { member, step: { kind: 'stop' }, summary: 'delete the mirror connectors' },
      ...headroomSteps(member, record, raised),
      ...(unblocks.length === 0
        ? []
        : [
            {
              member,
              step: { kind: 'acls', create: [], remove: denialsOf(record.denied) },
              summary: `allow writes to ${formatList(unblocks, Infinity)}`,
              unblocks,
            } as const,
          ]),
      { member, step: { kind: 'clean' }, summary: "remove the mirror's user, ACLs, credentials and internal topics" },
      { member, step: { kind: 'record', record: ended }, summary: 'record that the mirror has ended' },
    ];
  });
