// Admin operations for blocking writes to a topic: ACL changes that every broker has confirmed, and the ends and sizes of logs.
import type { WriteBlockAdmin } from '../../../model/kafka-admin.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { deleteNamedAcls, listAcls } from './acls.js';
import { withAnyBroker, withBroker, type AdminContext } from './connections.js';
import { readLogBytes } from './log-dirs.js';
import { readRegisteredBrokers } from './nodes.js';
import { readLogEndOffsets } from './records.js';

export const writeBlockAdmin = (leaders: LeaderRouter, context: AdminContext): WriteBlockAdmin => ({
  deleteAcls: (acls) => withAnyBroker(context, (broker) => deleteNamedAcls(broker, acls)),
  async aclsByBroker() {
    const { brokers } = await withAnyBroker(context, readRegisteredBrokers);
    const reads = brokers.filter(({ fenced }) => !fenced).map(async ({ id }) => [id, await withBroker(context, id, listAcls)] as const);
    return new Map(await Promise.all(reads));
  },
  logEndOffsets: (partitions) =>
    leaders.request(partitions, (id, led) => withBroker(context, id, (broker) => readLogEndOffsets(broker, led))),
  logBytes: (partitions) => leaders.request(partitions, (id, led) => withBroker(context, id, (broker) => readLogBytes(broker, led))),
});
