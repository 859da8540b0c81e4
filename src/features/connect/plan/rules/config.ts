// Rules for the values in a connector's config.
import { formatList } from '../../../../util/text.js';
import { looksLikeSecret } from '../../model/plain-secrets.js';
import { BROKERS_REFERENCE, knownClientsOf, listenersIn, serverKeysOf, TRUSTSTORE_REFERENCE } from '../../model/plugin-clients.js';
import { severityOf, type ConnectorProblem, type ConnectorRule } from './rule.js';
import { listIn, withSecretKeys } from '../../model/config-values.js';

export const secretsUnderConfig: ConnectorRule = (connector, inputs) =>
  Object.entries(connector.config)
    .filter(([key, value]) => looksLikeSecret(key, value))
    .map(([key]) => ({
      key,
      message: 'looks like a secret, which Connect stores in a topic',
      hint: `Move it to secretsEnv: { ${key}: VARIABLE }. If the plugin takes a path, use secretFiles: { ${key}: FILE }.`,
      severity: severityOf(connector, key, inputs),
    }));

/** See templates/connect/connect.properties. */
const WORKER_PROVIDERS = ['secret', 'secretfile', 'keystore'];

/** Connect leaves an unknown reference as it is, and some plugins have placeholders of the same form. These are the usual providers. */
const USUAL_PROVIDER = /^\$\{(file\w*:[^}]*:|(env\w*|dir|directory|\w*(vault|secret)\w*|aws\w*|ssm|azure|gcp|k8s|configmaps|kafka):)/i;

export const unknownProviders: ConnectorRule = (connector, inputs) => {
  const providers = [...WORKER_PROVIDERS, ...listIn(connector.config['config.providers'])];
  return Object.entries(connector.config).flatMap(([key, value]) =>
    [...value.matchAll(/\$\{([\w.-]+):[^}]*\}/g)]
      .filter(([reference, name = '']) => !providers.includes(name) && ![BROKERS_REFERENCE, TRUSTSTORE_REFERENCE].includes(reference))
      .slice(0, 1)
      .map(([reference, name = '']): ConnectorProblem => {
        const isCertain = USUAL_PROVIDER.test(reference) || looksLikeSecret(key, 'a value');
        const ofCluster = {
          message: 'refers to a value that the config provider kafka does not have',
          hint: `Use ${BROKERS_REFERENCE} or ${TRUSTSTORE_REFERENCE}.`,
        };
        const unknown = {
          message: `the workers have no config provider "${name}", so the plugin gets the reference instead of a value`,
          hint: `If the value is a secret, move it to secretsEnv: { ${key}: VARIABLE }.`,
        };
        return { key, ...(name === 'kafka' ? ofCluster : unknown), severity: isCertain ? severityOf(connector, key, inputs) : 'warning' };
      }),
  );
};

/** A client without TLS takes the first bytes of a handshake for the size of a response, and allocates 336 MB for it. */
const OUT_OF_MEMORY = 'At a TLS listener, such a client makes the worker run out of memory';

export const clientsWithoutTls: ConnectorRule = (connector, inputs) => {
  const named = withSecretKeys(connector);
  const { config } = named;
  const { hosts, access } = inputs.cluster;
  const clients = knownClientsOf(named);
  const ofFamily = clients.flatMap((client) => {
    const [key] = serverKeysOf(client, config);
    const unset = client.prefixes.map((prefix) => `${prefix}security.protocol`).filter((one) => config[one] === undefined);
    if (key === undefined || unset.length === 0) return [];
    const hint = `Remove this line to keep the ${client.purpose} in this cluster. For another cluster, set ${formatList(unset)}.`;
    return [{ key, message: `names no broker of this cluster, and its client has no security.protocol. ${OUT_OF_MEMORY}`, hint }];
  });
  const hasProtocol = connector.kafkaClients.length > 0 || Object.keys(config).some((key) => /security[._]protocol$/i.test(key));
  const ofOthers = Object.entries(hasProtocol ? {} : config)
    .filter(([key]) => /bootstrap[._]servers$/i.test(key) && !clients.some((client) => serverKeysOf(client, config).includes(key)))
    .filter(([, servers]) => listenersIn(servers, hosts).some((listener) => listener !== 'broker' || access === 'closed'))
    .map(([key]) => ({
      key,
      message: `connects a client to this cluster without TLS. ${OUT_OF_MEMORY}`,
      hint: `Remove this line, and add kafkaClients: ['${key.slice(0, -'bootstrap.servers'.length)}'] to the connector.`,
    }));
  return [...ofFamily, ...ofOthers].map((problem) => ({ ...problem, severity: severityOf(connector, problem.key, inputs) }));
};

export const replacedConnections: ConnectorRule = ({ replacedKeys }) =>
  replacedKeys.slice(0, 1).map((key) => ({
    key,
    message: "is ignored, because fams-ops connects this client with the connector's certificate",
    hint: `Remove ${formatList(replacedKeys, replacedKeys.length)}.`,
    severity: 'warning',
  }));

const OFFSET_RESET_KEY = 'consumer.override.auto.offset.reset';

export const latestOffsetReset: ConnectorRule = ({ config }) => {
  const message = 'also skips what a new partition or topic gets before the sink notices it, and such records are not counted';
  const hint = 'Remove the key once the sink has committed offsets, or use by_duration:PT1H.';
  return config[OFFSET_RESET_KEY]?.trim().toLowerCase() === 'latest' ? [{ key: OFFSET_RESET_KEY, message, hint, severity: 'warning' }] : [];
};
