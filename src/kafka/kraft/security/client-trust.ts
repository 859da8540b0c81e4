// The CAs that the certificate listener trusts: the client CA of fams-ops, and those in `tls.clientCa`. No other listener trusts them.
// The client CA is independent of the cluster CA, so that a rotation of the cluster CA leaves client certificates valid.
import { clientCaName, casIn, casMissingFrom, parseCertificate } from '../../../certificates/parse.js';
import { refusal, type AppError } from '../../../errors/app-error.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { CertificateAuthority, ClientTrust, ClusterPki } from '../../../model/pki.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { hostDirsOf, type HostDirs } from '../../../service-files/paths.js';
import { mostFrequent } from '../../../util/collections.js';
import { formatList } from '../../../util/text.js';
import { textOf } from './pki.js';

export const clientTruststorePath = ({ conf }: HostDirs): string => `${conf}/clients.crt`;

const SEPARATOR = '# tls.clientCa\n';

/** The truststore ends with one such comment for each removed CA, so that the record is written together with the removal. */
const REMOVED_CA = /^# removed CA (\w+)\n/gm;

export function clientTruststoreText(clients: ClientTrust | undefined): string {
  if (clients === undefined) return '';
  const { authority, otherCas, removedCas = [] } = clients;
  const trusted = casIn(otherCas).map(({ id }) => id);
  const comments = removedCas.filter((id) => !trusted.includes(id)).map((id) => `# removed CA ${id}\n`);
  return authority.certificates + SEPARATOR + otherCas + comments.join('');
}

/** The ids of the CAs that any broker records as removed, or trusts although `otherCas` lacks them. */
export function removedClientCas({ truststores }: Pick<DeployedClientTrust, 'truststores'>, otherCas: string): readonly string[] {
  const wanted = casIn(otherCas).map(({ id }) => id);
  const ids = truststores.flatMap((text) => [
    ...[...text.matchAll(REMOVED_CA)].map(([, id = '']) => id),
    ...casIn(text.split(SEPARATOR)[1] ?? '').flatMap(({ id }) => (wanted.includes(id) ? [] : [id])),
  ]);
  return [...new Set(ids)].toSorted();
}

/** The names of the removed CAs that a truststore with the CAs in `current` would trust again. */
export function returningClientCas({ otherCas, removedCas = [] }: ClientTrust, current: string): readonly string[] {
  const trusted = casIn(current).map(({ id }) => id);
  return casIn(otherCas).flatMap(({ id, name }) => (removedCas.includes(id) && !trusted.includes(id) ? [name] : []));
}

/** For a command that is about something else: neither drops a CA nor brings a removed one back. */
export function withoutClientCaChanges(clients: ClientTrust, deployed: Pick<DeployedClientTrust, 'truststores'>): ClientTrust {
  const { otherCas, deployedCas } = clients;
  const changes = [
    ...casMissingFrom(deployedCas, otherCas).map((name) => `drop the CA ${name}`),
    ...returningClientCas(clients, deployedCas).map((name) => `bring back the removed CA ${name}`),
  ];
  if (changes.length === 0) return clients;
  const reason = `tls.clientCa would ${formatList(changes)}, and only "fams-ops provision" makes such a change`;
  const problem = { reason, remedy: 'Run "fams-ops provision".', isHarmless: true };
  return { ...clients, otherCas: deployedCas, removedCas: removedClientCas(deployed, deployedCas), problem };
}

export interface DeployedClientTrust {
  /** Null if a new client CA is needed. */
  readonly authority: CertificateAuthority | null;
  /** The latest client CA on any host, with or without its key. */
  readonly newest: CertificateAuthority | null;
  /** PEM: the client CAs whose key is lost. They stay trusted, because their certificates may be in use. */
  readonly keyless: string;
  readonly otherCas: string;
  /** The file of each broker that has one. */
  readonly truststores: readonly string[];
}

export function deployedClientTrust(
  { cluster, placed }: Pick<ResolvedCluster, 'cluster' | 'placed'>,
  facts: FactsByHost,
): DeployedClientTrust {
  const truststores = placedInstancesOf({ placed }, KAFKA_COMPONENT).flatMap(
    ({ instance: { host } }) => textOf(facts.get(host.name), clientTruststorePath(hostDirsOf(cluster, host))) ?? [],
  );
  const [trusted = '', otherCas = ''] = mostFrequent(truststores)?.replace(REMOVED_CA, '').split(SEPARATOR) ?? [];
  const holders = placed.flatMap(({ instance, layout }) => {
    const [files, host] = [layout.membership?.clientCaKey, facts.get(instance.host.name)];
    if (files === undefined) return [];
    const key = host?.secrets[files.path];
    return [
      { isRead: host !== undefined, key: key?.kind === 'there' ? key.sha256 : null, certificates: textOf(host, files.publicPath) ?? '' },
    ];
  });
  const authorityOf = (certificates: string): CertificateAuthority => {
    const name = parseCertificate(certificates)?.name ?? '';
    return { name, certificates, key: holders.find(({ key }) => key !== null && clientCaName(key) === name)?.key ?? null };
  };
  const since = ({ certificates }: CertificateAuthority): number => parseCertificate(certificates)?.notBefore ?? 0;
  // A controller host that was down may still have a CA that has been replaced since.
  const known = [...holders.map(({ certificates }) => certificates), trusted]
    .map(authorityOf)
    .filter((one) => one.name !== '' && (since(one) >= since(authorityOf(trusted)) || trusted.includes(one.certificates)))
    .toSorted((a, b) => since(b) - since(a));
  // A controller host that cannot be read may have the key.
  const assumed = holders.some(({ isRead }) => !isRead) ? known[0] : undefined;
  const [newest = null] = known;
  return {
    authority: known.find(({ key }) => key !== null) ?? assumed ?? null,
    newest,
    keyless: newest?.certificates ?? '',
    otherCas,
    truststores,
  };
}

/** The names of the CAs that an edit of `tls.clientCa` adds and removes. */
export function clientCaChangeOf(trust: ClusterPki | null): { readonly added: readonly string[]; readonly removed: readonly string[] } {
  const { deployedCas = '', otherCas = '' } = trust?.clients ?? {};
  return { added: casMissingFrom(otherCas, deployedCas), removed: casMissingFrom(deployedCas, otherCas) };
}

export function reviewClientTrust(trust: ClusterPki | null): { readonly refusals: readonly AppError[]; readonly notes: readonly string[] } {
  const problem = trust?.clients?.problem;
  if (problem === undefined) return { refusals: [], notes: [] };
  if (problem.isHarmless) return { refusals: [], notes: [`The brokers keep their current client CAs: ${problem.reason}.`] };
  return {
    refusals: refusal('CERTIFICATE_REFUSED', `Cannot use tls.clientCa: ${problem.reason}.`, {
      where: problem.where ?? {},
      todo: [problem.remedy],
    }),
    notes: [],
  };
}
