// The hosts have these digests from 0.9.0. With others, an unchanged inventory would look new, and a finished application would run again.
import { expect, it } from 'vitest';
import { versionDigestIn } from '../../../src/features/applications/plan/launcher-files.js';
import { inventoryVersionOf } from '../../../src/plan/inventory-digest.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, totalsOf } from '../../support/applications/fixtures.js';

function digestsOf(application: object): string {
  const resolved = resolveClusterFromInventory(clusterWith(application));
  const { placed, paths } = totalsOf(resolved);
  const version = versionDigestIn(placed.layout.files.find(({ path }) => path === paths.version)?.text ?? null);
  return [inventoryVersionOf('streaming', resolved).digest, version].map((digest) => digest?.slice(0, 12)).join(' ');
}

it('are those of 0.9.0', () => {
  const applications = [
    { file: 'job.py', env: { STATE: '${FAMS_OPS_CHECKPOINT}' } },
    { type: 'java', args: ['a'] },
  ];
  expect(applications.map(digestsOf)).toEqual(['38491fd8f3a8 83792cb5a8ab', 'f432ad1c112f c9df2366d7c8']);
});
