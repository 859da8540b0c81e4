// The offset sampler, run against a simulated broker data directory in every supported shell.
// @module-tag linux
import { mkdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseOffsetSamples, type HostOffsetSamples } from '../../../src/model/queries/offset-samples/ring-parser.js';
import { loadRemoteScript } from '../../../src/hosts/session/scripts.js';
import { isAlive, terminate, TestService } from '../../support/fakes/test-service.js';
import { SHELLS, type ShellName } from '../../support/fakes/test-shells.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const LONG = 120_000;

/** A fake broker that writes its checkpoint files four times per second. */
class Broker {
  readonly service: TestService;
  readonly dirs: readonly string[];
  /** The end offsets that were checkpointed in each second, by file mtime. */
  readonly written = new Map<number, Set<number>>();
  #end = 0;
  readonly #timer: NodeJS.Timeout;

  constructor(shell: ShellName) {
    this.service = new TestService(shell);
    this.dirs = ['logs', 'more logs'].map((name) => join(this.service.host.dir, name));
    for (const dir of this.dirs) mkdirSync(dir);
    this.segment(0, 'page-views-0', 3000);
    this.segment(1, 'orders-12', 70_000);
    writeFileSync(join(this.service.base, 'bin', 'kafka.marks'), this.dirs.map((dir) => `${dir}\n`).join(''));
    this.service.runs('exec sleep 1000');
    this.#timer = setInterval(() => this.#checkpoint(), 250);
  }

  segment(dir: number, replica: string, bytes: number): void {
    const folder = join(this.dirs[dir] ?? '', replica);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, '00000000000000000000.log'), Buffer.alloc(bytes));
    writeFileSync(join(folder, '00000000000000000000.index'), Buffer.alloc(10_000));
  }

  #checkpoint(): void {
    this.#end++;
    for (const [i, text] of [`0\n1\npage-views 0 ${this.#end}\n`, '0\n1\norders 12 7\n'].entries()) {
      const file = join(this.dirs[i] ?? '', 'replication-offset-checkpoint');
      writeFileSync(`${file}.tmp`, text);
      const at = Math.floor(statSync(`${file}.tmp`).mtimeMs / 1000);
      this.written.set(at, (this.written.get(at) ?? new Set()).add(this.#end));
      renameSync(`${file}.tmp`, file);
    }
  }

  /** The pid of the offset sampler, or undefined if it is not running. */
  get marks(): number | undefined {
    return this.service.pid('marks.pid');
  }

  async read(...replica: readonly string[]): Promise<HostOffsetSamples> {
    const outcome = await this.service.host
      .session()
      .run(loadRemoteScript('marks'), [this.service.base, 'kafka', '3600', ...replica], { deadlineMs: LONG });
    expect(outcome).toMatchObject({ kind: 'exit', code: 0, stderr: '' });
    return parseOffsetSamples('h1', outcome.stdout);
  }

  async remove(): Promise<void> {
    clearInterval(this.#timer);
    await this.service.remove();
  }
}

const endsOf = ({ times, tracks }: HostOffsetSamples, replica: string): readonly (readonly [number, number])[] => {
  const { samples, ends } = tracks.get(replica) ?? { samples: [], ends: [] };
  return [...samples].map((mark, i) => [times[mark] ?? NaN, ends[i] ?? NaN]);
};

// These tests mostly wait, so they run concurrently.
describe.concurrent.each(SHELLS)('%s', (shell) => {
  test(
    'samples match the checkpoints of their time, even if the sampler is killed repeatedly',
    { timeout: LONG },
    async ({ onTestFinished }) => {
      const broker = new Broker(shell);
      onTestFinished(() => broker.remove());
      const { service } = broker;
      await service.call('start');
      await waitUntil('the sampler', LONG, () => Promise.resolve(broker.marks !== undefined || 'none'));
      // A new sampler exits if the old one is still alive.
      await terminate(broker.marks, 'SIGTERM');
      const counts = [];
      for (const samples of [2, 4]) {
        const ended = service.sh(join(service.base, 'bin', 'marks.sh'), service.base, 'kafka', '1');
        await waitUntil(`${samples} samples`, LONG, async () => {
          const { length } = endsOf(await broker.read(), 'page-views-0');
          return (length >= samples && broker.marks !== undefined) || `${length} samples`;
        });
        await terminate(broker.marks, 'SIGKILL');
        await ended;
        counts.push((await broker.read()).times.length);
      }
      const marks = await broker.read();
      const ends = endsOf(marks, 'page-views-0');
      expect(ends.length).toBeGreaterThan(2);
      // The checkpoints of the two directories may fall into different seconds.
      const written = (at: number): readonly number[] => [at - 1, at].flatMap((second) => [...(broker.written.get(second) ?? [])]);
      for (const [at, end] of ends) expect(written(at)).toContain(end);
      expect(endsOf(marks, 'orders-12').map(([, end]) => end)).toEqual([7]);
      expect([...(marks.tracks.get('orders-12')?.kib ?? [])]).toEqual([68]);
      expect(endsOf(await broker.read('page-views-0'), 'page-views-0')).toEqual(ends);
      expect(counts).toEqual(counts.toSorted((a, b) => a - b));
    },
  );

  test('the sampler starts and stops with the service', { timeout: LONG }, async ({ onTestFinished }) => {
    const broker = new Broker(shell);
    onTestFinished(() => broker.remove());
    const { service } = broker;
    await service.call('start');
    await waitUntil('the sampler', LONG, () => Promise.resolve(broker.marks !== undefined || 'none'));
    const sampler = broker.marks;
    const process = service.pid('child');
    expect((await service.call('stop', '20')).code).toBe(0);
    expect([sampler, process].map((pid) => isAlive(pid ?? 0))).toEqual([false, false]);
    expect(service.has('marks.pid')).toBe(false);
  });
});
