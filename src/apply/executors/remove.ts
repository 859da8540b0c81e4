// Deletes directories that fams-ops created. The script checks ownership again right before each deletion.
import { dirname } from 'node:path/posix';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { ActionOfKind, DirectoryRemoval } from '../../model/plan/action.js';
import type { ActionExecutor, ExecutorContext } from './executor.js';
import { runBatchScript } from './script-results.js';

/** Large log directories take a while to delete. */
const REMOVE_MS = 600_000;
const DRY_RUN_MS = 120_000;
const SCRIPTS = ['placing', 'listing', 'ownership', 'application-data', 'remove'];

export const removeDirExecutor: ActionExecutor<'remove'> = {
  run: (actions, context) =>
    runBatchScript(context, {
      scripts: SCRIPTS,
      args: argumentsOf('remove', actions, context.base),
      deadlineMs: REMOVE_MS,
      steps: actions.map(({ path }) => `remove ${path}`),
    }),
};

/** Dry-run result of a removal. `emptied`: the contents are deleted but the directory is kept. */
export type DirRemovalPreview = { readonly kind: 'ok' | 'goes' | 'emptied' } | { readonly kind: 'refused'; readonly reason: string };

/** Returns one verdict per action, in order. @throws AppError COMMAND_FAILED, HOST_LOST or INTERRUPTED */
export async function dryRunDirRemovals(
  actions: readonly ActionOfKind<'remove'>[],
  { session, base, signal }: Pick<ExecutorContext, 'session' | 'base' | 'signal'>,
): Promise<readonly DirRemovalPreview[]> {
  const options = { deadlineMs: DRY_RUN_MS, ...(signal && { signal }) };
  const outcome = await session.run(SCRIPTS.map(loadRemoteScript).join('\n'), argumentsOf('look', actions, base), options);
  const lines = requireScriptSuccess(session, outcome, 'check which directories can be removed').stdout.split('\n');
  return actions.map((_, i) => parseRemovalPreview(lines[i] ?? ''));
}

/** The paths that the removal of the base directory keeps unless it is `withData`. @throws AppError as `dryRunDirRemovals` does */
export async function listApplicationData({
  session,
  base,
  signal,
}: Pick<ExecutorContext, 'session' | 'base' | 'signal'>): Promise<readonly string[]> {
  const outcome = await session.run(loadRemoteScript('application-data-list'), [base], {
    deadlineMs: DRY_RUN_MS,
    ...(signal && { signal }),
  });
  const lines = requireScriptSuccess(session, outcome, 'list the data of the applications').stdout.split('\n');
  return [...new Set(lines)].filter((line) => line !== '');
}

function parseRemovalPreview(line: string): DirRemovalPreview {
  if (line === 'ok' || line === 'goes' || line === 'emptied') return { kind: line };
  const refused = /^refused (.*)$/.exec(line)?.[1];
  return { kind: 'refused', reason: refused ?? `unexpected output from the host: "${line.slice(0, 200)}"` };
}

const argumentsOf = (mode: 'look' | 'remove', removals: readonly DirectoryRemoval[], base: string): readonly string[] => [
  mode,
  // The base directory is `<home>/.fams-ops/<cluster>`, two levels below the home.
  dirname(dirname(base)),
  base,
  ...removals.flatMap(({ path, real, proof }) => [proof.of, path, real, ...proofArguments(proof)]),
];

function proofArguments(proof: DirectoryRemoval['proof']): readonly [string, string] {
  switch (proof.of) {
    case 'data':
      return [Buffer.from(proof.record, 'utf8').toString('base64'), proof.names];
    case 'software':
      return [proof.record, ''];
    case 'base':
      return [proof.withData === true ? 'with-data' : '', proof.names];
  }
}
