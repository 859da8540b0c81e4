// The resources outside Kafka that only one connector can use, such as a replication slot.
import type { Claim, NamedConfig } from './plugins/family.js';
import { profileOf } from './plugins/registry.js';

export const claimsOf = (connector: NamedConfig): readonly Claim[] => profileOf(connector.config)?.claims?.(connector) ?? [];

export const hasClaimOn = (connector: NamedConfig, { resource }: Claim): boolean =>
  claimsOf(connector).some((claim) => claim.resource === resource);

/** What a connector that no longer runs leaves in its database, unless one of `heirs` goes on using it. */
export const abandonedResourceNotes = (connector: NamedConfig, heirs: readonly NamedConfig[]): readonly string[] =>
  claimsOf(connector).flatMap((claim) =>
    claim.ifAbandoned === undefined || heirs.some((heir) => hasClaimOn(heir, claim))
      ? []
      : [`The ${claim.resource} of connector ${connector.name} stays, and ${claim.ifAbandoned}`],
  );
