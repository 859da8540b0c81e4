// Tests `describe` under `users:`: the ACLs of a monitoring tool.
import { expect, it } from 'vitest';
import { missingAccess, planWriteBlock } from '../../../src/features/mirror/model/acls.js';
import type { ManagedAcl } from '../../../src/model/acls.js';
import { describeAcls, isOptionalAcl, requiredAclsOf } from '../../../src/model/queries/acls.js';
import { namedAclOf } from '../../../src/model/queries/unmanaged-access.js';
import { parse, problemsOf, warningsOf } from './read.js';

const inventory = (keys: string): string =>
  `cluster: a\nhosts: [b]\nkafka: { version: 4.4.0 }\ntopics: [{ name: orders }]\nusers: [{ name: lag, ${keys} }]\n`;
const aclsOf = (keys: string): readonly ManagedAcl[] => parse(inventory(keys)).cluster.users.flatMap(requiredAclsOf);

it('grants only Describe and DescribeConfigs, and no default group', () => {
  const granted = aclsOf('describe: true').map(namedAclOf);
  expect(granted.map(({ operation, resourceType, resourceName }) => `${operation} ${resourceType} ${resourceName}`)).toEqual(
    ['Topic *', 'Group *', 'Cluster kafka-cluster'].flatMap((resource) => [`Describe ${resource}`, `DescribeConfigs ${resource}`]),
  );
  expect([aclsOf('describe: false'), aclsOf('describe: {}')]).toEqual([[], []]);
});

it.each([
  ['describe: { cluster: true }', ['describe the cluster and its configs']],
  ["describe: { topics: ['ord*'], groups: [a] }", ['describe topic ord* and its configs', 'describe group a and its configs']],
  ['write: [orders], describe: { topics: [orders] }', ['write topic orders and describe its configs']],
])('words %s', (keys, phrases) => {
  expect(describeAcls(aclsOf(keys))).toEqual(phrases);
});

it('treats none of these ACLs as optional in verify', () => {
  const { users } = parse(inventory('read: [orders], describe: { topics: [orders], cluster: true }')).cluster;
  expect(users.map((user) => requiredAclsOf(user).filter((acl) => isOptionalAcl(acl, user)))).toEqual([[]]);
});

it('needs no write block on a standby, and does not hold up a failover if the standby lacks the user', () => {
  const acls = aclsOf('describe: true').map(namedAclOf);
  expect(planWriteBlock({ acls, declaredAcls: acls }, [], ['orders']).create).toEqual([]);
  const standby = { acls: [], passwords: [], certificates: [], clientCas: [], member: { record: () => null } };
  expect(missingAccess({ ...standby, acls, passwords: ['User:lag'] }, standby, ['orders'], ['billing'])).toEqual([]);
});

it('explains a list and a misspelled topic', () => {
  expect(problemsOf(inventory('describe: [orders]'))).toEqual([expect.stringContaining('describe: { topics: [')]);
  expect(warningsOf(inventory('describe: { topics: [order] }'))).toEqual([expect.stringContaining('users[0].describe.topics[0]')]);
});
