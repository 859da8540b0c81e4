import { expect, it } from 'vitest';
import { checkpointSourcesOf } from '../../../src/features/applications/flows/backup.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost } from '../../support/fixtures/facts.js';

it.each([
  [{}, []],
  [{ work: 'a.db', code: 'data/table' }, [expect.stringMatching(/totals has written on 10\.0\.0\.1 .*: a\.db, data\/table\.$/)]],
])('backup names the files of an application that it does not save: %j', async (written, expected) => {
  const resolved = resolveClusterFromInventory(clusterWith({ type: 'java' }));
  const files = { [totalsOf(resolved).paths.state]: fileOf(JSON.stringify({ state: 'running', pid: 1, at: '', written }), 0o600) };
  const live = { session: () => expect.unreachable(), signal: new AbortController().signal };
  const [source] = checkpointSourcesOf({ resolved, facts: new Map([[HOSTS[0], freshHost(HOSTS[0], { files })]]), live });
  const planned = await source?.plan({ topics: [], exclude: [] });
  expect(planned?.notes.slice(1)).toEqual(expected);
});
