// The ACLs of the workers and of each connector.
import { SUBJECT_PREFIX } from '../../../model/queries/users.js';
import type { Cluster, KafkaUser } from '../../../model/cluster.js';
import { ownTopicsOf } from './connector-topics.js';
import type { Connector } from './settings.js';
import { certificateNameOf, CONNECT_TOPICS, sinkGroupOf, WORKER_GROUP } from './names.js';
import { connectedClientsOf } from './plugin-clients.js';
import { isSink } from './connector-type.js';
import { writesTruncations } from './truncations.js';

type Acls = Omit<KafkaUser, 'name'>;

export const workerAcls = (): Acls => ({
  read: Object.values(CONNECT_TOPICS),
  write: Object.values(CONNECT_TOPICS),
  groups: [WORKER_GROUP],
  transactions: [`connect-cluster-${WORKER_GROUP}`],
});

export const principalOf = (connector: string): string => `${SUBJECT_PREFIX}${certificateNameOf(connector)}`;

/** With `access: open`, every client may use every topic. */
const OPEN_ACCESS: Acls = { read: [], write: [], manage: ['*'], groups: [], transactions: [] };

export const userAclsOf = ({ user }: Connector, { users }: Pick<Cluster, 'users'>): Acls =>
  user === null ? OPEN_ACCESS : (users.find(({ name }) => name === user) ?? { ...OPEN_ACCESS, manage: [] });

/** @param patterns topic names, or prefixes that end with `*` */
export const covers = (patterns: readonly string[], topic: string): boolean =>
  patterns.some((pattern) => (pattern.endsWith('*') ? topic.startsWith(pattern.slice(0, -1)) : pattern === topic));

/** The ACLs of the connector's user, and those for the connector's own topics and clients. */
function topicAclsOf(connector: Connector, cluster: Cluster): Acls {
  const { read, write, manage = [], groups, transactions } = userAclsOf(connector, cluster);
  const ownTopics = (use: 'read' | 'write', granted: readonly string[]): readonly string[] =>
    ownTopicsOf(connector).flatMap((topic) =>
      [use, 'state'].includes(topic.use) && !covers([...granted, ...manage], topic.name) ? [topic.name] : [],
    );
  const ownGroups = connectedClientsOf(connector).flatMap((client) => client.groups.filter((group) => /^[^*$]+$/.test(group)));
  return {
    read: [...read, ...ownTopics('read', read)],
    write: [...write, ...ownTopics('write', write)],
    manage,
    groups: [...groups, ...ownGroups],
    transactions,
  };
}

export const connectorPrincipals = (cluster: Cluster): readonly KafkaUser[] =>
  (cluster.connect?.connectors ?? []).map((connector) => {
    const inherited = { name: principalOf(connector.name), ...topicAclsOf(connector, cluster) };
    const { read, write, transactions } = inherited;
    if (isSink(connector)) return { ...inherited, ownedGroups: [sinkGroupOf(connector)] };
    // Each task has its own transactional id. The one without a task number is used to change offsets.
    const id = `${WORKER_GROUP}-${connector.name}`;
    const { offsets } = CONNECT_TOPICS;
    // Whether a topic can take a TRUNCATE depends on its cleanup.policy.
    const described = writesTruncations(connector) && write.length > 0 && { describedTopics: write };
    return {
      ...inherited,
      ...described,
      read: [...read, offsets],
      write: [...write, offsets],
      transactions: [...transactions, id, `${id}-*`],
    };
  });
