// Manages the SCRAM users and ACLs of a running Kafka 4 cluster.
import type { UserAdmin } from '../../../model/kafka-admin.js';
import { withAnyBroker, type AdminContext } from './connections.js';
import { applyAclChanges, createNamedAcls, deleteUserAcls, listAcls } from './acls.js';
import { checkCanReload, reloadListenerCertificate } from './listener-reload.js';
import { alterClientQuotas, readClientQuotas } from './quotas.js';
import { readCredentialsAndAcls, deleteScramCredential, upsertScramCredential } from './scram.js';
import { loginAdmin } from './logins.js';

/** Needed even with `access: open`: the applications that `fams-ops launch` starts authenticate with mTLS and need ACLs. */
export function userAdmin(context: AdminContext): UserAdmin {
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
    ...loginAdmin(context),
  };
}
