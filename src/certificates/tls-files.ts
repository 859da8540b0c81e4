// Reads the files that the inventory's `tls` names. They may be missing on this machine: only installing a certificate needs them.
import type { KeyObject } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { errorMessageOf } from '../errors/reason.js';
import type { TlsFiles } from '../model/cluster.js';
import type { ListenerCertificateState } from '../model/pki.js';
import { buildChain, CertificateError, readPrivateKey, requireUsableCertificate, validityProblem, type PemFile } from './listener.js';
import { parseCertificate } from './parse.js';

const MAX_FILE_BYTES = 1 << 20;

/** @returns the file, or the reason why it cannot be read */
async function readPemFile(path: string): Promise<PemFile | string> {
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
 * @param deployed the chain that the broker has; it is checked against `name` if the local files are missing
 */
export async function loadListenerCertificate(
  files: TlsFiles,
  name: string,
  deployed: string | undefined,
  env: NodeJS.ProcessEnv,
): Promise<ListenerCertificateState> {
  const [certificateFile, caFile] = await Promise.all([readPemFile(files.certificate), readPemFile(files.ca)]);
  try {
    if (typeof certificateFile === 'string' || typeof caFile === 'string') {
      if (deployed !== undefined && parseCertificate(deployed) !== null) requireUsableCertificate(deployed, name, null);
      return { kind: 'unreadable', reason: [certificateFile, caFile].find((file) => typeof file === 'string') ?? '' };
    }
    const certificate = buildChain(certificateFile, caFile, Date.now());
    const key = await loadListenerKey(files, env);
    requireUsableCertificate(certificate.chain, name, typeof key === 'string' ? null : key);
    const keyState = typeof key === 'string' ? { hasKey: false, keyProblem: key } : { hasKey: true, keyProblem: '' };
    return { kind: 'loaded', ...certificate, ...keyState, expired: validityProblem(certificate, Date.now()) };
  } catch (error) {
    if (error instanceof CertificateError) return { kind: 'invalid', reason: error.message, remedy: error.remedy };
    throw error;
  }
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
