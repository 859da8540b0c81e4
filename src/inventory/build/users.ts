// Applies the defaults of `users`.
import type { KafkaUser } from '../../model/cluster.js';
import { parseByteRate } from '../../util/units.js';
import type { Inventory } from '../schema/schema.js';
import { parseSubject } from '../../certificates/subject.js';

type UserEntry = NonNullable<Inventory['users']>[number];

function buildCredential(
  { name = '', oauth = false, passwordEnv, passwordFile, certificate, certificateRevision: revision = 1 }: Partial<UserEntry>,
  localPath: (path: string) => string,
): Pick<KafkaUser, 'credential'> {
  if (passwordEnv !== undefined) return { credential: { kind: 'supplied-password', source: { variable: passwordEnv } } };
  if (passwordFile !== undefined) return { credential: { kind: 'supplied-password', source: { path: localPath(passwordFile) } } };
  if (oauth !== false) return { credential: { kind: 'token', subject: oauth === true ? name : oauth } };
  if (certificate === true) return { credential: { kind: 'issued-certificate', revision } };
  return typeof certificate === 'string' ? { credential: { kind: 'own-certificate', subject: parseSubject(certificate) ?? '' } } : {};
}

function buildDescribeAccess({
  describe = false,
}: Partial<UserEntry>): Pick<KafkaUser, 'describedTopics' | 'describedGroups' | 'describesCluster'> {
  if (describe === false) return {};
  const { topics = [], groups = [], cluster = false } = describe === true ? { topics: ['*'], groups: ['*'], cluster: true } : describe;
  return {
    ...(topics.length > 0 && { describedTopics: topics }),
    ...(groups.length > 0 && { describedGroups: groups }),
    ...(cluster && { describesCluster: true }),
  };
}

export const buildUsers = ({ users = [] }: Inventory, localPath: (path: string) => string): readonly KafkaUser[] =>
  users.map(({ name, read = [], write = [], manage = [], groups, transactions = [], quota: { produce, consume } = {}, ...rest }) => ({
    name,
    ...buildCredential({ name, ...rest }, localPath),
    read,
    write,
    transactions,
    groups: groups ?? (read.length + manage.length === 0 ? [] : [name, `${name}-*`]),
    ...(manage.length > 0 && { manage }),
    ...buildDescribeAccess(rest),
    ...((produce ?? consume) !== undefined && {
      quota: {
        ...(produce !== undefined && { produce: parseByteRate(produce) }),
        ...(consume !== undefined && { consume: parseByteRate(consume) }),
      },
    }),
  }));
