// Runtime behaviour of ZooKeeper: readiness, stop safety and checks.
import type { ComponentRuntime } from '../../../model/component-runtime.js';
import { zookeeperLatency } from './checks/latency.js';
import { zookeeperOutstanding } from './checks/outstanding.js';
import { zookeeperPurge } from './checks/purge.js';
import { zookeeperReadWrite } from './checks/read-write.js';
import { zookeeperVersion } from './checks/version.js';
import { zookeeperWrite } from './checks/write.js';
import { zookeeperZxid } from './checks/zxid.js';
import { zookeeperMyid } from './checks/myid.js';
import { zookeeperQuorum } from './checks/quorum.js';
import { zookeeperRuok } from './checks/ruok.js';
import { zookeeperSynced } from './checks/synced.js';
import { ensembleReadiness, ensembleStopRisks } from './live/ensemble.js';
import { queryZkServerStatus, queryEnsemble } from './live/servers.js';
import { ZOOKEEPER } from './serving.js';

/** Allows for a leader election after all servers start at once, which has taken 18 s on a busy machine. */
const READY_TIMEOUT_MS = 90_000;
const REQUEST_TIMEOUT_MS = 4000;

export interface ZooKeeperRuntimeDeps {
  readonly queryServer: typeof queryZkServerStatus;
}

export const createZooKeeperRuntime = ({ queryServer }: ZooKeeperRuntimeDeps): ComponentRuntime => ({
  name: ZOOKEEPER,
  ready: (resolved, hosts) => ({
    waitsFor: 'a ZooKeeper quorum',
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live) => ensembleReadiness(await queryEnsemble(resolved, live, REQUEST_TIMEOUT_MS, queryServer), hosts),
  }),
  stopRisks: async (instance, resolved, live, leaving) =>
    ensembleStopRisks(await queryEnsemble(resolved, live, REQUEST_TIMEOUT_MS, queryServer), instance.host.name, leaving),
  lastToStop: async (resolved, live) => {
    const replies = await queryEnsemble(resolved, live, REQUEST_TIMEOUT_MS, queryServer);
    return replies.find(({ answers }) => answers?.mode === 'leader')?.host ?? null;
  },
  checks: [
    zookeeperRuok,
    zookeeperQuorum,
    zookeeperReadWrite,
    zookeeperWrite,
    zookeeperSynced,
    zookeeperMyid,
    zookeeperVersion,
    zookeeperZxid,
    zookeeperOutstanding,
    zookeeperLatency,
    zookeeperPurge,
  ].map((check) => ({ ...check, disturbedBy: ['restart'] })),
});

export const zookeeperRuntime = createZooKeeperRuntime({ queryServer: queryZkServerStatus });
