// A dashboard overview of a busy cluster: thirty applications, of which one crashes, a topic with a lost replica, and a public hot list.
import { HotListHistory } from '../../../../src/features/streaming/flows/hot/trend.js';
import type { GroupPartitionDetails } from '../../../../src/flows/groups/show.js';
import type { TopicDescription } from '../../../../src/flows/topics/show.js';
import { EMPTY_DASHBOARD_OVERVIEW, type DashboardOverview, type DashboardSectionState } from '../../../../src/flows/web/overview.js';
import type { CheckReport } from '../../../../src/model/check.js';
import { ops, remedy } from '../../../../src/model/checks/remedy.js';
import { applicationComponentOf } from '../../../../src/model/queries/applications.js';
import { report } from '../verify-outcomes.js';
import { listAt } from './hot-lists.js';
import { groupNamed, groupsOverview, healthOverview, instanceOf, topicNamed } from './overviews.js';

export const justRead = <T>(seen: T): DashboardSectionState<T> => ({ seen, at: Date.now(), failure: null });

const HOSTS = ['192.168.1.1', '192.168.1.2', '192.168.1.3'] as const;
const hostOf = (i: number): string => HOSTS[i % HOSTS.length] ?? '';
const CRASH = 'keeps crashing (7 restarts): KeyError: SMTP_HOST';
const PLAIN_NAMES = [
  'audit',
  'billing',
  'carts',
  'catalog',
  'coupons',
  'emails',
  'export',
  'fraud',
  'images',
  'invoices',
  'ledger',
  'loyalty',
];

/** Up to the widest figures that a column must hold. */
const using = (share: number) => ({
  resources: { cpu: 1.25 * share, memoryBytes: 999e6 * share, diskBytes: 12.5e9 * share, memoryLimitBytes: null },
});

const applications = [
  ...HOSTS.slice(0, 2).map((host) => instanceOf('api', host, using(1))),
  ...[...PLAIN_NAMES, ...PLAIN_NAMES.map((name) => `${name}-worker`)].map((name, i) => instanceOf(name, hostOf(i), using(1 / (i + 2)))),
  instanceOf('mailer', hostOf(1), { state: 'starting', crashLoop: CRASH }),
  instanceOf('migration', hostOf(0), { state: 'finished' }),
  instanceOf('recommendations-for-new-users', hostOf(2)),
  instanceOf('search', hostOf(2), { state: 'stopped' }),
  instanceOf('totals', hostOf(0), { webUrl: 'http://192.168.1.1:4040', recordsPerSecond: 1250, batchMs: 800, lag: 12 }),
];

const orders: TopicDescription = {
  partitions: [0, 1, 2].map((partition) => ({
    partition,
    leader: partition === 2 ? 1 : partition + 1,
    firstOffset: 1000,
    endOffset: 1_204_000 + partition,
    reason: null,
    copies: [0, 1, 2]
      .map((i) => (partition + i) % 3)
      .map((i) => ({ broker: i + 1, host: hostOf(i), inSync: partition !== 2 || i !== 2, bytes: 1e8 })),
  })),
  settings: [{ key: 'retention.ms', value: '86400000', cluster: '604800000', source: 'inventory' }],
  effectiveConfig: [
    { key: 'cleanup.policy', value: 'delete', source: 'DEFAULT_CONFIG' },
    { key: 'min.insync.replicas', value: '2', source: 'STATIC_BROKER_CONFIG' },
    { key: 'retention.ms', value: '86400000', source: 'DYNAMIC_TOPIC_CONFIG' },
  ],
};

export const MEMBER_IDS = ['rdkafka-3f1c9a52-7d0e-4b1a-9c55-0e8a6d2b41f7', '<b>idle</b>'] as const;

const placeOf = (partition: number, lag: number): GroupPartitionDetails => ({
  ...{ topic: 'orders', partition, owner: MEMBER_IDS[0], host: hostOf(0), storage: 'kafka', committedAt: null, reason: '' },
  ...{ first: 1000, end: 1_204_000, committed: 1_204_000 - lag, lag },
});

export const billingGroup = (...lags: readonly [number, number]) =>
  groupNamed('eu/billing', {
    topics: ['orders'],
    message: 'is keeping up',
    members: 2,
    lag: lags[0] + lags[1],
    consumers: MEMBER_IDS.map((id, i) => ({ id, host: hostOf(i), topics: ['orders'], clientId: 'rdkafka', instanceId: null })),
    places: lags.map((lag, partition) => placeOf(partition, lag)),
  });

export const TITLES = [
  'Why our sourdough takes three days',
  'می\u200cخواهم نان بپزم',
  'A family 👩\u200d👩\u200d👧 bakes its way through the long winter of the north',
];

function hotTrend() {
  const history = new HotListHistory();
  const at = (second: number) => {
    const list = listAt(second, Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`/posts/${i}`, (10 - i) * (20 + second / 10)])));
    const published = list.top.map((entry, i) => ({ ...entry, title: TITLES[i] ?? `Recipe of the week, part ${i}` }));
    const batchTime = new Date(Date.now() - (300 - second) * 1000).toISOString();
    return history.add({ ...list, batchTime, published, leftOut: [{ page: '/tag/bread', reason: 'is a listing' }] });
  };
  for (let second = 0; second < 300; second += 15) at(second);
  return at(300);
}

export function shopOverview(...more: readonly CheckReport[]): DashboardOverview {
  const health = healthOverview([
    report('crit', 'application.state', `${hostOf(1)}/app-mailer`, CRASH, remedy`Check ${ops.logs('app-mailer')}.`),
    report('warn', 'kafka.isr', 'orders/2', 'has 2 of 3 replicas in sync', 'Wait for the replica to catch up.'),
    ...more,
  ]);
  const hosts = HOSTS.map((name) => ({
    name,
    disks: health.hosts[0]?.disks ?? [],
    services: [
      ...(['controller', 'kafka'] as const).map((component) => ({ component, state: 'running' as const, version: '4.1.0' })),
      ...applications
        .filter(({ host }) => host === name)
        .map((one) => ({ component: applicationComponentOf(one.name), state: 'running' as const })),
    ],
  }));
  const components = [...new Set(hosts.flatMap(({ services }) => services.map(({ component }) => component)))];
  const impact = { headline: 'application mailer is down.', isUrgent: true };
  return {
    ...EMPTY_DASHBOARD_OVERVIEW,
    look: justRead({ ...health, impact, components, hosts, applications }),
    topics: justRead({
      topics: [topicNamed('orders'), topicNamed('clicks')],
      descriptions: new Map([['orders', orders]]),
      fullAt: new Map(),
      lines: new Map(),
    }),
    groups: justRead(groupsOverview(billingGroup(1200, 34))),
    hot: justRead(hotTrend()),
  };
}
