// Describes, creates and deletes Kafka ACLs.
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName } from '../../../wire/kafka-4/errors.js';
import type { Acl, ManagedAcl, AclChange, CredentialsAndAcls } from '../../../model/acls.js';
import { managedAclOf, namedAclOf } from '../../../model/queries/unmanaged-access.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

/** The codes of the Kafka protocol, by the names that kafka-acls.sh shows. */
const CODES = {
  resourceType: { Topic: 2, Group: 3, Cluster: 4, TransactionalId: 5, DelegationToken: 6, User: 7 },
  patternType: { Literal: 3, Prefixed: 4 },
  permission: { Deny: 2, Allow: 3 },
  operation: {
    All: 2,
    Read: 3,
    Write: 4,
    Create: 5,
    Delete: 6,
    Alter: 7,
    Describe: 8,
    ClusterAction: 9,
    DescribeConfigs: 10,
    AlterConfigs: 11,
    IdempotentWrite: 12,
    CreateTokens: 13,
    DescribeTokens: 14,
    TwoPhaseCommit: 15,
  },
} as const;
const ANY = 1;
const ANY_HOST = '*';
const USER_PREFIX = 'User:';

/**
 * A marker ACL with this host and group records that fams-ops manages a user's ACLs. It grants nothing, as no client matches it.
 * If the principal is not the user's name, the group ends with `:NAME`. Any other ACL with this host records that the inventory has granted
 * the same ACL for any host.
 */
const MANAGED_MARKER = { host: 'fams-ops', group: 'rights-kept-by-fams-ops' } as const;

const isMarkerGroup = (name: string): boolean => name.split(':')[0] === MANAGED_MARKER.group;

const markerOf = ({ user, owner }: Pick<AclChange, 'user' | 'owner'>): ManagedAcl => ({
  user,
  operation: 'describe',
  on: 'group',
  name: owner === undefined ? MANAGED_MARKER.group : `${MANAGED_MARKER.group}:${owner}`,
  pattern: 'exactly',
});

const isMarker = ({ operation, on, name, pattern }: ManagedAcl): boolean =>
  operation === 'describe' && on === 'group' && pattern === 'exactly' && isMarkerGroup(name);

const forHost = (host: string, acls: readonly ManagedAcl[]): readonly Acl[] => acls.map((one) => ({ ...namedAclOf(one), host }));

const filter = {
  resourceTypeFilter: numberField,
  resourceNameFilter: nullableField(stringField),
  patternTypeFilter: numberField,
  principalFilter: nullableField(stringField),
  hostFilter: nullableField(stringField),
  operation: numberField,
  permissionType: numberField,
};
const acl = { principal: stringField, host: stringField, operation: numberField, permissionType: numberField };

const describeCall = defineKafkaApiCall('DescribeAcls', filter, {
  ...ERROR_FIELDS,
  resources: structArray({ resourceType: numberField, resourceName: stringField, patternType: numberField, acls: structArray(acl) }),
});

/** Wildcard filters must be null; an empty string matches nothing. */
const MATCH_ALL = { resourceTypeFilter: ANY, resourceNameFilter: null, patternTypeFilter: ANY, principalFilter: null, hostFilter: null };

type ClassifiedAcls = Pick<CredentialsAndAcls, 'acls' | 'otherAcls' | 'managedUsers' | 'owners' | 'recordedAcls'>;

export interface ProtocolAcl extends Pick<Acl, 'principal' | 'host' | 'resourceName'> {
  readonly resourceType: number;
  readonly patternType: number;
  readonly operation: number;
  readonly permissionType: number;
}

export const readAcls = async (broker: BrokerClient): Promise<ClassifiedAcls> => classifyAcls(await describeAllAcls(broker));

/** Omits the marker ACLs. */
export const listAcls = async (broker: BrokerClient): Promise<readonly Acl[]> =>
  (await describeAllAcls(broker))
    .filter(({ host, resourceName }) => host !== MANAGED_MARKER.host && !isMarkerGroup(resourceName))
    .map(namedAcl);

/** DescribeAcls needs this permission on every Kafka version. The filter keeps the response small. */
export async function mayDescribeCluster(broker: BrokerClient): Promise<boolean> {
  const request = {
    ...MATCH_ALL,
    resourceTypeFilter: CODES.resourceType.Cluster,
    operation: CODES.operation.Describe,
    permissionType: ANY,
  };
  return protocolErrorName((await broker.send(describeCall, request)).errorCode) !== 'CLUSTER_AUTHORIZATION_FAILED';
}

async function describeAllAcls(broker: BrokerClient): Promise<readonly ProtocolAcl[]> {
  const response = await broker.send(describeCall, { ...MATCH_ALL, operation: ANY, permissionType: ANY });
  throwOnErrorCode(broker, 'Could not describe the ACLs', response, ['SECURITY_DISABLED'], 'Describe');
  return response.resources.flatMap(({ acls, ...resource }) => acls.map((entry) => ({ ...resource, ...entry })));
}

/** Splits ACLs into those that fams-ops can manage, the marker ACLs that name its managed users, and all others. */
export function classifyAcls(acls: readonly ProtocolAcl[]): ClassifiedAcls {
  const [managedAcls, otherAcls, managedUsers]: [ManagedAcl[], Acl[], string[]] = [[], [], []];
  const owners = new Map<string, string>();
  const recordedAcls: ManagedAcl[] = [];
  for (const entry of acls.map(namedAcl)) {
    const managed = managedAclOf(entry);
    if (managed === null || ![ANY_HOST, MANAGED_MARKER.host].includes(entry.host)) otherAcls.push(entry);
    else if (entry.host === ANY_HOST) managedAcls.push(managed);
    else if (!isMarker(managed)) recordedAcls.push(managed);
    else {
      const { user, name } = managed;
      managedUsers.push(user);
      if (name.includes(':')) owners.set(user, name.slice(name.indexOf(':') + 1));
    }
  }
  return {
    acls: managedAcls,
    otherAcls,
    managedUsers: [...new Set(managedUsers)],
    ...(recordedAcls.length > 0 && { recordedAcls }),
    ...(owners.size > 0 && { owners: Object.fromEntries(owners) }),
  };
}

const codeName = (table: Readonly<Record<string, number>>, code: number): string =>
  Object.keys(table).find((name) => table[name] === code) ?? `Unknown(${code})`;

const namedAcl = ({ principal, host, resourceName, ...codes }: ProtocolAcl): Acl => ({
  principal,
  host,
  permission: codeName(CODES.permission, codes.permissionType),
  operation: codeName(CODES.operation, codes.operation),
  resourceType: codeName(CODES.resourceType, codes.resourceType),
  resourceName,
  patternType: codeName(CODES.patternType, codes.patternType),
});

const createCall = defineKafkaApiCall(
  'CreateAcls',
  {
    creations: structArray({ resourceType: numberField, resourceName: stringField, resourcePatternType: numberField, ...acl }),
  },
  { results: structArray(ERROR_FIELDS) },
);

/** Also marks `managedUsers` as managed by fams-ops. Creating an existing ACL is not an error. */
export async function createAcls(
  broker: BrokerClient,
  managedAcls: readonly ManagedAcl[],
  managedUsers: readonly Pick<AclChange, 'user' | 'owner'>[] = [],
  host = ANY_HOST,
): Promise<void> {
  await createNamedAcls(broker, [...forHost(MANAGED_MARKER.host, managedUsers.map(markerOf)), ...forHost(host, managedAcls)]);
}

const codeOf = (table: Readonly<Record<string, number>>, name: string): number => table[name] ?? Number(/\d+/.exec(name)?.[0] ?? 0);

export async function createNamedAcls(broker: BrokerClient, acls: readonly Acl[]): Promise<void> {
  const creations = acls.map(({ principal, host, resourceName, ...names }) => ({
    principal,
    host,
    resourceName,
    resourceType: codeOf(CODES.resourceType, names.resourceType),
    resourcePatternType: codeOf(CODES.patternType, names.patternType),
    operation: codeOf(CODES.operation, names.operation),
    permissionType: codeOf(CODES.permission, names.permission),
  }));
  const { results } = await broker.send(createCall, { creations });
  for (const [i, result] of results.entries())
    throwOnErrorCode(broker, `Could not create an ACL for ${creations[i]?.principal ?? ''}`, result);
}

const deleteCall = defineKafkaApiCall('DeleteAcls', { filters: structArray(filter) }, { filterResults: structArray(ERROR_FIELDS) });

/** Deletes exact matches only. A missing ACL is not an error. */
export const deleteAcls = (broker: BrokerClient, managedAcls: readonly ManagedAcl[], host = ANY_HOST): Promise<void> =>
  deleteNamedAcls(broker, forHost(host, managedAcls));

/** Creates before deleting, so that a client never loses access while one ACL replaces another. */
export async function applyAclChanges(broker: BrokerClient, changes: readonly AclChange[]): Promise<void> {
  const toCreate = changes.flatMap(({ toCreate }) => toCreate);
  const managedUsers = changes.filter(({ isManaged }) => isManaged);
  const toDelete = changes.flatMap(({ toDelete }) => toDelete);
  const toRecord = changes.flatMap(({ records }) => records?.toAdd ?? []);
  const toForget = changes.flatMap(({ records }) => records?.toRemove ?? []);
  // A record is created first and deleted last, so that no interruption leaves an ACL without it.
  if (toRecord.length > 0) await createAcls(broker, toRecord, [], MANAGED_MARKER.host);
  if (toCreate.length + managedUsers.length > 0) await createAcls(broker, toCreate, managedUsers);
  const oldMarkers = changes.flatMap(({ user, previousOwner: owner }) => (owner === undefined ? [] : [markerOf({ user, owner })]));
  if (oldMarkers.length > 0) await deleteAcls(broker, oldMarkers, MANAGED_MARKER.host);
  if (toDelete.length > 0) await deleteAcls(broker, toDelete);
  if (toForget.length > 0) await deleteAcls(broker, toForget, MANAGED_MARKER.host);
}

/** Deletes every ACL of the user, including the marker ACL. */
export async function deleteUserAcls(broker: BrokerClient, user: string): Promise<void> {
  const filters = [{ ...MATCH_ALL, principalFilter: `${USER_PREFIX}${user}`, operation: ANY, permissionType: ANY }];
  const { filterResults } = await broker.send(deleteCall, { filters });
  for (const result of filterResults) throwOnErrorCode(broker, `Could not delete the ACLs of user ${user}`, result);
}

export async function deleteNamedAcls(broker: BrokerClient, acls: readonly Acl[]): Promise<void> {
  const filters = acls.map((one) => ({
    resourceTypeFilter: codeOf(CODES.resourceType, one.resourceType),
    resourceNameFilter: one.resourceName,
    patternTypeFilter: codeOf(CODES.patternType, one.patternType),
    principalFilter: one.principal,
    hostFilter: one.host,
    operation: codeOf(CODES.operation, one.operation),
    permissionType: codeOf(CODES.permission, one.permission),
  }));
  const { filterResults } = await broker.send(deleteCall, { filters });
  for (const [i, result] of filterResults.entries())
    throwOnErrorCode(broker, `Could not delete an ACL of ${acls[i]?.principal ?? ''}`, result);
}
