// Builds the commands that remove unmanaged ACLs, SCRAM credentials, quotas and configs, which fams-ops never deletes itself.
import type { Remedy } from '../../../model/check.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import { MAX_LISTED_ACLS, type AclWithOperations, type UnmanagedPrincipal } from '../../../model/queries/unmanaged-access.js';
import type { ClientQuota } from '../../../model/acls.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { kafkaToolsCommand, type KafkaToolCall } from '../../tool-command.js';
import { kafkaToolConnectionArgs } from '../tool-commands.js';

/** Dynamic configs of one broker, or the cluster-wide defaults where `broker` is null. */
export interface DynamicConfigKeys {
  readonly broker: number | null;
  readonly keys: readonly string[];
}

const RESOURCE_FLAGS: Readonly<Record<string, string>> = {
  Topic: '--topic',
  Group: '--group',
  Cluster: '--cluster',
  TransactionalId: '--transactional-id',
  DelegationToken: '--delegation-token',
  User: '--user-principal',
};

const isUnknown = (name: string): boolean => name.startsWith('Unknown(');

/** If an ACL has a code that fams-ops does not know, prints `--list` instead: a removal without that filter would match other ACLs. */
export function revokeUserAccessCommand(resolved: ResolvedCluster, { principal, credentials, acls }: UnmanagedPrincipal): Remedy {
  const removals = [
    ...credentials.map(({ user, mechanism }) =>
      isUnknown(mechanism) ? null : deleteConfig(['--entity-type', 'users', '--entity-name', user], [mechanism]),
    ),
    ...acls.slice(0, MAX_LISTED_ACLS).map(removeAcls),
  ];
  const list: KafkaToolCall = { tool: 'kafka-acls.sh', args: ['--list', '--principal', principal] };
  return onBroker(resolved, [...removals.filter((call) => call !== null), ...(removals.includes(null) ? [list] : [])]);
}

export const removeTopicConfigCommand = (resolved: ResolvedCluster, topic: string, keys: readonly string[]): Remedy =>
  onBroker(resolved, [deleteConfig(['--entity-type', 'topics', '--entity-name', topic], keys)]);

export const removeBrokerConfigsCommand = (resolved: ResolvedCluster, overrides: readonly DynamicConfigKeys[]): Remedy =>
  onBroker(
    resolved,
    overrides.map(({ broker, keys }) =>
      deleteConfig(['--entity-type', 'brokers', ...(broker === null ? ['--entity-default'] : ['--entity-name', String(broker)])], keys),
    ),
  );

const QUOTA_ENTITY_TYPES: Readonly<Record<string, string>> = { user: 'users', 'client-id': 'clients' };

export function removeQuotaCommand(resolved: ResolvedCluster, { entity, values }: ClientQuota): Remedy {
  const args = Object.entries(QUOTA_ENTITY_TYPES).flatMap(([key, type]) => {
    const name = entity[key];
    return name === undefined ? [] : ['--entity-type', type, ...(name === null ? ['--entity-default'] : ['--entity-name', name])];
  });
  return onBroker(resolved, [deleteConfig(args, Object.keys(values))]);
}

const deleteConfig = (entity: readonly string[], keys: readonly string[]): KafkaToolCall => ({
  tool: 'kafka-configs.sh',
  args: ['--alter', ...entity, '--delete-config', keys.join(',')],
});

function removeAcls({
  principal,
  host,
  permission,
  operations,
  resourceType,
  resourceName,
  patternType,
}: AclWithOperations): KafkaToolCall | null {
  const flag = RESOURCE_FLAGS[resourceType];
  if (flag === undefined || [permission, patternType, ...operations].some(isUnknown)) return null;
  const flagPrefix = permission.toLowerCase();
  const args = [
    ['--remove', '--force', `--${flagPrefix}-principal`, principal],
    host === '*' ? [] : [`--${flagPrefix}-host`, host],
    ...operations.map((operation) => ['--operation', operation]),
    resourceType === 'Cluster' ? [flag] : [flag, resourceName],
    patternType === 'Literal' ? [] : ['--resource-pattern-type', patternType.toLowerCase()],
  ];
  return { tool: 'kafka-acls.sh', args: args.flat() };
}

function onBroker(resolved: ResolvedCluster, calls: readonly KafkaToolCall[]): Remedy {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const connection = kafkaToolConnectionArgs(resolved, brokers);
  const connected = calls.map(({ tool, args }) => ({ tool, args: [...connection, ...args] }));
  return kafkaToolsCommand(brokers, 'destroys', connected);
}
