// Generates the inventory that `init` writes: valid as is, with a comment on each setting that a user may want to change.
import { stringify } from 'yaml';
import { KAFKA_COMPONENT, quorumComponent } from '../model/queries/instances.js';
import { componentSpecsFor } from '../registry/specs.js';
import type { ComponentSpec } from '../model/component.js';
import { INVENTORY_DEFAULTS } from './build/defaults.js';
import { isPlacedOnHostByDefault, defaultQuorumSize } from './build/roles.js';
import { validateClusterName } from './schema/fields.js';
import { assertValidCliArg, parseSshTargets, type SshTarget } from './targets.js';

interface InitOptions {
  readonly name: string;
  /** Path of the JSON Schema for editors, relative to the inventory. */
  readonly schema: string;
  /** Kafka version; defaults to 0.8.2.1. */
  readonly kafka?: string;
  /** False leaves out Spark and the example topic. */
  readonly streaming?: boolean;
  readonly adopted?: AdoptedSections;
}

/** The lines that describe an existing cluster, in place of the examples. */
export interface AdoptedSections {
  readonly comment: readonly string[];
  /** The entries of `kafka.config`, not indented. */
  readonly brokerConfig: readonly string[];
  /** The items of `topics`. */
  readonly topics: readonly string[];
  readonly users: readonly string[];
}

/** Takes one `[user@]host[:port]` per host. @throws AppError USAGE for an invalid or duplicate address */
export function renderStarterInventory(addresses: readonly string[], options: InitOptions): string {
  const { name, kafka = INVENTORY_DEFAULTS.kafka.version, streaming = true, adopted } = options;
  assertValidCliArg(validateClusterName, name, 'cluster name');
  const targets = parseSshTargets(addresses);
  const specs = componentSpecsFor({ kafka: { version: kafka } }).filter(
    ({ tier, placement }) => placement !== 'explicit' && (streaming || tier === 'storage'),
  );
  const sections =
    quorumComponent(specs) === 'controller'
      ? [...kraftSectionLines(kafka, name, adopted?.brokerConfig), ...(adopted === undefined ? exampleUserLines(streaming) : [])]
      : zkSectionLines(specs);
  const hosts = hostLines(targets, specs);
  return [
    ...headerLines(options),
    ...(adopted === undefined || adopted.comment.length === 0 ? [] : [...adopted.comment, '']),
    ...sshLines(targets),
    ...hosts,
    ...sections,
    ...METRICS_LINES,
    ...(streaming ? topicLines(targets.length) : [...KAFKA_ONLY_LINES, ...ownTopicsHeading(adopted)]),
    ...(adopted === undefined ? [] : [...adopted.topics, '', ...adopted.users]),
    '',
  ].join('\n');
}

const headerLines = ({ name, schema }: InitOptions): readonly string[] => [
  '# The desired state of the cluster. Preview changes with "fams-ops plan" and apply them with "fams-ops provision".',
  '# Reference for all keys: reference/inventory.md, in the documentation that "fams-ops --help" names.',
  '# The next line enables completion and validation in editors that support JSON Schema.',
  `# yaml-language-server: $schema=${schema}`,
  '',
  '# Used in service and directory names on the hosts. Do not change it after provisioning.',
  `cluster: ${yamlScalar(name)}`,
  '',
];

/** Writes values shared by all hosts once. Defaults stay commented out, so that they do not override ~/.ssh/config. */
function sshLines(targets: readonly SshTarget[]): readonly string[] {
  const { user, port } = sharedSshSettings(targets);
  const { ssh } = INVENTORY_DEFAULTS;
  const explicit = [...(user === null ? [] : [`user: ${yamlScalar(user)}`]), ...(port === null ? [] : [`port: ${port}`])];
  const commentedOut = [
    ...(user === null ? [`user: ${ssh.user}`] : []),
    ...(port === null ? [`port: ${ssh.port}`] : []),
    '# Your private key. If unset, the SSH agent and the default key files are tried.',
    'identityFile: ~/.ssh/id_ed25519',
    '# The NAME of an environment variable that contains the password. Never put a secret in this file.',
    'passwordEnv: FAMS_PASSWORD',
    '# With strict, the host key must already be in known_hosts. With accept-new, it is added on first connection.',
    `knownHosts: ${ssh.knownHosts}`,
    '# Jump host (bastion) to connect through.',
    'jump: user@gateway',
  ];
  return [
    '# SSH login for all hosts. This user owns everything that fams-ops installs and does not need root.',
    ...(explicit.length > 0 ? ['ssh:', ...indent(explicit)] : ['# ssh:']),
    ...commentedOut.map((line) => `#   ${line}`),
    '',
    '# Base directory for everything that fams-ops installs on the hosts.',
    '# paths:',
    `#   home: /home/${user ?? ssh.user}`,
    '',
  ];
}

function hostLines(targets: readonly SshTarget[], specs: readonly ComponentSpec[]): readonly string[] {
  const shared = sharedSshSettings(targets);
  const quorumSize = defaultQuorumSize(targets.length);
  const lines = targets.flatMap(({ address, user, port }, i) => {
    const ssh = [
      ...(user === null || user === shared.user ? [] : [`user: ${yamlScalar(user)}`]),
      ...(port === null || port === shared.port ? [] : [`port: ${port}`]),
    ];
    const details = [
      ...(quorumSize === targets.length ? [] : [`roles: [${defaultRolesOn(specs, i, targets.length, quorumSize).join(', ')}]`]),
      ...(ssh.length === 0 ? [] : ['ssh:', ...indent(ssh)]),
    ];
    return details.length === 0 ? [`  - ${yamlScalar(address)}`] : [`  - address: ${yamlScalar(address)}`, ...indent(indent(details))];
  });
  return [
    `# Use addresses that the other hosts and your clients can reach. The ${quorumComponent(specs)} role goes to an odd number of hosts, at most five.`,
    '# To override settings for one host, or to add a host to a running cluster, use the long form:',
    '#   - { address: 192.168.1.9, roles: [kafka], brokerId: 7, kafka: { heap: 2g } }',
    'hosts:',
    ...lines,
    '',
  ];
}

const defaultRolesOn = (specs: readonly ComponentSpec[], i: number, hosts: number, quorumSize: number): readonly string[] =>
  specs.filter((spec) => isPlacedOnHostByDefault(spec, i, hosts) && (!spec.formsQuorum || i < quorumSize)).map(({ name }) => name);

const HEAP_ADVICE = "The default heap suits a trial. In production, give a broker a quarter of the host's memory, up to 6g.";

const METRICS_LINES: readonly string[] = ['# Expose JVM and Kafka metrics to Prometheus on ports 9404 and 9405.', '# metrics: true', ''];

const KAFKA_ONLY_LINES: readonly string[] = [
  '# Run Kafka alone, without Spark and the example job.',
  'streaming: false',
  '',
  '# Topics that fams-ops creates and manages. The partition count can be increased later, but never decreased.',
];

const ownTopicsHeading = (adopted: AdoptedSections | undefined): readonly string[] =>
  adopted !== undefined && adopted.topics.length > 0
    ? ['topics:']
    : ['# topics:', '#   - { name: orders, partitions: 12, config: { retention.ms: 7d } }'];

/** A cluster with its own name gets its own data directories, so that it can share hosts with another one. */
const kraftSectionLines = (version: string, name: string, defaults: readonly string[] = []): readonly string[] => [
  '# Service settings. Put Kafka properties under config:.',
  'kafka:',
  `  version: ${version}`,
  `  # ${HEAP_ADVICE}`,
  '  # heap: 512m',
  '  # ports: { broker: 9092, secure: 9093, internal: 9094 }',
  ...(name === 'fams' && defaults.length === 0
    ? ['  # config: { log.retention.hours: 7d }', '# controller:', '#   heap: 256m']
    : [
        '  config:',
        ...(name === 'fams' ? [] : [`    log.dirs: <home>/kafka-logs-${name}`]),
        ...indent(indent(defaults.length === 0 ? ['# log.retention.hours: 7d'] : ["# The old brokers' defaults for topics.", ...defaults])),
      ]),
  '',
];

function exampleUserLines(streaming: boolean): readonly string[] {
  const topic = streaming ? INVENTORY_DEFAULTS.topics[0].name : 'orders';
  return [
    '# Applications connect with TLS and SASL/SCRAM and get the ACLs listed here. Get a password with "fams-ops client-config --user NAME".',
    '# users:',
    `#   - { name: shop, write: [${topic}], quota: { produce: 5MB } }`,
    `#   - { name: report, read: [${topic}] }`,
    '#   - { name: lag-exporter, describe: true }',
    '',
  ];
}

const zkSectionLines = (specs: readonly ComponentSpec[]): readonly string[] => [
  '# Service settings. Put Kafka and ZooKeeper properties under config:.',
  `# ${HEAP_ADVICE}`,
  ...specs
    .filter(({ tier }) => tier === 'storage')
    .flatMap(({ section: { key, heap, ports, config } }) => [
      `# ${key}:`,
      `#   heap: ${heap}`,
      `#   ports: ${flowMapping(ports)}`,
      `#   config: ${flowMapping(key === KAFKA_COMPONENT ? { 'log.retention.hours': '7d' } : config)}`,
    ]),
  '',
];

function flowMapping(fields: Readonly<Record<string, string | number>>): string {
  const pairs = Object.entries(fields).map(([key, value]) => `${key}: ${value}`);
  return `{ ${pairs.join(', ')} }`;
}

function topicLines(hosts: number): readonly string[] {
  const { partitions, replicationFactor } = INVENTORY_DEFAULTS.topic;
  return [
    '# Topics that fams-ops creates and manages.',
    'topics:',
    ...INVENTORY_DEFAULTS.topics.map(({ name }) => `  - name: ${name}`),
    '    # The partition count can be increased later, but never decreased.',
    `    partitions: ${partitions}`,
    '    # Replicas per partition. With 3, the topic tolerates the failure of one broker.',
    `    replicationFactor: ${Math.min(replicationFactor, hosts)}`,
    '    # config: { retention.ms: 7d }',
  ];
}

/** Returns the user and the port, each only if all targets have the same one. */
function sharedSshSettings(targets: readonly SshTarget[]): Pick<SshTarget, 'user' | 'port'> {
  const [first] = targets;
  const user = targets.every((target) => target.user === first?.user) ? first?.user : null;
  const port = targets.every((target) => target.port === first?.port) ? first?.port : null;
  return { user: user ?? null, port: port ?? null };
}

const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

/** Quotes a string that YAML would otherwise parse as another type, such as the host name `true` or `1e3`. */
export const yamlScalar = (text: string): string => stringify(text, { lineWidth: 0 }).trimEnd();
