// Creates directories and writes files, with one script per batch of consecutive actions on a host.
import type { ActionExecutor } from './executor.js';
import { sha256 } from '../../util/sha256.js';
import { runBatchScript } from './script-results.js';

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
    runBatchScript(context, {
      scripts: ['placing', 'file'],
      args: actions.flatMap(({ path, mode, text }) => {
        const bytes = Buffer.from(text, 'utf8');
        return [path, mode.toString(8), sha256(bytes), bytes.toString('base64')];
      }),
      deadlineMs: BASE_TIMEOUT_MS + PER_PATH_MS * actions.length,
      steps: actions.map(({ path }) => `write ${path}`),
    }),
};
