// The Kafka client settings of a submitted job. Its private key travels in the environment of the driver and executors.
import { loadCa } from '../../../../apply/executors/certificate.js';
import { waitUntil } from '../../../../apply/wait.js';
import { AppError } from '../../../../errors/app-error.js';
import { nearestName } from '../../../../errors/nearest.js';
import { bootstrapInfoOf, newCaValidity } from '../../../../kafka/index.js';
import { createAdmin } from '../../../../kafka/live.js';
import type { Cluster, KafkaUser } from '../../../../model/cluster.js';
import type { UserAdmin } from '../../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../../model/live.js';
import { diffUserAcls, isOptionalAcl } from '../../../../model/queries/acls.js';
import { instanceEndpoint, instancesOf, KAFKA_COMPONENT } from '../../../../model/queries/instances.js';
import { READ_COMMITTED_PROPERTY } from '../../../../model/queries/isolation-level.js';
import { plaintextPropertiesOf } from '../../../../model/queries/plaintext-client.js';
import { hasQuotaDrift, quotaChangesFor } from '../../../../model/queries/quotas.js';
import { submitCertificateNameOf, submitPrincipalOf } from '../../../../model/queries/submit-principals.js';
import { requireClusterMetadata } from '../../../../run/kafka-context.js';
import type { ClusterObservation } from '../../../../run/observe.js';
import type { FlowOptions } from '../../../../run/options.js';
import { sparkGenerationOf } from '../../../streaming/index.js';
import { systemClock } from '../../../../util/clock.js';
import { formatList } from '../../../../util/text.js';
import { DAY_MS } from '../../../../util/units.js';

const VALIDITY_MS = 365 * DAY_MS;
const PROPAGATION_TIMEOUT_MS = 30_000;
/** Spark's UI and event log hide a property whose name has `secret`. */
const KEY_VARIABLE = 'FAMS_OPS_KAFKA_SECRET_KEY';
/** Also a variable, because a DStream checkpoint restores the properties of an earlier run, and the two must match. */
const CHAIN_VARIABLE = 'FAMS_OPS_KAFKA_CERTIFICATE';

export interface KafkaLogin {
  /** Java client properties. They refer to the secrets by name. */
  readonly properties: Readonly<Record<string, string>>;
  /** Variables for the driver and the executors. */
  readonly secrets: Readonly<Record<string, string>>;
  /** Absent without TLS. */
  readonly pem?: { readonly authorities: string; readonly chain: string };
}

/** Null if the cluster requires a user. */
export const anonymousLoginOf = (cluster: Cluster): KafkaLogin | null =>
  cluster.access === 'open' ? { properties: plaintextPropertiesOf(bootstrapInfoOf(cluster)), secrets: {} } : null;

/** @throws AppError USAGE */
export function requireUser({ users, access }: Cluster, name: string): KafkaUser {
  const user = users.find((one) => one.name === name);
  if (user !== undefined) return user;
  if (users.length === 0 && access === 'open')
    throw new AppError('USAGE', 'This cluster does not authenticate clients, so it has no users.', {
      todo: ['Omit --user. The application gets the addresses of the brokers without it.'],
    });
  const guess = nearestName(
    name,
    users.map((one) => one.name),
  );
  const add = `Add it to the inventory, as in "users: [{ name: ${name}, read: [TOPIC] }]", then run "fams-ops provision".`;
  throw new AppError('USAGE', `User "${name}" is not in the inventory.`, {
    todo: [guess === undefined ? add : `Did you mean "${guess}"?`],
  });
}

/** @throws AppError NOT_READY unless the user is provisioned */
export async function createKafkaLogin(
  name: string,
  observation: ClusterObservation,
  live: LiveCluster,
  options: FlowOptions,
): Promise<KafkaLogin> {
  const { resolved, facts } = observation;
  const user = requireUser(resolved.cluster, name);
  const metadata = requireClusterMetadata(observation);
  const { users } = createAdmin(resolved, { ...live, signal: options.signal }, undefined, metadata);
  if (users === null || resolved.trust === null) throw notProvisionedError(name);
  const ca = await loadCa({ resolved, live });
  const brokers = metadata.brokers.map(({ id }) => id);
  await grantAccess(user, users, brokers, options);
  const { issueCertificate } = await import('../../../../certificates/issue.js');
  const { certificatesIn } = await import('../../../../certificates/parse.js');
  const now = Date.now();
  const validity = { from: new Date(newCaValidity(facts, now, null).from), until: new Date(now + VALIDITY_MS) };
  const { key, certificate } = await issueCertificate(ca, { name: submitCertificateNameOf(name), address: null, ...validity });
  const { brokerPort } = sparkGenerationOf(resolved.cluster);
  const properties = {
    'bootstrap.servers': instancesOf(resolved, KAFKA_COMPONENT)
      .map((broker) => instanceEndpoint(broker, brokerPort))
      .join(','),
    'security.protocol': 'SSL',
    'config.providers': 'env',
    'config.providers.env.class': 'org.apache.kafka.common.config.provider.EnvVarConfigProvider',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.key': `\${env:${KEY_VARIABLE}}`,
    'ssl.keystore.certificate.chain': `\${env:${CHAIN_VARIABLE}}`,
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.certificates': resolved.trust.authorities,
    ...Object.fromEntries([READ_COMMITTED_PROPERTY]),
  };
  const chain = [certificate, ...certificatesIn(ca.certificate).slice(1)].join('');
  return { properties, secrets: { [KEY_VARIABLE]: key, [CHAIN_VARIABLE]: chain }, pem: { authorities: resolved.trust.authorities, chain } };
}

const notProvisionedError = (name: string): AppError =>
  new AppError('NOT_READY', `The ACLs of user ${name} do not match the inventory yet.`, {
    todo: ['Run "fams-ops provision", then try again.'],
  });

/** Needs no lock, because it is idempotent and only copies what `provision` has applied. */
async function grantAccess(user: KafkaUser, admin: UserAdmin, brokers: readonly number[], { signal, sink }: FlowOptions): Promise<void> {
  const security = await admin.read();
  const own = diffUserAcls(user, security);
  if (own.missing.some((acl) => !isOptionalAcl(acl, user))) throw notProvisionedError(user.name);
  const principal = submitPrincipalOf(user);
  const { missing, extra, isManaged } = diffUserAcls(principal, security);
  if (hasQuotaDrift(principal, security)) await admin.alterQuotas(quotaChangesFor(principal.name, principal.quota ?? null));
  if (isManaged && missing.length + extra.length === 0) return;
  await admin.alterAcls([{ user: principal.name, toCreate: missing, toDelete: extra, isManaged: !isManaged }]);
  await waitUntil({
    waitsFor: `all brokers to apply the ACLs for the jobs of ${user.name}`,
    deadlineMs: PROPAGATION_TIMEOUT_MS,
    signal,
    sink,
    clock: systemClock,
    todo: ['Run "fams-ops verify" to check the brokers.'],
    poll: async () => {
      const lacking = await Promise.all(brokers.map(async (id) => diffUserAcls(principal, await admin.readFrom(id)).missing.length > 0));
      const pending = brokers.filter((_, i) => lacking[i]).map((id) => `broker ${id}`);
      return {
        done: pending.length === 0,
        detail: pending.length === 0 ? 'applied' : `pending on ${formatList(pending)}`,
        left: pending.length,
      };
    },
  });
}
