// Compares one cluster with what its role needs, and returns the steps that are missing.
import { isDeepStrictEqual } from 'node:util';
import { isMirrorAcl, MIRROR_NAME } from '../../cluster/mirror.js';
import { formatList, pluralize } from '../../errors/format.js';
import type { Acl } from '../../model/acls.js';
import type { ConnectorConfig } from '../../model/connect.js';
import type { MirrorRecord, MirrorStep } from '../../model/mirror.js';
import type { TopicAlteration } from '../../model/topic-change.js';
import { changedKeys } from '../connector-config.js';
import { reportedTargetState } from '../plan.js';
import { aclsWithout, copyingAcls, copyingAclsIn, denialsOf, planWriteBlock, standingAcls } from './acls.js';
import { topicsWithHeadroom, withoutHeadroom } from './configs.js';
import { mirrorConfigs, mirrorInternalTopics } from './connectors.js';
import { isMirrorConnector } from './names.js';
import { activeRecordOf, type MirrorSide, type ObservedSide, type Pair } from './side.js';
import { hasCredentials } from './steps.js';
import type { TopicsPlan } from './topics.js';

export interface PlannedStep {
  readonly side: MirrorSide;
  readonly step: MirrorStep;
  readonly summary: string;
  /** The topics whose write block the step lifts. */
  readonly unblocks?: readonly string[];
}

export const namesIn = ({ topics }: MirrorRecord): readonly string[] => topics.map(({ name }) => name);

/** A primary is blocked only by `failover`. Once it is, new writers are blocked too. */
export function blockSteps(
  observed: ObservedSide,
  wanted: MirrorRecord,
): { readonly record: MirrorRecord; readonly steps: readonly PlannedStep[] } {
  const { side } = observed;
  const isBlocked = wanted.role === 'standby' || wanted.denied.length > 0;
  const { denied, create } = isBlocked ? planWriteBlock(observed, wanted.denied, namesIn(wanted)) : { denied: [], create: [] };
  const record = { ...wanted, denied };
  const isCurrent = isDeepStrictEqual(record, side.record()) && side.isRecordComplete();
  const summary = `record that it is the ${record.role} of epoch ${record.epoch}, with ${pluralize(record.topics.length, 'mirrored topic')}`;
  const users = [...new Set(create.map(({ principal }) => principal))];
  return {
    record,
    steps: [
      ...(isCurrent ? [] : [{ side, step: { kind: 'record', record }, summary } as const]),
      ...aclSteps(side, create, [], `deny Write on ${formatList(resourcesIn(create))} to ${formatList(users)}`),
    ],
  };
}

const resourcesIn = (acls: readonly Acl[]): readonly string[] => [...new Set(acls.map(({ resourceName }) => resourceName))];

const aclSteps = (side: MirrorSide, create: readonly Acl[], remove: readonly Acl[], summary: string): readonly PlannedStep[] =>
  create.length + remove.length === 0 ? [] : [{ side, step: { kind: 'acls', create, remove }, summary }];

function headroomSteps(side: MirrorSide, record: MirrorRecord, names: readonly string[]): readonly PlannedStep[] {
  const topics = topicsWithHeadroom(record).filter((name) => names.includes(name));
  const summary = `reset the limits on the size and timestamp of records in ${formatList(topics)}`;
  return topics.length === 0 ? [] : [{ side, step: { kind: 'reset-headroom', topics }, summary }];
}

/** Lifting the block of a topic that no longer exists is no risk. */
export function dropSteps({ side, topics }: ObservedSide, record: MirrorRecord, dropped: readonly string[]): readonly PlannedStep[] {
  if (dropped.length === 0) return [];
  const remove = denialsOf(record.denied.filter(({ topic }) => dropped.includes(topic)));
  const isGone = (name: string): boolean => dropped.includes(name) && !topics.has(name);
  const rest = {
    ...record,
    copiedConfigs: (withoutHeadroom(record, dropped).copiedConfigs ?? []).filter(({ topic }) => !isGone(topic)),
    topics: record.topics.filter(({ name }) => !dropped.includes(name)),
    denied: record.denied.filter(({ topic }) => !dropped.includes(topic)),
  };
  return [
    { side, step: { kind: 'stop' }, summary: `stop mirroring ${formatList(dropped)}` },
    ...headroomSteps(side, record, dropped),
    {
      side,
      step: { kind: 'acls', create: [], remove },
      summary: `allow writes to ${formatList(dropped)}`,
      unblocks: dropped.filter((name) => topics.has(name)),
    },
    { side, step: { kind: 'record', record: rest }, summary: `record that ${formatList(dropped)} is no longer mirrored` },
  ];
}

/** Both clusters get everything that either role needs, so that a failover has little to do. */
async function standingSteps(observed: ObservedSide, peer: ObservedSide, topics: readonly string[]): Promise<readonly PlannedStep[]> {
  const { side, acls, connectors } = observed;
  const [wanted, actual] = [standingAcls(topics), aclsWithout(acls.filter(isMirrorAcl), copyingAclsIn(acls))];
  const summary = `give the workers a certificate, and the password of a new user ${MIRROR_NAME} on ${peer.side.name}`;
  return [
    ...aclSteps(
      side,
      aclsWithout(wanted, actual),
      aclsWithout(actual, wanted),
      `let user ${MIRROR_NAME} read ${formatList(topics) || 'no topic'} and the offsets of all groups`,
    ),
    ...(connectors === null || (await hasCredentials(side, peer.side)) ? [] : [{ side, step: { kind: 'credentials' }, summary } as const]),
  ];
}

export async function copySteps(
  { primary, standby }: Pair,
  { mirrored, create, alter, starts }: TopicsPlan,
  drop: readonly PlannedStep[],
): Promise<readonly PlannedStep[]> {
  const { side } = standby;
  const names = mirrored.map(({ name }) => name);
  const configs = mirrorConfigs(primary, standby, mirrored);
  const when = (isNeeded: boolean, on: MirrorSide, step: MirrorStep, summary: string): readonly PlannedStep[] =>
    isNeeded ? [{ side: on, step, summary }] : [];
  const isRunning = ({ connectors, acls }: ObservedSide): boolean =>
    connectors !== null && (connectors.some(isMirrorConnector) || copyingAclsIn(acls).length > 0);
  const list = (topics: readonly { readonly name: string }[]): string => formatList(topics.map(({ name }) => name));
  const internal = standby.hasMirrorTopics || starts.length > 0 || names.length === 0 ? [] : mirrorInternalTopics(standby.brokers);
  return [
    ...when(isRunning(primary), primary.side, { kind: 'stop' }, 'delete the mirror connectors, because it is the primary'),
    ...drop,
    ...(await Promise.all([standingSteps(primary, standby, names), standingSteps(standby, primary, names)])).flat(),
    ...when(
      create.length + internal.length > 0,
      side,
      { kind: 'topics', create: [...create, ...internal], alter: [] },
      `create topic ${list([...create, ...internal])}`,
    ),
    ...when(alter.length > 0, side, { kind: 'topics', create: [], alter }, `alter topic ${formatList(alter.map(describeAlteration), 3)}`),
    ...when(starts.length > 0, side, { kind: 'link', topics: starts, configs }, `add ${list(starts)} to the mirror`),
    ...(names.length === 0
      ? when(isRunning(standby), side, { kind: 'stop' }, 'delete the mirror connectors, because no topic can be mirrored')
      : when(
          drop.length + starts.length > 0 || !runsAsPlanned(standby, configs, names),
          side,
          { kind: 'run', configs },
          `run the mirror from ${primary.side.name}`,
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

function runsAsPlanned({ connectors, acls }: ObservedSide, configs: readonly ConnectorConfig[], topics: readonly string[]): boolean {
  const [wanted, actual] = [copyingAcls(topics), copyingAclsIn(acls)];
  const isDeployed = (config: ConnectorConfig): boolean =>
    connectors?.some((one) => changedKeys(one.config, config).length === 0 && reportedTargetState(one) === 'running') === true;
  return configs.every(isDeployed) && aclsWithout(wanted, actual).length + aclsWithout(actual, wanted).length === 0;
}

/** Ends the pair on these clusters. The record goes last, because it names what there is to remove. */
export const planMirrorRemoval = (sides: readonly MirrorSide[]): readonly PlannedStep[] =>
  sides.flatMap((side): readonly PlannedStep[] => {
    const record = activeRecordOf(side);
    if (record === null) return [];
    const unblocks = record.denied.map(({ topic }) => topic);
    const raised = topicsWithHeadroom(record);
    // The takeover stays, in case the old primary returns.
    const ended: MirrorRecord = {
      ...withoutHeadroom(record, raised),
      role: 'none',
      endedAs: record.role === 'primary' ? 'primary' : 'standby',
      phase: null,
      topics: [],
      denied: [],
    };
    return [
      { side, step: { kind: 'stop' }, summary: 'delete the mirror connectors' },
      ...headroomSteps(side, record, raised),
      ...(unblocks.length === 0
        ? []
        : [
            {
              side,
              step: { kind: 'acls', create: [], remove: denialsOf(record.denied) },
              summary: `allow writes to ${formatList(unblocks)}`,
              unblocks,
            } as const,
          ]),
      { side, step: { kind: 'clean' }, summary: "remove the mirror's user, ACLs, credentials and internal topics" },
      { side, step: { kind: 'record', record: ended }, summary: 'record that the mirror has ended' },
    ];
  });
