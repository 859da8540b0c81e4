// Rules for `advertise` and `tls`, which configure the client listener.
import { formatList } from '../../util/text.js';
import { advertisedClientEndpoints, kafkaGenerationOf } from '../../kafka/index.js';
import { formatKeyPath, type KeyPath } from '../text/path.js';
import type { InventoryRuleContext } from './context.js';

export function checkClientListeners(context: InventoryRuleContext): void {
  const { cluster, problems, source } = context;
  const { version } = cluster.software.kafka;
  const hostPaths = cluster.hosts.flatMap((_, i) => ['advertise', 'tls'].map((key) => ['hosts', i, key]));
  const paths = [['tls'], ...hostPaths].filter((path) => source.has(path));
  if (kafkaGenerationOf(version).supports.tls) {
    checkAdvertised(context);
    checkTls(
      context,
      paths.filter((path) => path.at(-1) === 'tls'),
    );
    return;
  }
  for (const path of paths) problems.error(path, `does not apply to Kafka ${version}`, 'Remove this key. It requires Kafka 4.');
}

function checkAdvertised({ cluster, problems, source }: InventoryRuleContext): void {
  const seen = new Map<string, number>();
  for (const [i, host] of cluster.hosts.entries()) {
    const path = ['hosts', i, 'advertise'];
    if (host.settings.kafka === undefined && source.has(path))
      problems.warning(path, 'has no effect: this host does not have the kafka role', 'Remove this key, or add the role.');
    for (const endpoint of advertisedClientEndpoints(host, cluster)) {
      const first = seen.get(endpoint.toLowerCase());
      seen.set(endpoint.toLowerCase(), first ?? i);
      if (first === undefined || (host.advertise ?? cluster.hosts[first]?.advertise) === undefined) continue;
      const message = `${endpoint} is already advertised by ${problems.label('hosts', first)}`;
      problems.error(
        source.has(path) ? path : ['hosts', first, 'advertise'],
        message,
        'Clients must reach each broker directly. Give each one its own name or port. For client certificates, that port is kafka.ports.mtls.',
      );
    }
  }
}

function checkTls({ cluster, problems, source }: InventoryRuleContext, paths: readonly KeyPath[]): void {
  const [first] = paths;
  if (first !== undefined && cluster.access === 'open') {
    problems.error(
      first,
      'cannot be used with access: open, which has no TLS listener',
      'Set access: closed or access: both, or remove tls.',
    );
    return;
  }
  const reported = new Set<string>();
  for (const [i, { settings }] of cluster.hosts.entries()) {
    const path = [['hosts', i, 'tls'], ['tls']].find((candidate) => source.has(candidate));
    const missing = ['certificate', 'key', 'ca'].filter((key) => !source.has(['hosts', i, 'tls', key]) && !source.has(['tls', key]));
    const isOnlyClientCa =
      path?.length === 1 && missing.length === 3 && cluster.clientCa !== undefined && !source.has(['tls', 'passphraseEnv']);
    if (isOnlyClientCa || settings.kafka === undefined || path === undefined || missing.length === 0 || reported.has(formatKeyPath(path)))
      continue;
    reported.add(formatKeyPath(path));
    problems.error(
      path,
      `lacks ${formatList(missing)} for ${problems.label('hosts', i)}`,
      'Set certificate, key and ca, at the top level or on the host.',
    );
  }
}
