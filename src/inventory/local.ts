// Generates a three-node inventory for the local machine, used by `demo`.
import { componentSpecsFor } from '../registry/specs.js';
import type { ComponentSpec } from '../model/component.js';
import { INVENTORY_DEFAULTS } from './build/defaults.js';
import { yamlScalar } from './init.js';
import { inventorySectionSpecs } from './sections.js';

export const DEMO_NODE_COUNT = 3;
/** Added to the default ports when all nodes share one address, because other software may already use the defaults there. */
const PORT_OFFSET = 10_000;
/** Between the ports of two such nodes. The listeners of a Kafka 4 node have consecutive ports. */
const PORT_STEP = 10;

interface LocalOptions {
  readonly name: string;
  /** Kafka version; defaults to 0.8.2.1. */
  readonly kafka?: string;
  /** Parent of the nodes' home directories. */
  readonly root: string;
  /** One address per node, or a single shared address, in which case each node gets different ports. */
  readonly addresses: readonly string[];
}

export function renderDemoInventory({ name, root, addresses, kafka = INVENTORY_DEFAULTS.kafka.version }: LocalOptions): string {
  const specs = componentSpecsFor({ kafka: { version: kafka } });
  const [first = '127.0.0.1'] = addresses;
  const sharesAddress = addresses.length < DEMO_NODE_COUNT;
  const hosts = Array.from({ length: DEMO_NODE_COUNT }, (_, i) => [
    `  - name: n${i + 1}`,
    `    address: ${yamlScalar((sharesAddress ? undefined : addresses[i]) ?? first)}`,
    `    roles: [${demoRolesOf(specs, i).join(', ')}]`,
    `    paths: { home: ${JSON.stringify(`${root}/n${i + 1}`)} }`,
    ...(sharesAddress ? portLines(specs, PORT_OFFSET + i * PORT_STEP, demoRolesOf(specs, i)) : []),
  ]);
  return [
    '# Three nodes on this machine. Each has its own directory and its own address or ports.',
    `cluster: ${yamlScalar(name)}`,
    'connection: local',
    ...(kafka === INVENTORY_DEFAULTS.kafka.version ? [] : [`kafka: { version: ${kafka} }`]),
    'hosts:',
    ...hosts.flat(),
    '',
  ].join('\n');
}

/** Puts the two demo jobs (calculator, producer) on different nodes. Only one Spark worker, as two would conflict on web UI ports. */
function demoRolesOf(specs: readonly ComponentSpec[], i: number): readonly string[] {
  const streaming = [
    ...(i === 0 ? ['spark-master', 'spark-worker', 'calculator'] : []),
    ...(i === DEMO_NODE_COUNT - 1 ? ['producer'] : []),
  ];
  return specs
    .filter(({ tier, name, placement }) => (tier === 'storage' && placement !== 'explicit') || streaming.includes(name))
    .map(({ name }) => name);
}

const portLines = (specs: readonly ComponentSpec[], offset: number, roles: readonly string[]): readonly string[] =>
  inventorySectionSpecs(specs.filter(({ name, section }) => roles.includes(name) && Object.keys(section.ports).length > 0)).map(
    ({ key, settings }) => {
      const ports = Object.entries(settings.ports).map(([name, port]) => `${name}: ${port + offset}`);
      return `    ${key}: { ports: { ${ports.join(', ')} } }`;
    },
  );
