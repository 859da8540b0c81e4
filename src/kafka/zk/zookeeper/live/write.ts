// A test write through one ZooKeeper server. The znode is ephemeral, so nothing is left behind.
import { randomBytes } from 'node:crypto';
import type { Instance } from '../../../../model/component.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ZooKeeperWriteResult } from '../../../../model/observed.js';
import { ANY_ZNODE_VERSION, ZooKeeperClient } from '../../../../wire/zookeeper/client.js';
import { portOf } from '../../../../model/queries/instances.js';

/** Throws if the write fails or times out. */
export async function probeZooKeeperWrite(instance: Instance, live: LiveCluster, deadlineMs: number): Promise<ZooKeeperWriteResult> {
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
