// The group of an application is judged by its service, because the launcher also commits at each start.
import { expect, it } from 'vitest';
import { withoutApplicationRoles } from '../../../src/features/applications/model/placement.js';
import { assessGroupLag } from '../../../src/flows/groups/judge.js';
import { requireNoStandaloneConsumer } from '../../../src/flows/groups/standalone.js';
import type { ObservedGroup } from '../../../src/flows/groups/summary.js';
import type { ServiceFacts } from '../../../src/model/facts.js';
import type { GroupPartitionOffsets } from '../../../src/model/observed.js';
import { withApplicationState } from '../../../src/model/queries/application-groups.js';
import { isGroupActive } from '../../../src/model/queries/group-activity.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, runningService } from '../../support/fixtures/facts.js';

const NOW = Date.parse('2027-01-01T12:00:00Z');
const declared = resolveClusterFromInventory(clusterWith({}));
const removed = resolveClusterFromInventory(clusterWith(null));
const standby = resolveClusterFromInventory(withoutApplicationRoles(clusterWith({})));
const STOPPED: Partial<ServiceFacts> = { state: 'stopped', pid: null, stoppedOnPurpose: true };
const RESTARTED: Partial<ServiceFacts> = { restarts: 4, startedAt: new Date(NOW - 9000).toISOString() };

/** A lagging group with a commit every minute. */
function groupOf(
  service: Partial<ServiceFacts> | null,
  { resolved = declared, metadata = 'fams-ops:5f-1c:7', query = {}, isRead = true } = {},
): ObservedGroup {
  const own = freshHost(HOSTS[0], {
    clockMs: NOW,
    services: service === null ? {} : { 'app-totals': runningService('', service) },
    files: { [totalsOf(declared).paths.state]: fileOf(JSON.stringify({ pid: 101, queries: [query] }), 0o600) },
  });
  const facts = new Map([...(isRead ? [own] : []), freshHost(HOSTS[1]), freshHost(HOSTS[2])].map((host) => [host.host, host]));
  const partitions: readonly GroupPartitionOffsets[] = [
    {
      topic: 'orders',
      partition: 0,
      owner: null,
      committed: 5,
      committedAt: NOW,
      metadata,
      storage: 'kafka',
      reason: '',
      earliest: 0,
      latest: 9,
    },
  ];
  const standalone = { times: [0, 1, 2, 3].map((minutes) => NOW - minutes * 60_000), searchedFrom: 0 };
  return { ...withApplicationState({ name: 'totals', members: null, partitions, standalone }, { resolved, facts }), partitions, left: [] };
}

it.each([
  ['in a crash loop', groupOf(RESTARTED), 'warn', 'stalled', true],
  ['stopped', groupOf(STOPPED), 'warn', 'stopped', false],
  ['removed', groupOf(null, { resolved: removed }), 'ok', 'not-running', false],
  ['on a standby', groupOf(null, { resolved: standby, metadata: '' }), 'ok', 'not-running', false],
])('judges an application that is %s', (_, group, status, state, isActive) => {
  expect(assessGroupLag(group, { now: NOW, samples: null, earlier: null })).toMatchObject({ status, state });
  expect(isGroupActive(group, NOW)).toBe(isActive);
});

it.each([
  ['it has committed a batch since its crash', groupOf(RESTARTED, { query: { committedAt: new Date(NOW).toISOString() } })],
  ['it is removed but still running', groupOf({}, { resolved: removed })],
  ['its host cannot be read', groupOf(STOPPED, { isRead: false })],
  ['another client has committed', groupOf(STOPPED, { metadata: '' })],
])('goes by the commits if %s', (_, group) => expect([group.application, isGroupActive(group, NOW)]).toEqual([undefined, true]));

it('allows a change of the group as soon as the application is stopped', async () => {
  const guard = (group: ObservedGroup): Promise<void> =>
    requireNoStandaloneConsumer(
      { group, now: () => NOW, reload: () => Promise.resolve(group) },
      { signal: new AbortController().signal, sink: () => undefined },
    );
  await expect(guard(groupOf({}))).rejects.toMatchObject({ code: 'RISK_REFUSED' });
  await expect(guard(groupOf(STOPPED))).resolves.toBeUndefined();
});
