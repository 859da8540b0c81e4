// Builds the chain that a broker presents from the files of `tls`, and finds the root CAs with which clients accept it.
import { X509Certificate, type KeyObject } from 'node:crypto';
import type { CertificateDefect, LoadedListenerCertificate } from '../model/pki.js';
import { defectOf, isValidAt } from './defects.js';
import { CertificateError, coversName, damagedCertificateError, issuerOf, readCertificates, subjectOf, type PemFile } from './listener.js';
import { certificatesIn, isIntact, parseCertificate } from './parse.js';

export interface ChainRequest {
  readonly certificateFile: PemFile;
  readonly caFile: PemFile;
  /** The key and the name select the server certificate if the file has several. */
  readonly key: KeyObject | null;
  readonly name: string;
  /** PEM: the roots that the broker's clients trust now. */
  readonly deployedCa: string;
  /** Epoch ms. */
  readonly now: number;
}

type BuiltChain = Pick<LoadedListenerCertificate, 'chain' | 'ca' | 'roots' | 'defect' | 'abandonedCas' | 'lacksDeployedCa' | 'omitted'>;

type Certificates = readonly X509Certificate[];

/** Java clients reject a longer chain. */
const MAX_CHAIN_LENGTH = 10;
/** Bounds the search among CAs that cross-sign each other. */
const MAX_PATHS = 200;

const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
const isSelfSigned = (one: X509Certificate): boolean => one.subject === one.issuer && isIntact(one) && one.verify(one.publicKey);
const isSame = (a: X509Certificate, b: X509Certificate): boolean => a.raw.equals(b.raw);
const isAmong = (one: X509Certificate, all: Certificates): boolean => all.some((other) => isSame(one, other));
const distinct = (all: Certificates): Certificates => [...new Map(all.map((one) => [one.fingerprint256, one])).values()];
const validates = (root: X509Certificate, path: Certificates): boolean =>
  path.some((one) => isSame(one, root) || (root.ca && isIssuedBy(one, root)));

/** The first item with the highest score. Earlier elements of a score outweigh later ones. */
function best<T>(items: readonly T[], scoreOf: (item: T) => readonly (number | boolean)[]): T | undefined {
  const scored = items.map((item) => ({ item, score: scoreOf(item).map(Number) }));
  return scored.toSorted((a, b) => a.score.map((value, i) => (b.score[i] ?? 0) - value).find((gap) => gap !== 0) ?? 0)[0]?.item;
}

/**
 * Java loads only a chain in which each certificate is followed by its issuer. Of those, this takes the one that keeps the deployed roots
 * working and has most of the certificate file. The CA file only fills gaps.
 * @throws CertificateError
 */
export function buildChain(request: ChainRequest): BuiltChain {
  const { certificateFile, caFile, now } = request;
  const [own, trusted] = [distinct(readCertificates(certificateFile)), distinct(readCertificates(caFile))];
  if (!own.every(isIntact)) throw damagedCertificateError(certificateFile);
  // A CA bundle may have certificates with key types that Node.js does not know.
  const all = distinct([...own, ...trusted.filter(isIntact)]);
  const deployed = certificatesIn(request.deployedCa)
    .flatMap((pem) => (parseCertificate(pem) === null ? [] : [new X509Certificate(pem)]))
    .filter((root) => isValidAt(root, now));
  const paths = pathsFrom(serverCertificateOf(own, request), all);
  const candidates = paths.flatMap((path) => assess(path, trusted, now) ?? []);
  const chosen = best(candidates, ({ path, defect }) => [
    defect === null,
    deployed.filter((root) => validates(root, path)).length,
    path.filter((one) => isAmong(one, own)).length,
    -path.length,
  ]);
  if (chosen === undefined) throw incompleteChainError(best(paths, ({ length }) => [length]) ?? [], all, request);
  const { path, roots, defect } = chosen;
  const kept = deployed.filter((root) => validates(root, path));
  // A root that a cross-signed certificate adds is not yet one that clients depend on, so going back to the previous files stays possible.
  const ca = kept.some((root) => isAmong(root, roots)) ? kept : [...kept, ...roots];
  return {
    chain: path.join(''),
    ca: ca.join(''),
    roots: roots.join(''),
    defect,
    abandonedCas: deployed.filter((root) => !kept.includes(root)).map(subjectOf),
    lacksDeployedCa: deployed.some((root) => !isAmong(root, trusted)),
    omitted: own.filter((one) => !isAmong(one, path) && !isSelfSigned(one)).map((one) => `${subjectOf(one)} issued by ${issuerOf(one)}`),
  };
}

function serverCertificateOf(own: Certificates, { certificateFile, key, name, now }: ChainRequest): X509Certificate {
  const issuesNone = own.filter((one) => !own.some((other) => other !== one && isIssuedBy(other, one)));
  const leaf = best(issuesNone, (one) => [
    key !== null && one.checkPrivateKey(key),
    coversName(one, name),
    !one.ca,
    isValidAt(one, now),
    Date.parse(one.validTo),
  ]);
  if (leaf !== undefined) return leaf;
  throw new CertificateError(`${certificateFile.path} contains no server certificate`, 'Use the certificate that your CA issued.');
}

/** Every sequence of issuers that starts at the server certificate, shortest first. Roots are not sent. */
function pathsFrom(leaf: X509Certificate, all: Certificates): readonly Certificates[] {
  const paths: Certificates[] = [[leaf]];
  for (const path of paths) {
    const last = path.at(-1) ?? leaf;
    if (path.length === MAX_CHAIN_LENGTH || paths.length > MAX_PATHS) break;
    const isNew = (one: X509Certificate): boolean =>
      !path.some(({ subject, publicKey }) => subject === one.subject && publicKey.equals(one.publicKey));
    const issuers = all.filter((one) => one.ca && isIssuedBy(last, one) && !isSelfSigned(one) && isNew(one));
    paths.push(...issuers.map((issuer) => [...path, issuer]));
  }
  return paths;
}

interface Candidate {
  readonly path: Certificates;
  readonly roots: Certificates;
  readonly defect: CertificateDefect | null;
}

/** Null if no root in `trusted` validates the path. */
function assess(path: Certificates, trusted: Certificates, now: number): Candidate | null {
  const roots = trusted.filter((root) => isIntact(root) && validates(root, path) && isSelfSigned(root));
  const [first] = roots;
  if (first === undefined) return null;
  const sound = roots.filter((root) => defectOf(root, 'root', now) === null);
  const [defect = null] = path.flatMap((one, i) => defectOf(one, i === 0 ? 'server' : 'intermediate', now) ?? []);
  return sound.length > 0 ? { path, roots: sound, defect } : { path, roots, defect: defect ?? defectOf(first, 'root', now) };
}

function incompleteChainError(path: Certificates, all: Certificates, { certificateFile, caFile }: ChainRequest): CertificateError {
  const root = all.find((one) => validates(one, path) && isSelfSigned(one));
  const last = path.at(-1);
  if (root !== undefined || last === undefined)
    return new CertificateError(
      `the chain ends at ${root === undefined ? 'a root' : subjectOf(root)}, which is not in ${caFile.path}`,
      'Set tls.ca to the root certificate of the CA that issued the certificate.',
    );
  if (readCertificates(caFile).some((one) => !isIntact(one) && one.subject === last.issuer)) return damagedCertificateError(caFile);
  return new CertificateError(
    `the certificate of ${issuerOf(last)}, which issued ${subjectOf(last)}, is in neither ${certificateFile.path} nor ${caFile.path}`,
    'Append the missing intermediate certificate to tls.certificate, or put the missing root certificate in tls.ca.',
  );
}
