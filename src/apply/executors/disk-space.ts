// Frees and reserves space in data directories. Each script first checks the directory's identity file.
import type { DataDir } from '../../model/component.js';
import { RESERVE_FILE } from '../../model/queries/disks.js';
import { sequentialExecutor, type ExecutorContext } from './executor.js';
import { runScriptStep } from './script-results.js';

const DEADLINE_MS = 600_000;

const ownDirArgs = ({ path, record }: Pick<DataDir, 'path' | 'record'>): readonly string[] => [
  path,
  record.cluster,
  record.component,
  String(record.id),
];

export const diskReserveExecutor = sequentialExecutor<'disk-reserve', ExecutorContext>(({ dir, kb, leaveKb }, context) =>
  runScriptStep(context, `resize the disk reserve in ${dir.path}`, {
    scripts: ['placing', 'own-data-dir', 'disk-reserve'],
    args: [...ownDirArgs(dir), RESERVE_FILE, String(kb), String(leaveKb)],
    deadlineMs: DEADLINE_MS,
  }),
);
