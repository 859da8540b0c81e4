// Selects the cluster secret, and refuses secrets and keys that other users can read.
import { refusal, type AppError } from '../errors/app-error.js';
import type { HostName } from '../model/cluster.js';
import type { FactsByHost, SecretFileFacts } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { hasCurrentCertificate } from '../kafka/index.js';
import { caKeyFilesOf } from '../model/membership.js';
import { mostFrequent } from '../util/collections.js';

/** SHA-256 of the cluster secret that most hosts have (on a tie, the first host's); null if no host has one. */
export function deployedSecretHash({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): string | null {
  const hashes = secretFiles({ placed }, facts).flatMap(({ file }) => (file.kind === 'there' ? (file.sha256 ?? []) : []));
  return mostFrequent(hashes);
}

export const exposedSecretRefusals = (resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] => [
  ...permissionRefusals(secretFiles(resolved, facts), facts, { what: 'The cluster secret', renew: 'fams-ops launch --new-secret' }),
  ...permissionRefusals(keyFiles(resolved, facts), facts, { what: 'A TLS private key', renew: 'fams-ops provision --new-certificates' }),
];

const permissionRefusals = (
  files: readonly SecretFile[],
  facts: FactsByHost,
  { what, renew }: { readonly what: string; readonly renew: string },
): readonly AppError[] =>
  files.flatMap(({ host, path, file }) => {
    if (file.kind === 'absent') return [];
    const user = facts.get(host)?.user ?? '';
    const refused = (fault: string, todo: readonly string[]): readonly AppError[] =>
      refusal('DATA_REFUSED', `${what} on ${host} ${fault}.`, { where: { host, file: path }, todo });
    if (file.owner !== user)
      return refused(`is owned by ${file.owner} instead of ${user}`, [`Run as root on ${host}: chown ${user} ${path}`]);
    if ((file.mode & 0o077) === 0) return [];
    return refused(`is accessible to other users (mode ${file.mode.toString(8)})`, [
      `Run on ${host}: chmod 600 ${path}`,
      `If someone else may have read it, also run "${renew}".`,
    ]);
  });

interface SecretFile {
  readonly host: HostName;
  readonly path: string;
  readonly file: SecretFileFacts;
}

function secretFiles({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly SecretFile[] {
  const files = placed.flatMap(({ instance, layout }) => {
    const host = instance.host.name;
    const file = layout.secret && facts.get(host)?.secrets[layout.secret.path];
    return layout.secret === undefined || file === undefined ? [] : [[host, { host, path: layout.secret.path, file }] as const];
  });
  return [...new Map(files).values()];
}

/** Private key files of the nodes, of fams-ops and of the CA. */
const keyFiles = ({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly SecretFile[] => {
  const files = placed.flatMap(({ instance, layout: { membership, certificates = [] } }) => {
    const host = instance.host.name;
    return [caKeyFilesOf(membership), certificates].flat().flatMap(({ path }) => {
      const file = facts.get(host)?.secrets[path];
      return file === undefined ? [] : [[`${host} ${path}`, { host, path, file }] as const];
    });
  });
  return [...new Map(files).values()];
};

/** Refuses the plan if a certificate must be issued but no host has the CA key. */
export function missingCaKeyRefusals({ placed, trust }: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  if (trust?.authority.key !== null) return [];
  const [missing] = placed.flatMap(({ instance, layout }) => {
    const hostFacts = facts.get(instance.host.name);
    const due = (layout.certificates ?? []).filter((use) => hostFacts !== undefined && !hasCurrentCertificate(use, trust, hostFacts));
    return due.length === 0 ? [] : [instance.host.name];
  });
  if (missing === undefined) return [];
  return refusal('DATA_REFUSED', `${missing} needs a certificate, but no host has the CA private key.`, {
    where: { host: missing },
    todo: [
      'Bring back the controller hosts, which had the key (conf/authority.pem).',
      'If the key is permanently lost, create a new CA with "fams-ops provision --new-certificates". All nodes then restart at once, and clients need the new CA certificate (see "fams-ops client-config").',
    ],
  });
}
