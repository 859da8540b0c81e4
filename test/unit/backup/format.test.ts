// Seeded property tests of the backup format: what is written is read back, and damage is always reported.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { EMPTY_PARTITION, newCopy } from '../../../src/features/backup/model/copies.js';
import { claimDirectory, commitManifest, openBackup } from '../../../src/features/backup/live/directory.js';
import type { PartitionCopy, TopicCopy } from '../../../src/features/backup/model/manifest.js';
import { segmentsOf } from '../../../src/features/backup/live/partition-files.js';
import { BackupPartition, recordsOfSlice } from '../../../src/features/backup/live/partition-reader.js';
import { producibleBatches } from '../../../src/features/backup/live/rebatch.js';
import { SegmentWriter } from '../../../src/features/backup/live/segments.js';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import { batchHeaderOf, hasValidCrc, rawRecordsOf, setProducer, type RawRecord } from '../../../src/wire/kafka-4/raw-batch.js';
import { corrupted, fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';

const root = mkdtempSync(join(tmpdir(), 'fams-backup-'));
const newDir = (): string => mkdtempSync(join(root, 'case-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

const RUNS = { seed: 42, numRuns: 30 };
const bytes = fc.option(fc.uint8Array({ maxLength: 300 }).map((array) => Buffer.from(array)));
const content = fc.record({ key: bytes, value: bytes, headers: fc.array(fc.record({ key: fc.string(), value: bytes }), { maxLength: 2 }) });
/** Batches of records with gaps between their offsets and unordered timestamps. */
const batches = fc
  .array(fc.array(fc.record({ gap: fc.nat(3), time: fc.integer({ min: 0, max: 2 ** 41 }), content }), { minLength: 1, maxLength: 6 }), {
    minLength: 1,
    maxLength: 4,
  })
  .map((groups) => {
    let offset = -1;
    return groups.map((group) =>
      group.map(({ gap, time, content: one }): RawRecord => ({ offset: (offset += gap + 1), time, content: encodeContent(one) })),
    );
  });

async function writePartition(groups: readonly (readonly RawRecord[])[]): Promise<{ dir: string; saved: PartitionCopy }> {
  const dir = newDir();
  let next = 0;
  for (const [i, group] of groups.entries()) {
    const range = { from: next, next: (group.at(-1)?.offset ?? 0) + 1, writtenAt: 1 };
    const writer = new SegmentWriter(dir);
    await writer.append([buildBatch(group, i % 2 === 1)]);
    ({ next } = await writer.commit(range));
  }
  return { dir, saved: { ...EMPTY_PARTITION, next, records: groups.flat().length } };
}

async function readAll(dir: string, saved: PartitionCopy): Promise<readonly RawRecord[]> {
  const records: RawRecord[] = [];
  for await (const slice of new BackupPartition(await segmentsOf(dir, saved)).slices(0, saved.records))
    records.push(...recordsOfSlice(slice));
  return records;
}

describe('the data files of a partition', () => {
  it('return the records that were written, and translate offsets and times like a linear search', () =>
    fc.assert(
      fc.property(batches, fc.nat(70), fc.integer({ min: 0, max: 2 ** 41 }), async (groups, offset, time) => {
        const [{ dir, saved }, all] = [await writePartition(groups), groups.flat()];
        const indexOf = (matches: (record: RawRecord) => boolean): number => (all.some(matches) ? all.findIndex(matches) : all.length);
        const partition = new BackupPartition(await segmentsOf(dir, saved));
        expect(await readAll(dir, saved)).toEqual(all);
        expect(await partition.firstRecord()).toEqual(all[0]);
        expect((await partition.indexesOf([offset])).get(offset)).toBe(indexOf((record) => record.offset >= offset));
        expect(await partition.indexAfter(time)).toBe(indexOf((record) => record.time > time));
      }),
      RUNS,
    ));

  it('become batches within the size limit and without gaps, from any index on', () =>
    fc.assert(
      fc.property(batches, fc.nat(5), fc.integer({ min: 1500, max: 4000 }), async (groups, from, maxBytes) => {
        const { dir, saved } = await writePartition(groups);
        const found: RawRecord[] = [];
        for await (const batch of producibleBatches(new BackupPartition(await segmentsOf(dir, saved)).slices(from, saved.records), {
          maxBytes,
        })) {
          expect([batch.length <= maxBytes, batchHeaderOf(batch).isAsProduced, hasValidCrc(setProducer(batch, maxBytes, from))]).toEqual([
            true,
            true,
            true,
          ]);
          found.push(...rawRecordsOf(batch));
        }
        const withoutOffset = (record: RawRecord): RawRecord => ({ ...record, offset: 0 });
        expect(found.map(withoutOffset)).toEqual(groups.flat().slice(from).map(withoutOffset));
      }),
      RUNS,
    ));

  it('are reported as damaged if one is changed, truncated or missing', () =>
    fc.assert(
      fc.property(batches, fc.nat(), fc.constantFrom('flip', 'truncate', 'remove'), async (groups, place, damage) => {
        const { dir, saved } = await writePartition(groups);
        const path = join(dir, readdirSync(dir)[place % groups.length] ?? '');
        const file = readFileSync(path);
        const at = place % file.length;
        file.writeUInt8(file.readUInt8(at) ^ 1, at);
        if (damage === 'remove') rmSync(path);
        else writeFileSync(path, damage === 'flip' ? file : file.subarray(0, at));
        await expect(readAll(dir, saved)).rejects.toMatchObject({ code: 'BACKUP_INVALID' });
      }),
      RUNS,
    ));

  it('cannot hang or crash the batch reader', async () => {
    const samples = (await fc.sample(batches, { seed: 42, numRuns: 10 })).map(([group = []], i) => buildBatch(group, i % 2 === 1));
    await fuzzBinaryParser(corrupted(samples), (batch) => {
      try {
        for (const { content: read } of recordsOfSlice({ batch, from: 0, to: Infinity, path: 'file' }))
          expect(read.length).toBeGreaterThan(0);
      } catch (error) {
        expect(error).toMatchObject({ code: 'BACKUP_INVALID' });
      }
    });
  });
});

describe('a backup directory', () => {
  const SOURCE = { source: 'shop', clusterId: 'a', isLegacy: false };
  const copy = newCopy('orders', 't', undefined, 1);
  const backupWith = async (change: Partial<TopicCopy>): Promise<string> => {
    const dir = newDir();
    await claimDirectory(dir, SOURCE);
    await commitManifest(dir, { at: 1, copies: [{ ...copy, ...change }], acls: [], quotas: [], missing: [] });
    return dir;
  };

  it.for([{ topic: '..' }, { topic: '../x' }, { topic: '/etc' }, { directory: '../../../../tmp/x' }])(
    'is invalid with the path %o',
    async (change) => {
      await expect(openBackup(await backupWith(change))).rejects.toMatchObject({ code: 'BACKUP_INVALID' });
    },
  );

  it('is refused in a newer format, for another cluster, or with other files', async () => {
    const [dir, other] = [await backupWith({}), newDir()];
    expect((await openBackup(dir)).manifest.copies).toEqual([copy]);
    await expect(claimDirectory(dir, { ...SOURCE, clusterId: 'b' })).rejects.toThrow('another cluster');
    writeFileSync(join(dir, 'backup.json'), '{"format":2}');
    await expect(openBackup(dir)).rejects.toThrow('has format 2');
    writeFileSync(join(other, 'notes.txt'), '');
    await expect(claimDirectory(other, SOURCE)).rejects.toThrow('other files: notes.txt');
  });
});
