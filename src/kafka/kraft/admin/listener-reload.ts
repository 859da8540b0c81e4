// Makes a running broker reload the keystore of its client listeners, and proves the result with TLS handshakes.
import { certificatesIn } from '../../../certificates/parse.js';
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from '../../../model/queries/instances.js';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import type { HostName } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ListenerCertificate, ListenerEndpoint } from '../../../model/pki.js';
import { fetchPeerChain } from '../../../wire/peer-certificate.js';
import { LISTENER_KEYSTORE_KEY, MTLS_KEYSTORE_KEY } from '../security/listener-certificate.js';
import { loadAdminCredentials } from './admin-certificate.js';
import { alterConfigs, brokerResource, toAlterableConfig } from './configs.js';
import { withBroker, type AdminContext } from './connections.js';
import { readQuorum } from './quorum.js';
import { throwOnErrorCode } from './error-codes.js';
import { poll, retry } from '../../../util/poll.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';

const DEADLINE_MS = 60_000;
const HANDSHAKE_MS = 8000;
const POLL_MS = 100;
const RETRY_MS = 1000;
/** A listener that worked before the reload is given up after this many failed handshakes in a row, because its clients fail as well. */
const MAX_FAILURES = 3;

function brokerOn({ resolved }: AdminContext, host: HostName): { readonly id: number; readonly keystore: string } {
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
  const keystore = broker?.layout.listenerCertificate?.path;
  if (broker === undefined || keystore === undefined) throw new Error(`there is no broker on ${host}`);
  return { id: runningBrokerId(broker), keystore };
}

export async function checkCanReload(context: AdminContext, host: HostName): Promise<void> {
  await withBroker(context, brokerOn(context, host).id, readQuorum);
}

/** Setting the keystore path as a dynamic config triggers the reload. The override is deleted once handshakes show the new chain. */
export async function reloadListenerCertificate(
  interruptible: AdminContext,
  listener: ListenerEndpoint,
  certificate: ListenerCertificate,
): Promise<void> {
  const live = { ...interruptible.live, signal: new AbortController().signal };
  const context = { ...interruptible, live, access: () => loadAdminCredentials(interruptible.resolved, live) };
  const { id, keystore } = brokerOn(context, listener.host);
  const { mtlsPort } = listener;
  const keys = [LISTENER_KEYSTORE_KEY, ...(mtlsPort === undefined ? [] : [MTLS_KEYSTORE_KEY])];
  const setOverride = async (value: string | null): Promise<void> => {
    const resources = [{ ...brokerResource(id), configs: keys.map((key) => toAlterableConfig(key, value)) }];
    const send = async (broker: BrokerClient) => ({ client: broker, ...(await broker.send(alterConfigs, { resources })) });
    // A broker that has just started can be too busy to respond in time, which says nothing about the certificate.
    const { client, responses } = await retry(() => withBroker(context, id, send), { timeoutMs: DEADLINE_MS, intervalMs: RETRY_MS });
    for (const result of responses) throwOnErrorCode(client, 'Kafka rejected the keystore', result);
  };
  const wasServing = (await handshake(live, listener, null).catch(() => null)) !== null;
  // The controller ignores a value that is already set, as after an interrupted run.
  await setOverride(null);
  await setOverride(keystore);
  await proveCertificate(live, listener, certificate, wasServing);
  if (mtlsPort !== undefined) await proveCertificate(live, { ...listener, port: mtlsPort }, certificate, wasServing);
  await setOverride(null);
}

const handshake = (live: Pick<LiveCluster, 'dial'>, { host, port, name }: ListenerEndpoint, ca: string | null): Promise<string> =>
  fetchPeerChain(() => live.dial(host, port, HANDSHAKE_MS), { host, deadlineMs: HANDSHAKE_MS }, ca === null ? null : { ca, name });

/** @param wasServing whether handshakes completed before the reload; if not, they keep failing until the broker has applied it */
export async function proveCertificate(
  live: Pick<LiveCluster, 'dial'>,
  listener: ListenerEndpoint,
  { chain, ca }: ListenerCertificate,
  wasServing: boolean,
): Promise<void> {
  let failures = 0;
  const findProblem = async (): Promise<string | null> => {
    try {
      const isLoaded = (await handshake(live, listener, null)) === chain;
      for (const root of isLoaded ? certificatesIn(ca) : []) await handshake(live, listener, root);
      failures = 0;
      return isLoaded ? null : 'it still presents another certificate';
    } catch (error) {
      failures += 1;
      if (wasServing && failures === MAX_FAILURES) throw error;
      return errorMessageOf(error);
    }
  };
  const problem = await poll(findProblem, (one) => one === null, { timeoutMs: DEADLINE_MS, intervalMs: POLL_MS });
  if (problem !== null)
    throw new AppError('GATE_TIMEOUT', `${problem} after ${DEADLINE_MS / 1000} s`, { where: { host: listener.host }, todo: [] });
}
