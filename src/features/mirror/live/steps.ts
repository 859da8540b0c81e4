// The changes that provision and failover make to one cluster. Each is idempotent.
import { randomBytes } from 'node:crypto';
import { isMirrorAcl } from '../model/claims.js';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { formatList } from '../../../util/text.js';
import type { MirrorStep, TopicStart } from '../model/state.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { aclsWithout, copyingAcls, copyingAclsIn, denialsOf, planWriteBlock } from '../model/acls.js';
import { resetHeadroom, topicsWithHeadroom, withoutHeadroom } from '../model/configs.js';
import { fenceAclsIn, formatPeerConfig } from '../model/fence.js';
import { headerMarkOf, mirrorInternalTopics, topicsIn, withCopyIds } from '../model/connectors.js';
import { CHECKPOINTS_CONNECTOR, CHECKPOINTS_TOPIC, MIRROR_CONNECTORS, MIRROR_TOPICS, RECORDS_CONNECTOR } from '../model/names.js';
import { connectorOffsetFor, readPositions, withLastRecords, type MirrorStart } from '../model/positions.js';
import {
  amendRecord,
  offsetOf,
  partitionsOf,
  recordOf,
  type PairMember,
  type ObservedMember,
  type Offsets,
  type Wait,
} from '../model/member.js';
import { changedKeys } from '../../connect/model/connector-config.js';
import { lacksTaskGeneration } from '../../connect/model/root-cause.js';
import type { ConnectorConfig } from '../../connect/model/settings.js';
import type { DeployedConnector } from '../../connect/model/admin.js';

/** @param peer null if it is unreachable; no step that needs it is planned then */
export async function applyMirrorStep(step: MirrorStep, member: PairMember, peer: PairMember | null, wait: Wait): Promise<void> {
  switch (step.kind) {
    case 'record':
      return member.save(step.record);
    case 'acls':
      return member.changeAcls(step.create, step.remove);
    case 'topics':
      return member.changeTopics([], step.create, step.alter);
    case 'reset-headroom':
      return resetHeadroom(member, step.topics);
    case 'reset-checkpoints':
      await stopMirror(member);
      return member.changeTopics([CHECKPOINTS_TOPIC], mirrorInternalTopics(step.brokers), []);
    case 'credentials':
      if (peer === null) throw new Error('the credentials of the mirror need both clusters');
      return installCredentials(member, peer, step.isRotation === true);
    case 'link':
      if (peer === null) throw new Error('linking topics needs both clusters');
      return linkTopics(member, peer, step.topics, step.configs, wait);
    case 'run':
      await startMirror(member, step.configs);
      return waitForMirror(member, wait);
    case 'stop':
      return stopMirror(member);
    case 'commit':
      return member.commit({ name: step.group, ...(step.type && { type: step.type }) }, step.offsets);
    case 'clean':
      await liftFence(member);
      await member.changeAcls([], (await member.acls()).filter(isMirrorAcl));
      await member.changeTopics(MIRROR_TOPICS, [], []);
      return member.removeCredentials();
  }
}

async function installCredentials(member: PairMember, peer: PairMember, isRotation: boolean): Promise<void> {
  const password = (isRotation ? null : (await member.credentials()).password) ?? randomBytes(24).toString('base64url');
  await member.installCredentials(password);
  await member.installPeerConfig(formatPeerConfig((await peer.observe(() => false)).clientListener, password));
  await peer.setPassword(password);
  // A task reads its credentials only when it starts.
  for (const { name, state } of await member.connect.connectors())
    if (MIRROR_CONNECTORS.includes(name) && state !== 'STOPPED') await member.connect.restart(name);
}

export async function blockWrites(observed: ObservedMember, topics: readonly string[]): Promise<void> {
  const { member, declaredAcls } = observed;
  const { denied } = planWriteBlock({ acls: await member.acls(), declaredAcls }, member.record()?.denied ?? [], topics);
  await amendRecord(member, { denied });
  // An earlier run may have been killed before it confirmed the ACLs that it created.
  await member.changeAcls(denialsOf(denied), []);
}

const liftFence = async (member: PairMember): Promise<void> => member.changeAcls([], fenceAclsIn(await member.acls()));

/** Ends a failover on the cluster that is the primary afterwards. */
export async function allowWrites(member: PairMember): Promise<void> {
  const record = recordOf(member);
  const raised = topicsWithHeadroom(record);
  await resetHeadroom(member, raised);
  await liftFence(member);
  await member.changeAcls([], denialsOf(record.denied));
  await member.save({ ...withoutHeadroom(record, raised), denied: [], phase: null });
}

/** From here on, not even a task that has missed its stop can write a record or commit a group's offset. */
export const fenceMirror = async (member: PairMember): Promise<void> => member.changeAcls([], copyingAclsIn(await member.acls()));

export async function deleteConnectors(member: PairMember): Promise<void> {
  for (const name of MIRROR_CONNECTORS) await member.connect.delete(name);
}

/** Keeps the connectors' offsets. */
export async function stopMirror(member: PairMember): Promise<void> {
  await fenceMirror(member);
  await deleteConnectors(member);
}

async function putConnectors(member: PairMember, configs: readonly ConnectorConfig[]): Promise<void> {
  for (const config of configs) {
    const name = config['name'] ?? '';
    const current = await member.connect.config(name);
    if (current === null) await member.connect.create(name, config);
    else if (changedKeys(current, config).length > 0) await member.connect.update(name, config);
  }
}

/** Leaves stopped connectors whose offsets can be set. Offset syncs may describe a topic that was since created again, so they are deleted. */
export async function prepareMirror(member: PairMember, brokers: number, configs: readonly ConnectorConfig[], wait: Wait): Promise<void> {
  await stopMirror(member);
  await member.changeTopics(MIRROR_TOPICS, mirrorInternalTopics(brokers), []);
  await putConnectors(member, configs);
  await waitUntilStopped(member, wait);
}

const waitForRecordsConnector = (
  member: PairMember,
  wait: Wait,
  what: string,
  isDone: (connector: DeployedConnector) => boolean,
): Promise<void> =>
  wait(`the connectors on ${member.name} to ${what}`, async () => {
    const found = (await member.connect.connectors()).find(({ name }) => name === RECORDS_CONNECTOR);
    return { done: found !== undefined && isDone(found), detail: found?.state.toLowerCase() ?? 'no status yet' };
  });

const waitUntilStopped = (member: PairMember, wait: Wait): Promise<void> =>
  waitForRecordsConnector(member, wait, 'be stopped', ({ state, tasks }) => state === 'STOPPED' && tasks.length === 0);

/** The mirror must be stopped and fenced. */
export async function setMirrorOffsets(member: PairMember, starts: readonly MirrorStart[], wait: Wait): Promise<void> {
  const stored = await readPositions(member);
  // The checksum and the incidents of an earlier copy must be cleared, even if the offset is the same.
  const changed = starts.filter((one) => one.offset > 0 || stored.has(partitionName(one)));
  if (changed.length === 0) return;
  const wanted = changed.map((one) => connectorOffsetFor(one, member.now()));
  try {
    await member.connect.alterOffsets(RECORDS_CONNECTOR, wanted);
  } catch (error) {
    if (!lacksTaskGeneration(errorMessageOf(error))) throw error;
    // The tasks are fenced, so they copy nothing.
    await member.connect.setState(RECORDS_CONNECTOR, 'running');
    await waitForRecordsConnector(
      member,
      wait,
      'have tasks',
      ({ tasks }) => tasks.length > 0 && tasks.every(({ state }) => state !== 'UNASSIGNED'),
    );
    await member.connect.setState(RECORDS_CONNECTOR, 'stopped');
    await waitUntilStopped(member, wait);
    await member.connect.alterOffsets(RECORDS_CONNECTOR, wanted);
  }
}

/** Lets the connectors write the linked topics of their config, and starts them. */
export async function startMirror(member: PairMember, configs: readonly ConnectorConfig[]): Promise<void> {
  const [wanted, actual] = [copyingAcls(topicsIn(configs[0])), copyingAclsIn(await member.acls())];
  await member.changeAcls(aclsWithout(wanted, actual), []);
  const links = new Map(recordOf(member).topics.map(({ name, link }) => [name, link]));
  const complete = configs.map((config) => withCopyIds(config, (name) => links.get(name)?.id));
  await putConnectors(member, complete);
  await member.changeAcls([], aclsWithout(actual, wanted));
  for (const name of MIRROR_CONNECTORS) await member.connect.setState(name, 'running');
}

/** A failed task also ends the wait: the checks judge whether the mirror works. The checkpoint connector has no task without a group. */
export const waitForMirror = (member: PairMember, wait: Wait): Promise<void> =>
  wait(`the mirror on ${member.name} to start`, async () => {
    const all = await member.connect.connectors();
    const pending = MIRROR_CONNECTORS.filter((name) => {
      const { state = '', tasks = [] } = all.find((one) => one.name === name) ?? {};
      const hasStarted =
        (name === CHECKPOINTS_CONNECTOR || tasks.length > 0) && tasks.every((task) => ['RUNNING', 'FAILED'].includes(task.state));
      return state !== 'FAILED' && !(state === 'RUNNING' && hasStarted);
    });
    return { done: pending.length === 0, detail: pending.length === 0 ? 'started' : `waiting for ${formatList(pending)}` };
  });

/** Waits until no transaction is open and every record is replicated. @returns the end offsets */
export async function waitUntilStable(member: PairMember, partitions: readonly PartitionId[], wait: Wait): Promise<Offsets> {
  let ends: Offsets = new Map();
  await wait(`the open transactions on ${member.name} to end`, async () => {
    const stable = await member.offsets(partitions, 'stable');
    ends = await member.offsets(partitions, 'end');
    const open = partitions.filter((one) => offsetOf(stable, one) !== offsetOf(ends, one)).map(partitionName);
    return { done: open.length === 0, left: open.length, detail: open.length === 0 ? 'none is open' : `open in ${formatList(open)}` };
  });
  return ends;
}

async function linkTopics(
  member: PairMember,
  peer: PairMember,
  starts: readonly TopicStart[],
  configs: readonly ConnectorConfig[],
  wait: Wait,
): Promise<void> {
  const { topics, brokers } = await member.observe((name) => starts.some((start) => start.name === name));
  const complete = configs.map((config) => withCopyIds(config, (name) => topics.get(name)?.id));
  await prepareMirror(member, brokers, complete, wait);
  const links = starts.flatMap((start) => {
    const topic = topics.get(start.name);
    return topic === undefined ? [] : [{ ...topic, ...start }];
  });
  const fresh = partitionsOf(links.filter(({ isFresh }) => isFresh));
  const [first, end] = await Promise.all([member.offsets(fresh, 'first'), member.offsets(fresh, 'end')]);
  const written = fresh.filter((one) => offsetOf(first, one) !== offsetOf(end, one));
  if (written.length > 0 || links.length < starts.length)
    throw new AppError('NOT_READY', `The topics to mirror have changed on ${member.name} since they were planned.`, {
      todo: ['Run the same command again.'],
    });
  const offsetsOf = (isFresh: boolean): readonly MirrorStart[] =>
    links
      .filter((link) => link.isFresh === isFresh)
      .flatMap((link) => partitionsOf([link]).map((one) => ({ ...one, offset: link.from[one.partition] ?? 0 })));
  await setMirrorOffsets(member, [...offsetsOf(true), ...(await withLastRecords(peer, offsetsOf(false)))], wait);
  const linked = new Map(
    links.map(({ name, id, peerId, logStarts }) => [
      name,
      { id, peerId, ...(logStarts !== undefined && { logStarts }), ...headerMarkOf(name) },
    ]),
  );
  await amendRecord(member, {
    topics: (member.record()?.topics ?? []).map(({ name, link }) => ({ name, link: linked.get(name) ?? link })),
  });
}
