// Probes each broker's client listeners through SSH, for the kafka.client-listener check, the plan and the restart gate.
import { chainCoversName } from '../../../../certificates/listener.js';
import { certificatesIn, parseCertificate } from '../../../../certificates/parse.js';
import {
  validBrokerRegistrations,
  KAFKA_COMPONENT,
  desiredBrokerRegistration,
  runningBrokerId,
  placedInstancesOf,
} from '../../../../model/queries/instances.js';
import { advertisedAddressOf, clientPorts } from '../../../../model/queries/client-ports.js';
import { SCRAM_SETTINGS } from '../../../../model/queries/users.js';
import { errorMessageOf } from '../../../../errors/app-error.js';
import { defineHostDataSource, restartRemedy } from '../../../../model/checks/check.js';
import { isInconclusiveError } from '../../../../hosts/session/inconclusive.js';
import type { ClientAccessMode, HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ObservedClientListener } from '../../../../model/pki.js';
import type { ConfigSource } from '../../../../model/kafka-config.js';
import type { PlacedInstance, ResolvedCluster } from '../../../../model/resolved.js';
import type { BrokerClient } from '../../../../wire/kafka-4/broker.js';
import { probeKafkaListener } from '../../../../wire/kafka-4/listener-probe.js';
import { fetchPeerChain } from '../../../../wire/peer-certificate.js';
import { loadAdminCredentials } from '../../admin/admin-certificate.js';
import { readBrokerConfig } from '../../admin/configs.js';
import { withNodeConnection, type AdminContext } from '../../admin/connections.js';
import { kraftConfigReader } from '../../config/deployed-config.js';
import { advertisedEndpointOf, SASL_LISTENER, PLAINTEXT_LISTENER, MTLS_LISTENER } from '../../config/listeners.js';
import { clientCaCertificates } from '../listener-certificate.js';
import type { DynamicConfigKeys } from '../removal-commands.js';
import { newIssuerProblem } from './signing-keys.js';

export interface ClientListenerProbe {
  readonly protocol: 'SASL_SSL' | 'SSL' | 'PLAINTEXT';
  /** `address:port`, where applications should connect: the listener itself, or the host's `advertise`. */
  readonly endpoint: string;
  /** The endpoint that the broker advertises for this listener; null if it advertises none. */
  readonly advertised: string | null;
  /** Null if the probe succeeded. */
  readonly failure: string | null;
  /** PEM: the chain that the listener sends; null for plaintext, or if no handshake completes. */
  readonly presented: string | null;
  /** Set if the probe has failed, and a certificate of that chain has expired. */
  readonly isExpired?: true;
}

export interface ClientListenerEvidence {
  readonly listeners: readonly ClientListenerProbe[];
  /** Dynamic configs of listeners, TLS and SASL. They override server.properties and survive a restart. */
  readonly overrides: readonly DynamicConfigKeys[];
}

const PROBED = [
  { ...SASL_LISTENER, protocol: 'SASL_SSL' },
  { ...MTLS_LISTENER, protocol: 'SSL' },
  { ...PLAINTEXT_LISTENER, protocol: 'PLAINTEXT' },
] as const;

const REQUEST_TIMEOUT_MS = 8000;
/** Extra time to read the CA certificate before probing the listeners. */
const TIMEOUT_MARGIN_MS = 12_000;

/** Probes a broker's client listeners. The read fails if the internal listener is down too, which other checks report. */
export const clientListenersSource = defineHostDataSource<ClientListenerEvidence>({
  id: 'clientListeners',
  of: KAFKA_COMPONENT,
  maxAgeMs: 30_000,
  what: 'the client listeners of its broker',
  fix: (host) => restartRemedy(KAFKA_COMPONENT, host),
  deadlineMs: 3 * REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS,
  read: (host, { resolved, live }) => readClientListeners(host, resolved, live, false),
});

/** @param isRestarted the broker has started since the cluster was observed, so only the broker itself knows its listeners */
async function readClientListeners(
  host: HostName,
  resolved: ResolvedCluster,
  live: LiveCluster,
  isRestarted: boolean,
): Promise<ClientListenerEvidence> {
  const observed = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
  if (observed === undefined || clientPorts(observed).length === 0) return { listeners: [], overrides: [] };
  const context: AdminContext = { resolved, live, deadlineMs: REQUEST_TIMEOUT_MS, access: () => loadAdminCredentials(resolved, live) };
  const { port: internal } = validBrokerRegistrations(observed).at(-1) ?? desiredBrokerRegistration(observed.instance);
  const { bound, advertised, overrides, nodeCertificate } = await withNodeConnection(context, host, internal, async (node) => ({
    ...(await readListenerConfig(node, runningBrokerId(observed))),
    nodeCertificate: node.certificate() ?? '',
  }));
  const running = isRestarted ? kraftConfigReader.read(`listeners=${bound}\nadvertised.listeners=${advertised}`) : observed.running;
  const broker = { ...observed, running };
  const listeners = clientPorts(broker).map(async (use): Promise<ClientListenerProbe> => {
    const { name, protocol } = PROBED.find(({ port }) => port === use.name) ?? PROBED[2];
    const endpoint = expectedEndpoint(broker, use, resolved.cluster.access, nodeCertificate);
    const dial = () => live.dial(host, use.port, REQUEST_TIMEOUT_MS);
    const options = { host, deadlineMs: REQUEST_TIMEOUT_MS, signal: live.signal };
    const [failure, presented] = await Promise.all([
      probe(context, broker, { address: endpoint.replace(/:\d*$/, ''), port: use.port }, protocol),
      protocol !== 'PLAINTEXT'
        ? fetchPeerChain(dial, options)
            .catch(() => fetchPeerChain(dial, options))
            .catch(() => null)
        : null,
    ]);
    return {
      protocol,
      endpoint,
      advertised: advertisedEndpoint(advertised, name),
      failure,
      presented,
      ...(failure !== null && certificatesIn(presented ?? '').some(hasExpired) && { isExpired: true }),
    };
  });
  return { listeners: await Promise.all(listeners), overrides };
}

const hasExpired = (pem: string): boolean => (parseCertificate(pem)?.notAfter ?? Infinity) < Date.now();

/**
 * A broker may advertise another name than the inventory's until its next restart, but only one that fams-ops gave it. Those names are in
 * its node certificate. Any other name comes from an edit of server.properties on the host.
 */
export function expectedEndpoint(
  broker: PlacedInstance,
  use: { readonly name: string; readonly port: number },
  access: ClientAccessMode,
  nodeCertificate: string,
): string {
  const { host, port } = advertisedAddressOf(broker, use);
  return chainCoversName(nodeCertificate, host) ? `${host}:${port}` : advertisedEndpointOf(broker.instance.host, access, use.name);
}

export function listenerProblems({ protocol, endpoint, advertised, failure }: ClientListenerProbe): readonly string[] {
  const listener = `the ${protocol} listener at ${endpoint}`;
  const advertisedAs = advertised === null ? 'is not advertised to clients' : `is advertised to clients as ${advertised}`;
  return [
    ...(failure === null ? [] : [`applications cannot use ${listener}: ${failure}`]),
    ...(advertised === endpoint ? [] : [`${listener} ${advertisedAs}`]),
  ];
}

export const summarizeClientListeners = ({ listeners }: ClientListenerEvidence): ObservedClientListener => ({
  presented: listeners.find(({ presented }) => presented !== null)?.presented ?? null,
  problem: listeners.flatMap(listenerProblems).join('; ') || null,
});

/** Null if clients can use the broker that has just started, or if only a known defect of its certificate stops them. */
export async function startedListenerProblem(host: HostName, resolved: ResolvedCluster, live: LiveCluster): Promise<string | null> {
  const { listeners, overrides } = await readClientListeners(host, resolved, live, true);
  const local = resolved.trust?.listeners?.get(host);
  // No run installs such a certificate, so the restart did not cause the failure, and it must not block other repairs.
  const isKnownDefect = (chain: string): boolean =>
    certificatesIn(chain).some((one) => (parseCertificate(one)?.notAfter ?? Infinity) <= Date.now()) ||
    (local?.kind === 'loaded' && local.defect !== null && local.chain.startsWith(chain));
  const judged = listeners.map((one) => (one.presented !== null && isKnownDefect(one.presented) ? { ...one, failure: null } : one));
  return summarizeClientListeners({ listeners: judged, overrides }).problem ?? newIssuerProblem(resolved.cluster, host, live);
}

/** @returns the failure reason, or null. Throws if SSH failed, which says nothing about the listener. */
async function probe(
  { live, access, resolved }: AdminContext,
  { instance }: PlacedInstance,
  { address, port }: { readonly address: string; readonly port: number },
  protocol: ClientListenerProbe['protocol'],
): Promise<string | null> {
  const host = instance.host.name;
  const mechanism = protocol === 'SSL' ? null : SCRAM_SETTINGS.mechanism;
  const security =
    protocol !== 'PLAINTEXT' ? { ca: clientCaCertificates((await access()).tls?.ca ?? '', resolved.trust), address, mechanism } : null;
  const attempt = (): Promise<void> =>
    probeKafkaListener(
      () => live.dial(host, port, REQUEST_TIMEOUT_MS),
      { host, deadlineMs: REQUEST_TIMEOUT_MS, signal: live.signal },
      security,
    );
  try {
    // Retry once, as clients do: one slow handshake on a busy broker is not an outage.
    await attempt().catch(attempt);
    return null;
  } catch (error) {
    if (isInconclusiveError(error)) throw error;
    return errorMessageOf(error);
  }
}

const LISTENER_KEY = /^(listeners$|advertised\.listeners$|listener\.(?!name\.(internal|controller)\.)|ssl\.|sasl\.)/;

/** Reads the listeners from the broker's config. A Metadata request to a SASL listener would need a password, and fams-ops has none. */
async function readListenerConfig(
  broker: BrokerClient,
  id: number,
): Promise<{ bound: string; advertised: string; overrides: readonly DynamicConfigKeys[] }> {
  const config = await readBrokerConfig(broker, id);
  const valueOf = (key: string): string => config.get(key)?.value ?? '';
  const keysFrom = (wanted: ConfigSource): readonly string[] =>
    [...config].flatMap(([key, { source }]) => (source === wanted && LISTENER_KEY.test(key) ? [key] : [])).toSorted();
  const overrides = [
    { broker: id, keys: keysFrom('DYNAMIC_BROKER_CONFIG') },
    { broker: null, keys: keysFrom('DYNAMIC_DEFAULT_BROKER_CONFIG') },
  ];
  const advertised = valueOf('advertised.listeners') || valueOf('listeners');
  return { bound: valueOf('listeners'), advertised, overrides: overrides.filter(({ keys }) => keys.length > 0) };
}

/** @param listeners `CLOSED://a:9093,INTERNAL://a:9094`; Kafka ignores the case of the names and spaces around the commas */
export function advertisedEndpoint(listeners: string, name: string): string | null {
  const prefix = `${name}://`;
  const found = listeners.split(',').find((listener) => listener.trim().toUpperCase().startsWith(prefix));
  return found?.trim().slice(prefix.length) ?? null;
}
