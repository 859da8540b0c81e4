// The differences between the two generations of the streaming tier, so that the same suites run against both.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execPath } from 'node:process';
import { gzipSync } from 'node:zlib';
import { resetSnapshotOf } from '../../../src/features/streaming/hot-list/snapshot-text.js';
import type { Bed } from './bed.js';
import type { Faults } from '../faults/faults.js';
import type { TestInventory } from './inventory.js';
import type { RankingDocument } from '../clients/recount.js';
import type { Streaming } from '../fixtures/streaming.js';

export const TOPIC = 'user-behavior-topic';
export const LIST = 'page-popularity-topic';
const SNAPSHOTS = 'fams-ops-snapshots';

export interface CommitContext {
  readonly bed: Bed;
  readonly faults: Faults;
  readonly stream: Streaming;
}

/** A fault in the committed totals, and the message that the calculator must log. */
interface CommitFault {
  readonly inject: (scene: CommitContext) => Promise<unknown>;
  readonly says: RegExp;
}

export interface StreamingGeneration {
  readonly name: string;
  readonly kafka: { readonly version: string; readonly scala: string };
  readonly spark: string;
  readonly jobs: 'spark-1.3' | 'spark-4';
  /** The component whose instances elect a leader. */
  readonly voter: 'zookeeper' | 'controller';
  /** The inventory keys that select this generation, with plaintext access. */
  readonly settings: TestInventory;
  /** kcat flags for this generation's protocol. */
  readonly kcat: readonly string[];
  /** Connection arguments for Kafka's tools. */
  readonly entry: (address: string) => readonly string[];
  /** The command that changes topic configs, without the connection arguments. */
  readonly configure: (topic: string, settings: Readonly<Record<string, string | null>>) => readonly [tool: string, ...args: string[]];
  /** Java flags for a manually started producer. */
  readonly producer: string;
  /** The host of the quorum leader. */
  readonly leader: (scene: CommitContext, hosts: readonly number[]) => Promise<number>;
  /** Discards the totals of a stopped calculator, and also their day, which `hot reset` keeps. */
  readonly beginAnew: (scene: CommitContext) => Promise<unknown>;
  /** Another calculator commits. */
  readonly takenOver: CommitFault;
  /** This fault and `lost` need a stopped calculator. */
  readonly damaged: CommitFault;
  readonly lost: CommitFault;
  /** Whether the brokers reject records whose timestamps are far in the future. */
  readonly refusesTime: boolean;
}

const HOST = 1;
const JOBS = '$HOME/.fams-ops/fams/jobs/fams-jobs.jar';
const ROOT = '/fams-ops/fams/calculator';

/** Uses the fams-ops client, because the ZooKeeper 3.4.6 shell cannot handle values with spaces. */
const SET = `
const [dist, host, path, change] = process.argv.slice(1);
const { openTcp } = await import(dist + 'hosts/tcp.js');
const { ZooKeeperClient } = await import(dist + 'wire/zookeeper/client.js');
const client = await ZooKeeperClient.connect(() => openTcp(host, 2181, { deadlineMs: 10000 }), { host, deadlineMs: 10000 });
const { value } = await client.getData(path);
const [epoch, offset] = value.toString().split(' ').map(Number);
const next = change === 'epoch' ? epoch + 1 + ' ' + offset : epoch + ' ' + change;
await client.setData(path, Buffer.from(next), -1);
await client.close();
`;

/** @param change `epoch` increments the epoch, as another calculator would; any other value is the new snapshot offset */
async function setCommit({ bed }: CommitContext, change: string): Promise<void> {
  const dist = new URL('../../../dist/', import.meta.url).href;
  const argv = [execPath, '--input-type=module', '-e', SET, dist, bed.address(HOST), `${ROOT}/commit`, change];
  const { code, stderr } = await bed.operator(argv, { timeoutMs: 60_000 });
  if (code !== 0) throw new Error(`could not change the commit: ${stderr}`);
}

const SRVR = 'exec 3<>"/dev/tcp/$1/2181"; echo srvr >&3; cat <&3';

const KAFKA_0_8: StreamingGeneration = {
  name: 'Kafka 0.8.2.1 and Spark 1.3.1',
  kafka: { version: '0.8.2.1', scala: '2.10' },
  spark: '1.3.1',
  jobs: 'spark-1.3',
  voter: 'zookeeper',
  settings: {},
  kcat: ['-X', 'api.version.request=false', '-X', 'broker.version.fallback=0.8.2.1', '-X', 'message.timeout.ms=60000'],
  entry: (address) => ['--zookeeper', `${address}:2181`],
  configure: (topic, settings) => [
    ...(['kafka-topics.sh', '--alter', '--topic', topic] as const),
    ...Object.entries(settings).flatMap(([key, value]) => (value === null ? ['--delete-config', key] : ['--config', `${key}=${value}`])),
  ],
  producer: `-cp "${JOBS}:$HOME/spark-1.3.1/lib/*"`,
  leader: async ({ bed }, hosts) => {
    const modes = await Promise.all(hosts.map((host) => bed.operator(['bash', '-c', SRVR, 'bash', bed.address(host)])));
    const leader = hosts[modes.findIndex(({ stdout }) => stdout.includes('Mode: leader'))];
    if (leader === undefined) throw new Error(modes.map(({ stdout, stderr }) => stdout + stderr).join('\n'));
    return leader;
  },
  beginAnew: (scene) => setCommit(scene, '-1'),
  takenOver: {
    inject: (scene) => setCommit(scene, 'epoch'),
    says: /another calculator took over: the committed epoch is \d+, but this calculator has epoch \d+\n.*ended with status 3/,
  },
  damaged: {
    inject: async (scene) => {
      await scene.stream.kcat.produce(SNAPSHOTS, ['this is no snapshot']);
      const [end = 0] = await scene.stream.kcat.ends(SNAPSHOTS, 1);
      await setCommit(scene, String(end - 1));
    },
    says: /the committed snapshot \(fams-ops-snapshots\/0, offset \d+\) is corrupt/,
  },
  lost: {
    inject: (scene) => setCommit(scene, '123456789'),
    says: /the committed snapshot \(fams-ops-snapshots\/0, offset 123456789\) is missing/,
  },
  refusesTime: false,
};

/** Writes the offsets-only record that a calculator produces for a batch without a snapshot. */
async function writeOffsetsRecord({ bed, stream }: CommitContext, { epoch, day, offsets }: RankingDocument, totals: number): Promise<void> {
  const counted = Object.entries(offsets).map(([partition, { from, next }]) => `O ${partition} ${from} ${next}`);
  const file = join(bed.home, 'mark');
  await writeFile(file, gzipSync([`fams-popularity-3 ${epoch} ${Date.now()} 0 ${day}`, ...counted, 'END', ''].join('\n')));
  await stream.kcat.produceFile(SNAPSHOTS, `${epoch} elsewhere ${totals}`, file);
}

/** The variable runs the incident suites against another release, whose log messages and file formats may differ. */
const KAFKA_4_VERSION = process.env['FAMS_OPS_TEST_KAFKA'] ?? '4.4.0';

export const KAFKA_4: StreamingGeneration = {
  name: `Kafka ${KAFKA_4_VERSION} and Spark 4.3.0`,
  kafka: { version: KAFKA_4_VERSION, scala: '2.13' },
  spark: '4.3.0',
  jobs: 'spark-4',
  voter: 'controller',
  settings: { access: 'open', kafka: { version: KAFKA_4_VERSION, heap: '256m' }, controller: { heap: '128m' } },
  kcat: ['-X', 'message.timeout.ms=60000'],
  entry: (address) => ['--bootstrap-server', `${address}:9092`],
  configure: (topic, settings) => {
    const all = Object.entries(settings);
    const added = all.flatMap(([key, value]) => (value === null ? [] : [`${key}=${value}`]));
    const deleted = all.flatMap(([key, value]) => (value === null ? [key] : []));
    return [
      ...(['kafka-configs.sh', '--alter', '--entity-type', 'topics', '--entity-name', topic] as const),
      ...(added.length > 0 ? ['--add-config', added.join(',')] : []),
      ...(deleted.length > 0 ? ['--delete-config', deleted.join(',')] : []),
    ];
  },
  producer: `-Dfams.client="$HOME/.fams-ops/fams/conf/producer-client.properties" -cp "${JOBS}:$HOME/spark-4.3.0/jars/*"`,
  leader: async ({ bed, faults }, hosts) => {
    const status = await faults.tool(HOST, 'kafka-metadata-quorum.sh', ...KAFKA_4.entry(bed.address(HOST)), 'describe', '--status');
    const id = /^LeaderId:\s+(\d+)/m.exec(status)?.[1] ?? '';
    const address = new RegExp(`"id": ${id},[^}]*//([\\d.]+):`).exec(status)?.[1];
    const leader = hosts.find((host) => bed.address(host) === address);
    if (leader === undefined) throw new Error(status);
    return leader;
  },
  beginAnew: async ({ bed, stream }) => {
    const { epoch, offsets } = await stream.newest();
    const bounds = Object.entries(offsets).map(([partition, { next }]) => ({ partition: Number(partition), first: 0, end: next }));
    const file = join(bed.home, 'empty');
    await writeFile(file, resetSnapshotOf({ snapshot: null, epoch, bounds, mode: 'recount', now: Date.now() }));
    await stream.kcat.produceFile(SNAPSHOTS, `${epoch} reset`, file);
  },
  takenOver: {
    inject: ({ stream }) => stream.kcat.produce(SNAPSHOTS, ['from a stranger'], 'none', 'fams-ops-fams-calculator'),
    says: /another calculator took over: this calculator's producer was fenced\n.*ended with status 3/,
  },
  damaged: {
    inject: async ({ bed, stream }) => {
      const { epoch } = await stream.newest();
      const file = join(bed.home, 'damaged');
      await writeFile(file, 'this is no snapshot');
      await stream.kcat.produceFile(SNAPSHOTS, `${epoch} elsewhere`, file);
    },
    says: /the committed snapshot \(fams-ops-snapshots\/0, offset \d+\) is corrupt/,
  },
  lost: {
    inject: async (scene) => {
      const { bed, faults, stream } = scene;
      const [totals = 0] = await stream.kcat.ends(SNAPSHOTS, 1);
      await writeOffsetsRecord(scene, await stream.newest(), totals - 1);
      const until = JSON.stringify({ version: 1, partitions: [{ topic: SNAPSHOTS, partition: 0, offset: totals }] });
      await faults.run(HOST, ['sh', '-c', 'echo "$1" >/tmp/until.json', 'sh', until]);
      const where = KAFKA_4.entry(bed.address(HOST));
      await faults.tool(HOST, 'kafka-delete-records.sh', ...where, '--offset-json-file', '/tmp/until.json');
    },
    says: /the committed snapshot \(fams-ops-snapshots\/0, offset \d+\) is missing/,
  },
  refusesTime: true,
};

export const DEFAULT_GENERATION = KAFKA_0_8;
export const GENERATIONS = [KAFKA_0_8, KAFKA_4];
