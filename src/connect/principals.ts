// The ACLs of the workers and of each connector.
import { SUBJECT_PREFIX } from '../cluster/component-users.js';
import type { Cluster, KafkaUser } from '../model/cluster.js';
import type { Connector } from '../model/connect.js';
import { certificateNameOf, CONNECT_TOPICS, sinkGroupOf, WORKER_GROUP } from './names.js';
import { profileOf } from './plugins/registry.js';

type Acls = Omit<KafkaUser, 'name'>;

export const workerAcls = (): Acls => ({
  read: Object.values(CONNECT_TOPICS),
  write: Object.values(CONNECT_TOPICS),
  groups: [WORKER_GROUP],
  transactions: [`connect-cluster-${WORKER_GROUP}`],
});

/** ACLs are planned before a worker can be asked. Connect requires one of these keys of a sink, and few sources have them. */
export function isSink({ config }: Pick<Connector, 'config'>): boolean {
  const type = profileOf(config)?.type;
  if (type !== undefined) return type === 'sink';
  return (config['topics'] ?? config['topics.regex']) !== undefined && !/Source\w*$/.test(config['connector.class'] ?? '');
}

export const principalOf = (connector: string): string => `${SUBJECT_PREFIX}${certificateNameOf(connector)}`;

/** With `access: open`, every client may use every topic. */
const OPEN_ACCESS: Acls = { read: [], write: [], manage: ['*'], groups: [], transactions: [] };

export const userAclsOf = ({ user }: Connector, { users }: Pick<Cluster, 'users'>): Acls =>
  user === null ? OPEN_ACCESS : (users.find(({ name }) => name === user) ?? { ...OPEN_ACCESS, manage: [] });

export const connectorPrincipals = (cluster: Cluster): readonly KafkaUser[] =>
  (cluster.connect?.connectors ?? []).map((connector) => {
    const { read, write, manage = [], groups, transactions } = userAclsOf(connector, cluster);
    const inherited = { name: principalOf(connector.name), read, write, manage, groups, transactions };
    if (isSink(connector)) return { ...inherited, ownedGroups: [sinkGroupOf(connector)] };
    // Each task has its own transactional id. The one without a task number is used to change offsets.
    const id = `${WORKER_GROUP}-${connector.name}`;
    const { offsets } = CONNECT_TOPICS;
    return { ...inherited, read: [...read, offsets], write: [...write, offsets], transactions: [...transactions, id, `${id}-*`] };
  });
