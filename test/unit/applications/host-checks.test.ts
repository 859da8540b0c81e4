// Only a scheduled application is expected to be without a process at times.
import { expect, it } from 'vitest';
import type { Check } from '../../../src/model/check.js';
import { facts as factsSource } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { ServiceFacts } from '../../../src/model/facts.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { hostJava } from '../../../src/verify/checks/java.js';
import { hostOpenFiles } from '../../../src/verify/checks/open-files.js';
import { hostService } from '../../../src/verify/checks/service.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { freshHost, runningService } from '../../support/fixtures/facts.js';

function statusOf(check: Check, service: Partial<ServiceFacts>, every?: string): string | undefined {
  const resolved = resolveClusterFromInventory(clusterWith(every === undefined ? {} : { every }));
  const host = freshHost(HOSTS[0], { services: { 'app-totals': runningService('', service) } });
  const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, new Map([[HOSTS[0], { ok: true, value: host }]]))]);
  const [finding] = check.judge({ evidence, resolved, hosts: [HOSTS[0]], placed: [totalsOf(resolved).placed] });
  return finding?.isSkipped === true ? 'skip' : finding?.status;
}

it('says unknown if the open files cannot be read, unless a scheduled run may just have ended', () => {
  expect(statusOf(hostOpenFiles, { openFiles: null })).toBe('unknown');
  expect(statusOf(hostOpenFiles, { openFiles: null }, '1h')).toBe('skip');
});

it('says unknown if the Java cannot be read, unless a scheduled run may just have ended', () => {
  expect(statusOf(hostJava, { runtime: null })).toBe('unknown');
  expect(statusOf(hostJava, { runtime: null }, '1h')).toBe('skip');
});

it('warns of an application without a process, unless it is between two scheduled runs', () => {
  const starting = { state: 'starting', pid: null } as const;
  expect(statusOf(hostService, starting)).toBe('warn');
  expect(statusOf(hostService, starting, '1h')).toBe('ok');
});
