// application.secrets compares a host's secrets with the envFile, and never with the shell.
import { expect, it, vi } from 'vitest';
import { applicationSecrets } from '../../../src/features/applications/checks/secrets.js';
import { facts } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { Variables } from '../../../src/model/cluster.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { sha256 } from '../../../src/util/sha256.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { freshHost } from '../../support/fixtures/facts.js';

function statusWith(variables: (() => Variables) | null): string {
  const cluster = { ...clusterWith({ secretsEnv: { TOKEN: 'TOKEN' } }), envFile: { path: '/project/production.env', variables } };
  const resolved = resolveClusterFromInventory(cluster);
  const { paths, placed } = totalsOf(resolved);
  const host = freshHost(HOSTS[0], {
    secrets: { [paths.secrets]: { kind: 'there', mode: 0o600, owner: 'fams', sha256: sha256('export TOKEN=staging\n') } },
  });
  const evidence = buildCheckEvidence([perHostEvidenceEntry(facts, new Map([[HOSTS[0], { ok: true, value: host }]]))]);
  return applicationSecrets
    .judge({ evidence, resolved, hosts: [HOSTS[0]], placed: [placed] })
    .map(({ status, isSkipped }) => (isSkipped === true ? 'skip' : status))
    .join();
}

it('warns of other secrets than those of the envFile', () => {
  expect([statusWith(() => ({ TOKEN: 'staging' })), statusWith(() => ({ TOKEN: 'production' }))]).toEqual(['ok', 'warn']);
});

it('ignores the shell', () => {
  vi.stubEnv('TOKEN', 'other');
  expect(statusWith(null)).toBe('skip');
});

it('does not pass with a file that cannot be read', () => {
  const unreadable = (): never => {
    throw new Error('no assignment');
  };
  expect(statusWith(unreadable)).toBe('unknown');
});
