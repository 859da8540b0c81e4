// Finds the KRaft nodes whose host has another address in the inventory than in their deployed config.
import type { DeployedConfig } from '../../../model/component.js';
import type { FactsByHost } from '../../../model/facts.js';
import { flatMapWithFacts, instanceHoldsData, majorityOf, quorumMembersOf } from '../../../model/queries/instances.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { deployedConfigsOf } from '../../../service-files/deployed-config.js';
import { controllerSpec } from '../controller-spec.js';
import { hasForeignMetaProperties } from '../damaged-files.js';

export interface MovedNode {
  readonly node: PlacedInstance;
  /** The previous endpoint of its mTLS listener. */
  readonly address: string;
  readonly port: number;
  /** A process that was started without its address runs for a while, but never listens. */
  readonly isListening: boolean;
}

export interface ProbedNode extends MovedNode {
  /** Which node of this cluster is at the previous endpoint. `original`: one on another machine, of which this host is a copy. */
  readonly answeredBy: 'itself' | 'original' | 'none';
}

export interface AddressChange {
  readonly moved: readonly ProbedNode[];
  /** Set if the cluster has no leader, and too few controllers are at the endpoints in the metadata log to elect one. */
  readonly isQuorumLost: boolean;
}

export const NO_ADDRESS_CHANGE: AddressChange = { moved: [], isQuorumLost: false };

/** Leaves out a host whose IP address was only replaced by its DNS name, or the reverse. */
export const movedNodesOf = ({ placed }: ResolvedCluster, facts: FactsByHost): readonly MovedNode[] =>
  placed.flatMap((node) => {
    const { instance, layout } = node;
    const host = facts.get(instance.host.name);
    const { address = null, ports = {} } = node.running ?? node.onDisk ?? {};
    const listener = layout.ports.find(({ admin }) => admin === true);
    if (layout.membership === undefined || host === undefined || address === null || listener === undefined) return [];
    const aliasesOf = (name: string): readonly string[] => [name, ...(host.names[name] ?? [])];
    if (aliasesOf(address).some((alias) => aliasesOf(instance.host.address).includes(alias))) return [];
    const port = ports[listener.name] ?? listener.port;
    const pid = host.services[instance.component]?.pid ?? null;
    // The owner of a socket is not always visible.
    const isListening = pid !== null && host.listeners.some((socket) => socket.port === port && (socket.pid ?? pid) === pid);
    return [{ node, address, port, isListening }];
  });

/** The number of controllers in their deployed configs, which the inventory may have changed. */
export const deployedQuorumSize = (resolved: ResolvedCluster): number =>
  Math.max(0, ...quorumMembersOf(resolved).map(({ onDisk }) => onDisk?.quorumMembers.size ?? 0));

/** Whether the move leaves no majority of the controllers at their previous endpoints. An unreachable controller counts as down. */
export function leavesNoMajority(resolved: ResolvedCluster, moved: readonly ProbedNode[]): boolean {
  const deployed = quorumMembersOf(resolved).filter(({ onDisk }) => onDisk !== null);
  const stayed = deployed.filter((voter) => !moved.some(({ node, answeredBy }) => isSameNode(node, voter) && answeredBy !== 'itself'));
  return stayed.length < deployed.length && stayed.length < majorityOf(deployedQuorumSize(resolved));
}

export const isSameNode = ({ instance: a }: PlacedInstance, { instance: b }: PlacedInstance): boolean =>
  a.component === b.component && a.host.name === b.host.name;

/**
 * Whether a majority of the controllers in the inventory are the existing ones, before or after they get the config for a new address.
 * A node that has missed the move lists only unknown addresses, which is then no change of membership.
 */
export function keepsVoters(resolved: ResolvedCluster, facts: FactsByHost): boolean {
  const voters = quorumMembersOf(resolved);
  const listsAll = ({ quorumMembers }: DeployedConfig): boolean => voters.every(({ instance }) => quorumMembers.has(instance.host.address));
  const existing = voters.filter((voter) => {
    const { host } = voter.instance;
    const { onDisk } = deployedConfigsOf(facts.get(host.name), controllerSpec, voter.layout);
    if (onDisk?.quorumMembers.size !== voters.length || !instanceHoldsData(voter, facts)) return false;
    return onDisk.address !== host.address || listsAll(onDisk);
  });
  // A mistyped address can lead to a node of another cluster with the same name, which also lists only unknown addresses.
  const foreign = flatMapWithFacts(resolved.placed, facts, ({ layout }, host) =>
    layout.dataDirs.filter(({ path }) => hasForeignMetaProperties(layout, path, host)),
  );
  return foreign.length === 0 && existing.length >= majorityOf(voters.length);
}
