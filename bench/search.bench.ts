// topics tail --grep against kcat piped into grep, with each codec. FAMS_OPS_BENCH_GB changes the volume.
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../test/support/bed/bed.js';
import { Fams } from '../test/support/bed/fams.js';
import { GENERATIONS, KAFKA_4 } from '../test/support/bed/streaming-generations.js';
import { kcatCommandOf } from '../test/support/clients/kafka-4-client.js';
import { softwareJars } from '../test/support/clients/kafka-jars.js';
import { printFigures, runInterleaved } from './figures.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const RECORDS = Number(process.env['FAMS_OPS_BENCH_GB'] ?? 1) * 5e6;
const WANTED = 'customer-4711@example.org';
const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

/** Lines of 200 bytes that compress about tenfold. One in the middle has the wanted text. */
async function writeOrders(path: string): Promise<void> {
  const file = createWriteStream(path);
  for (let id = 0; id < RECORDS; id += 1) {
    const customer = id === RECORDS >> 1 ? WANTED : `customer-${(id * 7919) % 100_000}@example.com`;
    const order = `{"id":${id},"customer":"${customer}","amount":${(id * 31) % 9973},"note":"`;
    if (!file.write(`${order.padEnd(198, 'leave it at the door ')}"}\n`)) await once(file, 'drain');
  }
  await once(file.end(), 'close');
}

describe.skipIf(!available.ok).each(GENERATIONS)('a search with $name', (generation) => {
  const codecs = ['none', 'gzip', 'snappy', 'lz4', ...(generation === KAFKA_4 ? ['zstd'] : [])];
  let bed: Bed;
  let fams: Fams;
  let kcat: readonly string[];

  async function output(argv: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await bed.operator(argv, { cwd: bed.home });
    if (code !== 0) throw new Error(stderr);
    return stdout;
  }

  const finding = (argv: readonly string[]) => async (): Promise<undefined> => {
    expect((await output(argv)).trimEnd().split('\n')).toEqual([expect.stringContaining(WANTED)]);
    return undefined;
  };

  beforeAll(async () => {
    await softwareJars(generation.kafka);
    bed = await startBed({ hosts: 1, rootfs: 'java', jvm: 'untuned' });
    fams = new Fams(bed);
    fams.usesLauncher = true;
    const topics = codecs.map((name) => `{ name: ${name}, partitions: 1 }`).join(', ');
    await fams.write([1], `kafka: { version: ${generation.kafka.version} }\nstreaming: false\ntopics: [${topics}]`);
    await fams.run('provision');
    kcat = await kcatCommandOf(bed, generation);
    await writeOrders(join(bed.home, 'records'));
  }, 3_600_000);
  afterAll(() => bed.stop());

  it.each(codecs)('%s', async (codec) => {
    await output([...kcat, '-P', '-t', codec, '-z', codec, '-X', 'message.max.bytes=900000', '-l', 'records']);
    // By default, kcat pauses for a second whenever its queue is full.
    const queue = ['-X', 'queued.min.messages=10000000', '-X', 'queued.max.messages.kbytes=2000000'];
    const piped = (...flags: readonly string[]) =>
      finding(['sh', '-c', '"$@" | grep -F -e "$0"', WANTED, ...kcat, '-C', '-t', codec, '-e', '-q', ...flags]);
    const contenders = [
      { name: 'baseline: kcat piped into grep', run: piped() },
      { name: 'the same with a queue of 2 GB', run: piped(...queue) },
      {
        name: 'topics tail --from earliest --grep',
        run: finding(fams.textArgv('topics', 'tail', codec, '--from', 'earliest', '--grep', WANTED)),
      },
      { name: 'topics tail --grep', run: finding(fams.textArgv('topics', 'tail', codec, '--grep', WANTED)) },
    ];
    printFigures(`One of ${RECORDS} records of 200 bytes, ${codec}`, await runInterleaved(contenders, ROUNDS));
  });
});
