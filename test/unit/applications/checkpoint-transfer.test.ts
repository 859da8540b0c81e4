// Reads, copies and stages checkpoints with the real host scripts, and through the files of a backup.
// @module-tag linux
import { randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { checkpointsOf } from '../../../src/features/applications/flows/checkpoints.js';
import { afterMoves, formatChanges, pointRuns, type Move } from '../../../src/features/applications/model/changes.js';
import { installOf, type CheckpointSite } from '../../../src/features/applications/model/checkpoint.js';
import { parseOffsetsFile } from '../../../src/features/applications/model/queries.js';
import { filesOf, listCheckpoints, openCheckpoint } from '../../../src/features/backup/live/checkpoint-files.js';
import { saveCheckpoint } from '../../../src/features/backup/live/checkpoint-writer.js';
import type { StreamedFile } from '../../../src/features/backup/model/checkpoints.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';
import { fileOf, freshHost } from '../../support/fixtures/facts.js';

const SST = `state/0/0/left-keyWithIndexToValue/SSTs/000008-${'a'.repeat(70)}.sst`;

function write(path: string, content: string | Buffer): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

const filesIn = (dir: string): readonly string[] =>
  readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(`${dir}/${name}`).isFile())
    .toSorted();

describe.each(SHELLS)('%s', { timeout: 120_000 }, (shell) => {
  let host: TestHost;
  let site: CheckpointSite;
  let query = '';
  let backup = '';

  function plan(batch: number): void {
    write(`${query}/offsets/${batch}`, `v1\n{}\n{"orders":{"0":${10 * batch}}}`);
    write(`${query}/state/0/0/${batch + 1}.delta`, 'delta');
  }

  async function save(): Promise<number> {
    const stored = await site.read();
    return saveCheckpoint(backup, { application: 'totals', at: 1 }, (await listCheckpoints(backup)).at(-1), (isKnown) =>
      site.copy(stored, isKnown),
    );
  }

  async function* newestFiles(): AsyncGenerator<StreamedFile> {
    for (const entry of (await listCheckpoints(backup)).slice(-1)) yield* filesOf(await openCheckpoint(backup, entry));
  }

  beforeEach(() => {
    host = new TestHost(shell);
    const resolved = resolveClusterFromInventory(clusterWith({}, { home: host.home }));
    const live = { session: () => host.session(), signal: new AbortController().signal };
    for (const { current } of checkpointsOf({ resolved, facts: new Map(), live })) site = current;
    query = `${totalsOf(resolved).paths.work}/it's out`;
    backup = `${host.dir}/backup`;
    write(`${site.location}/fams-ops.properties`, "query.work\\:/it's\\ out/\\:id=q\nquery.work\\:/it's\\ out/\\:topic.orders=X\n");
    write(`${query}/metadata`, '{"id":"q"}');
    write(`${query}/${SST}`, randomBytes(300_000));
    for (const name of ['commits/0', 'commits/1', 'commits/.1.crc', 'part-0.parquet']) write(`${query}/${name}`, '');
    for (const batch of [0, 1, 2]) plan(batch);
  });
  afterEach(() => host.remove());

  it('copies the last committed batch, and reads a staged copy with its pending move', async () => {
    const before = filesIn(query);
    await save();
    expect(filesIn(query)).toEqual(before);
    const copy = await site.stage(await site.read(), newestFiles);
    const staged = copy.queries[0]?.location ?? '';
    expect(filesIn(staged)).toEqual([
      'commits/0',
      'commits/1',
      'metadata',
      'offsets/0',
      'offsets/1',
      'state/0/0/1.delta',
      'state/0/0/2.delta',
      SST,
    ]);
    for (const name of filesIn(staged)) expect(readFileSync(`${staged}/${name}`).equals(readFileSync(`${query}/${name}`))).toBe(true);
    rmSync(query, { recursive: true });
    expect(await site.read()).toMatchObject({ queries: [], lost: [query] });
    const move: Move = {
      kind: 'move',
      id: 'm',
      topic: 'orders',
      fromTopicId: 'X',
      toTopicId: 'Y',
      partitions: { 0: pointRuns([[10, 4]]) },
    };
    await site.request('c', [installOf(copy, { id: 'i', chosen: await site.chosen(), origin: '' }), move]);
    expect(afterMoves(await site.read())).toMatchObject([{ batchId: 1, positions: [{ orders: { 0: 4 } }], topicIds: { orders: 'Y' } }]);
  });

  it('transfers only new files, and adds no checkpoint if nothing has changed', async () => {
    await save();
    expect([await save(), (await listCheckpoints(backup)).length]).toEqual([0, 1]);
    write(`${query}/commits/2`, '');
    expect(await save()).toBe(statSync(`${query}/offsets/2`).size + 'delta'.length);
  });

  it.each([200, 450])('copies %i files, which take more than one archive', async (count) => {
    await save();
    const names = Array.from({ length: count }, (_, i) => `state/0/0/left-keyWithIndexToValue/SSTs/${i}.sst`);
    for (const name of names) write(`${query}/${name}`, name);
    await save();
    const { queries } = await site.stage(await site.read(), newestFiles);
    expect(names.map((name) => readFileSync(`${queries[0]?.location}/${name}`, 'utf8'))).toEqual(names);
  });

  it('refuses a checkpoint that lacks a state file, or has an unknown format', async () => {
    rmSync(`${query}/state/0/0/1.delta`);
    await expect(save()).rejects.toThrow('lacks version 1 of state/0/0');
    write(`${query}/state/0/0/2.snapshot`, '');
    await save();
    write(`${query}/offsets/1`, 'v3\n');
    await expect(save()).rejects.toThrow('unknown format');
  });

  it('takes the checkpoint for outdated while another host has the assignment', async () => {
    const { paths } = totalsOf(resolveClusterFromInventory(clusterWith({}, { home: host.home })));
    write(paths.stamp, `${site.location}\ns1\n`);
    expect((await site.read()).isOutdated).toBe(false);
    write(paths.state, JSON.stringify({ state: 'held', cause: 'unassigned', pid: 1, at: '' }));
    expect((await site.read()).isOutdated).toBe(true);
  });

  it('reads the host that has started the application last, whatever the inventory says', () => {
    const resolved = resolveClusterFromInventory(clusterWith({ host: HOSTS[0] }));
    const { paths } = totalsOf(resolved);
    const pending = formatChanges('c', [{ kind: 'install', id: 'i', chosen: { start: 's', at: 1 }, origin: '', from: '/', queries: {} }]);
    const hosts = HOSTS.slice(0, 2).map((name, i) => {
      const report = JSON.stringify({ format: 1, record: { startedAt: String(i + 1) } });
      return [
        name,
        freshHost(name, {
          files: {
            [paths.stamp]: fileOf('/c\ns\n', 0o600),
            [paths.queries]: fileOf(report, 0o600),
            ...(i === 0 && { [paths.changes]: fileOf(pending, 0o600) }),
          },
        }),
      ] as const;
    });
    const live = { session: () => host.session(), signal: new AbortController().signal };
    expect(checkpointsOf({ resolved, facts: new Map(hosts), live })).toMatchObject([
      { current: { host: HOSTS[1] }, next: { host: HOSTS[0] } },
    ]);
  });

  it('stages nothing of an upload that breaks off', async () => {
    await save();
    async function* broken(): AsyncGenerator<StreamedFile> {
      yield* newestFiles();
      throw new Error('the backup is gone');
    }
    await expect(site.stage(await site.read(), broken)).rejects.toThrow('the backup is gone');
    expect(filesIn(site.location)).toEqual(['fams-ops.properties']);
  });
});

it('finds exactly the Kafka sources in an offsets file', async () => {
  const kafka = fc.dictionary(fc.constantFrom('a', 'b.c'), fc.dictionary(fc.nat(9).map(String), fc.maxSafeNat()));
  const other = fc.constantFrom('-', '7', '{"logOffset":3}', '{"a":', '[]');
  const property = fc.property(fc.boolean(), fc.array(fc.oneof(kafka, other)), (isKeyed, sources) => {
    const lines = sources.map((source, i) => `${isKeyed ? `${i}:` : ''}${typeof source === 'string' ? source : JSON.stringify(source)}`);
    expect(parseOffsetsFile([isKeyed ? 'v2' : 'v1', '{}', ...lines].join('\n'))).toEqual(
      sources.filter((source) => typeof source !== 'string'),
    );
  });
  await fc.assert(property, { seed: FUZZ_SEED });
});
