// Installs the certificate from the inventory's `tls` on a broker, and has a running broker reload it.
// Invariant: after a reload, the broker presents either the new chain, proven by a handshake, or its previous one. Otherwise the host is
// marked, and the next run reloads whatever `tls` has by then.
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { keystoreOf } from '../../certificates/listener.js';
import { certificatesIn, privateKeyIn } from '../../certificates/parse.js';
import { loadListenerKey } from '../../certificates/tls-files.js';
import { AppError, errorMessageOf, errorReasonOf } from '../../errors/app-error.js';
import { readSecretFiles } from '../../hosts/session/read-secret.js';
import { listenerCaFileText } from '../../kafka/index.js';
import type { UserAdmin } from '../../model/kafka-admin.js';
import type { ListenerEndpoint } from '../../model/pki.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import type { HostSession } from '../../model/session.js';
import { waitUntil } from '../wait.js';
import { sequentialExecutor, type ClusterActionContext, type ClusterExecutorContext, type ExecutorResult } from './executor.js';
import { writeFiles, type FileToWrite } from './script-results.js';
import { secretsOf } from '../../model/queries/secrets.js';

type InstallAction = ActionOfKind<'listener-certificate'>;

const READ_MS = 20_000;
/** A broker that has just booted may first recover its logs. */
const BROKER_START_MS = 180_000;
const NO_PREVIOUS_KEYSTORE = '# There was no keystore to go back to.\n';

export const listenerCertificateExecutor = sequentialExecutor<'listener-certificate'>(install);

async function install(action: InstallAction, context: ClusterExecutorContext): Promise<ExecutorResult> {
  const { files, chain, reload } = action;
  const keystore = keystoreFile(files.path, keystoreOf(await findKey(action, context.cluster), chain));
  const record = [
    { path: files.caPath, mode: '644', text: listenerCaFileText(action) },
    { path: files.publicPath, mode: '644', text: chain },
  ];
  if (reload === null) return writeFiles(context, [keystore, ...record]);
  const { users } = context.cluster.admin;
  if (users === null) throw new Error('this Kafka generation has no listener certificates');
  const previous = await readProvenKeystore(action, keystore.text, context);
  // A keystore that an earlier run left may be what keeps the broker from starting.
  if (previous !== null) await write(context, [keystoreFile(files.path, previous)]);
  await waitForBroker(action, users, context.cluster);
  // The previous keystore is saved first and erased last, so that it marks a reload that was killed at any point in between.
  await write(context, [keystoreFile(files.previousPath, previous ?? NO_PREVIOUS_KEYSTORE), keystore]);
  try {
    await users.reloadListenerCertificate(reload, action);
  } catch (error) {
    throw await rollBack({ ...action, reload }, previous, error, users, context);
  }
  return writeFiles(context, [...record, keystoreFile(files.previousPath, '')]);
}

const keystoreFile = (path: string, text: string): FileToWrite => ({ path, mode: '600', text });

async function write(context: ClusterExecutorContext, files: readonly FileToWrite[]): Promise<void> {
  const written = await writeFiles(context, files);
  if (written.result === 'failed') throw written.error;
}

const waitForBroker = ({ host }: InstallAction, users: UserAdmin, context: ClusterActionContext): Promise<string> =>
  waitUntil({
    ...context,
    waitsFor: `the broker on ${host} to accept a reload`,
    deadlineMs: BROKER_START_MS,
    todo: [
      `Its certificate is unchanged. Check "fams-ops status" and "fams-ops logs kafka --limit ${host}", then run the same command again.`,
    ],
    poll: () =>
      users.checkCanReload(host).then(
        () => ({ done: true, detail: 'it reaches the active controller' }),
        (error: unknown) => ({ done: false, detail: errorMessageOf(error) }),
      ),
  });

const readFile = (session: HostSession, path: string): Promise<string> => readSecretFiles(session, [path], { deadlineMs: READ_MS });

const chainIn = (pem: string): string => certificatesIn(pem).join('');

/** The keystore with the recorded chain; null if the host has none. After a killed reload, the current keystore is not that one. */
async function readProvenKeystore({ files }: InstallAction, wanted: string, { session }: ClusterExecutorContext): Promise<string | null> {
  const [chain, ...keystores] = await Promise.all(
    [files.publicPath, files.previousPath, files.path].map((path) => readFile(session, path)),
  );
  return [wanted, ...keystores].find((pem) => privateKeyIn(pem) !== null && chainIn(pem) === chain) ?? null;
}

/** @returns the error for the failed reload, which says what the broker presents now */
async function rollBack(
  { host, files, reload }: InstallAction & { readonly reload: ListenerEndpoint },
  previous: string | null,
  cause: unknown,
  users: UserAdmin,
  context: ClusterExecutorContext,
): Promise<AppError> {
  const failure = (outcome: string, todo: string): AppError =>
    new AppError('COMMAND_FAILED', `The broker on ${host} could not load the certificate in tls: ${errorReasonOf(cause)}. ${outcome}`, {
      where: { host },
      todo: [`"fams-ops logs kafka --limit ${host}" may show the cause.`, todo],
      cause,
    });
  const repair = 'Put a working certificate in the files of tls, such as the previous one, then run "fams-ops provision".';
  if (previous === null) return failure('The host has no previous certificate to go back to.', repair);
  try {
    await write(context, [keystoreFile(files.path, previous)]);
    // The previous certificate is not validated: it may have expired, and there is nothing better to go back to.
    await users.reloadListenerCertificate(reload, { chain: chainIn(previous), ca: '' });
    await write(context, [keystoreFile(files.previousPath, '')]);
  } catch (error) {
    return failure(`Going back to the previous certificate failed too: ${errorReasonOf(error)}.`, repair);
  }
  const outcome = 'It presents its previous certificate again, and the remaining brokers were not changed.';
  return failure(outcome, 'If the cause is the certificate, correct the files of tls. Then run the same command again.');
}

/** Takes the key from the local file, or else from a broker that has it. */
async function findKey({ host, chain }: InstallAction, { resolved, live }: ClusterActionContext): Promise<KeyObject> {
  const certificate = new X509Certificate(chain);
  const tls = resolved.cluster.hosts.find(({ name }) => name === host)?.tls;
  const local = tls === undefined ? '' : await loadListenerKey(tls, secretsOf(resolved.cluster, process.env));
  if (typeof local !== 'string' && certificate.checkPrivateKey(local)) return local;
  for (const { instance, layout } of resolved.placed) {
    if (layout.listenerCertificate === undefined || !live.isReachable(instance.host.name)) continue;
    const pem = privateKeyIn(await readFile(live.session(instance.host.name), layout.listenerCertificate.path));
    if (pem !== null && certificate.checkPrivateKey(createPrivateKey(pem))) return createPrivateKey(pem);
  }
  throw new AppError('COMMAND_FAILED', `Neither this machine nor a broker has the private key of the certificate for ${host}.`, {
    todo: ['Check tls.key, then run the same command again.'],
  });
}
