import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { journalDirOf } from '../../apply/journal.js';
import { hasErrorCode } from '../../errors/reason.js';
import type { DiagArchiveBuilder } from './collection.js';

const MAX_JOURNALS = 10;

/** Never rejects. */
export async function collectRunJournals(archive: DiagArchiveBuilder, cluster: string, env: NodeJS.ProcessEnv): Promise<void> {
  const dir = journalDirOf(cluster, env);
  await archive.attempt(null, 'journals', async () => {
    const names = await readdir(dir).catch((error: unknown) => {
      // There are no journals until a command that makes changes has run on this machine.
      if (hasErrorCode(error, 'ENOENT')) return [];
      throw error;
    });
    const runs = names.filter((name) => name.endsWith('.jsonl')).toSorted();
    for (const name of runs.slice(-MAX_JOURNALS)) archive.addJsonLines(`runs/${name}`, await readFile(join(dir, name), 'utf8'));
  });
}
