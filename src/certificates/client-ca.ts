// Reads the CAs that the brokers trust for others: `tls.clientCa` and `oauth.ca`.
import type { X509Certificate } from 'node:crypto';
import type { ClientCaProblem } from '../model/pki.js';
import { CertificateError, readCertificates, subjectOf } from './listener.js';
import { isoDate } from './parse.js';
import { readPemFile } from './tls-files.js';

/**
 * @param deployed the CAs that the brokers have, as PEM. They stay if the file is not on this machine, and may have expired since
 * @returns PEM in an order that does not depend on the file's, because any change restarts the brokers
 */
export async function loadClientCas(path: string, deployed: string, now: number, key = 'tls.clientCa'): Promise<string | ClientCaProblem> {
  const file = await readPemFile(path);
  if (typeof file === 'string') return { reason: file, remedy: `Correct the path in ${key}.`, isHarmless: deployed !== '' };
  try {
    const certificates = readCertificates(file);
    for (const certificate of certificates) if (!deployed.includes(certificate.toString())) requireValidCa(certificate, path, now);
    return joinSorted(certificates);
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error;
    return { reason: error.message, remedy: error.remedy, isHarmless: false };
  }
}

const joinSorted = (certificates: readonly X509Certificate[]): string => [...new Set(certificates.map(String))].toSorted().join('');

/** As `loadClientCas` returns them, for the text of an earlier file; null if it is invalid. */
export function canonicalCas(text: string): string | null {
  try {
    return joinSorted(readCertificates({ path: '', bytes: Buffer.from(text) }));
  } catch {
    return null;
  }
}

/** Java checks neither property of a certificate in its truststore. */
function requireValidCa(certificate: X509Certificate, path: string, now: number): void {
  const subject = `${subjectOf(certificate)} in ${path}`;
  if (!certificate.ca && certificate.subject !== certificate.issuer)
    throw new CertificateError(`${subject} is not a CA certificate`, 'Put only the CAs that issue the certificates in the file.');
  const [from, until] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)];
  if (from <= now && now < until) return;
  const when = now < from ? `is not valid until ${isoDate(from)}` : `expired on ${isoDate(until)}`;
  throw new CertificateError(`${subject} ${when}`, 'Replace it with the current certificate of that CA.');
}
