// Creates directories and writes files, with one script per batch of consecutive actions on a host.
import type { ActionExecutor } from './executor.js';
import { runBatchScript, writeEachFile } from './script-results.js';

const PER_PATH_MS = 1000;
const BASE_TIMEOUT_MS = 60_000;

export const dirExecutor: ActionExecutor<'dir'> = {
  run: (actions, context) =>
    runBatchScript(context, {
      scripts: ['placing', 'dir'],
      args: actions.flatMap(({ path, mode }) => [path, mode.toString(8)]),
      deadlineMs: BASE_TIMEOUT_MS + PER_PATH_MS * actions.length,
      steps: actions.map(({ path }) => `create directory ${path}`),
    }),
};

export const fileExecutor: ActionExecutor<'file'> = {
  run: (actions, context) =>
    writeEachFile(
      context,
      actions.map(({ path, mode, text }) => ({ path, mode: mode.toString(8), text })),
    ),
};
