// Faults injected in order into a running three-node cluster, each with the finding that verify must report.
// A fault whose printed remedy is tested is in remedies.ts instead.
import type { Fault, FaultContext } from './fault-table.js';
import type { Component, Faults } from './faults.js';
import { waitUntil } from '../runner/wait-until.js';

const DELETION_TIMEOUT_MS = 60_000;

/** The topic that the inventory declares. */
export const TOPIC = 'user-behavior-topic';
export const PROBE = 'fams-ops-probe';

const start = (scene: FaultContext, component: Component, host: number) =>
  scene.fams.succeed('start', component, '--limit', scene.bed.address(host));
const stop = (scene: FaultContext, component: Component, host: number) =>
  scene.fams.succeed('stop', component, '--limit', scene.bed.address(host), '--yes');

async function deleteTopic(faults: Faults, topic: string): Promise<void> {
  await faults.topics(1, '--delete', '--topic', topic);
  await waitForDeletion(faults, topic);
}

const waitForDeletion = (faults: Faults, topic: string): Promise<void> =>
  waitUntil(`the deletion of ${topic}`, DELETION_TIMEOUT_MS, async () => {
    const listed = await faults.topics(1, '--list');
    return !listed.includes(topic) || listed;
  });

const HOSTS: readonly Fault[] = [
  {
    name: 'slow link: 50 ms round trip',
    inject: ({ bed }) => bed.slow(3, 25),
    heal: ({ bed }) => bed.fast(3),
    // Not a fault, but it must be visible: a login takes about ten round trips.
    finding: { id: 'host.ssh', target: '192.168.1.3', status: 'ok', says: /connected in ([3-9]\d\d|\d{4,}) ms/ },
    exit: [0],
  },
  {
    name: 'host powered off',
    inject: ({ bed }) => bed.kill(3),
    heal: async (scene) => {
      await scene.bed.boot(3);
      await scene.fams.succeed('start');
    },
    finding: { id: 'host.ssh', target: '192.168.1.3', status: 'warn' },
    // If the controller ran on that host, 0.8.2.1 leaves partitions without a leader for about 30 s.
    exit: [1, 3],
  },
  {
    name: 'SSH refused while services keep running',
    inject: ({ faults }) => faults.closeSsh(3),
    heal: ({ faults }) => faults.openSsh(3),
    finding: { id: 'host.ssh', target: '192.168.1.3', status: 'warn', says: /refuse/ },
    exit: [3],
  },
  {
    name: 'host frozen: accepts connections but does not respond',
    inject: ({ bed }) => bed.pause(3),
    heal: ({ bed }) => bed.resume(3),
    finding: { id: 'host.ssh', target: '192.168.1.3', status: 'warn' },
    exit: [1, 3],
  },
  {
    name: 'disk nearly full',
    inject: ({ bed }) => bed.fill(3, 2000),
    heal: ({ bed }) => bed.drain(3),
    finding: { id: 'host.disk', target: '192.168.1.3', status: 'crit' },
    exit: [1],
  },
  {
    name: 'disk full',
    inject: ({ bed }) => bed.fill(3),
    // A service that cannot write crashes and is restarted, which is reported until a manual restart.
    heal: async (scene) => {
      await scene.bed.drain(3);
      await scene.fams.succeed('start');
      await scene.fams.succeed('restart', '--limit', scene.bed.address(3));
    },
    finding: { id: 'host.disk', target: '192.168.1.3', status: 'crit' },
    exit: [1],
  },
  {
    name: 'clock 90 s ahead',
    inject: ({ bed }) => bed.clock(3, '+90s'),
    heal: ({ bed }) => bed.clock(3, '0'),
    finding: { id: 'host.clock', target: '192.168.1.3', status: 'warn', says: /ahead of 192\.168\.1\.1/ },
    exit: [3],
  },
  {
    name: 'network partition between two hosts',
    inject: ({ bed }) => bed.part(1, 2),
    heal: ({ bed }) => bed.join(1, 2),
    finding: { id: 'host.peers', target: '192.168.1.1', status: 'crit', says: /192\.168\.1\.2/ },
    exit: [1],
  },
];

const ENSEMBLE: readonly Fault[] = [
  {
    name: 'newer ZooKeeper that rejects four-letter commands',
    inject: async (scene) => {
      await stop(scene, 'zookeeper', 3);
      await scene.faults.newerZookeeper(3);
    },
    finding: { id: 'zookeeper.ruok', target: '192.168.1.3/zookeeper', status: 'unknown', says: /does not allow the "ruok" command/ },
    exit: [1, 3],
  },
  {
    name: 'ZooKeeper servers of different versions',
    inject: () => Promise.resolve(),
    heal: async (scene) => {
      await scene.faults.endNewerZookeeper(3);
      await start(scene, 'zookeeper', 3);
    },
    finding: { id: 'zookeeper.version', target: 'cluster', status: 'warn', says: /192\.168\.1\.3 3\.9\.2/ },
    exit: [1, 3],
  },
  {
    name: 'one of three ZooKeeper servers down',
    inject: (scene) => stop(scene, 'zookeeper', 3),
    finding: { id: 'zookeeper.quorum', target: '192.168.1.3/zookeeper', status: 'warn' },
    exit: [3],
  },
  {
    name: 'two of three ZooKeeper servers down',
    inject: (scene) => stop(scene, 'zookeeper', 2),
    heal: (scene) => scene.fams.succeed('start', 'zookeeper'),
    finding: { id: 'zookeeper.quorum', target: 'cluster', status: 'crit' },
    exit: [1],
  },
];

const TOPICS: readonly Fault[] = [
  {
    name: 'probe topic cannot be recreated: its deletion waits for a broker',
    inject: async (scene) => {
      await stop(scene, 'kafka', 3);
      await scene.faults.topics(1, '--delete', '--topic', PROBE);
    },
    finding: { id: 'kafka.topics', target: PROBE, status: 'warn', says: /marked for deletion/ },
    exit: [3],
  },
  {
    name: 'pending operation for a broker that is down',
    inject: () => Promise.resolve(),
    heal: async (scene) => {
      await start(scene, 'kafka', 3);
      await waitForDeletion(scene.faults, PROBE);
      await scene.fams.succeed('provision');
    },
    finding: { id: 'kafka.pending', target: 'cluster', status: 'warn', says: /topic deletion pending: fams-ops-probe/ },
    exit: [3],
  },
  {
    name: 'declared topic deleted',
    inject: ({ faults }) => faults.topics(1, '--delete', '--topic', TOPIC),
    finding: { id: 'kafka.topics', target: TOPIC, status: 'crit' },
    exit: [1],
  },
  {
    name: 'declared topic with one replica',
    inject: async ({ faults }) => {
      await waitForDeletion(faults, TOPIC);
      await faults.topics(1, '--create', '--topic', TOPIC, '--partitions', '3', '--replication-factor', '1');
    },
    heal: async (scene) => {
      await deleteTopic(scene.faults, TOPIC);
      await scene.fams.succeed('provision');
    },
    finding: { id: 'kafka.topics', target: TOPIC, status: 'warn', says: /replica/ },
    exit: [3],
  },
];

const FILES: readonly Fault[] = [
  {
    // Must be last: it is never healed.
    name: 'Java removed',
    inject: ({ faults }) => faults.root(2, ['rm', '-r', '/usr/lib/jvm']),
    finding: { id: 'host.java', target: '192.168.1.2/kafka', status: 'warn', says: /cannot start again, because the host has no Java/ },
    exit: [3],
  },
];

/** A fault without `heal` persists, and the next one is injected on top of it. */
export const ZOOKEEPER_FAULTS: readonly Fault[] = [...HOSTS, ...ENSEMBLE, ...TOPICS, ...FILES];
