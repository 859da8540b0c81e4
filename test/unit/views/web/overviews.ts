// Overview fixtures of a small cluster for the dashboard tests.
import type { ApplicationSummary } from '../../../../src/features/applications/checks/summary.js';
import type { GroupOverview, GroupsOverview } from '../../../../src/flows/web/groups.js';
import { summarizeGroup } from '../../../../src/flows/groups/summary.js';
import type { TopicOverview } from '../../../../src/flows/web/topics.js';
import type { HealthOverview } from '../../../../src/flows/web/overview.js';
import { healthVerdictOf } from '../../../../src/verify/verdict.js';
import { group } from '../../../support/fixtures/evidence-parts.js';
import { metadata, resolvedCluster } from '../../../support/fixtures/evidence.js';

const DISK = { mount: '/', sizeKb: 100, freeKb: 40, inodes: 0, freeInodes: 0 };

export const healthOverview = (
  reports: Parameters<typeof healthVerdictOf>[0],
  since: HealthOverview['since'] = new Map(),
): HealthOverview => ({
  verdict: healthVerdictOf(reports),
  impact: { headline: 'the cluster is healthy.', isUrgent: false },
  since,
  components: ['zookeeper', 'kafka', 'producer'],
  hosts: ['n1', 'n2'].map((name) => ({
    name,
    services: [
      { component: 'zookeeper', state: 'running' },
      { component: 'kafka', state: name === 'n2' ? 'stopped' : 'running' },
    ],
    disks: [DISK],
  })),
});

export const topicNamed = (name: string, change: Partial<TopicOverview> = {}): TopicOverview => ({
  name,
  partitions: 3,
  copies: 3,
  records: 12,
  partitionsUnread: 0,
  bytes: 1e9,
  copiesUnread: 0,
  retention: { cleanup: 'delete', ms: null, bytes: null },
  notInSync: 0,
  singleCopy: 0,
  leaderless: 0,
  deleting: false,
  perSecond: 5,
  growth: 14e6,
  internal: false,
  ...change,
});

/** A group with one consumer and no lag. */
export const groupNamed = (name: string, change: Partial<GroupOverview> = {}): GroupOverview => ({
  ...summarizeGroup({ ...group(metadata(resolvedCluster())), name, partitions: [], left: [] }, { now: 0, samples: null, earlier: null }),
  status: 'ok',
  state: 'keeps-up',
  message: 'has no lag',
  members: 1,
  lag: 0,
  consumers: [],
  places: [],
  ...change,
});

export const groupsOverview = (...groups: readonly GroupOverview[]): GroupsOverview => ({ groups, calculators: [], missing: [] });

/** An instance that runs. */
export const instanceOf = (name: string, host: string, change: Partial<ApplicationSummary> = {}): ApplicationSummary => ({
  name,
  host,
  state: 'running',
  isReady: true,
  resources: null,
  reason: null,
  crashLoop: null,
  failedUpdate: null,
  schedule: null,
  restarts: 0,
  checkpoint: '',
  queryCheckpoints: [],
  webUrl: null,
  recordsPerSecond: null,
  batchMs: null,
  lag: null,
  queries: [],
  ...change,
});
