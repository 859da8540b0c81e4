// The Kafka 4 principals of the components that are clients of the brokers.
import type { KafkaUser } from '../cluster.js';
import type { ComponentSpec } from '../component.js';
import type { ResolvedCluster } from '../resolved.js';
import { assignedSpecs } from './instances.js';

/** Kafka uses a certificate's subject as the principal name. No name in the inventory can start like this. */
export const SUBJECT_PREFIX = 'CN=';

export const isComponentUser = (user: string, specs: readonly ComponentSpec[]): boolean =>
  specs.some(({ name, acls }) => acls !== undefined && user === `${SUBJECT_PREFIX}${name}`);

export const componentUsers = ({ cluster, specs }: Pick<ResolvedCluster, 'cluster' | 'specs'>): readonly KafkaUser[] =>
  assignedSpecs({ cluster, specs }).flatMap(({ name, acls, principals }) => [
    ...(acls ? [{ name: `${SUBJECT_PREFIX}${name}`, ...acls(cluster) }] : []),
    ...(principals?.(cluster) ?? []),
  ]);
