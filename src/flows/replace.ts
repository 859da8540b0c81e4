// replace: swaps in a new machine for a lost host. The broker keeps its id and re-replicates its data. A quorum member with an empty
// disk is never allowed to become the leader of the metadata quorum.
import { kafkaGenerationOf } from '../kafka/index.js';
import { AppError } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import { editHostEntry } from './replace/edit-inventory.js';
import type { Cluster, HostName } from '../model/cluster.js';
import { rewriteFile } from '../util/replace-file.js';
import { decideHostReplacement } from './replace/decision.js';
import { finishReplacement } from './replace/finish.js';
import { reconcileReplacement } from './replace/restore-quorum.js';
import type { DeployResult } from './provision/result.js';
import { SKIP_UNREACHABLE, withConnections } from '../run/connections.js';
import type { ClusterChangeOptions } from '../run/reconcile/locked-run.js';
import { observeCluster } from '../run/observe.js';
import type { Outcome } from '../run/options.js';
import { withCommandRun, type CommandRunSpec } from '../run/run.js';
import { requireHostsInInventory } from '../run/scope.js';
import { withParticipants } from '../run/participants.js';
import { provisionParticipantsOf } from '../registry/flows.js';

export interface ReplaceOptions extends ClusterChangeOptions {
  readonly planOnly: boolean;
  readonly host: HostName;
  /** Address of the new machine; null if it reuses the old address. */
  readonly address: string | null;
}

/** @throws AppError USAGE; IDENTITY_REFUSED if the old machine still runs services; any error from provision */
export async function replace(options: ReplaceOptions): Promise<Outcome<DeployResult>> {
  const { address } = options;
  const host = address === null ? options.host : await updateAddress(address, options);
  const validate = (cluster: Cluster): void => requireHostsInInventory(cluster, [host]);
  const runSpec: CommandRunSpec = { command: 'replace', subject: [host], installs: 'storage', validate, hostPolicy: SKIP_UNREACHABLE };
  return withCommandRun(runSpec, { ...options, replacedHosts: [host], keepsClientCas: true }, (run) => {
    const failure = run.connections.failures.get(host);
    if (failure?.isHostUp === true) throw failure;
    if (failure?.code === 'HOST_KEY_CHANGED')
      throw failure.withTodo('If this is the key of the new host, accept it in a terminal, or add --accept-new-host-keys.');
    if (failure !== undefined)
      throw failure.withTodo(
        `Start the host, or a new one at the same address. For a different address, run "fams-ops replace ${host} --with ADDRESS".`,
      );
    const participants = provisionParticipantsOf({});
    return withParticipants(run, participants, (current) =>
      reconcileReplacement(current, host, { decide: decideHostReplacement(host, participants), finish: finishReplacement(host) }, options),
    );
  });
}

/** Writes the new address to the inventory and returns the host's name, which may have changed with it. */
async function updateAddress(address: string, options: ReplaceOptions): Promise<HostName> {
  const { host, inventory } = options;
  const { cluster } = await loadInventory(inventory);
  const oldHost = cluster.hosts.find((candidate) => candidate.name === host);
  // An interrupted run may already have written the new address to the inventory.
  const hostAtAddress = cluster.hosts.find((candidate) => candidate.address === address);
  if (oldHost === undefined && hostAtAddress !== undefined) return hostAtAddress.name;
  requireHostsInInventory(cluster, [host]);
  if (oldHost === undefined || oldHost.address === address) return host;
  if (hostAtAddress !== undefined)
    throw new AppError('USAGE', `${address} is already in the inventory as ${hostAtAddress.name}.`, {
      todo: ['Use the address of a host that is not in the inventory yet.'],
    });
  const ids = await inheritedIds(cluster, host, options);
  const entry = await editHostEntry(inventory, cluster.hosts.indexOf(oldHost), { from: host, to: address, ids });
  if (entry.edits === null)
    throw new AppError('USAGE', `Cannot update the inventory entry of ${host} automatically.`, {
      where: { file: entry.file },
      todo: [`Set address: ${address} and ${JSON.stringify(ids).slice(1, -1)} in that entry, then run "fams-ops replace ${address}".`],
    });
  if (options.planOnly)
    throw new AppError('USAGE', '--plan does not edit the inventory, so the new address must already be in it.', {
      todo: [`Set address: ${address} for ${host}, then run "fams-ops replace ${address} --plan".`],
    });
  for (const { file, text } of entry.edits) {
    await rewriteFile(file, text);
    options.sink({ kind: 'note', text: `${file}: changed the address of ${host} to ${address}` });
  }
  // Unlike KRaft controllers, ZooKeeper cannot block the old machine's address, so warn the user to wipe that machine.
  if (!kafkaGenerationOf(cluster.software.kafka.version).supports.blockingHosts)
    options.sink({
      kind: 'note',
      text: `Wipe the old machine at ${oldHost.address} before it boots again, or its broker will reclaim the id when the new broker restarts.`,
    });
  return oldHost.name === oldHost.address ? address : oldHost.name;
}

/** Node ids that the new machine inherits, read from the other hosts. A ZooKeeper server gets a new id, as the old server may return. */
async function inheritedIds(cluster: Cluster, host: HostName, options: ReplaceOptions): Promise<Readonly<Record<string, number>>> {
  return withConnections(cluster, options, async (connections) => {
    const { resolved, facts } = await observeCluster(cluster, connections, null, options);
    const services = Object.entries(facts.get(host)?.services ?? {}).filter(([, { pid }]) => pid !== null);
    if (services.length > 0)
      throw new AppError(
        'IDENTITY_REFUSED',
        `${host} is still running ${services.map(([name]) => name).join(', ')}, so two hosts would use the same id. Nothing was changed.`,
        { where: { host }, todo: [`Stop it first with "fams-ops stop --limit ${host}", or power it off.`] },
      );
    return Object.fromEntries(
      resolved.placed
        .filter(({ instance }) => instance.host.name === host && instance.idSource !== 'assumed')
        .flatMap(({ instance }) =>
          resolved.specs.flatMap(({ name, id }) =>
            name === instance.component && id?.keptOnReplace === true ? [[id.key, instance.id] as const] : [],
          ),
        ),
    );
  });
}
