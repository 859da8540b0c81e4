// Makes a running broker reload the keystore of its client listener.
import { setTimeout as sleep } from 'node:timers/promises';
import { certificatesIn } from '../../../certificates/parse.js';
import { KAFKA_COMPONENT, runningBrokerId } from '../../../cluster/brokers.js';
import { placedInstancesOf, portOf } from '../../../cluster/instances.js';
import { AppError } from '../../../errors/app-error.js';
import type { HostName } from '../../../model/cluster.js';
import { fetchPeerCertificate } from '../../../wire/peer-certificate.js';
import { SASL_LISTENER } from '../config/listeners.js';
import { LISTENER_KEYSTORE_KEY } from '../security/listener-certificate.js';
import { alterConfigs, brokerResource, toAlterableConfig } from './configs.js';
import { withBroker, type AdminContext } from './connections.js';
import { throwOnErrorCode } from './throw-on-error.js';

const DEADLINE_MS = 60_000;
const POLL_MS = 200;

/** Setting the keystore path as a dynamic config triggers the reload. The override is deleted once a handshake shows the new certificate. */
export async function reloadListenerCertificate(context: AdminContext, host: HostName, chain: string): Promise<void> {
  const { resolved, live, deadlineMs } = context;
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
  const path = broker?.layout.listenerCertificate?.path;
  if (broker === undefined || path === undefined) throw new Error(`there is no broker on ${host}`);
  const id = runningBrokerId(broker);
  const setOverride = (value: string | null): Promise<void> =>
    withBroker(context, id, async (client) => {
      const resources = [{ ...brokerResource(id), configs: [toAlterableConfig(LISTENER_KEYSTORE_KEY, value)] }];
      const { responses } = await client.send(alterConfigs, { resources });
      for (const result of responses) throwOnErrorCode(client, `Broker ${id} could not reload its certificate`, result);
    });
  const dial = () => live.dial(host, portOf(broker.instance, SASL_LISTENER.port), deadlineMs);
  const presented = (): Promise<string> => fetchPeerCertificate(dial, { host, deadlineMs, signal: live.signal }).catch(() => '');
  // The controller ignores a value that is already set, as after an interrupted run.
  await setOverride(null);
  await setOverride(path);
  const deadline = performance.now() + DEADLINE_MS;
  while ((await presented()) !== certificatesIn(chain)[0]) {
    if (performance.now() > deadline)
      throw new AppError('GATE_TIMEOUT', `Broker ${id} still presents its previous certificate after ${DEADLINE_MS / 1000} s.`, {
        where: { host },
        todo: [`Check "fams-ops logs kafka --limit ${host}". "fams-ops restart kafka --limit ${host}" also loads the certificate.`],
      });
    await sleep(POLL_MS, undefined, { signal: live.signal });
  }
  await setOverride(null);
}
