// Data source for the kafka.client-listener check: probes each broker's client listeners through SSH.
import { validBrokerRegistrations, KAFKA_COMPONENT, desiredBrokerRegistration, runningBrokerId } from '../../../../cluster/brokers.js';
import { advertisedAddressOf, clientPorts } from '../../../../cluster/client-ports.js';
import { SCRAM_SETTINGS } from '../../../../cluster/credentials.js';
import { placedInstancesOf } from '../../../../cluster/instances.js';
import { errorMessageOf } from '../../../../errors/reason.js';
import { defineHostDataSource } from '../../../../evidence/sources.js';
import { isInconclusiveError } from '../../../../hosts/session/inconclusive.js';
import type { ConfigSource } from '../../../../model/kafka-config.js';
import type { PlacedInstance } from '../../../../model/resolved.js';
import type { BrokerClient } from '../../../../wire/kafka-4/broker.js';
import { probeKafkaListener } from '../../../../wire/kafka-4/listener-probe.js';
import { restartRemedy } from '../../../../evidence/findings.js';
import { loadAdminCredentials } from '../../admin/admin-certificate.js';
import { readBrokerConfig } from '../../admin/configs.js';
import { withNodeConnection, type AdminContext } from '../../admin/connections.js';
import { SASL_LISTENER, PLAINTEXT_LISTENER } from '../../config/listeners.js';
import { clientCaCertificates } from '../listener-certificate.js';
import type { DynamicConfigKeys } from '../removal-commands.js';

export interface ClientListenerProbe {
  readonly protocol: 'SASL_SSL' | 'PLAINTEXT';
  /** `address:port`, where applications should connect: the listener itself, or the host's `advertise`. */
  readonly endpoint: string;
  /** The endpoint that the broker advertises for this listener; null if it advertises none. */
  readonly advertised: string | null;
  /** Null if the probe succeeded. */
  readonly failure: string | null;
}

export interface ClientListenerEvidence {
  readonly listeners: readonly ClientListenerProbe[];
  /** Dynamic configs of listeners, TLS and SASL. They override server.properties and survive a restart. */
  readonly overrides: readonly DynamicConfigKeys[];
}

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
  deadlineMs: 2 * REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS,
  read: async (host, { resolved, live }) => {
    const broker = placedInstancesOf(resolved, KAFKA_COMPONENT).find(({ instance }) => instance.host.name === host);
    const ports = broker === undefined ? [] : clientPorts(broker);
    if (broker === undefined || ports.length === 0) return { listeners: [], overrides: [] };
    const context: AdminContext = { resolved, live, deadlineMs: REQUEST_TIMEOUT_MS, access: () => loadAdminCredentials(resolved, live) };
    const { port: internal } = validBrokerRegistrations(broker).at(-1) ?? desiredBrokerRegistration(broker.instance);
    const [{ advertised, overrides }, failures] = await Promise.all([
      withNodeConnection(context, host, internal, (node) => readListenerConfig(node, runningBrokerId(broker))),
      Promise.all(
        ports.map((use) =>
          probe(context, broker, { address: advertisedAddressOf(broker, use).host, port: use.port }, use.name === SASL_LISTENER.port),
        ),
      ),
    ]);
    const listeners = ports.map(({ name, port }, i): ClientListenerProbe => {
      const secure = name === SASL_LISTENER.port;
      const expected = advertisedAddressOf(broker, { name, port });
      return {
        protocol: secure ? 'SASL_SSL' : 'PLAINTEXT',
        endpoint: `${expected.host}:${expected.port}`,
        advertised: advertisedEndpoint(advertised, (secure ? SASL_LISTENER : PLAINTEXT_LISTENER).name),
        failure: failures[i] ?? null,
      };
    });
    return { listeners, overrides };
  },
});

/** @returns the failure reason, or null. Throws if SSH failed, which says nothing about the listener. */
async function probe(
  { live, access, resolved }: AdminContext,
  { instance }: PlacedInstance,
  { address, port }: { readonly address: string; readonly port: number },
  secure: boolean,
): Promise<string | null> {
  const host = instance.host.name;
  const security = secure
    ? { ca: clientCaCertificates((await access()).tls?.ca ?? '', resolved.trust), address, mechanism: SCRAM_SETTINGS.mechanism }
    : null;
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
): Promise<{ advertised: string; overrides: readonly DynamicConfigKeys[] }> {
  const config = await readBrokerConfig(broker, id);
  const valueOf = (key: string): string => config.get(key)?.value ?? '';
  const keysFrom = (wanted: ConfigSource): readonly string[] =>
    [...config].flatMap(([key, { source }]) => (source === wanted && LISTENER_KEY.test(key) ? [key] : [])).toSorted();
  const overrides = [
    { broker: id, keys: keysFrom('DYNAMIC_BROKER_CONFIG') },
    { broker: null, keys: keysFrom('DYNAMIC_DEFAULT_BROKER_CONFIG') },
  ];
  const advertised = valueOf('advertised.listeners') || valueOf('listeners');
  return { advertised, overrides: overrides.filter(({ keys }) => keys.length > 0) };
}

/** @param listeners `CLOSED://a:9093,INTERNAL://a:9094`; Kafka ignores the case of the names and spaces around the commas */
export function advertisedEndpoint(listeners: string, name: string): string | null {
  const prefix = `${name}://`;
  const found = listeners.split(',').find((listener) => listener.trim().toUpperCase().startsWith(prefix));
  return found?.trim().slice(prefix.length) ?? null;
}
