// Manages the SCRAM users and ACLs of a running Kafka 4 cluster.
import { advertisedAddressOf } from '../../../model/queries/client-ports.js';
import type { UserAdmin } from '../../../model/kafka-admin.js';
import { placedInstancesOf, portOf } from '../../../model/queries/instances.js';
import { KAFKA_COMPONENT } from '../../../model/queries/brokers.js';
import { clientCaCertificates } from '../security/listener-certificate.js';
import { withAnyBroker, type AdminContext } from './connections.js';
import { clientPortKey } from '../config/listeners.js';
import { applyAclChanges, createNamedAcls, deleteUserAcls, listAcls } from './acls.js';
import { checkCanReload, reloadListenerCertificate } from './listener-reload.js';
import { alterClientQuotas, readClientQuotas } from './quotas.js';
import { readCredentialsAndAcls, deleteScramCredential, upsertScramCredential } from './scram.js';

/** Needed even with `access: open`: the applications that `fams-ops launch` starts authenticate with mTLS and need ACLs. */
export function userAdmin(context: AdminContext): UserAdmin {
  const { resolved, live, deadlineMs } = context;
  const { access } = resolved.cluster;
  return {
    read: () =>
      withAnyBroker(context, async (broker) => {
        const [security, quotas] = await Promise.all([readCredentialsAndAcls(broker), readClientQuotas(broker)]);
        return { ...security, ...(quotas.length > 0 && { quotas }) };
      }),
    alterQuotas: (changes) => alterClientQuotas(context, changes),
    listAcls: () => withAnyBroker(context, listAcls),
    createAcls: (acls) => withAnyBroker(context, (broker) => createNamedAcls(broker, acls)),
    checkCanReload: (host) => checkCanReload(context, host),
    reloadListenerCertificate: (listener, certificate) => reloadListenerCertificate(context, listener, certificate),
    alterAcls: (changes) => withAnyBroker(context, (broker) => applyAclChanges(broker, changes)),
    remove: (user) =>
      withAnyBroker(context, async (broker) => {
        await deleteScramCredential(broker, user);
        await deleteUserAcls(broker, user);
      }),
    setPassword: (user, password) => withAnyBroker(context, (broker) => upsertScramCredential(broker, { user, password })),
    authenticate: async (host, user, password) => {
      const { tls } = await context.access();
      if (tls === null) throw new Error('the cluster has no CA certificate');
      const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
      if (broker === undefined) throw new Error(`there is no broker on ${host}`);
      const listener = { name: clientPortKey(access), port: portOf(broker.instance, clientPortKey(access)) };
      const { port } = listener;
      const { verifyCredentials } = await import('../../../wire/kafka-4/verify-credentials.js');
      const ca = clientCaCertificates(tls.ca ?? '', resolved.trust);
      const options = { host, address: advertisedAddressOf(broker, listener).host, ca, deadlineMs, signal: live.signal };
      await verifyCredentials(() => live.dial(host, port, deadlineMs), options, { user, password });
    },
  };
}
