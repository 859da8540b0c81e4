// The changes that provision and failover make to one cluster. Each is idempotent.
import { randomBytes } from 'node:crypto';
import { isMirrorAcl } from '../../cluster/mirror.js';
import { AppError } from '../../errors/app-error.js';
import { formatList } from '../../errors/format.js';
import { errorMessageOf } from '../../errors/reason.js';
import type { ConnectorConfig, DeployedConnector } from '../../model/connect.js';
import type { MirrorStep, TopicStart } from '../../model/mirror.js';
import type { TopicPartitionOffset } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { changedKeys } from '../connector-config.js';
import { lacksTaskGeneration } from '../root-cause.js';
import { aclsWithout, copyingAcls, copyingAclsIn, denialsOf, planWriteBlock } from './acls.js';
import { resetHeadroom, topicsWithHeadroom, withoutHeadroom } from './configs.js';
import { mirrorInternalTopics, topicsIn } from './connectors.js';
import { CHECKPOINTS_CONNECTOR, CHECKPOINTS_TOPIC, MIRROR_CONNECTORS, MIRROR_TOPICS, RECORDS_CONNECTOR } from './names.js';
import { connectorOffsetFor, readPositions } from './positions.js';
import { amendRecord, offsetOf, partitionsOf, recordOf, type MirrorSide, type ObservedSide, type Offsets, type Wait } from './side.js';

/** @param peer null if it is unreachable; no step that needs it is planned then */
export async function applyMirrorStep(step: MirrorStep, side: MirrorSide, peer: MirrorSide | null, wait: Wait): Promise<void> {
  switch (step.kind) {
    case 'record':
      return side.save(step.record);
    case 'acls':
      return side.changeAcls(step.create, step.remove);
    case 'topics':
      return side.changeTopics([], step.create, step.alter);
    case 'reset-headroom':
      return resetHeadroom(side, step.topics);
    case 'reset-checkpoints':
      await stopMirror(side);
      return side.changeTopics([CHECKPOINTS_TOPIC], mirrorInternalTopics(step.brokers), []);
    case 'credentials':
      if (peer === null) throw new Error('the credentials of the mirror need both clusters');
      return installCredentials(side, peer);
    case 'link':
      return linkTopics(side, step.topics, step.configs, wait);
    case 'run':
      await startMirror(side, step.configs);
      return waitForMirror(side, wait);
    case 'stop':
      return stopMirror(side);
    case 'commit':
      return side.commit({ name: step.group, ...(step.type && { type: step.type }) }, step.offsets);
    case 'clean':
      await side.changeAcls([], (await side.acls()).filter(isMirrorAcl));
      await side.changeTopics(MIRROR_TOPICS, [], []);
      return side.removeCredentials();
  }
}

export async function hasCredentials(side: MirrorSide, peer: MirrorSide): Promise<boolean> {
  const { password, isComplete } = await side.credentials();
  return isComplete && password !== null && peer.acceptsPassword(password);
}

async function installCredentials(side: MirrorSide, peer: MirrorSide): Promise<void> {
  const password = (await side.credentials()).password ?? randomBytes(24).toString('base64url');
  await side.installCredentials(password);
  await peer.setPassword(password);
  // A task reads its credentials only when it starts.
  for (const { name, state } of await side.connect.connectors())
    if (MIRROR_CONNECTORS.includes(name) && state !== 'STOPPED') await side.connect.restart(name);
}

export async function blockWrites(observed: ObservedSide, topics: readonly string[]): Promise<void> {
  const { side, declaredAcls } = observed;
  const { denied } = planWriteBlock({ acls: await side.acls(), declaredAcls }, side.record()?.denied ?? [], topics);
  await amendRecord(side, { denied });
  // An earlier run may have been killed before it confirmed the ACLs that it created.
  await side.changeAcls(denialsOf(denied), []);
}

/** Ends a failover on the cluster that is the primary afterwards. */
export async function allowWrites(side: MirrorSide): Promise<void> {
  const record = recordOf(side);
  const raised = topicsWithHeadroom(record);
  await resetHeadroom(side, raised);
  await side.changeAcls([], denialsOf(record.denied));
  await side.save({ ...withoutHeadroom(record, raised), denied: [], phase: null });
}

/** From here on, not even a task that has missed its stop can write a record or commit a group's offset. */
export const fenceMirror = async (side: MirrorSide): Promise<void> => side.changeAcls([], copyingAclsIn(await side.acls()));

export async function deleteConnectors(side: MirrorSide): Promise<void> {
  for (const name of MIRROR_CONNECTORS) await side.connect.delete(name);
}

/** The connectors' offsets stay. */
export async function stopMirror(side: MirrorSide): Promise<void> {
  await fenceMirror(side);
  await deleteConnectors(side);
}

async function putConnectors(side: MirrorSide, configs: readonly ConnectorConfig[]): Promise<void> {
  for (const config of configs) {
    const name = config['name'] ?? '';
    const current = await side.connect.config(name);
    if (current === null) await side.connect.create(name, config);
    else if (changedKeys(current, config).length > 0) await side.connect.update(name, config);
  }
}

/** Leaves stopped connectors whose offsets can be set. Offset syncs may describe a topic that was since created again, so they go. */
export async function prepareMirror(side: MirrorSide, brokers: number, configs: readonly ConnectorConfig[], wait: Wait): Promise<void> {
  await stopMirror(side);
  await side.changeTopics(MIRROR_TOPICS, mirrorInternalTopics(brokers), []);
  await putConnectors(side, configs);
  await waitUntilStopped(side, wait);
}

const waitForRecordsConnector = (
  side: MirrorSide,
  wait: Wait,
  what: string,
  isDone: (connector: DeployedConnector) => boolean,
): Promise<void> =>
  wait(`the connectors on ${side.name} to ${what}`, async () => {
    const found = (await side.connect.connectors()).find(({ name }) => name === RECORDS_CONNECTOR);
    return { done: found !== undefined && isDone(found), detail: found?.state.toLowerCase() ?? 'no status yet' };
  });

const waitUntilStopped = (side: MirrorSide, wait: Wait): Promise<void> =>
  waitForRecordsConnector(side, wait, 'be stopped', ({ state, tasks }) => state === 'STOPPED' && tasks.length === 0);

/** The mirror must be stopped and fenced. @param offsets the primary's next offsets to copy */
export async function setMirrorOffsets(side: MirrorSide, offsets: readonly TopicPartitionOffset[], wait: Wait): Promise<void> {
  const stored = await readPositions(side);
  // The checksum and the incidents of an earlier copy must go, even if the offset is the same.
  const changed = offsets.filter((one) => one.offset > 0 || stored.has(partitionName(one)));
  if (changed.length === 0) return;
  const wanted = changed.map((one) => connectorOffsetFor(one, one.offset, side.now()));
  try {
    await side.connect.alterOffsets(RECORDS_CONNECTOR, wanted);
  } catch (error) {
    if (!lacksTaskGeneration(errorMessageOf(error))) throw error;
    // The tasks are fenced, so they copy nothing.
    await side.connect.setState(RECORDS_CONNECTOR, 'running');
    await waitForRecordsConnector(
      side,
      wait,
      'have tasks',
      ({ tasks }) => tasks.length > 0 && tasks.every(({ state }) => state !== 'UNASSIGNED'),
    );
    await side.connect.setState(RECORDS_CONNECTOR, 'stopped');
    await waitUntilStopped(side, wait);
    await side.connect.alterOffsets(RECORDS_CONNECTOR, wanted);
  }
}

/** Lets the connectors write the linked topics of their config, and starts them. */
export async function startMirror(side: MirrorSide, configs: readonly ConnectorConfig[]): Promise<void> {
  const [wanted, actual] = [copyingAcls(topicsIn(configs[0])), copyingAclsIn(await side.acls())];
  await side.changeAcls(aclsWithout(wanted, actual), []);
  await putConnectors(side, configs);
  await side.changeAcls([], aclsWithout(actual, wanted));
  for (const name of MIRROR_CONNECTORS) await side.connect.setState(name, 'running');
}

/** A failed task also ends the wait: the checks judge whether the mirror works. The checkpoint connector has no task without a group. */
export const waitForMirror = (side: MirrorSide, wait: Wait): Promise<void> =>
  wait(`the mirror on ${side.name} to start`, async () => {
    const all = await side.connect.connectors();
    const pending = MIRROR_CONNECTORS.filter((name) => {
      const { state = '', tasks = [] } = all.find((one) => one.name === name) ?? {};
      const hasStarted =
        (name === CHECKPOINTS_CONNECTOR || tasks.length > 0) && tasks.every((task) => ['RUNNING', 'FAILED'].includes(task.state));
      return state !== 'FAILED' && !(state === 'RUNNING' && hasStarted);
    });
    return { done: pending.length === 0, detail: pending.length === 0 ? 'started' : `waiting for ${formatList(pending)}` };
  });

/** Waits until no transaction is open and every record is replicated. @returns the end offsets */
export async function waitUntilStable(side: MirrorSide, partitions: readonly PartitionId[], wait: Wait): Promise<Offsets> {
  let ends: Offsets = new Map();
  await wait(`the open transactions on ${side.name} to end`, async () => {
    const stable = await side.offsets(partitions, 'stable');
    ends = await side.offsets(partitions, 'end');
    const open = partitions.filter((one) => offsetOf(stable, one) !== offsetOf(ends, one)).map(partitionName);
    return { done: open.length === 0, left: open.length, detail: open.length === 0 ? 'none is open' : `open in ${formatList(open)}` };
  });
  return ends;
}

async function linkTopics(side: MirrorSide, starts: readonly TopicStart[], configs: readonly ConnectorConfig[], wait: Wait): Promise<void> {
  const { topics, brokers } = await side.observe((name) => starts.some((start) => start.name === name));
  await prepareMirror(side, brokers, configs, wait);
  const links = starts.flatMap((start) => {
    const topic = topics.get(start.name);
    return topic === undefined ? [] : [{ ...topic, ...start }];
  });
  const fresh = partitionsOf(links.filter(({ isFresh }) => isFresh));
  const [first, end] = await Promise.all([side.offsets(fresh, 'first'), side.offsets(fresh, 'end')]);
  const written = fresh.filter((one) => offsetOf(first, one) !== offsetOf(end, one));
  if (written.length > 0 || links.length < starts.length)
    throw new AppError('NOT_READY', `The topics to mirror have changed on ${side.name} since they were planned.`, {
      todo: ['Run the same command again.'],
    });
  await setMirrorOffsets(
    side,
    links.flatMap((link) => partitionsOf([link]).map((one) => ({ ...one, offset: link.from[one.partition] ?? 0 }))),
    wait,
  );
  const linked = new Map(
    links.map(({ name, id, peerId, logStarts }) => [name, { id, peerId, ...(logStarts !== undefined && { logStarts }) }]),
  );
  await amendRecord(side, { topics: (side.record()?.topics ?? []).map(({ name, link }) => ({ name, link: linked.get(name) ?? link })) });
}
