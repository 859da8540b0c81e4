// Recognizes what a run on the operator's machine has left in a project. Once installed, it would replace the state on the host.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { reading, type CodeFile } from './code-tree.js';

const TABLE_LOGS = ['_delta_log', '_spark_metadata'];
const SUCCESS_MARKER = '_SUCCESS';

/** A table is one of Delta or Iceberg, or the output of a file sink or a batch job. */
export function localStateOf({ path, localPath, stats }: CodeFile): 'checkpoint' | 'table' | undefined {
  if (!stats.isDirectory() || path.includes('node_modules/')) return undefined;
  if (TABLE_LOGS.some((name) => existsSync(join(localPath, name)))) return 'table';
  // The parts of a saved Spark ML model have the marker too, and programs only read them.
  if (existsSync(join(localPath, SUCCESS_MARKER)) && !existsSync(join(localPath, '..', 'metadata', SUCCESS_MARKER))) return 'table';
  const metadata = join(localPath, 'metadata');
  if (!existsSync(metadata)) return undefined;
  if (statSync(metadata).isFile()) return existsSync(join(localPath, 'offsets')) ? 'checkpoint' : undefined;
  return reading(metadata, () => readdirSync(metadata)).some((name) => /^v?\d.*\.metadata\.json$/.test(name)) ? 'table' : undefined;
}
