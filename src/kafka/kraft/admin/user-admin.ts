// Manages the SCRAM users and ACLs of a running Kafka 4 cluster.
import type { UserAdmin } from '../../../model/kafka-admin.js';
import { withAnyBroker, withBroker, type AdminContext } from './connections.js';
import { applyAclChanges, createNamedAcls, deleteUserAcls, listAcls } from './acls.js';
import { groupResource, setConfig } from './configs.js';
import { checkCanReload, reloadListenerCertificate } from './listener-reload.js';
import { alterClientQuotas, readClientQuotas } from './quotas.js';
import { readCredentialsAndAcls, deleteScramCredential, upsertScramCredential, upsertScramPlaceholders } from './scram.js';
import { removePassword, setPassword, type ScramStore } from './passwords.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import type { HostName } from '../../../model/cluster.js';
import { KAFKA_COMPONENT, placedInstancesOf, portOf } from '../../../model/queries/instances.js';
import { SCRAM_SETTINGS } from '../../../model/queries/users.js';
import { isPasswordAccepted } from '../../../wire/kafka-4/listener-probe.js';
import { SASL_LISTENER, MTLS_LISTENER } from '../config/listeners.js';
import { clientCaCertificates, runningAdvertisedHost } from '../security/listener-certificate.js';

/** Needed even with `access: open`: the applications that `fams-ops launch` starts authenticate with mTLS and need ACLs. */
export function userAdmin(context: AdminContext): UserAdmin {
  return {
    read: () =>
      withAnyBroker(context, async (broker) => {
        const [security, quotas] = await Promise.all([readCredentialsAndAcls(broker), readClientQuotas(broker)]);
        return { ...security, ...(quotas.length > 0 && { quotas }) };
      }),
    readFrom: (id) => withBroker(context, id, readCredentialsAndAcls),
    setPlaceholders: (users) => withAnyBroker(context, (broker) => upsertScramPlaceholders(broker, users)),
    alterQuotas: (changes) => alterClientQuotas(context, changes),
    setGroupConfig: (group, key, value) => withAnyBroker(context, (broker) => setConfig(broker, groupResource(group), key, value)),
    listAcls: () => withAnyBroker(context, listAcls),
    createAcls: (acls) => withAnyBroker(context, (broker) => createNamedAcls(broker, acls)),
    checkCanReload: (host) => checkCanReload(context, host),
    reloadListenerCertificate: (listener, certificate) => reloadListenerCertificate(context, listener, certificate),
    alterAcls: (changes) => withAnyBroker(context, (broker) => applyAclChanges(broker, changes)),
    remove: (user) =>
      withAnyBroker(context, async (broker) => {
        await removePassword(scramStoreOf(broker), user);
        await deleteUserAcls(broker, user);
      }),
    setPassword: (user, password) => withAnyBroker(context, (broker) => setPassword(scramStoreOf(broker), { user, password })),
    ...loginAdmin(context),
  };
}

const scramStoreOf = (broker: BrokerClient): ScramStore => ({
  upsert: (login) => upsertScramCredential(broker, login),
  upsertPlaceholders: (users) => upsertScramPlaceholders(broker, users),
  delete: (user) => deleteScramCredential(broker, user),
});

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

/** Logs in to a broker's client listener as an application would, through SSH. */
const loginAdmin = (context: AdminContext): Pick<UserAdmin, 'authenticate' | 'acceptsPassword'> => ({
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
