// Compares the credentials and ACLs that each broker knows. Every broker builds them from its own copy of the metadata log.
import { errorReasonOf } from '../../errors/app-error.js';
import type { CredentialsAndAcls } from '../../model/acls.js';
import type { HostName } from '../../model/cluster.js';
import type { KafkaAdmin, UserAdmin } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterMetadata, ReadResult } from '../../model/observed.js';
import { findBrokerRegistration, KAFKA_COMPONENT, placedInstancesOf } from '../../model/queries/instances.js';
import { namedAclOf } from '../../model/queries/unmanaged-access.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { formatList, pluralize } from '../../util/text.js';

export type AccessByBroker = ReadonlyMap<HostName, ReadResult<CredentialsAndAcls>>;

/** Leaves out fenced brokers, which may lag behind and serve no clients. */
export async function readAccessByBroker(
  users: UserAdmin,
  metadata: ClusterMetadata,
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<AccessByBroker> {
  const reads = placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) => {
    const { name } = broker.instance.host;
    const registration = live.isReachable(name) ? findBrokerRegistration(broker, metadata) : undefined;
    if (registration === undefined) return [];
    return users.readFrom(registration.id).then(
      (value): [HostName, ReadResult<CredentialsAndAcls>] => [name, { ok: true, value }],
      (error: unknown): [HostName, ReadResult<CredentialsAndAcls>] => [name, { ok: false, reason: errorReasonOf(error) }],
    );
  });
  return new Map(await Promise.all(reads));
}

interface KnownAccess {
  readonly users: ReadonlySet<string>;
  readonly acls: ReadonlySet<string>;
}

const knownToAny = (reads: Iterable<ReadResult<CredentialsAndAcls>>): KnownAccess => {
  const states = [...reads].flatMap((read) => (read.ok ? [read.value] : []));
  return {
    users: new Set(states.flatMap(({ credentials }) => credentials.map(({ user }) => user))),
    acls: new Set(states.flatMap(({ acls, otherAcls }) => [...acls.map(namedAclOf), ...otherAcls].map((acl) => JSON.stringify(acl)))),
  };
};

/** Null if the broker on `host` has lost nothing. What the other brokers no longer know either was deleted on purpose. */
export function describeLostAccess(host: HostName, before: AccessByBroker, after: AccessByBroker): string | null {
  const own = after.get(host);
  if (own?.ok !== true) return `its credentials and ACLs cannot be read (${own?.reason ?? 'it is not registered'})`;
  const others = [...after].flatMap(([name, read]) => (name !== host && read.ok ? [read] : []));
  const known = { before: knownToAny(before.values()), own: knownToAny([own]), others: knownToAny(others) };
  const lost = (kind: keyof KnownAccess): readonly string[] =>
    [...known.before[kind]].filter((one) => !known.own[kind].has(one) && (others.length === 0 || known.others[kind].has(one)));
  const users = lost('users').toSorted();
  const acls = lost('acls').length;
  const parts = [
    ...(users.length === 0 ? [] : [`the ${users.length === 1 ? 'password' : 'passwords'} of ${formatList(users, 5)}`]),
    ...(acls === 0 ? [] : [pluralize(acls, 'ACL')]),
  ];
  return parts.length === 0 ? null : `it has lost ${parts.join(' and ')}`;
}

/** See `ComponentRuntime.watchRestart`. If no broker can be read before the restart, the broker has nothing to be compared with. */
export async function watchBrokerAccess(
  host: HostName,
  admin: KafkaAdmin,
  resolved: ResolvedCluster,
  live: LiveCluster,
): Promise<(() => Promise<string | null>) | null> {
  const { users } = admin;
  if (users === null) return null;
  const read = async (): Promise<AccessByBroker> => readAccessByBroker(users, await admin.metadata(), resolved, live);
  const before = await read().catch((): AccessByBroker => new Map());
  if (![...before.values()].some(({ ok }) => ok)) return null;
  return async () => describeLostAccess(host, before, await read());
}
