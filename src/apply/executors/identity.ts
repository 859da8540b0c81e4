// Writes the identity file of a data directory. An existing file is never replaced.
import { AppError } from '../../errors/app-error.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { DataDirIdentity } from '../../model/facts.js';
import { runUntilFirstFailure, type ExecutorResult, type ActionExecutor, type ExecutorContext } from './executor.js';
import { parseJsonObject } from '../../util/json.js';
import { runScriptStep } from './script-results.js';

const DEADLINE_MS = 60_000;
const EXISTS_PREFIX = 'there ';

export const identityFileExecutor: ActionExecutor<'identity'> = {
  run: (actions, context) => runUntilFirstFailure(actions, (action) => writeIdentity(action, context)),
};

async function writeIdentity(action: ActionOfKind<'identity'>, context: ExecutorContext): Promise<ExecutorResult> {
  const { path, record, expected } = action;
  return runScriptStep(context, `write ${path}`, {
    scripts: ['placing', 'identity'],
    args: [path, Buffer.from(recordText(record)).toString('base64'), ...expected],
    deadlineMs: DEADLINE_MS,
    parseOther: (_i, answer) =>
      answer.startsWith(EXISTS_PREFIX) ? checkExisting(context.session.host, action, answer.slice(EXISTS_PREFIX.length)) : undefined,
  });
}

/** Uses a fixed key order, so that equal records are byte-identical on every host. */
function recordText({ schemaVersion, cluster, component, id }: DataDirIdentity): string {
  return `${JSON.stringify({ schemaVersion, cluster, component, id })}\n`;
}

function checkExisting(host: string, { path, record }: ActionOfKind<'identity'>, base64: string): ExecutorResult {
  const existing = Buffer.from(base64, 'base64').toString('utf8');
  if (isSame(existing, record)) return { result: 'ok' };
  const problem = `${path} on ${host} contains ${quoted(existing)}, expected ${quoted(recordText(record))}. The file was not changed.`;
  const error = new AppError('IDENTITY_REFUSED', problem, {
    where: { host, file: path },
    todo: [
      'Find out who owns the directory: another cluster or node may use it, or two runs used different inventories.',
      'Set a different directory in the inventory, or change the ids to match the identity file.',
    ],
  });
  return { result: 'failed', error };
}

function isSame(text: string, record: DataDirIdentity): boolean {
  const existing = parseJsonObject(text);
  return Object.entries(record).every(([key, value]) => existing?.[key] === value);
}

const quoted = (text: string): string => `"${text.trim().slice(0, 200)}"`;
