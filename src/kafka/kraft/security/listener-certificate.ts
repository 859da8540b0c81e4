// The files and broker configs for the certificate from the inventory's `tls`. Only the client listener uses it.
import type { HostFacts } from '../../../model/facts.js';
import type { ClusterPki, ListenerCertificate, ListenerCertificateFiles } from '../../../model/pki.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { SASL_LISTENER } from '../config/listeners.js';

export const listenerCertificateFiles = (conf: string): ListenerCertificateFiles => ({
  path: `${conf}/listener.pem`,
  publicPath: `${conf}/listener.crt`,
  caPath: `${conf}/listener-ca.crt`,
});

const PREFIX = `listener.name.${SASL_LISTENER.name.toLowerCase()}.ssl`;

export const LISTENER_KEYSTORE_KEY = `${PREFIX}.keystore.location`;

/** By default, Kafka refuses to reload a certificate with another subject or with fewer names. */
export const listenerKeystoreConfigs = ({ path }: ListenerCertificateFiles): Readonly<Record<string, string>> => ({
  [LISTENER_KEYSTORE_KEY]: path,
  [`${PREFIX}.allow.dn.changes`]: 'true',
  [`${PREFIX}.allow.san.changes`]: 'true',
});

/** Null if the broker's host has none. */
export function deployedListenerCertificate(
  { layout }: Pick<PlacedInstance, 'layout'>,
  host: HostFacts | undefined,
): ListenerCertificate | null {
  const files = layout.listenerCertificate;
  if (files === undefined || host?.secrets[files.path]?.kind !== 'there') return null;
  const [chain = '', ca = ''] = [files.publicPath, files.caPath]
    .map((path) => host.files[path])
    .map((file) => (file?.kind === 'file' ? (file.text ?? '') : ''));
  return chain === '' ? null : { chain, ca };
}

/** The CAs that a client must trust to reach every broker before, during and after a change of `tls`. */
export const clientCaCertificates = (clusterCa: string, trust: ClusterPki | null): string => clusterCa + (trust?.listenerCas ?? '');

/** The host name or address that a running broker gives to its clients. */
export const runningAdvertisedHost = ({ running }: Pick<PlacedInstance, 'running'>): string | undefined =>
  running?.advertised?.[SASL_LISTENER.port]?.replace(/:\d+$/, '') ?? running?.address ?? undefined;

export const missingCaWarnings = (trust: ClusterPki | null): readonly string[] =>
  [...new Set([...(trust?.listeners?.values() ?? [])].flatMap((state) => (state.kind === 'loaded' ? [] : [state.reason])))].map(
    (reason) => `warning: only the CAs that the brokers use now are included, because the certificate in tls cannot be used: ${reason}.`,
  );
