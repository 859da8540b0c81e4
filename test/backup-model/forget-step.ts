// Ends a history with backup --forget, at first killed: nothing that Kafka has is lost, and no file keeps anything else.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isStaging } from '../../src/model/queries/topics.js';
import { decodeContent, rawRecordsOf, splitBatches } from '../../src/wire/kafka-4/raw-batch.js';
import { idsOf, readableOf, without } from './records.js';
import { describeExit, type World } from './world.js';

/** The values in all data files below the directory, whether a manifest lists them or not. */
export function storedValuesOf(dir: string, topic: string): ReadonlySet<string> {
  const files = readdirSync(dir, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name)).filter((path) => path.includes(`/topics/${topic}/`));
  const records = paths.flatMap((path) => splitBatches(readFileSync(path)).flatMap(rawRecordsOf));
  return new Set(records.flatMap(({ content }) => decodeContent(content).value?.toString() ?? []));
}

export async function checkForget(world: World): Promise<void> {
  const { commands, cluster, history } = world;
  const name = history.topics.find((one) => cluster.topics.has(one));
  if (name === undefined || [...cluster.topics.values()].some(isStaging)) return;
  const flags = { topics: [], exclude: [], keepMs: null, checkEveryMs: null, allowDataLoss: false };
  const readable = readableOf(cluster.topics.get(name));
  const [live, saved] = [idsOf(readable), idsOf((await world.probe(name)).records)];
  const requireRestorable = async (expected: Iterable<string>): Promise<void> => {
    world.reportAny('--forget keeps what Kafka has', `${name} lacks`, without(new Set(expected), idsOf((await world.probe(name)).records)));
  };
  cluster.now += 1000;
  await commands.backup({ ...flags, forget: [name], confirm: name }, { killAt: 1 + ((7 * world.trace.length) % 40) }, undefined);
  await requireRestorable([...live].filter((id) => saved.has(id)));
  for (const forget of [[name], []]) {
    cluster.now += 1000;
    const exit = await commands.backup({ ...flags, forget, confirm: name }, {}, undefined);
    if (exit.status === 'DATA_REFUSED') return;
    if (exit.status !== 0) world.report('--forget succeeds', describeExit(exit));
  }
  await requireRestorable(live);
  const values = new Set(readable.flatMap(({ content }) => decodeContent(content).value?.toString() ?? []));
  world.reportAny('--forget erases', `the files of ${name} have`, without(storedValuesOf(commands.directory.path, name), values));
}
