// The resources that only one connector can use, such as a replication slot.
import { stateTopicsOf } from './plugin-clients.js';
import type { Claim, NamedConfig } from './plugins/family.js';
import { profileOf } from './plugins/registry.js';
import { isSink } from './connector-type.js';
import { sinkGroupOf, SINK_GROUP_KEY } from './names.js';

const groupClaimOf = (connector: NamedConfig): Claim => ({
  resource: `consumer group ${sinkGroupOf(connector)}`,
  key: SINK_GROUP_KEY,
  ifShared: 'each gets only a part of the records of a topic that both read',
});

export const claimsOf = (connector: NamedConfig): readonly Claim[] => [
  ...(profileOf(connector.config)?.claims?.(connector) ?? []),
  ...stateTopicsOf(connector).map(({ name, key }) => ({
    resource: `topic ${name}`,
    key,
    ifShared: 'each takes the records of the other for its own state',
  })),
  ...(isSink(connector) ? [groupClaimOf(connector)] : []),
];

export const hasClaimOn = (connector: NamedConfig, { resource }: Claim): boolean =>
  claimsOf(connector).some((claim) => claim.resource === resource);

/** The database resources of a connector that no longer runs, except those that one of `heirs` still uses. */
export const abandonedResourceNotes = (connector: NamedConfig, heirs: readonly NamedConfig[]): readonly string[] =>
  claimsOf(connector).flatMap((claim) =>
    claim.ifAbandoned === undefined || heirs.some((heir) => hasClaimOn(heir, claim))
      ? []
      : [`The ${claim.resource} of connector ${connector.name} stays, and ${claim.ifAbandoned}`],
  );
