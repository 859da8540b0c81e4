// Rules for `advertise`, `rack`, `tls` and `streaming: false`.
import { formatList } from '../../errors/format.js';
import { advertisedClientEndpoints, kafkaGenerationOf } from '../../kafka/index.js';
import { formatKeyPath, type KeyPath } from '../text/path.js';
import { hostEntryLabel, type InventoryRuleContext } from './context.js';

export function checkProductionSettings(context: InventoryRuleContext): void {
  const { cluster, inventory, problems, source } = context;
  const { version } = cluster.software.kafka;
  checkRacks(context);
  if (inventory.streaming === false) checkNoStreamingRoles(context);
  const hostPaths = cluster.hosts.flatMap((_, i) => ['advertise', 'tls'].map((key) => ['hosts', i, key]));
  const paths = [['tls'], ...hostPaths].filter((path) => source.has(path));
  if (kafkaGenerationOf(version).supports.acls) {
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
    for (const endpoint of advertisedClientEndpoints(host, cluster.access)) {
      const first = seen.get(endpoint.toLowerCase());
      seen.set(endpoint.toLowerCase(), first ?? i);
      if (first === undefined || (host.advertise ?? cluster.hosts[first]?.advertise) === undefined) continue;
      const message = `${endpoint} is already advertised by ${hostEntryLabel(first)}`;
      problems.error(
        source.has(path) ? path : ['hosts', first, 'advertise'],
        message,
        'Clients must reach each broker directly. Give each one its own name or port.',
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
    if (settings.kafka === undefined || path === undefined || missing.length === 0 || reported.has(formatKeyPath(path))) continue;
    reported.add(formatKeyPath(path));
    problems.error(
      path,
      `lacks ${formatList(missing)} for ${hostEntryLabel(i)}`,
      'Set certificate, key and ca, at the top level or on the host.',
    );
  }
}

function checkRacks({ cluster, problems, hostsValid }: InventoryRuleContext): void {
  const brokers = [...cluster.hosts.entries()].filter(([, { roles }]) => roles.includes('kafka'));
  const someHaveRack = brokers.some(([, { rack }]) => rack !== undefined);
  for (const [i, { rack, settings }] of brokers) {
    const configured = settings.kafka?.config['broker.rack'];
    if (configured !== undefined && rack !== undefined && configured !== rack)
      problems.error(['hosts', i, 'rack'], 'differs from broker.rack in the Kafka config', 'Both mean the same. Remove broker.rack.');
    if (rack === undefined && someHaveRack && hostsValid)
      problems.warning(
        ['hosts', i],
        `${cluster.hosts[i]?.name ?? ''} has no rack, but other brokers have one`,
        'Set rack on every broker host.',
      );
  }
}

function checkNoStreamingRoles({ cluster, specs, problems }: InventoryRuleContext): void {
  for (const [i, { roles }] of cluster.hosts.entries()) {
    const streaming = specs.filter(({ name, tier }) => tier === 'streaming' && roles.includes(name)).map(({ name }) => name);
    if (streaming.length > 0)
      problems.error(
        ['hosts', i, 'roles'],
        `lists ${formatList(streaming)} although streaming is false`,
        'Remove these roles, or remove "streaming: false".',
      );
  }
}
