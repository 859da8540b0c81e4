// Saves and restores the files of a plain program with the real host scripts.
// @module-tag linux
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, readFileSync, readlinkSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { copyProgramFiles } from '../../../src/features/applications/live/checkpoint/program-files.js';
import { readTemplate } from '../../../src/service-files/formats/templates.js';
import { StateHost, write } from '../../support/applications/state-host.js';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';

const POLL = { timeout: 60_000 };
const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

describe.each(SHELLS)('%s', { timeout: 120_000 }, (shell) => {
  function started(keys: object = {}): StateHost {
    const program = new StateHost(shell, { type: 'java', ...keys });
    onTestFinished(() => program.host.remove());
    program.start();
    return program;
  }

  /** A child of the program appends to one file in each directory, and then to the one that stands for its offset. */
  async function runWriter({
    host: { dir },
    paths,
  }: StateHost): Promise<{ readonly commits: () => number; readonly stop: () => Promise<unknown> }> {
    for (const name of ['applications/program.sh', 'service/process.sh']) write(`${dir}/${basename(name)}`, readTemplate(name));
    write(`${dir}/writer.sh`, `(while :; do printf . >>"$CHECKPOINT/a"; printf . >>b; printf . >>"$COMMITS"; sleep 0.01; done) & wait`);
    const env = { CHECKPOINT: paths.localCheckpoint, COMMITS: `${dir}/commits` };
    const running = execa('sh', [`${dir}/program.sh`, 'run', paths.run, `${dir}/writer.sh`, '2'], { cwd: paths.work, env, reject: false });
    const stop = async (): Promise<unknown> => {
      running.stdin.end();
      return running;
    };
    onTestFinished(async () => {
      await stop();
    });
    const commits = (): number => sizeOf(env.COMMITS);
    await expect.poll(commits, POLL).toBeGreaterThan(0);
    return { commits, stop };
  }

  it('restores both directories with their modes and links, and transfers an unchanged state once', async () => {
    const program = started();
    const { localCheckpoint, work } = program.paths;
    const large = randomBytes(5 << 20);
    write(`${localCheckpoint}/it's $(here)/-a b`, large);
    write(`${work}/.hidden`, 'saved');
    chmodSync(`${work}/.hidden`, 0o750);
    symlinkSync("it's $(here)", `${localCheckpoint}/current`);
    expect((await program.backup()).missing).toEqual([]);
    expect((await program.backup()).outcomes.get('totals')?.newBytes).toBe(0);
    rmSync(localCheckpoint, { recursive: true });
    write(`${work}/later`, '');
    await program.restore();
    expect(readFileSync(`${localCheckpoint}/current/-a b`).equals(large)).toBe(true);
    expect(readlinkSync(`${localCheckpoint}/current`)).toBe("it's $(here)");
    expect([statSync(`${work}/.hidden`).mode & 0o777, existsSync(`${work}/later`)]).toEqual([0o750, false]);
  });

  it('copies a running program and its offsets as of one moment, and lets it go on', async () => {
    const program = started();
    const { commits, stop } = await runWriter(program);
    program.onReadGroups = () => void (program.offset = commits());
    expect((await program.backup()).missing).toEqual([]);
    await expect.poll(commits, POLL).toBeGreaterThan(program.offset + 2);
    await stop();
    await program.restore();
    const [a, b] = [sizeOf(`${program.paths.localCheckpoint}/a`), sizeOf(`${program.paths.work}/b`)];
    expect(['0,0', '1,0', '1,1']).toContain([a - program.offset, b - program.offset].join());
  });

  it('ends a pause that takes too long, and saves nothing', async () => {
    const program = started();
    const { commits } = await runWriter(program);
    const access = { session: program.host.session(), signal: new AbortController().signal };
    const untilResumed = (): Promise<void> => expect.poll(commits, POLL).toBeGreaterThan(commits() + 2);
    const files = { hasState: true, bytes: 0, caches: [], stores: [], links: [] };
    await expect(copyProgramFiles(access, program.paths, [files, untilResumed, () => false], 1).next()).rejects.toThrow(
      'pause of 1 seconds',
    );
  });

  it('is partial if another process writes during each copy', async () => {
    const program = started();
    write(`${program.paths.work}/a`, '');
    program.onReadGroups = () => write(`${program.paths.work}/a`, randomBytes(8));
    expect((await program.backup()).missing).toEqual([expect.stringContaining('changed during each copy')]);
  });

  it.each([
    ['Kafka Streams', {}, 'totals/kafka-streams-process-metadata'],
    ['state: cache', { state: 'cache' }, 'a.db'],
  ])('saves nothing of %s, and is complete', async (_title, keys, file) => {
    const program = started(keys);
    for (const name of [file, 'totals/0_0/.checkpoint']) write(`${program.paths.localCheckpoint}/${name}`, '');
    expect(await program.backup()).toEqual({ outcomes: new Map([['totals', null]]), missing: [], notes: [] });
  });

  it('leaves the cache of Kafka Streams out of the other files', async () => {
    const program = started();
    const { localCheckpoint } = program.paths;
    for (const name of ['own', 'totals/kafka-streams-process-metadata']) write(`${localCheckpoint}/${name}`, '');
    await program.backup();
    await program.restore();
    expect(['own', 'totals'].map((name) => existsSync(`${localCheckpoint}/${name}`))).toEqual([true, false]);
  });

  it('is partial for a store of Kafka Streams that has no changelog', async () => {
    const program = started();
    const stores = ['0_0/rocksdb/sums', '0_1/rocksdb/sums', '1_0/daily/daily.1700000000000', 'global/rocksdb/prices'];
    for (const name of ['kafka-streams-process-metadata', ...stores.map((store) => `${store}/CURRENT`)])
      write(`${program.paths.localCheckpoint}/totals/${name}`, '');
    const named = (await program.backup()).missing.map((text) => /^The store (\w+) .* has no changelog/.exec(text)?.[1]);
    expect(named.toSorted()).toEqual(['daily', 'sums']);
  });

  it('is partial without the files behind a link, and those beside the code', async () => {
    const program = started();
    symlinkSync(program.host.tools, `${program.paths.localCheckpoint}/data`);
    write(program.paths.state, JSON.stringify({ state: 'running', pid: 1, at: '', written: { code: 'a.db' } }));
    expect((await program.backup()).missing).toEqual([
      expect.stringMatching(/link .*\/data /),
      expect.stringMatching(/beside its code.*a\.db/),
    ]);
  });

  it('is partial for the checkpoint of a DStream', async () => {
    const program = started({ type: 'spark' });
    expect((await program.backup()).missing).toEqual([expect.stringContaining('"state: cache"')]);
  });

  it('has counted exactly the records before its offset after each restore', async () => {
    const steps = fc.array(fc.constantFrom('consume', 'consume', 'backup', 'lose', 'go back'), { minLength: 4, maxLength: 8 });
    const property = fc.property(steps, async (history) => {
      const program = started();
      const total = `${program.paths.localCheckpoint}/total`;
      for (const step of ['consume', 'backup', ...history]) {
        if (step === 'consume') {
          program.start();
          write(total, '.'.repeat(sizeOf(total) + 1));
          program.offset += 1;
        }
        if (step === 'backup') expect((await program.backup()).missing).toEqual([]);
        if (step === 'lose') rmSync(program.host.home, { recursive: true });
        if (step === 'lose') await program.restore({ named: [], isWholeBackup: true });
        if (step === 'go back') await program.restore();
        expect(sizeOf(total)).toBe(program.offset);
      }
    });
    await fc.assert(property, { seed: FUZZ_SEED, numRuns: 6 });
  });
});
