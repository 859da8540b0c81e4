// backup and restore against kcat, and the cost of flushing, on 200-byte records.
// FAMS_OPS_BENCH_GB and FAMS_OPS_BENCH_PARTITIONS change the volume.
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../test/support/bed/bed.js';
import { Fams } from '../test/support/bed/fams.js';
import { kcatCommandOf } from '../test/support/clients/kafka-4-client.js';
import { softwareJars } from '../test/support/clients/kafka-jars.js';
import { GENERATIONS } from '../test/support/bed/streaming-generations.js';
import { printFigures, runInterleaved, type Contender } from './figures.js';
import { withOpenSsh, assertExitCode } from './fresh-hosts.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
const RECORDS = Number(process.env['FAMS_OPS_BENCH_GB'] ?? 1) * 5e6;
const PARTITIONS = Number(process.env['FAMS_OPS_BENCH_PARTITIONS'] ?? 6);
const SINGLE_RECORDS = 3000;
const HOSTS = [1, 2, 3];
const available = bedAvailable();
if (!available.ok) console.log(`skipped: ${available.reason}`);

describe.skipIf(!available.ok).each(GENERATIONS)('backup and restore with $name', (generation) => {
  let bed: Bed;
  let fams: Fams;
  let kcat: readonly string[];
  const peakMb = new Map<string, number>();
  const path = (name: string): string => join(bed.home, name);

  const shell = async (script: string, ...args: readonly string[]): Promise<undefined> => {
    const { code, stderr } = await bed.operator(['sh', '-c', script, 'sh', ...args], { cwd: bed.home });
    if (code !== 0) throw new Error(`${script}: ${stderr}`);
    return undefined;
  };
  const produce = (topic: string): Promise<undefined> =>
    shell('"$@" -X topic.request.required.acks=-1 -l records', ...kcat, '-P', '-t', topic);
  const recreate = (topic: string) => async (): Promise<void> => {
    assertExitCode(await fams.run('topics', 'delete', topic, '--confirm', topic));
    await fams.run('provision');
  };

  /** @returns the time until stderr matches `until`, or else until the end */
  async function timeCommand(cli: Fams, name: string, args: readonly string[], until?: RegExp): Promise<number> {
    const began = performance.now();
    const child = cli.spawn(...args);
    let output = '';
    const times: number[] = [];
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => {
        output += chunk.toString();
        if (until?.test(output) === true) times.push(performance.now() - began);
      });
    const sampler = setInterval(() => {
      void readFile(`/proc/${String(child.pid)}/status`, 'utf8').then(
        (status) => peakMb.set(name, Math.max(peakMb.get(name) ?? 0, Number(/VmHWM:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1000)),
        () => undefined,
      );
    }, 200);
    const code = await new Promise((resolve) => child.once('close', resolve));
    clearInterval(sampler);
    if (code !== 0) throw new Error(`${name}: ${output}`);
    return times[0] ?? performance.now() - began;
  }

  beforeAll(async () => {
    await softwareJars(generation.kafka);
    bed = await startBed({ hosts: HOSTS.length, rootfs: 'java', jvm: 'untuned' });
    fams = new Fams(bed);
    fams.usesLauncher = true;
    const topics = Object.entries({ source: '', copy: '', unflushed: `flush.messages: ${Number.MAX_SAFE_INTEGER}` })
      .map(([name, config]) => `{ name: ${name}, partitions: ${PARTITIONS}, config: { ${config} } }`)
      .join(', ');
    await fams.write(
      HOSTS,
      `kafka: { version: ${generation.kafka.version}, config: { log.segment.delete.delay.ms: 0 } }\nstreaming: false\ntopics: [${topics}]`,
    );
    await fams.run('provision');
    kcat = await kcatCommandOf(bed, generation);
    await shell('head -c "$1" /dev/urandom | base64 -w 200 >records', String(RECORDS * 150));
    await produce('source');
  }, 3_600_000);
  afterAll(async () => {
    console.log(`  Peak memory: ${[...peakMb].map(([name, mb]) => `${name} ${mb.toFixed(0)} MB`).join(', ')}`);
    await bed.stop();
  });

  const after = (prepare: () => Promise<unknown>, name: string, run: () => Promise<number | undefined>): Contender => ({
    name,
    run: async () => {
      await prepare();
      // Otherwise one contender waits for the disk to write what another has left in the page cache.
      await shell('sync');
      const began = performance.now();
      return (await run()) ?? performance.now() - began;
    },
  });
  const backup = (cli = fams): Promise<number> => timeCommand(cli, 'backup', ['backup', path('backup'), '--topics', 'source']);
  const title = `${RECORDS} records of 200 bytes in ${PARTITIONS} partitions`;

  it('reads', async () => {
    const remove = (name: string) => () => rm(path(name), { recursive: true, force: true });
    const openSsh = await withOpenSsh(bed, fams);
    const reads = [
      after(remove('dump'), 'baseline: kcat reads to a file', () => shell('"$@" -e -q >dump', ...kcat, '-C', '-t', 'source')),
      after(remove('backup'), 'backup', backup),
      after(remove('backup'), 'backup with connection: openssh', () => backup(openSsh)),
    ];
    printFigures(`Reading ${title}`, await runInterleaved(reads, ROUNDS));
    const idle = [
      after(
        () => Promise.resolve(),
        'baseline: verify --fast',
        () => fams.run('verify', '--fast').then(() => undefined),
      ),
      { name: 'backup with nothing new', run: backup },
    ];
    printFigures(`Nothing new in ${PARTITIONS} partitions`, await runInterleaved(idle, Math.max(3, ROUNDS)));
  });

  it('writes', async () => {
    await backup();
    const writes = [
      after(recreate('copy'), 'baseline: kcat writes with acks=all', () => produce('copy')),
      after(recreate('copy'), 'restore without its read-back', () =>
        timeCommand(fams, 'restore', ['restore', path('backup'), '--as', 'copy', '--yes'], /All records are written/),
      ),
    ];
    printFigures(`Writing ${title}`, await runInterleaved(writes, ROUNDS));
  });

  it('flushes', async () => {
    const compare = (write: (topic: string) => Promise<undefined>): readonly Contender[] => [
      after(recreate('unflushed'), 'baseline: without flushing', () => write('unflushed')),
      after(recreate('copy'), 'each batch is flushed', () => write('copy')),
    ];
    const oneByOne = (topic: string): Promise<undefined> => {
      const settings = [
        'request.required.acks=-1',
        'linger.ms=0',
        'batch.num.messages=1',
        'max.in.flight=1',
        'socket.nagle.disable=true',
      ].flatMap((one) => ['-X', one]);
      return shell(`head -n ${SINGLE_RECORDS} records | "$@"`, ...kcat, '-P', '-t', topic, '-p', '0', ...settings);
    };
    printFigures(`kcat writes ${title}`, await runInterleaved(compare(produce), ROUNDS));
    printFigures(
      `kcat writes ${SINGLE_RECORDS} records, each after the previous one is acknowledged`,
      await runInterleaved(compare(oneByOne), ROUNDS),
    );
  });
});
