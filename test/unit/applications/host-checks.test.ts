// The checks of hosts, for an application. Only a scheduled one is expected to be without a process at times.
import { expect, it } from 'vitest';
import type { Check } from '../../../src/model/check.js';
import { facts as factsSource } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { ServiceFacts } from '../../../src/model/facts.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { applicationChecks } from '../../../src/features/applications/checks/running.js';
import { hostConfig } from '../../../src/verify/checks/config.js';
import { hostJava } from '../../../src/verify/checks/java.js';
import { hostOpenFiles } from '../../../src/verify/checks/open-files.js';
import { hostService } from '../../../src/verify/checks/service.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, runningService } from '../../support/fixtures/facts.js';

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

it('advises only launch for a pending restart, because a restart can bring back the version before a failed update', () => {
  const resolved = resolveClusterFromInventory(clusterWith({}));
  const { placed } = totalsOf(resolved);
  const files = Object.fromEntries(placed.layout.files.map(({ path, text, mode }) => [path, fileOf(text, mode)]));
  const host = freshHost(HOSTS[0], { files, services: { 'app-totals': runningService('earlier') } });
  const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, new Map([[HOSTS[0], { ok: true, value: host }]]))]);
  const [finding] = hostConfig.judge({ evidence, resolved, hosts: [HOSTS[0]], placed: [placed] });
  expect(finding).toMatchObject({ value: 'restart pending', fix: 'Restart it safely with "fams-ops launch".' });
});

it('says where a service still runs after its host was replaced by hosts in the inventory', () => {
  const resolved = resolveClusterFromInventory(clusterWith({ type: 'java', hosts: HOSTS.slice(1) }));
  const { placed } = totalsOf(resolved);
  const hosts = HOSTS.map((name) => {
    const service = name === HOSTS[0] ? runningService('') : runningService('', { state: 'absent', pid: null });
    return [name, { ok: true, value: freshHost(name, { services: { 'app-totals': service } }) }] as const;
  });
  const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, new Map(hosts))]);
  const findings = applicationChecks.flatMap((check) => check.judge({ evidence, resolved, hosts: [...HOSTS], placed: [placed] }));
  expect(findings).toContainEqual(expect.objectContaining({ value: 'elsewhere', message: `runs on ${HOSTS[0]} instead` }));
});
