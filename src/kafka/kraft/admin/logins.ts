// Logs in to a broker's client listener as an application would, through SSH.
import type { HostName } from '../../../model/cluster.js';
import type { UserAdmin } from '../../../model/kafka-admin.js';
import { KAFKA_COMPONENT } from '../../../model/queries/brokers.js';
import { SCRAM_SETTINGS } from '../../../model/queries/credentials.js';
import { placedInstancesOf, portOf } from '../../../model/queries/instances.js';
import { isPasswordAccepted } from '../../../wire/kafka-4/listener-probe.js';
import { SASL_LISTENER, MTLS_LISTENER } from '../config/listeners.js';
import { clientCaCertificates, runningAdvertisedHost } from '../security/listener-certificate.js';
import type { AdminContext } from './connections.js';

async function listenerOn({ resolved, live, deadlineMs, access }: AdminContext, host: HostName, portKey: string) {
  const { tls } = await access();
  if (tls === null) throw new Error('the cluster has no CA certificate');
  const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
  if (broker === undefined) throw new Error(`there is no broker on ${host}`);
  const { instance } = broker;
  const address = runningAdvertisedHost(broker) ?? instance.host.advertise?.host ?? instance.host.address;
  return {
    dial: () => live.dial(host, portOf(instance, portKey), deadlineMs),
    options: { host, address, ca: clientCaCertificates(tls.ca ?? '', resolved.trust), deadlineMs, signal: live.signal },
  };
}

export const loginAdmin = (context: AdminContext): Pick<UserAdmin, 'authenticate' | 'acceptsPassword'> => ({
  authenticate: async (host, login) => {
    const { dial, options } = await listenerOn(context, host, ('password' in login ? SASL_LISTENER : MTLS_LISTENER).port);
    const { verifyCredentials } = await import('../../../wire/kafka-4/verify-credentials.js');
    await verifyCredentials(dial, options, login);
  },
  acceptsPassword: async (host, user, password) => {
    const { dial, options } = await listenerOn(context, host, SASL_LISTENER.port);
    return isPasswordAccepted(dial, options, { mechanism: SCRAM_SETTINGS.mechanism, user, password });
  },
});
