// ZooKeeper metrics, named as in zookeeper-exporter: the mntr keys unchanged, with a zk_host label.
import { zookeeperStatus } from '../kafka/live.js';
import type { ReadResult } from '../model/read-result.js';
import { quorumMembersOf } from '../model/queries/quorum-members.js';
import type { VerifyOutcome } from '../flows/verify.js';
import type { ZooKeeperStatus } from '../model/observed.js';
import type { MetricFamily } from './exposition.js';

interface ZooKeeperServer {
  /** `address:port` of the client port. */
  readonly at: string;
  readonly read: ReadResult<ZooKeeperStatus>;
}

export function zookeeperMetricFamilies({ evidence, resolved }: VerifyOutcome): readonly MetricFamily[] {
  const answers = evidence.hosts(zookeeperStatus);
  const servers = quorumMembersOf(resolved).flatMap(({ instance: { host, settings } }): readonly ZooKeeperServer[] => {
    const read = answers.get(host.name);
    return read === undefined ? [] : [{ at: `${host.address}:${settings.ports['client'] ?? ''}`, read }];
  });
  const responding = servers.flatMap(({ at, read }) => (read.ok ? [{ at, answers: read.value }] : []));
  const serverGauge = (name: string, help: string, valueOf: (answers: ZooKeeperStatus) => number): MetricFamily => ({
    name,
    type: 'gauge',
    help,
    samples: responding.map(({ at, answers }) => ({ labels: { zk_host: at }, value: valueOf(answers) })),
  });
  return [
    {
      name: 'zk_up',
      type: 'gauge',
      help: 'Whether the ZooKeeper server is serving requests.',
      samples: servers.map(({ at, read }) => ({ labels: { zk_host: at }, value: read.ok && read.value.mode !== null ? 1 : 0 })),
    },
    serverGauge('zk_ruok', 'Whether the ZooKeeper server responds to ruok with imok.', ({ ruok }) => (ruok ? 1 : 0)),
    serverGauge('zk_server_leader', 'Whether the ZooKeeper server is the leader.', ({ mode }) => (mode === 'leader' ? 1 : 0)),
    {
      name: 'zk_version',
      type: 'gauge',
      help: 'ZooKeeper version; always 1.',
      samples: responding.flatMap(({ at, answers: { version } }) =>
        version === null ? [] : [{ labels: { zk_host: at, version }, value: 1 }],
      ),
    },
    ...mntrFamilies(responding),
  ];
}

function mntrFamilies(responding: readonly { readonly at: string; readonly answers: ZooKeeperStatus }[]): readonly MetricFamily[] {
  const keys = new Set(responding.flatMap(({ answers: { mntr } }) => Object.keys(mntr)));
  const names = [...keys].filter((name) => /^zk_[a-z0-9_]+$/.test(name));
  return names.map((name) => ({
    name,
    type: name.startsWith('zk_packets_') ? 'counter' : 'gauge',
    help: `${name} as reported by mntr.`,
    samples: responding.flatMap(({ at, answers: { mntr } }) => {
      const text = mntr[name] ?? '';
      return /^-?\d+(\.\d+)?$/.test(text) ? [{ labels: { zk_host: at }, value: Number(text) }] : [];
    }),
  }));
}
