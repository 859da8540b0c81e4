// The free space that the monitor's backups leave on their disk.
import { mkdtempSync, readdirSync, rmSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PartialBackupFile, withDiskReserve } from '../../../src/features/backup/live/files.js';

it('refuses a write into the reserve, and only while one is set', async () => {
  const root = mkdtempSync(join(tmpdir(), 'fams-reserve-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const dir = join(root, 'new-partition');
  const save = async (name: string): Promise<void> => {
    const file = new PartialBackupFile(dir);
    await file.append([Buffer.from('record')]);
    await file.commit(name);
  };
  const { blocks, bsize } = statfsSync(root);
  await withDiskReserve(1, () => save('first'));
  const refused = withDiskReserve(blocks * bsize, () => save('second'));
  await expect(refused).rejects.toThrow('less than the reserve');
  await expect(refused).rejects.toMatchObject({ code: 'OUTPUT_FAILED' });
  expect(readdirSync(dir)).toEqual(['first']);
  await save('third');
  expect(readdirSync(dir)).toEqual(['first', 'third']);
});
