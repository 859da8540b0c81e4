// Reads the files that the inventory's `tls` names. They may be missing on this machine: only installing a certificate needs them.
import { X509Certificate, type KeyObject } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { errorMessageOf } from '../errors/app-error.js';
import type { TlsFiles } from '../model/cluster.js';
import type { CertificateDefect, ListenerCertificate, ListenerCertificateState } from '../model/pki.js';
import {
  caCertificatesOf,
  CertificateError,
  keystoreOf,
  readPrivateKey,
  requireUsableCertificate,
  skippedBlocksRemedy,
  type PemFile,
} from './listener.js';
import { certificatesIn, parseCertificate } from './parse.js';
import { trialHandshake } from './trial-handshake.js';
import { sha256 } from '../util/sha256.js';

const MAX_FILE_BYTES = 1 << 20;

/** @returns the file, or the reason why it cannot be read */
export async function readPemFile(path: string): Promise<PemFile | string> {
  try {
    const stats = await stat(path);
    if (!stats.isFile() || stats.size > MAX_FILE_BYTES) return `${path} is not a file of at most 1 MiB`;
    return { path, bytes: await readFile(path) };
  } catch (error) {
    return `cannot read ${path} (${errorMessageOf(error).replace(/, \w+ '.*/s, '')})`;
  }
}

/** @returns the key, or the reason why it is not available here. @throws CertificateError */
export async function loadListenerKey({ key: path, passphraseEnv }: TlsFiles, env: NodeJS.ProcessEnv): Promise<KeyObject | string> {
  const file = await readPemFile(path);
  if (typeof file === 'string') return file;
  const missing = passphraseEnv === null ? 'tls.passphraseEnv is not set' : `the variable ${passphraseEnv} is not set`;
  return readPrivateKey(file, passphraseEnv === null ? undefined : env[passphraseEnv]) ?? `${path} is encrypted and ${missing}`;
}

/**
 * @param name the host name or address that clients connect to
 * @param deployed the certificate that the broker has; it is checked against `name` if the local files are missing
 */
export async function loadListenerCertificate(
  files: TlsFiles,
  name: string,
  deployed: ListenerCertificate | null,
  env: NodeJS.ProcessEnv,
): Promise<ListenerCertificateState> {
  const [certificateFile, caFile] = await Promise.all([readPemFile(files.certificate), readPemFile(files.ca)]);
  try {
    if (typeof certificateFile === 'string' || typeof caFile === 'string') {
      if (deployed !== null && parseCertificate(deployed.chain) !== null) requireUsableCertificate(deployed.chain, name, null);
      return { kind: 'unreadable', reason: [certificateFile, caFile].find((file) => typeof file === 'string') ?? '' };
    }
    const loaded = await loadListenerKey(files, env);
    const [key, keyProblem] = typeof loaded === 'string' ? [null, loaded] : [loaded, ''];
    // Imported late, because its X.509 library is slow to load and only clusters with `tls` need it.
    const { buildChain } = await import('./chain.js');
    const built = buildChain({ certificateFile, caFile, key, name, deployedCa: deployed?.ca ?? '', now: Date.now() });
    requireUsableCertificate(built.chain, name, key);
    const keystore = key && keystoreOf(key, built.chain);
    const isNew = built.chain !== deployed?.chain || built.ca !== deployed.ca;
    return {
      kind: 'loaded',
      ...built,
      defect: built.defect ?? (isNew ? (missingAltName(built, deployed) ?? (await handshakeDefect(built, keystore, name))) : null),
      caFileSha256: sha256(caCertificatesOf(caFile)),
      keystoreSha256: keystore && sha256(keystore),
      hasKey: key !== null,
      keyProblem,
    };
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error;
    const conversions = [certificateFile, caFile].flatMap((file) => (typeof file === 'string' ? [] : (skippedBlocksRemedy(file) ?? [])));
    return { kind: 'invalid', reason: error.message, remedy: [...new Set([error.remedy, ...conversions])].join(' ') };
  }
}

/** Clients written in Go ignore the common name. If the deployed certificate has no other name either, there are no such clients. */
function missingAltName(wanted: ListenerCertificate, deployed: ListenerCertificate | null): CertificateDefect | null {
  const lacksAltName = ({ chain }: ListenerCertificate): boolean =>
    parseCertificate(chain) !== null && new X509Certificate(chain).subjectAltName?.match(/(?:DNS|IP Address):/)?.[0] === undefined;
  if (!lacksAltName(wanted) || (deployed !== null && lacksAltName(deployed))) return null;
  return {
    reason: 'the server certificate has its host name only in the common name, which many current clients ignore',
    remedy: 'Request a certificate with the host name as a subject alternative name.',
  };
}

async function handshakeDefect({ ca }: ListenerCertificate, keystore: string | null, name: string): Promise<CertificateDefect | null> {
  if (keystore === null) return null;
  const defects = await Promise.all(certificatesIn(ca).map((root) => trialHandshake(keystore, root, name)));
  return defects.find((defect) => defect !== null) ?? null;
}

/** Without the key, a broker keeps its deployed chain, which must then cover the name. */
export function checkDeployedChain(state: ListenerCertificateState, deployed: string | undefined, name: string): ListenerCertificateState {
  if (state.kind !== 'loaded' || state.hasKey || deployed === undefined || parseCertificate(deployed) === null) return state;
  try {
    requireUsableCertificate(deployed, name, null);
    return state;
  } catch (error) {
    if (!(error instanceof CertificateError)) throw error;
    const reason = `the brokers' current certificate does not cover ${name}, and the new one cannot be installed because ${state.keyProblem}`;
    return { kind: 'invalid', reason, remedy: 'Set the passphrase, or run the command on a machine that has the key.' };
  }
}
