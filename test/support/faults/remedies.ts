// Faults whose printed remedies are tested: commands run verbatim, and the test performs the manual steps.
import type { FaultContext } from './fault-table.js';
import { BASE } from './faults.js';
import { FILE_REMEDIES } from './file-remedies.js';
import { Kcat } from '../clients/kcat.js';
import { HOST_ADDRESS, HOST, stop, runHostCommand, type RemedyCase } from './remedy-runner.js';
import { waitUntil } from '../runner/wait-until.js';
import { PROBE, TOPIC } from './zookeeper-faults.js';

const LONELY = 'lonely';
const GROUP = 'readers';
const RUN = `${BASE}/bin/kafka.run`;

const waitForDeletion = ({ faults }: FaultContext, topic: string): Promise<void> =>
  waitUntil(`the deletion of ${topic}`, 60_000, async () => {
    const listed = await faults.topics(1, '--list');
    return !listed.includes(topic) || listed;
  });
async function deleteTopic(scene: FaultContext, topic: string): Promise<void> {
  await scene.faults.topics(1, '--delete', '--topic', topic);
  await waitForDeletion(scene, topic);
}

/** Makes the start script exit immediately, as with a broken Java or disk. */
async function breakStartScript({ faults }: FaultContext): Promise<void> {
  await faults.edit(HOST, RUN, '2i exit 1');
  await faults.signal(HOST, 'kafka', 'KILL');
}
const fixStartScript = ({ faults }: FaultContext): Promise<void> => faults.edit(HOST, RUN, '2d');

/** Creates a group with committed offsets, lag and no members. */
async function createIdleGroup({ bed, faults }: FaultContext): Promise<void> {
  await new Kcat(bed, [1, 2, 3]).produce(
    TOPIC,
    Array.from({ length: 60 }, (_, i) => `page${i}|1|0.5|1`),
  );
  const place = `/consumers/${GROUP}/offsets/${TOPIC}`;
  for (const node of [`/consumers/${GROUP}`, `/consumers/${GROUP}/offsets`, place]) await faults.zookeeper(1, 'create', node, 'x');
  for (const partition of [0, 1, 2]) await faults.zookeeper(1, 'create', `${place}/${partition}`, '0');
}

const SERVICES: readonly RemedyCase[] = [
  {
    name: 'a service is stopped',
    inject: (scene) => stop(scene, 'kafka'),
    finding: { id: 'host.service', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /was stopped intentionally/ },
  },
  {
    name: 'a service and its supervisor were killed',
    inject: async ({ faults }) => {
      await faults.signal(HOST, 'kafka', 'KILL', 'pid');
      await faults.signal(HOST, 'kafka', 'KILL');
    },
    finding: { id: 'kafka.clean-stop', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /did not shut down cleanly/ },
  },
  {
    name: 'a supervisor backs off before the next start',
    inject: breakStartScript,
    finding: { id: 'host.service', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /is not running yet.*it exited with status 1/ },
    person: fixStartScript,
    // The crashes are reported until a manual restart; the next fault tests that.
    heal: (scene) => scene.fams.succeed('restart', 'kafka', '--limit', HOST_ADDRESS),
  },
  {
    name: 'a service crashed repeatedly',
    inject: async (scene) => {
      // Editing the start script would reset the restart count.
      await waitUntil('a second restart', 60_000, async () => {
        const restarts = Number(await scene.faults.run(HOST, ['cat', `${BASE}/run/kafka.restarts`]));
        if (restarts < 2) await scene.faults.signal(HOST, 'kafka', 'KILL');
        return restarts >= 2 || `${restarts} restarts`;
      });
      await scene.fams.succeed('start', 'kafka', '--limit', HOST_ADDRESS);
    },
    finding: { id: 'host.service', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /crashed and was restarted \d+ times/ },
  },
  {
    name: 'a supervisor gave up',
    inject: async (scene) => {
      await breakStartScript(scene);
      await waitUntil('the supervisor to report the failure', 120_000, async () => {
        const { code } = await scene.bed.user(HOST, ['test', '-e', `${BASE}/run/kafka.failing`]);
        return code === 0 || 'not yet';
      });
    },
    finding: { id: 'host.service', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /keeps exiting within 10 s/ },
    person: fixStartScript,
  },
  {
    name: 'a process is suspended',
    inject: ({ faults }) => faults.signal(HOST, 'kafka', 'STOP'),
    finding: { id: 'host.service', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /is suspended by a signal/ },
    byHand: true,
    person: runHostCommand,
  },
  {
    name: 'a supervisor was killed',
    inject: ({ faults }) => faults.signal(HOST, 'kafka', 'KILL', 'pid'),
    finding: { id: 'host.service', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /has no supervisor to restart it/ },
  },
  {
    name: 'a port is used by an unmanaged process',
    inject: async (scene) => {
      await stop(scene, 'zookeeper');
      await scene.faults.newerZookeeper(HOST);
    },
    finding: { id: 'host.ports', target: `${HOST_ADDRESS}/zookeeper`, status: 'crit' },
    byHand: true,
    person: ({ faults }) => faults.endNewerZookeeper(HOST),
    heal: (scene) => scene.fams.succeed('start', 'zookeeper', '--limit', HOST_ADDRESS),
  },
  {
    name: 'a host is lost with its disks',
    inject: ({ bed }) => bed.kill(HOST),
    finding: { id: 'host.ssh', target: HOST_ADDRESS, status: 'warn', says: /cannot be reached/ },
    person: async ({ bed }) => {
      await bed.wipe(HOST);
      await bed.boot(HOST);
    },
  },
];

const BROKERS: readonly RemedyCase[] = [
  {
    name: 'a running broker is not registered',
    inject: ({ faults }) => faults.zookeeper(1, 'delete', '/brokers/ids/2'),
    finding: { id: 'kafka.registered', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /is not registered/ },
  },
  {
    name: 'a broker is registered with a different address',
    inject: ({ faults }) =>
      faults.zookeeper(1, 'set', '/brokers/ids/2', '{"jmx_port":-1,"timestamp":"1448000000000","host":"10.0.0.9","version":1,"port":9092}'),
    finding: { id: 'kafka.registered', target: `${HOST_ADDRESS}/kafka`, status: 'crit', says: /10\.0\.0\.9/ },
  },
  {
    name: 'no broker is registered',
    inject: (scene) => scene.fams.succeed('stop', 'kafka'),
    finding: { id: 'kafka.registered', target: 'cluster', status: 'crit', says: /no broker is registered/ },
  },
  {
    name: 'the controller is an unregistered broker',
    inject: ({ faults }) => faults.zookeeper(1, 'set', '/controller', '{"version":1,"brokerid":9,"timestamp":"1448000000000"}'),
    finding: { id: 'kafka.controller', target: 'cluster', status: 'crit', says: /broker 9, which is not registered/ },
  },
  {
    name: 'a broker is not responding',
    inject: (scene) => stop(scene, 'kafka'),
    finding: { id: 'kafka.metadata', target: `${HOST_ADDRESS}/kafka`, status: 'warn', says: /is not responding/ },
  },
  {
    name: 'replicas are missing from the ISR',
    inject: (scene) => stop(scene, 'kafka'),
    finding: { id: 'kafka.isr', target: `${TOPIC}/0`, status: 'warn', says: /missing broker 2/ },
  },
  {
    name: 'a partition has no leader',
    inject: async (scene) => {
      await scene.faults.topics(1, '--create', '--topic', LONELY, '--replica-assignment', '2', '--config', 'min.insync.replicas=1');
      await stop(scene, 'kafka');
    },
    finding: { id: 'kafka.leader', target: `${LONELY}/0`, status: 'crit' },
    heal: (scene) => deleteTopic(scene, LONELY),
  },
  {
    name: 'a partition is not led by its preferred replica',
    inject: async (scene) => {
      // By default, this becomes a warning only after 15 minutes.
      await scene.fams.writeInventory({ verify: { 'kafka.preferred': { warnPercent: 0, settleMinutes: 0 } } });
      // fams-ops elects preferred leaders after starting a broker; the supervisor does not.
      await scene.faults.signal(HOST, 'kafka', 'KILL');
    },
    finding: { id: 'kafka.preferred', target: 'cluster', status: 'warn', says: /not led by the preferred replica/ },
    byHand: true,
    person: runHostCommand,
    heal: async (scene) => {
      await scene.fams.writeInventory();
      await scene.fams.succeed('restart', 'kafka', '--limit', HOST_ADDRESS);
    },
  },
];

const ENSEMBLE: readonly RemedyCase[] = [
  {
    name: 'a ZooKeeper server is not responding',
    inject: (scene) => stop(scene, 'zookeeper'),
    finding: { id: 'zookeeper.ruok', target: `${HOST_ADDRESS}/zookeeper`, status: 'warn' },
  },
  {
    name: 'a ZooKeeper server is not serving requests',
    inject: (scene) => stop(scene, 'zookeeper'),
    finding: { id: 'zookeeper.quorum', target: `${HOST_ADDRESS}/zookeeper`, status: 'warn' },
  },
  {
    name: 'ZooKeeper has no quorum',
    inject: async (scene) => {
      await stop(scene, 'zookeeper');
      await stop(scene, 'zookeeper', 2);
    },
    finding: { id: 'zookeeper.quorum', target: 'cluster', status: 'crit', says: /no quorum/ },
  },
  {
    name: 'no ZooKeeper server accepts writes',
    inject: async (scene) => {
      await stop(scene, 'zookeeper');
      await stop(scene, 'zookeeper', 2);
    },
    finding: { id: 'zookeeper.write', target: 'cluster', status: 'crit', says: /no ZooKeeper server accepts writes/ },
  },
  {
    name: 'a ZooKeeper server has the wrong id',
    inject: async (scene) => {
      await stop(scene, 'zookeeper');
      const { faults } = scene;
      await faults.edit(HOST, `${BASE}/conf/zookeeper.properties`, 's/^server\\.3=/server.4=/');
      await faults.run(HOST, ['sh', '-c', 'echo 4 >/home/fams/zk_data/myid']);
      await faults.service(HOST, 'start', 'zookeeper');
    },
    finding: { id: 'zookeeper.myid', target: `${HOST_ADDRESS}/zookeeper`, status: 'crit', says: /has id 4, but the inventory specifies 3/ },
    person: async ({ faults }) => {
      await faults.edit(HOST, '/home/fams/zk_data/myid', 's/.*/3/');
      await faults.edit(HOST, `${BASE}/conf/zookeeper.properties`, 's/^server\\.4=/server.3=/');
    },
  },
];

const TOPICS: readonly RemedyCase[] = [
  {
    name: 'a topic is missing',
    inject: (scene) => deleteTopic(scene, PROBE),
    finding: { id: 'kafka.topics', target: PROBE, status: 'warn', says: /does not exist/ },
  },
  {
    name: 'the round trip has no probe topic',
    inject: (scene) => deleteTopic(scene, PROBE),
    finding: { id: 'kafka.round-trip', target: PROBE, status: 'unknown', says: /does not exist/ },
    meant: /provision/,
  },
  {
    name: 'min.insync.replicas is not set',
    inject: ({ faults }) => faults.topics(1, '--create', '--topic', LONELY, '--replica-assignment', '0:1:2'),
    finding: { id: 'kafka.topic-settings', target: LONELY, status: 'warn', says: /min\.insync\.replicas/ },
    byHand: true,
    person: runHostCommand,
    heal: (scene) => deleteTopic(scene, LONELY),
  },
  {
    name: 'a consumer group has no members',
    inject: createIdleGroup,
    finding: { id: 'kafka.lag', target: `${GROUP}/${TOPIC}`, status: 'warn' },
    // The command asks for confirmation.
    byHand: true,
    person: (scene) => scene.fams.succeed('groups', 'delete', GROUP, '--yes'),
  },
];

export const REMEDIES: readonly RemedyCase[] = [...SERVICES, ...BROKERS, ...ENSEMBLE, ...TOPICS, ...FILE_REMEDIES];
