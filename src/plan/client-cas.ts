// Describes a change of the brokers' client truststore by the names of its CAs, and says which clients gain or lose access.
import { casMissingFrom } from '../certificates/parse.js';
import { clientTruststorePath, returningClientCas } from '../kafka/index.js';
import type { Action, ActionOfKind, Stage } from '../model/plan/action.js';
import type { ClientTrust } from '../model/pki.js';
import type { ObservedCluster } from '../model/resolved.js';
import { hostDirsOf } from '../service-files/paths.js';
import { consequence, withConsequences } from './access-consequences.js';

export function describeClientCaChanges<S extends Stage>(
  stages: readonly S[],
  { resolved: { cluster, trust }, facts }: Pick<ObservedCluster, 'resolved' | 'facts'>,
): readonly S[] {
  const clients = trust?.clients;
  if (clients === undefined) return stages;
  const paths = new Map(cluster.hosts.map((host) => [host.name, clientTruststorePath(hostDirsOf(cluster, host))]));
  const describe = (action: Action): Action => {
    if (action.kind !== 'file' || action.path !== paths.get(action.host)) return action;
    const file = facts.get(action.host)?.files[action.path];
    return describeTruststore(action, file?.kind === 'file' ? file.text : null, clients);
  };
  return stages.map((stage) => ({ ...stage, actions: stage.actions.map(describe) }));
}

/** @param current null if the host has no truststore yet */
function describeTruststore(action: ActionOfKind<'file'>, current: string | null, clients: ClientTrust): Action {
  const { id, host, component, kind, risks, path, text, mode } = action;
  const dropped = casMissingFrom(current ?? '', text);
  const changes = [
    ...casMissingFrom(text, current ?? '').map((name) => `trust the client CA ${name}`),
    ...dropped.map((name) => `stop trusting the client CA ${name}`),
  ];
  const consequences = [
    ...returningClientCas(clients, current ?? clients.deployedCas).map((name) =>
      consequence('restores-access', `the client CA ${name} was removed from tls.clientCa, and its certificates will work again`),
    ),
    ...dropped.map((name) => consequence('removes-access', `the brokers will reject the client certificates from the CA ${name}`)),
  ];
  const summary = changes.length === 0 ? action.summary : `${action.summary}: ${changes.join('; ')}`;
  return { id, host, component, kind, risks, path, text, mode, summary, ...withConsequences(consequences) };
}
