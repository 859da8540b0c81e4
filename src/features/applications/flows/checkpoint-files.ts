// Writes and removes the files in a host's run directory that belong to an application's checkpoint.
import type { ExecutorContext, ExecutorResult } from '../../../apply/executors/executor.js';
import { runScriptStep, writeFiles } from '../../../apply/executors/script-results.js';
import type { ComponentName } from '../../../model/cluster.js';

const SCRIPT_MS = 60_000;

/** By suffix; null removes the file. */
export type RunFiles = Readonly<Partial<Record<'checkpoint' | 'reset' | 'changes' | 'queries' | 'failovers' | 'finished', string | null>>>;

/** For a host that no longer has a claim to the checkpoint. */
export const FORGOTTEN: RunFiles = { reset: null, changes: null, queries: null, checkpoint: null };

/** Removes first, then writes, each in the given order. */
export async function setRunFiles(context: ExecutorContext, component: ComponentName, files: RunFiles): Promise<ExecutorResult> {
  const run = `${context.base}/run/${component}`;
  const entries = Object.entries(files);
  const args = [run, ...entries.flatMap(([suffix, text]) => (text === null ? [suffix] : []))];
  const removal = await runScriptStep(context, `change the files of ${component}`, {
    scripts: ['checkpoint-forget'],
    args,
    deadlineMs: SCRIPT_MS,
  });
  const written = entries.flatMap(([suffix, text]) => (text === null ? [] : [{ path: `${run}.${suffix}`, mode: '600', text }]));
  return removal.result === 'failed' || written.length === 0 ? removal : writeFiles(context, written);
}
