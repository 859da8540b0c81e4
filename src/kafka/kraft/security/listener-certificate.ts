// The files and broker configs for the certificate from the inventory's `tls`. Only the client listeners use it.
import type { HostName } from '../../../model/cluster.js';
import type { DeployedConfig } from '../../../model/component.js';
import type { HostFacts } from '../../../model/facts.js';
import type { ClusterPki, ListenerCertificate, ListenerCertificateFiles, ListenerEndpoint } from '../../../model/pki.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { SASL_LISTENER, MTLS_LISTENER } from '../config/listeners.js';

export const listenerCertificateFiles = (conf: string): ListenerCertificateFiles => ({
  path: `${conf}/listener.pem`,
  previousPath: `${conf}/listener-previous.pem`,
  publicPath: `${conf}/listener.crt`,
  caPath: `${conf}/listener-ca.crt`,
});

const prefixOf = ({ name }: typeof SASL_LISTENER): string => `listener.name.${name.toLowerCase()}.ssl`;

export const LISTENER_KEYSTORE_KEY = `${prefixOf(SASL_LISTENER)}.keystore.location`;
export const MTLS_KEYSTORE_KEY = `${prefixOf(MTLS_LISTENER)}.keystore.location`;

/** By default, Kafka refuses to reload a certificate with another subject or with fewer names. */
export const listenerKeystoreConfigs = ({ path }: ListenerCertificateFiles, hasMtls: boolean): Readonly<Record<string, string>> =>
  Object.fromEntries(
    [SASL_LISTENER, ...(hasMtls ? [MTLS_LISTENER] : [])].map(prefixOf).flatMap((prefix) => [
      [`${prefix}.keystore.location`, path],
      [`${prefix}.allow.dn.changes`, 'true'],
      [`${prefix}.allow.san.changes`, 'true'],
    ]),
  );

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
  const [, caFileSha256] = CA_FILE_LINE.exec(ca) ?? [];
  return chain === '' ? null : { chain, ca: ca.replace(CA_FILE_LINE, ''), ...(caFileSha256 !== undefined && { caFileSha256 }) };
}

const CA_FILE_LINE = /^# SHA-256 of the certificates in tls\.ca: (\w+)\n/m;

export const listenerCaFileText = ({ ca, caFileSha256 }: Required<ListenerCertificate>): string =>
  `# SHA-256 of the certificates in tls.ca: ${caFileSha256}\n${ca}`;

const EMPTY_SHA256 = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855';

/** If so, the keystore file may have a certificate that no handshake has proven, and the reload's dynamic config may still be set. */
export function hasUnfinishedReload({ layout }: Pick<PlacedInstance, 'layout'>, host: HostFacts | undefined): boolean {
  const previous = layout.listenerCertificate && host?.secrets[layout.listenerCertificate.previousPath];
  return previous?.kind === 'there' && previous.sha256 !== EMPTY_SHA256;
}

/** The TLS listener of a broker with this config; null if it has none. */
export function tlsListenerOf(host: HostName, config: DeployedConfig | null): ListenerEndpoint | null {
  const [port, name] = [config?.ports[SASL_LISTENER.port], runningAdvertisedHost({ running: config })];
  const mtlsPort = config?.ports[MTLS_LISTENER.port];
  return port === undefined || name === undefined ? null : { host, port, name, ...(mtlsPort !== undefined && { mtlsPort }) };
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
