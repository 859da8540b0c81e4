// Reads the state of a real cluster that the mirror's planner needs.
import { departedPrincipals, requiredAclsOf } from '../../../../model/queries/acls.js';
import { KAFKA_COMPONENT, instanceEndpoint, instancesOf } from '../../../../model/queries/instances.js';
import { componentUsers, hasPassword, suppliedPasswordsOf } from '../../../../model/queries/users.js';
import { topicDefaults, withTopicDefaults } from '../../../../model/queries/topic-settings.js';
import { isPartitionOffline, isUnderReplicated, partitionStatesOf } from '../../../../model/queries/topics.js';
import { namedAclOf, superUsersOf } from '../../../../model/queries/unmanaged-access.js';
import { AppError } from '../../../../errors/app-error.js';
import { readSuppliedPassword } from '../../../../kafka/live.js';
import { formatList } from '../../../../util/text.js';
import { bootstrapInfoOf, clientCaCertificates } from '../../../../kafka/index.js';
import type { KafkaAdmin, UserAdmin } from '../../../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../../../model/observed.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { readBrokerConfigs } from '../../../../run/kafka-context.js';
import type { MemberContext } from './host-state.js';
import { CONNECT } from '../../../connect/model/names.js';
import { sinkGroupsOf } from '../../model/connect.js';
import type { ConnectAdmin } from '../../../connect/model/admin.js';
import { MIRROR_TOPICS, MIRROR_NAME } from '../../model/names.js';
import type { MemberState } from '../../model/member.js';
import { fetchQuotaOf } from '../../../../model/queries/quotas.js';
import { commonNamesIn, certificatesIn } from '../../../../certificates/parse.js';
import { issuedCertificatesOf, removedPrincipalsOf } from '../../../../model/queries/issued-certificates.js';
import type { CredentialsAndAcls } from '../../../../model/acls.js';
import type { ClientTrust } from '../../../../model/pki.js';
import { sha256 } from '../../../../util/sha256.js';

const isRunning = (component: typeof KAFKA_COMPONENT | typeof CONNECT, { facts }: MemberContext): boolean =>
  [...facts.values()].some(({ services }) => services[component]?.state === 'running');

export async function observe(
  isSelected: (topic: string) => boolean,
  admin: KafkaAdmin & { readonly users: UserAdmin },
  connect: ConnectAdmin,
  context: MemberContext,
): Promise<MemberState> {
  const { resolved, facts } = context;
  const { cluster, trust } = resolved;
  const [brokers, workers] = [instancesOf(resolved, KAFKA_COMPONENT), instancesOf(resolved, CONNECT)];
  if (!isRunning(KAFKA_COMPONENT, context))
    throw new AppError('NOT_READY', `No broker of ${cluster.name} is running.`, { todo: [`Run "fams-ops start -i ${cluster.file}".`] });
  const hasWorker = isRunning(CONNECT, context);
  const reading = admin.metadata();
  const [metadata, ids, configs, acls, security, connectors] = await Promise.all([
    reading,
    admin.log.ids(),
    reading.then((current) => readBrokerConfigs(admin, resolved, facts, current)),
    admin.users.listAcls(),
    admin.users.read(),
    hasWorker ? connect.connectors().catch(() => null) : null,
  ]);
  const selected = { ...metadata, topics: metadata.topics.filter(({ name }) => isSelected(name)) };
  const users = [...new Set(security.credentials.map(({ user }) => user))].filter((user) => hasPassword(user, security));
  const isOpen = cluster.access !== 'closed' || trust?.open === true;
  return {
    topics: new Map(
      withTopicDefaults(selected, configs).topics.map(({ name, partitions, config, inherited }) => [
        name,
        { name, id: ids.topics.get(name) ?? '', partitions: partitions.length, config, effective: { ...inherited, ...config } },
      ]),
    ),
    topicNames: metadata.topics.map(({ name }) => name),
    hasMirrorTopics: MIRROR_TOPICS.every((name) => ids.topics.has(name)),
    topicDefaults: Object.fromEntries([...topicDefaults({ partitions: [] }, configs)].map(([key, { value }]) => [key, value ?? ''])),
    acls,
    declaredAcls: declaredAclsOf(context),
    passwords: users.map((user) => `User:${user}`),
    suppliedPasswords: suppliedPasswordHashesOf(context),
    fetchQuota: fetchQuotaOf(MIRROR_NAME, security),
    ...clientCertificatesOf(trust?.clients, security),
    revoked: [...new Set([...removedPrincipalsOf(security), ...departedPrincipals(resolved.cluster.users, security)])].map(
      (one) => `User:${one}`,
    ),
    bypasses: [
      ...(isOpen ? ['it has a listener without authentication'] : []),
      ...users.filter((user) => superUsersOf(resolved).includes(user)).map((user) => `the super user ${user} has a password`),
    ],
    problems: healthProblems(metadata, selected, context),
    connectors,
    isExactlyOnce: workers.every(({ settings }) => (settings.config['exactly.once.source.support'] ?? 'enabled') === 'enabled'),
    sinkGroups: sinkGroupsOf(cluster),
    brokers: brokers.length,
    workers: workers.length,
    clientListener: { bootstrapServers: bootstrapInfoOf(cluster).brokers, ca: clientCaCertificates(trust?.authorities ?? '', trust) },
    internalListener: {
      bootstrapServers: brokers.map((broker) => instanceEndpoint(broker, 'internal')).join(','),
      ca: trust?.authorities ?? '',
    },
  };
}

export const declaredAclsOf = ({ resolved }: MemberContext): MemberState['declaredAcls'] =>
  [...resolved.cluster.users, ...componentUsers(resolved)].flatMap(requiredAclsOf).map(namedAclOf);

const suppliedPasswordHashesOf = ({ resolved, options }: MemberContext): ReadonlyMap<string, string | null> =>
  new Map(
    suppliedPasswordsOf(resolved.cluster).map(({ name, source }) => {
      const password = readSuppliedPassword(source, resolved.cluster, options.env);
      return [name, typeof password === 'string' ? sha256(password) : null];
    }),
  );

function clientCertificatesOf(
  clients: ClientTrust | undefined,
  security: CredentialsAndAcls,
): Pick<MemberState, 'certificates' | 'clientCas'> {
  const issuers = commonNamesIn(clients?.authority.certificates ?? '');
  const hasValidCertificate = (principal: string): boolean =>
    issuedCertificatesOf(principal, security).some(({ issuer, notAfter }) => notAfter > Date.now() && issuers.includes(issuer));
  return {
    certificates: security.managedUsers.filter(hasValidCertificate).map((principal) => `User:${principal}`),
    clientCas: certificatesIn(clients?.deployedCas ?? ''),
  };
}

function healthProblems(metadata: ClusterMetadata, selected: ClusterMetadata, { resolved, facts }: MemberContext): readonly string[] {
  const down = resolved.cluster.hosts.map(({ name }) => name).filter((name) => !facts.has(name));
  const missing = instancesOf(resolved, KAFKA_COMPONENT).filter(({ id }) => !metadata.brokers.some((broker) => broker.id === id));
  const weak = partitionStatesOf(selected.topics)
    .filter((one) => isPartitionOffline(metadata, one) || (one.target === undefined && isUnderReplicated(one)))
    .map(partitionName);
  return [
    ...(down.length === 0 ? [] : [`${formatList(down)} cannot be reached`]),
    ...(missing.length === 0 ? [] : [`no broker is running on ${formatList(missing.map(({ host }) => host.name))}`]),
    ...(weak.length === 0 ? [] : [`replicas of ${formatList(weak)} are offline or out of sync`]),
  ];
}
