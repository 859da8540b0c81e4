import type { HostSession } from '../../model/session.js';
import { requireScriptSuccess, loadRemoteScript } from './scripts.js';

/**
 * The concatenated content of those files that exist. A read that was interrupted or cut off must not look like a missing file.
 * @throws AppError HOST_LOST, INTERRUPTED or COMMAND_FAILED
 */
export async function readSecretFiles(
  session: HostSession,
  paths: readonly string[],
  options: Parameters<HostSession['run']>[2],
): Promise<string> {
  const outcome = await session.run(loadRemoteScript('secret'), paths, options);
  return (outcome.kind === 'exit' ? outcome : requireScriptSuccess(session, outcome, `read ${paths.join(' and ')}`)).stdout;
}
