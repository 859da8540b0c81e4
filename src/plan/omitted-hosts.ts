// Finds the hosts that the cluster's node id lists contain but the inventory does not. A deleted line changes the default roles, the quorum
// and the default replication factors, so the resulting refusals name only symptoms.
import { AppError } from '../errors/app-error.js';
import type { ComponentSpec } from '../model/component.js';
import type { ClusterMetadata } from '../model/observed.js';
import { holdsReplicas } from '../model/queries/departed-nodes.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import type { ObservedCluster, ResolvedCluster } from '../model/resolved.js';
import { hostDirsOf } from '../service-files/paths.js';
import { groupBy } from '../util/collections.js';

interface OmittedNode {
  readonly spec: ComponentSpec;
  readonly id: number;
}

export interface OmittedHost {
  readonly address: string;
  readonly nodes: readonly OmittedNode[];
}

/** Leaves out a host that was drained and stopped, and one whose node ids now belong to other addresses. */
export function omittedHostsOf({ resolved, facts, metadata }: ObservedCluster): readonly OmittedHost[] {
  const { cluster, specs } = resolved;
  const listed = specs.flatMap((spec) => {
    const { roster } = spec;
    if (roster === null) return [];
    const entries = cluster.hosts.flatMap((host) => {
      const file = facts.get(host.name)?.files[`${hostDirsOf(cluster, host).conf}/${roster.file}`];
      return file?.kind === 'file' && file.text !== null ? [...roster.read(file.text)] : [];
    });
    return [...new Map(entries)].map(([address, id]) => ({ address, spec, id }));
  });
  const hasMoved = ({ spec, id }: OmittedNode): boolean =>
    placedInstancesOf(resolved, spec.name).some(({ instance }) => instance.id === id && instance.idSource !== 'assumed');
  const hasLeft = (node: OmittedNode): boolean =>
    metadata.ok && isBroker(node) && !isRegistered(node, metadata.value) && !isAssigned(node, metadata.value);
  return [...groupBy(listed, ({ address }) => address)]
    .filter(([address, nodes]) => !cluster.hosts.some((host) => host.address === address) && !nodes.some(hasMoved) && !nodes.some(hasLeft))
    .map(([address, nodes]) => ({ address, nodes: nodes.map(({ spec, id }) => ({ spec, id })) }));
}

const isBroker = ({ spec }: OmittedNode): boolean => spec.name === KAFKA_COMPONENT;

const isRegistered = (node: OmittedNode, { brokers }: ClusterMetadata): boolean =>
  isBroker(node) && brokers.some(({ id }) => id === node.id);

const isAssigned = ({ spec, id }: OmittedNode, metadata: ClusterMetadata): boolean => holdsReplicas({ component: spec.name, id }, metadata);

export function describeOmittedHosts(hosts: readonly OmittedHost[]): string {
  const names = hosts.map(({ address, nodes }) => `${address} (${nodes.map(({ spec, id }) => `${spec.title} ${id}`).join(', ')})`);
  return `The inventory lacks ${hosts.length === 1 ? 'a host' : `${hosts.length} hosts`} of this cluster: ${names.join(', ')}.`;
}

export function restoreHostsRemedy(hosts: readonly OmittedHost[], { cluster }: Pick<ResolvedCluster, 'cluster'>): string {
  const hasDefaultRoles = cluster.hosts.every(({ byDefault }) => byDefault === true);
  const entries = hosts.map(({ address, nodes }) =>
    hasDefaultRoles ? `- ${address}` : `- { address: ${address}, roles: [${nodes.map(({ spec }) => spec.name).join(', ')}] }`,
  );
  // Default roles depend on the order of the hosts.
  const edit =
    hosts.length === 1 ? 'its line back under hosts, in its former place' : 'their lines back under hosts, in their former places';
  return `Unless the removal is intended, put ${edit}: ${entries.join(' and ')}`;
}

/** The errors that a lost or mistyped line of a host can cause. */
const SYMPTOMS: ReadonlySet<AppError['code']> = new Set(['DATA_REFUSED', 'RISK_REFUSED', 'QUESTION_UNANSWERED', 'HOST_UNREACHABLE']);

/** Puts the omitted hosts, if there are any, before the error's own message and remedies. */
export function withOmittedHosts(error: AppError, observed: ObservedCluster): AppError {
  const hosts = SYMPTOMS.has(error.code) ? omittedHostsOf(observed) : [];
  if (hosts.length === 0) return error;
  const { code, where, problems, causes, warnings, todo } = error;
  const remedy = restoreHostsRemedy(hosts, observed.resolved);
  // The remedies of the causes are printed before the error's own.
  const lead = causes.length === 0 ? describeOmittedHosts(hosts) : `${describeOmittedHosts(hosts)} ${remedy}.`;
  return new AppError(code, `${lead} ${error.message}`, { where, problems, causes, warnings, todo: [remedy, ...todo], cause: error });
}

/** Only for brokers that still run: a host that is lost for good is meant to leave the inventory. */
export function omittedBrokerWarnings(observed: ObservedCluster): readonly string[] {
  const { metadata, resolved } = observed;
  const running = omittedHostsOf(observed).filter(({ nodes }) => metadata.ok && nodes.some((node) => isRegistered(node, metadata.value)));
  return running.length === 0 ? [] : [`${describeOmittedHosts(running)} Kafka still runs there. ${restoreHostsRemedy(running, resolved)}`];
}
