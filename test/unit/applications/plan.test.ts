import { expect, it } from 'vitest';
import { applicationPathsOf } from '../../../src/applications/model/paths.js';
import { renameWarnings } from '../../../src/applications/plan/moves.js';
import { pendingApplicationNotes } from '../../../src/plan/pending-applications.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, provisioned, runningService } from '../../support/fixtures/facts.js';

const resolvedWith = (keys: object) => resolveClusterFromInventory(clusterWith(keys));

it('provision names the applications that launch would change', () => {
  const facts = provisioned(resolvedWith({}));
  expect(pendingApplicationNotes({ resolved: resolvedWith({}), facts })).toEqual([]);
  expect(pendingApplicationNotes({ resolved: resolvedWith({ memory: '2g' }), facts })).toEqual([
    expect.stringMatching(/launch.*: totals$/),
  ]);
});

it.each([true, false])('a new application beside a removed one is a possible rename if that has a checkpoint: %s', (hasCheckpoint) => {
  const resolved = resolvedWith({});
  const { stamp } = applicationPathsOf('sums', resolved.cluster, totalsOf(resolved).placed.instance.host);
  const host = freshHost(HOSTS[0], {
    applications: ['app-sums'],
    services: { 'app-totals': runningService('', { state: 'absent' }) },
    files: hasCheckpoint ? { [stamp]: fileOf('/mnt/sums\n', 0o600) } : {},
  });
  const facts = new Map([[host.host, host]]);
  const expected = hasCheckpoint ? [expect.stringMatching(/totals is new.*\/mnt\/sums/)] : [];
  expect(renameWarnings([totalsOf(resolved, facts)], resolved.cluster, facts)).toEqual(expected);
});
