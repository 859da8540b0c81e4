// Default values of inventory keys. Component defaults are in each component's spec.
import { DEFAULT_KAFKA_RELEASE } from '../../kafka/index.js';

export const INVENTORY_DEFAULTS = {
  connection: 'ssh',
  ssh: {
    user: 'fams',
    port: 22,
    identityFile: null,
    passwordEnv: null,
    passphraseEnv: null,
    knownHosts: 'strict',
    knownHostsFile: '~/.ssh/known_hosts',
    jump: null,
  },
  kafka: { ...DEFAULT_KAFKA_RELEASE, bundle: 'auto', sha256: null, chroot: '' },
  spark: {
    version: '1.3.1',
    bundle: 'auto',
    workerMemory: '1g',
    programPorts: 7100,
    /** The private address ranges (RFC 1918 and IPv6 unique local addresses). */
    allow: ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'],
  },
  producer: { topic: 'user-behavior-topic', every: '5s', messages: [0, 50], pages: 100, clicks: [1, 5], stay: [0, 10], likes: [1, 1, 1] },
  calculator: {
    topic: 'user-behavior-topic',
    formats: ['article'],
    staticExtensions: [
      ...['css', 'js', 'mjs', 'map', 'wasm', 'json', 'webmanifest', 'xml', 'rss', 'atom', 'txt', 'pdf', 'zip', 'gz', 'tgz', 'jar', 'swf'],
      ...['ico', 'png', 'jpg', 'jpeg', 'gif', 'svg', 'webp', 'avif', 'bmp', 'woff', 'woff2', 'ttf', 'otf', 'eot'],
      ...['mp3', 'm4a', 'ogg', 'wav', 'mp4', 'webm', 'mov', 'm3u8'],
    ],
    interval: '2s',
    top: 10,
    weights: { clicks: 0.8, stay: 0.8, like: 1 },
    zone: 'UTC',
    output: 'page-popularity-topic',
    cores: 2,
    driverMemory: '512m',
    executorMemory: '512m',
    maxRatePerPartition: 100_000,
  },
  topic: { partitions: 3, replicationFactor: 3 },
  /** The topic name used in the 2015 tutorial. */
  topics: [{ name: 'user-behavior-topic' }],
} as const;
