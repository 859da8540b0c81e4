// Turns the inventory keys `advertise`, `rack`, `tls`, `metrics` and `users` into cluster settings.
import type { Cluster, ComponentSettings, Host, KafkaUser, TlsFiles } from '../../model/cluster.js';
import { DEFAULT_METRICS_PORTS, parseAdvertise } from '../schema/production.js';
import type { HostEntryObject, Inventory } from '../schema/schema.js';
import { parseByteRate } from '../schema/users.js';

export function buildHostNetwork(
  host: HostEntryObject,
  broker: ComponentSettings | undefined,
  inventory: Inventory,
  localPath: (path: string) => string,
): Pick<Host, 'advertise' | 'rack' | 'tls'> {
  const rack = host.rack ?? broker?.config['broker.rack'] ?? '';
  const tlsSetting = (key: keyof TlsFiles): string | undefined => host.tls?.[key] ?? inventory.tls?.[key];
  const [certificate, key, ca] = [tlsSetting('certificate'), tlsSetting('key'), tlsSetting('ca')];
  const hasTls = broker !== undefined && certificate !== undefined && key !== undefined && ca !== undefined;
  return {
    ...(broker !== undefined && host.advertise !== undefined && { advertise: parseAdvertise(host.advertise) }),
    ...(rack !== '' && { rack: String(rack) }),
    ...(hasTls && {
      tls: {
        certificate: localPath(certificate),
        key: localPath(key),
        ca: localPath(ca),
        passphraseEnv: tlsSetting('passphraseEnv') ?? null,
      },
    }),
  };
}

export function buildMetrics({ metrics = false }: Inventory): Pick<Cluster, 'metrics'> {
  if (metrics === false) return {};
  const { brokerPort = DEFAULT_METRICS_PORTS.broker, quorumPort = DEFAULT_METRICS_PORTS.quorum } = metrics === true ? {} : metrics;
  return { metrics: { broker: brokerPort, quorum: quorumPort } };
}

export const buildUsers = ({ users = [] }: Inventory): readonly KafkaUser[] =>
  users.map(({ name, read = [], write = [], manage = [], groups, transactions = [], quota: { produce, consume } = {} }) => ({
    name,
    read,
    write,
    transactions,
    groups: groups ?? (read.length + manage.length === 0 ? [] : [name, `${name}-*`]),
    ...(manage.length > 0 && { manage }),
    ...((produce ?? consume) !== undefined && {
      quota: {
        ...(produce !== undefined && { produce: parseByteRate(produce) }),
        ...(consume !== undefined && { consume: parseByteRate(consume) }),
      },
    }),
  }));
