// Refuses duplicate node ids (exit code 5). KRaft brokers and controllers share one id space.
import { quorumMembersOf } from '../../model/queries/quorum-members.js';
import type { AppError } from '../../errors/app-error.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { refusal } from '../../errors/refusal.js';

/** Refuses a broker id that a controller uses. Inventory validation misses this if the controller's id is stored only on its host. */
export function duplicateNodeIdRefusals({ placed, specs }: ResolvedCluster): readonly AppError[] {
  const nodes = placed.filter(({ layout }) => layout.membership !== undefined);
  const voters = quorumMembersOf({ placed: nodes, specs }).map(({ instance }) => instance);
  return nodes.flatMap(({ instance: { component, host, id } }) => {
    const voter = voters.find((other) => other.id === id && other.component !== component);
    if (voter === undefined) return [];
    const key = specs.find(({ name }) => name === component)?.id?.key ?? '';
    const message = `${component} on ${host.name} would have id ${id}, which is already used by ${voter.component} on ${voter.host.name}.`;
    const todo = [`Set a different ${key} for ${host.name}, or remove the key.`];
    return refusal('IDENTITY_REFUSED', message, { where: { host: host.name }, todo });
  });
}
