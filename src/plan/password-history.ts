// Gives the password history to a controller host that is new, was replaced, or was down when a password changed.
import type { FactsByHost } from '../model/facts.js';
import { actionHead, type Stage } from '../model/plan/action.js';
import { KAFKA_COMPONENT } from '../model/queries/instances.js';
import { passwordHistoryFilesOf } from '../model/queries/password-history.js';
import type { ResolvedCluster } from '../model/resolved.js';

export function passwordHistoryStages(resolved: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly Stage[] {
  const copies = passwordHistoryFilesOf(resolved)
    .filter(({ host }) => facts.has(host))
    .map(({ host, path }) => {
      const file = facts.get(host)?.secrets[path];
      return { host, path, sha256: file?.kind === 'there' ? file.sha256 : null };
    });
  const versions = new Set(copies.flatMap(({ sha256 }) => sha256 ?? [])).size;
  // The hashes do not show which of two different copies is complete.
  const outdated = versions === 0 ? [] : copies.filter(({ sha256 }) => versions > 1 || sha256 === null);
  const actions = outdated.map(({ host, path }) => ({
    ...actionHead(host, KAFKA_COMPONENT, 'password-history'),
    summary: `merge the password history of the controller hosts into ${path}`,
    path,
  }));
  return actions.length === 0 ? [] : [{ id: 'password-history', title: 'Copy the password history', actions, width: 'all', after: [] }];
}
