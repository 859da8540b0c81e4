// Moves replicas between the log directories of a broker.
import { AppError } from '../../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { LogDirAdmin, LogDirMove, LogDirSpace, LogDirUsage } from '../../../model/log-dirs.js';
import { groupByTopic } from '../../../model/plan/replicas.js';
import { groupBy } from '../../../util/collections.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { arrayField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';
import { withBroker, type AdminContext } from './connections.js';
import { throwOnErrorCode } from './error-codes.js';
import { readLogDirContents } from './log-dirs.js';
import { throttleLogDirMoves } from './throttle.js';

/** The broker creates the files of every copy before it responds. */
const DEADLINE_MS = 60_000;

export const logDirAdmin = (context: AdminContext): LogDirAdmin => ({
  contents: (id) => withBroker(context, id, readLogDirContents),
  usage: (id) => readUsage(context, id),
  move: (id, moves) => withBroker({ ...context, deadlineMs: DEADLINE_MS }, id, (broker) => startMoves(broker, moves)),
  throttle: (id, bytesPerSecond) => throttleLogDirMoves(context, id, bytesPerSecond),
});

const alterReplicaLogDirs = defineKafkaApiCall(
  'AlterReplicaLogDirs',
  { dirs: structArray({ path: stringField, topics: structArray({ name: stringField, partitions: arrayField(numberField) }) }) },
  { results: structArray({ topicName: stringField, partitions: structArray({ partitionIndex: numberField, errorCode: numberField }) }) },
);

async function startMoves(broker: BrokerClient, moves: readonly LogDirMove[]): Promise<void> {
  const dirs = [...groupBy(moves, ({ to }) => to)].map(([path, arriving]) => ({
    path,
    topics: [...groupByTopic(arriving)].map(([name, ofTopic]) => ({ name, partitions: ofTopic.map(({ partition }) => partition) })),
  }));
  const { results } = await broker.send(alterReplicaLogDirs, { dirs });
  for (const { topicName, partitions } of results)
    for (const result of partitions)
      // The accepted errors mean that the replica has just been deleted or reassigned.
      throwOnErrorCode(broker, `Could not move ${topicName}/${result.partitionIndex} to another log directory`, result, [
        'REPLICA_NOT_AVAILABLE',
        'UNKNOWN_TOPIC_OR_PARTITION',
      ]);
}

/** The space comes from the host: Kafka reports neither which directories share a file system nor what it has yet to delete. */
async function readUsage(context: AdminContext, id: number): Promise<readonly LogDirUsage[]> {
  const { host, dirs } = await withBroker(context, id, async (broker) => ({ host: broker.host, dirs: await readLogDirContents(broker) }));
  const offline = dirs.find(({ isOnline }) => !isOnline);
  if (offline !== undefined)
    throw new AppError('NOT_READY', `Log directory ${offline.path} on ${host} is offline.`, {
      where: { host, file: offline.path },
      todo: ['Run "fams-ops verify --only kafka.log-dirs" for the remedy, then run the same command again.'],
    });
  const session = context.live.session(host);
  const paths = dirs.map(({ path }) => path);
  const outcome = await session.run(loadRemoteScript('log-dir-space'), paths, { deadlineMs: DEADLINE_MS, signal: context.live.signal });
  const lines = requireScriptSuccess(session, outcome, 'report the free space of its log directories').stdout.split('\n');
  return dirs.map((dir, i) => {
    const space = parseLogDirSpace(lines[i] ?? '');
    if (space !== null) return { ...dir, ...space };
    throw new AppError('COMMAND_FAILED', `${host} did not report the free space of ${dir.path}.`, {
      where: { host, file: dir.path },
      todo: [`Check that "stat -f" shows the size of that file system on ${host}.`],
    });
  });
}

/** Parses a line of log-dir-space.sh; null if it is invalid. */
export function parseLogDirSpace(line: string): LogDirSpace | null {
  const [, device, blockSize, blocks, free, deletingKb] = /^(\d+) ([1-9]\d*) ([1-9]\d*) (\d+) (\d+)$/.exec(line) ?? [];
  if (device === undefined) return null;
  return {
    device,
    sizeBytes: Number(blocks) * Number(blockSize),
    freeBytes: Number(free) * Number(blockSize),
    deletingBytes: Number(deletingKb) * 1024,
  };
}
