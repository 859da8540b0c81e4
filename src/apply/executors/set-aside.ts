// Moves the damaged files of a stopped node out of its data directory. See plan/repair/stages.ts.
import { runUntilFirstFailure, type ActionExecutor } from './executor.js';
import { runScriptStep } from './script-results.js';

/** Allows for reading or copying the whole metadata log. */
const DEADLINE_MS = 600_000;

export const setAsideExecutor: ActionExecutor<'set-aside'> = {
  run: (actions, context) =>
    runUntilFirstFailure(actions, ({ component, mode, base, dir, identity, names, java, classPath }) =>
      runScriptStep(context, `set aside the damaged files in ${dir}`, {
        scripts: ['set-aside'],
        args: [mode, base, component, Buffer.from(identity).toString('base64'), java, classPath, dir, ...names],
        deadlineMs: DEADLINE_MS,
      }),
    ),
};
