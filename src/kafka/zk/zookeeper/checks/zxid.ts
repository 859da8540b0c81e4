import { CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, conditional, check } from '../../../../model/checks/check.js';
import { pluralize, formatList } from '../../../../util/text.js';
import { noZkServerFinding } from './unavailable.js';
import { zookeeperStatus } from '../live/sources.js';

export const zookeeperZxid = check({
  id: 'zookeeper.zxid',
  title: 'ZooKeeper servers are in the same epoch',
  needs: { member: zookeeperStatus },
  of: 'zookeeper',
  transient: true,
  limits: { warnPercent: 95 },
  failsInOutage: true,
  explain:
    'The upper 32 bits of the last transaction id (Zxid in "srvr") are the leader epoch, which must be the same on all available ' +
    'servers. A different epoch means that a server follows another leader or has just switched leaders. When the lower 32 bits reach ' +
    'warnPercent of their range, a rollover is near, which forces a leader election.',
  judge: ({ member }, _resolved, _placed, limits) => {
    const zxids = [...member].flatMap(([host, { mode, zxid }]) => (mode === null || zxid === null ? [] : [{ host, ...parseZxid(zxid) }]));
    const [first] = zxids;
    if (first === undefined) return member.size === 0 ? [] : [noZkServerFinding];
    const epochs = new Set(zxids.map(({ epoch }) => epoch));
    if (epochs.size > 1) {
      const names = formatList(zxids.map(({ host, epoch }) => `${host} ${epoch}`));
      const fix = remedy`Try again in ten seconds. If the problem persists, run ${ops.plan} to compare the server.N lines in zookeeper.properties.`;
      return [warn(CLUSTER_FINDING_TARGET, epochs.size, `servers are in different epochs: ${names}`, fix)];
    }
    const percent = Math.floor((Math.max(...zxids.map(({ counter }) => counter)) / ZXIDS_PER_EPOCH) * 100);
    if (percent >= limits.warnPercent) {
      const message = `${percent} % of the transaction ids in epoch ${first.epoch} are used; a rollover will force a leader election`;
      const fix = remedy`To trigger the election at a convenient time, restart the leader with ${conditional(ops.restart('zookeeper', 'HOST'))}.`;
      return [warn(CLUSTER_FINDING_TARGET, percent, message, fix)];
    }
    return [ok(CLUSTER_FINDING_TARGET, first.epoch, `${pluralize(zxids.length, 'server')} in epoch ${first.epoch}`)];
  },
});

const ZXIDS_PER_EPOCH = 2 ** 32;

/** `0x100000037` is transaction 0x37 of epoch 1. */
function parseZxid(zxid: string): { readonly epoch: number; readonly counter: number } {
  const value = BigInt(zxid);
  return { epoch: Number(value >> 32n), counter: Number(value & 0xffffffffn) };
}
