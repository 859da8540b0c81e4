// Gathers the facts of a host with a single read-only script.
import { AppError } from '../../errors/app-error.js';
import type { HostFactsRequest, HostFacts } from '../../model/facts.js';
import type { HostSession } from '../../model/session.js';
import { parseFacts } from './parse.js';
import { hostFactsScriptArgs } from './request.js';
import { concatRemoteScripts, requireScriptSuccess } from '../session/scripts.js';

/** Order matters: scripts that define functions come before their callers. */
const SCRIPT_PARTS = [
  ...['records', 'listing', 'ownership', 'boot-ways', 'damage'],
  ...['facts-machine', 'facts-paths', 'facts-services', 'facts-damage', 'facts-elsewhere', 'facts-logs', 'facts'],
];
/** Normal output is a few hundred kilobytes. A host that exceeds this limit is broken or malicious. */
const MAX_OUTPUT = 8 << 20;

interface FactsOptions {
  /** Timeout for the whole script. */
  readonly deadlineMs: number;
  readonly signal: AbortSignal;
}

/** @throws AppError COMMAND_FAILED (including unparsable output), HOST_LOST or INTERRUPTED */
export async function gatherFacts(session: HostSession, request: HostFactsRequest, options: FactsOptions): Promise<HostFacts> {
  const beganMs = Date.now();
  const script = concatRemoteScripts(...SCRIPT_PARTS);
  const args = hostFactsScriptArgs(request);
  const outcome = await session.run(script, args, { ...options, encoding: 'latin1', maxOutput: MAX_OUTPUT, stopWhenFull: true });
  const endedMs = Date.now();
  if (outcome.truncated) throw outputTooLarge(session.host);
  const { stdout } = requireScriptSuccess(session, outcome, 'report its state');
  return parseFacts(session.host, request, stdout, { beganMs, endedMs });
}

function outputTooLarge(host: string): AppError {
  const problem = `${host} returned more than ${MAX_OUTPUT >> 20} MiB of output while reporting its state; the rest was not read.`;
  const todo = ['Log in to the host and check whether its shell, or a command such as ls, stat or date, prints endless output.'];
  return new AppError('COMMAND_FAILED', problem, { where: { host }, todo });
}
