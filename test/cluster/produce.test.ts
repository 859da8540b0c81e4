// Runs `topics produce` beside a kcat producer during a rolling restart, on both Kafka generations. kcat reads the result.
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const PARTITIONS = 6;
const WAIT_MS = 120_000;
/** Paces the input so that a request is in flight at most leader changes. Nothing waits for it. */
const PACE_MS = 20;
const numbered = (from: number, count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `key-${(from + i) % 101}:line ${from + i}`);

const topics = [
  ...['orders', 'reference', 'interrupted'].map((name) => ({ name, partitions: PARTITIONS })),
  { name: 'small', partitions: 3, config: { 'max.message.bytes': 10_000 } },
  { name: 'headers', partitions: 1 },
];

describeGenerations('topics produce', { hosts: 3, inventory: { streaming: false, topics } }, ({ bed, generation, fams, kcat }) => {
  const inputFile = async (lines: readonly string[]): Promise<string> => {
    const file = join(bed.home, 'input.txt');
    await writeFile(file, `${lines.join('\n')}\n`);
    return file;
  };
  const start = (topic: string) => {
    const child = fams.spawn('topics', 'produce', topic, '--key-separator', ':');
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    return { child, ended: once(child, 'close').then(() => ({ code: child.exitCode, output })) };
  };
  const waitForRecords = (topic: string): Promise<unknown> =>
    waitUntil(`a record in ${topic}`, WAIT_MS, async () => (await kcat.ends(topic, PARTITIONS)).some((end) => end > 0) || 'none yet');

  it('stores every line once and in order during a rolling restart', async () => {
    const { child, ended } = start('orders');
    const restarted = new AbortController();
    let sent = 0;
    const feeding = (async (): Promise<void> => {
      for (; !restarted.signal.aborted; sent += 20) {
        child.stdin.write(`${numbered(sent, 20).join('\n')}\n`);
        await sleep(PACE_MS);
      }
      child.stdin.end();
    })();
    await waitForRecords('orders');
    const other = kcat.write('orders', 'other');
    await fams.succeed('restart', 'kafka', '--yes').finally(() => restarted.abort());
    await Promise.all([feeding, other.stop()]);
    const { code, output } = await ended;
    expect(code, output).toBe(0);
    expect(output).toMatch(new RegExp(`"acknowledged": ?${sent}\\b`));
    await kcat.produceKeyed('reference', numbered(0, sent), '-X', 'max.in.flight=1');
    const stored = await kcat.dump('orders', false);
    expect(stored.filter((line) => line.includes(':line '))).toEqual(await kcat.dump('reference', false));
    expect(stored.filter((line) => line.includes(':other-')).length).toBeGreaterThan(0);
  });

  it.each([10_001, 9990])('stops before a line of %i bytes, and resumes after it', async (bytes) => {
    const lines = numbered(0, 2000).map((line) => `${bytes} ${line}`);
    const stored = async (): Promise<readonly string[]> => (await kcat.consume('small')).filter((line) => line.startsWith(`${bytes} `));
    const file = await inputFile(lines.toSpliced(1500, 0, 'x'.repeat(bytes)));
    const { code, error } = await fams.run('topics', 'produce', 'small', file);
    expect([code, error.what, error.todo.join()]).toEqual([
      1,
      expect.stringContaining('line 1501:'),
      expect.stringContaining('tail -n +1501'),
    ]);
    expect((await stored()).toSorted()).toEqual(lines.slice(0, 1500).toSorted());
    await fams.succeed('topics', 'produce', 'small', file, '--lines', '1502-');
    expect((await stored()).toSorted()).toEqual(lines.toSorted());
  });

  it('says how far it got after Ctrl-C', async () => {
    const { child, ended } = start('interrupted');
    child.stdin.write(`${numbered(0, 200_000).join('\n')}\n`);
    await waitForRecords('interrupted');
    child.kill('SIGINT');
    const { code, output } = await ended;
    expect(code, output).toBe(130);
    expect(output).toContain(`tail -n +${(await kcat.consume('interrupted')).length + 1}"`);
  });

  it.runIf(generation === KAFKA_4)('keeps the order, repeats and null values of headers', async () => {
    const headers = [
      { key: 'a', value: '1' },
      { key: 'b', value: null },
      { key: 'a', value: '2' },
    ];
    await fams.succeed('topics', 'produce', 'headers', await inputFile([JSON.stringify({ value: 'v', headers })]), '--input', 'json');
    expect(await kcat.dump('headers', false)).toEqual(['0 - -1: 1:v [a=1,b=NULL,a=2]']);
  });
});
