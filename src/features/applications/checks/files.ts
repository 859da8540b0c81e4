// The part of application.state for a plain program that runs, but has lost a file or no longer uses it.
import type { Finding } from '../../../model/check.js';
import { changes, conditional, on, ops, remedy, warn } from '../../../model/checks/check.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import type { ApplicationState } from '../model/state.js';
import type { Observed } from './observed.js';

/** Null if it has all its files. */
export function judgeFiles({ application, placed, host, target }: Observed, state: ApplicationState | null): Finding | null {
  if (state === null) return null;
  const restart = conditional(ops.restart(placed.instance.component, host.host));
  if (state.deletedFile !== undefined && state.schedule === undefined) {
    const fix = remedy`Its content ends with the process, so first copy it back from /proc/PID/fd on ${host.host} if you need it, and run ${restart}. If it is no state, write it to the temporary directory, or set state: cache.`;
    return warn(target, 'deleted-file', `is writing to ${state.deletedFile}, which has been deleted`, fix);
  }
  if (state.supersededFile !== undefined) {
    const { earlier, current } = state.supersededFile;
    const message = `no longer writes to ${escapeInvisibleChars(earlier)}, and has begun ${escapeInvisibleChars(current)}`;
    const fix = remedy`If it needs that state, run ${conditional(changes('fams-ops stop', application.name))}, move the earlier file to the new path on ${host.host} after setting the new file aside, and run ${conditional(ops.launch)}; it then lacks what was processed meanwhile. Otherwise touch the earlier file, which ends this warning.`;
    return warn(target, 'without-file', message, fix);
  }
  if (state.lostFile === undefined) return null;
  const message = `has lost its file ${escapeInvisibleChars(state.lostFile.path)}, which was deleted while it was not running`;
  const fix = remedy`If that was state, put it back if you can, and keep it in FAMS_OPS_CHECKPOINT from now on. Once the program has started without it, this warning ends with ${conditional(on(host.host, changes('rm', state.lostFile.acceptFile)))}.`;
  return warn(target, 'without-file', message, fix);
}
