// The members of the metadata quorum: KRaft controllers or ZooKeeper servers.
import type { ComponentName } from '../cluster.js';
import type { ComponentSpec } from '../component.js';
import type { FactsByHost } from '../facts.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import { instanceHoldsData } from './instances.js';

export const majorityOf = (size: number): number => Math.floor(size / 2) + 1;

/** The component that forms the metadata quorum. Throws if there is none, which is a bug in the specs. */
export function quorumComponent(specs: readonly ComponentSpec[]): ComponentName {
  const quorum = specs.find(({ formsQuorum }) => formsQuorum);
  if (quorum === undefined) throw new Error('no component forms the metadata quorum');
  return quorum.name;
}

/** The component's name in messages: `Kafka controller`. */
export const quorumMemberTitle = (specs: readonly ComponentSpec[]): string =>
  specs.find(({ name }) => name === quorumComponent(specs))?.title ?? '';

export const quorumMembersOf = ({ placed, specs }: Pick<ResolvedCluster, 'placed' | 'specs'>): readonly PlacedInstance[] => {
  const quorum = quorumComponent(specs);
  return placed.filter(({ instance }) => instance.component === quorum);
};

/** Whether the quorum has ever been in service, as shown by data on an instance that depends on it. */
export function quorumWasInService({ specs, placed }: ResolvedCluster, facts: FactsByHost): boolean {
  const dependents = specs.filter(({ needs }) => needs.includes(quorumComponent(specs))).map(({ name }) => name);
  return placed.some((placement) => dependents.includes(placement.instance.component) && instanceHoldsData(placement, facts));
}
