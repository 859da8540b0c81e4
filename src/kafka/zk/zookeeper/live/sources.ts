import type { Remedy, EvidenceReadContext } from '../../../../model/check.js';
import { defineHostDataSource, restartRemedy } from '../../../../model/checks/check.js';
import type { HostName } from '../../../../model/cluster.js';
import { instanceOnHost, portOf } from '../../../../model/queries/instances.js';
import { queryZooKeeper, zookeeperServersOf, type ZkServerReply } from './servers.js';
import { ZOOKEEPER } from '../serving.js';
import { randomBytes } from 'node:crypto';
import type { Instance } from '../../../../model/component.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ZooKeeperWriteResult } from '../../../../model/observed.js';
import { ANY_ZNODE_VERSION, ZooKeeperClient } from '../../../../wire/zookeeper/client.js';

const STATUS_TIMEOUT_MS = 5000;
const WRITE_TIMEOUT_MS = 5000;
/** Added to the data source's timeout, so that the request times out first and gives a more specific error. */
const SLACK_MS = 2000;

const restartFix = (host: HostName): Remedy => restartRemedy(ZOOKEEPER, host);

export const zookeeperStatus = defineHostDataSource({
  id: 'member',
  of: ZOOKEEPER,
  what: 'the status of the ZooKeeper server',
  fix: restartFix,
  deadlineMs: STATUS_TIMEOUT_MS + SLACK_MS,
  read: (host, { resolved, live }) => queryZooKeeper(instanceOnHost(host, ZOOKEEPER, resolved), live, STATUS_TIMEOUT_MS),
});

/** One reply per server, including the servers that did not respond. */
export const readZkServerReplies = (context: EvidenceReadContext): Promise<readonly ZkServerReply[]> =>
  Promise.all(
    zookeeperServersOf(context.resolved).map(async ({ instance }): Promise<ZkServerReply> => {
      const host = instance.host.name;
      const read = await context.each(zookeeperStatus).get(host);
      const reached = context.reachable.includes(host);
      return read?.ok === true
        ? { host, reached, answers: read.value, reason: '' }
        : { host, reached, answers: null, reason: read?.reason ?? 'its host cannot be reached' };
    }),
  );

/** Creates and deletes an ephemeral znode through each server. */
export const zkTestWriteSource = defineHostDataSource({
  id: 'writes',
  maxAgeMs: 30_000,
  of: ZOOKEEPER,
  what: 'the result of the ZooKeeper test write',
  fix: restartFix,
  deadlineMs: 2 * WRITE_TIMEOUT_MS + SLACK_MS,
  read: (host, { resolved, live }) => probeZooKeeperWrite(instanceOnHost(host, ZOOKEEPER, resolved), live, WRITE_TIMEOUT_MS),
});

// A test write through one ZooKeeper server. The znode is ephemeral, so nothing is left behind.

/** Throws if the write fails or times out. */
async function probeZooKeeperWrite(instance: Instance, live: LiveCluster, deadlineMs: number): Promise<ZooKeeperWriteResult> {
  const host = instance.host.name;
  const dial = () => live.dial(host, portOf(instance, 'client'), deadlineMs);
  const client = await ZooKeeperClient.connect(dial, { host, deadlineMs, signal: live.signal });
  try {
    const path = `/fams-ops-verify-${randomBytes(8).toString('hex')}`;
    const startedAt = performance.now();
    const payload = Buffer.from('written by "fams-ops verify", gone in a moment');
    // ZooKeeper processes a session's requests in order.
    await Promise.all([client.create(path, payload, 'ephemeral'), client.delete(path, ANY_ZNODE_VERSION)]);
    return { ms: Math.round(performance.now() - startedAt) };
  } finally {
    void client.close();
  }
}
