// Installs the certificate from the inventory's `tls` on a broker, and has a running broker reload it.
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { privateKeyIn } from '../../certificates/parse.js';
import { loadListenerKey } from '../../certificates/tls-files.js';
import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript } from '../../hosts/session/scripts.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import {
  catchAsFailedResult,
  runUntilFirstFailure,
  type ClusterActionContext,
  type ClusterExecutorContext,
  type ExecutorResult,
  type ExecutorsByKind,
} from './executor.js';
import { writeFiles } from './script-results.js';

const READ_MS = 20_000;

export const listenerCertificateExecutor: ExecutorsByKind['listener-certificate'] = {
  run: (actions, context) => runUntilFirstFailure(actions, (action) => catchAsFailedResult(() => install(action, context))),
};

/** The public files are written last, so that the next run repeats a reload that was interrupted. */
async function install(action: ActionOfKind<'listener-certificate'>, context: ClusterExecutorContext): Promise<ExecutorResult> {
  const { host, files, chain, ca, reload } = action;
  // Kafka reads only PKCS #8.
  const key = (await findKey(action, context.cluster)).export({ type: 'pkcs8', format: 'pem' }).toString();
  const written = await writeFiles(context, [{ path: files.path, mode: '600', text: key + chain }]);
  if (written.result === 'failed') return written;
  if (reload) await context.cluster.admin.users?.reloadListenerCertificate(host, chain);
  return writeFiles(context, [
    { path: files.caPath, mode: '644', text: ca },
    { path: files.publicPath, mode: '644', text: chain },
  ]);
}

/** Takes the key from the local file, or else from a broker that has it. */
async function findKey(
  { host, chain }: ActionOfKind<'listener-certificate'>,
  { resolved, live }: ClusterActionContext,
): Promise<KeyObject> {
  const certificate = new X509Certificate(chain);
  const tls = resolved.cluster.hosts.find(({ name }) => name === host)?.tls;
  const local = tls === undefined ? '' : await loadListenerKey(tls, process.env);
  if (typeof local !== 'string' && certificate.checkPrivateKey(local)) return local;
  for (const { instance, layout } of resolved.placed) {
    if (layout.listenerCertificate === undefined || !live.isReachable(instance.host.name)) continue;
    const session = live.session(instance.host.name);
    const pem = privateKeyIn(
      (await session.run(loadRemoteScript('secret'), [layout.listenerCertificate.path], { deadlineMs: READ_MS })).stdout,
    );
    if (pem !== null && certificate.checkPrivateKey(createPrivateKey(pem))) return createPrivateKey(pem);
  }
  throw new AppError('COMMAND_FAILED', `Neither this machine nor a broker has the private key of the certificate for ${host}.`, {
    todo: ['Check tls.key, then run the same command again.'],
  });
}
