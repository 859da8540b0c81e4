// Finds the other cluster of a pair, through the inventory's `mirror` key or through the record on the hosts, and connects to it.
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { mirrorRecordOf } from '../model/claims.js';
import { AppError, errorMessageOf, errorReasonOf } from '../../../errors/app-error.js';
import type { ConnectTimeouts } from '../../../hosts/timing.js';
import { loadInventory } from '../../../inventory/load.js';
import { deployedPki } from '../../../kafka/index.js';
import type { Cluster } from '../../../model/cluster.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { connectToCluster, requireReachableHosts, SKIP_UNREACHABLE } from '../../../run/connections.js';
import { observeCluster, observeHosts } from '../../../run/observe.js';
import type { FlowOptions } from '../../../run/options.js';
import { REAL_DEPENDENCIES, type Run } from '../../../run/run.js';
import type { MemberContext } from './member/host-state.js';
import { createPairMember } from './member/member.js';
import { activeRecordOf, type PairMember } from '../model/member.js';
import { hasWorkers } from '../model/connect.js';

export const isInPair = (resolved: ResolvedCluster): boolean => resolved.cluster.mirror !== undefined || mirrorRecordOf(resolved) !== null;

/** `reason` says why the peer's hosts cannot be read. `cluster` is null if its inventory cannot be read either. */
export type Peer =
  { readonly cluster: Cluster; readonly run: Run } | { readonly cluster: Cluster | null; readonly run: null; readonly reason: string };

/** The caller closes `run.connections`. @param found from `findWaitingPrimary` @throws AppError if a new `mirror.from` names an inventory that cannot be used */
export async function connectToPeer(
  resolved: ResolvedCluster,
  command: string,
  own: FlowOptions,
  timing: Partial<ConnectTimeouts> = {},
  found?: string,
): Promise<Peer> {
  const { file, mirror } = resolved.cluster;
  const inventory = found ?? mirror?.from ?? join(dirname(file), mirrorRecordOf(resolved)?.peer.inventory ?? '');
  // An existing pair must work without the other inventory, above all for --source-lost.
  const isNew = mirrorRecordOf(resolved) === null;
  const { questions, offline, acceptNewHostKeys, sink, signal, env } = own;
  const options = { inventory, limit: [], questions, offline, acceptNewHostKeys, sink, signal, env };
  const loaded = await loadInventory(inventory).catch((error: unknown) => {
    if (isNew && existsSync(inventory)) throw error;
    if (isNew)
      throw new AppError('INVENTORY_INVALID', `mirror.from names ${inventory}, which does not exist.`, {
        where: { file },
        todo: ["Set mirror.from to the path of the other cluster's inventory, relative to this one. It is not a broker address."],
      });
    return `${inventory}: ${errorMessageOf(error)}`;
  });
  if (typeof loaded === 'string') return { cluster: null, run: null, reason: loaded };
  const { cluster } = loaded;
  if (!hasWorkers(cluster) || cluster.access !== 'closed') {
    const reason = `${inventory} needs Kafka 4, access: closed and a host with the connect role`;
    if (!isNew) return { cluster, run: null, reason };
    throw new AppError('RISK_REFUSED', `Cannot mirror ${cluster.name}: ${reason}.`, {
      where: { file: inventory },
      todo: [`Change it, and run "fams-ops provision -i ${inventory}" first.`],
    });
  }
  const connections = await connectToCluster(cluster, { ...options, timing });
  try {
    requireReachableHosts(connections, [], SKIP_UNREACHABLE);
  } catch (error) {
    return { cluster, run: null, reason: errorReasonOf([...connections.failures.values()][0] ?? error) };
  }
  const observe: Run['observe'] = (current) => observeCluster(cluster, connections, null, current);
  const skippedHosts = new Set(connections.failures.keys());
  return {
    cluster,
    run: {
      command,
      subject: [],
      cluster,
      warnings: [],
      options,
      connections,
      skippedHosts,
      bundles: {},
      dependencies: REAL_DEPENDENCIES,
      observe,
    },
  };
}

/** Reads the hosts again. */
export async function memberContextOf({ cluster, connections, dependencies }: Run, options: FlowOptions): Promise<MemberContext> {
  const { resolved, facts } = await observeHosts(cluster, connections, { ...options, caRotation: 'kept', newClientCa: false });
  return { resolved, facts, live: { ...connections.live, signal: options.signal }, options, dependencies };
}

export const memberNameOf = (cluster: Cluster, other: Cluster | null): string =>
  cluster.name !== other?.name ? cluster.name : basename(cluster.file) === basename(other.file) ? cluster.file : basename(cluster.file);

export type PeerMember =
  { readonly member: PairMember; readonly context: MemberContext } | { readonly member: string; readonly context: null };

/** `member` is the reason if the peer cannot be read. */
export async function readPeer(peer: Peer, own: Cluster, options: FlowOptions): Promise<PeerMember> {
  if (peer.run === null) return { member: peer.reason, context: null };
  try {
    const context = await memberContextOf(peer.run, options);
    if (deployedPki(context.resolved, context.facts).clusterId === null)
      return { member: `${peer.cluster.file} has not been provisioned`, context: null };
    return { member: createPairMember(memberNameOf(peer.cluster, own), context), context };
  } catch (error) {
    options.signal.throwIfAborted();
    return { member: errorReasonOf(error), context: null };
  }
}

/** The inventories in the same directory whose `mirror.from` is this one. */
export async function inventoriesMirroring({ file }: Pick<Cluster, 'file'>): Promise<readonly string[]> {
  const names = await readdir(dirname(file)).catch(() => []);
  const others = names.filter((name) => /\.ya?ml$/.test(name) && name !== basename(file)).map((name) => join(dirname(file), name));
  const isMirroring = async (other: string): Promise<boolean> => {
    const text = await readFile(other, 'utf8');
    if (!text.includes(basename(file)) && !text.includes('include')) return false;
    const { mirror } = (await loadInventory(other)).cluster;
    return mirror !== undefined && resolve(mirror.from) === resolve(file);
  };
  const matches = await Promise.all(others.map((other) => isMirroring(other).catch(() => false)));
  return others.filter((_, i) => matches[i]);
}

/** A powered-off standby must not delay the first `provision` of its primary for long. */
const LOOKUP_CONNECT_MS = 5000;

/**
 * A primary that was built again has neither the `mirror` key nor a record, so only the other inventory shows that it is in a pair.
 * @returns that inventory, if its cluster has become the primary. One that cannot be read is usually a standby that does not exist yet.
 */
export async function findWaitingPrimary(resolved: ResolvedCluster, command: string, own: FlowOptions): Promise<string | undefined> {
  const { cluster } = resolved;
  if (!hasWorkers(cluster) || cluster.mirror !== undefined || resolved.mirror !== undefined) return undefined;
  // The host keys of a cluster that has taken over are known.
  const questions = {
    interactive: own.questions.interactive,
    confirm: () => Promise.resolve(false),
    secret: (question: string) => own.questions.secret(question),
    text: (question: string) => own.questions.text(question),
  };
  const options = { ...own, questions, acceptNewHostKeys: false, sink: () => undefined };
  for (const inventory of await inventoriesMirroring(cluster)) {
    const peer = await connectToPeer(resolved, command, options, { connectMs: LOOKUP_CONNECT_MS }, inventory).catch(() => null);
    own.signal.throwIfAborted();
    if (peer === null) continue;
    const { member } = await readPeer(peer, cluster, options).finally(() => peer.run?.connections.close());
    const record = typeof member === 'string' ? null : activeRecordOf(member);
    if (record?.role === 'primary' && record.peer.name === cluster.name) return inventory;
  }
  return undefined;
}
