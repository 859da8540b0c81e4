// Cross-key rules for broker configs that hold in every Kafka generation, and helpers for the rules of one generation.
import type { ComponentName, ComponentSettings, Host } from '../model/cluster.js';
import { heapSizeToKb, isHeapSize, MIN_HEAP_KB } from '../service-files/jvm.js';
import type { ConfigProblem } from './generation.js';

export interface BrokerConfig extends ComponentSettings {
  readonly host: number;
  /** The effective value of a key: from the inventory, else the fams-ops default, else Kafka's default. */
  readonly read: (key: string) => number;
}

export function effectiveBrokerConfigs(
  hosts: readonly Host[],
  defaultsFor: (brokers: readonly ComponentSettings[]) => Readonly<Record<string, number>>,
): readonly BrokerConfig[] {
  const brokers = hosts.flatMap(({ settings: { kafka } }, host) => (kafka === undefined ? [] : [{ ...kafka, host }]));
  const defaults = defaultsFor(brokers);
  return brokers.map((broker) => ({ ...broker, read: (key) => Number(broker.config[key] ?? defaults[key]) }));
}

/** The inventory paths that can set these keys for a host: for each key, the host's own section and then the shared one. */
export const inventoryPathsOfConfigKeys = (host: number, component: ComponentName, keys: readonly string[]): ConfigProblem['paths'] =>
  keys.flatMap((key) => [
    ['hosts', host, component, 'config', key],
    [component, 'config', key],
  ]);

export const BROKER_WILL_NOT_START_HINT = 'Otherwise the broker will not start.';

export const brokerConfigError = (
  { host }: BrokerConfig,
  keys: readonly string[],
  message: string,
  hint = BROKER_WILL_NOT_START_HINT,
): readonly ConfigProblem[] => [
  { severity: 'error', paths: [...inventoryPathsOfConfigKeys(host, 'kafka', keys), ['kafka', 'config']], message, hint },
];

export function checkConfigNotAboveOther(broker: BrokerConfig, small: string, large: string, hint?: string): readonly ConfigProblem[] {
  const { read } = broker;
  const message = `${large} (${read(large)}) must be at least ${small} (${read(small)})`;
  return read(small) > read(large) ? brokerConfigError(broker, [large, small], message, hint) : [];
}

const FETCH_WAIT = 'replica.fetch.wait.max.ms';

export const checkCommonBrokerConfigs = (broker: BrokerConfig): readonly ConfigProblem[] => [
  ...checkConfigNotAboveOther(broker, FETCH_WAIT, 'replica.lag.time.max.ms'),
  ...checkConfigNotAboveOther(
    broker,
    FETCH_WAIT,
    'replica.socket.timeout.ms',
    'Otherwise follower fetches time out while they wait for records.',
  ),
  ...cleanerProblems(broker),
];

const MIN_BYTES_PER_CLEANER = 1024 * 1024;

function cleanerProblems(broker: BrokerConfig): readonly ConfigProblem[] {
  const { read, config, heap } = broker;
  const [buffer, threads, io] = ['log.cleaner.dedupe.buffer.size', 'log.cleaner.threads', 'log.cleaner.io.buffer.size'] as const;
  const enabled = config['log.cleaner.enable'] !== 'false';
  // The schema reports an invalid heap size.
  const heapLimitKb = isHeapSize(heap) && heapSizeToKb(heap) >= MIN_HEAP_KB ? heapSizeToKb(heap) : Infinity;
  const tooLarge = `${buffer} (${read(buffer)}) does not fit in the broker heap (${heap})`;
  const tooSmall = `${io} must provide at least 2 bytes per cleaner thread (${threads})`;
  return [
    ...(read(buffer) / read(threads) <= MIN_BYTES_PER_CLEANER
      ? brokerConfigError(broker, [buffer, threads], `${buffer} must provide more than 1 MiB per cleaner thread (${threads})`)
      : []),
    ...(enabled && read(buffer) / 1024 >= heapLimitKb
      ? brokerConfigError(broker, [buffer], tooLarge, `Increase kafka.heap. ${BROKER_WILL_NOT_START_HINT}`)
      : []),
    // Each log cleaner thread splits its share of the I/O buffer into a read buffer and a write buffer.
    ...(enabled && read(io) < 2 * read(threads)
      ? brokerConfigError(broker, [io, threads], tooSmall, 'Otherwise the log cleaner cannot read any records.')
      : []),
  ];
}
