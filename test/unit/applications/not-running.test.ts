import { describe, expect, it } from 'vitest';
import { applicationChecks } from '../../../src/features/applications/checks/running.js';
import { summarizeApplications } from '../../../src/features/applications/checks/summary.js';
import { withoutApplicationRoles } from '../../../src/features/applications/model/placement.js';
import { applicationStatusLines, formatApplications } from '../../../src/features/applications/views/status.js';
import type { MirrorRecord } from '../../../src/features/mirror/model/state.js';
import { facts as factsSource } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { FactsByHost, ServiceFacts } from '../../../src/model/facts.js';
import { expectedComponentFilter, filterComponents } from '../../../src/plan/component-filter.js';
import { mirrorRecordPath } from '../../../src/features/mirror/model/names.js';
import { formatMirrorRecord } from '../../../src/features/mirror/model/record.js';
import type { Deployment } from '../../../src/model/deployments.js';
import { deploymentRecordOf, deploymentRecordPath, formatDeploymentRecord } from '../../../src/plan/deployment-record.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { hostService } from '../../../src/verify/checks/service.js';
import { evaluateChecks } from '../../../src/verify/judge.js';
import { problemsInVerdict } from '../../../src/verify/tier.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, runningService } from '../../support/fixtures/facts.js';

const NOW = '2027-01-01T12:00:00Z';
const cluster = clusterWith({}, { hosts: [HOSTS[0]] });
const resolved = resolveClusterFromInventory(cluster);

function factsWith(service: Partial<ServiceFacts>, stamp?: string): FactsByHost {
  const files = stamp === undefined ? {} : { [totalsOf(resolved).paths.stamp]: fileOf(stamp, 0o600) };
  const services = { 'app-totals': runningService('', { startedAt: NOW, ...service }) };
  return new Map([[HOSTS[0], freshHost(HOSTS[0], { clockMs: Date.parse(NOW), services, files })]]);
}

describe('an application that runs nowhere', () => {
  const absent = { state: 'absent', pid: null } as const;
  const stopped = { state: 'stopped', pid: null, stoppedOnPurpose: true } as const;

  function problems(given: FactsByHost, role: MirrorRecord['role'] = 'none', epoch = 0, entry?: Pick<Deployment, 'isCarried'>) {
    const peer = { name: 'peer', clusterId: 'id', inventory: 'peer.yaml' };
    const record = formatMirrorRecord({ role, epoch, phase: null, peer, topics: [], denied: [], takeover: [] }, 1);
    const deployments = entry === undefined ? [] : [{ component: 'app-totals', host: HOSTS[0], ...entry } as const];
    const { host } = totalsOf(resolved).placed.instance;
    const files = {
      [mirrorRecordPath(cluster, host)]: fileOf(record, 0o644),
      [deploymentRecordPath(cluster, host)]: fileOf(formatDeploymentRecord({ sequence: 1, deployments }), 0o644),
    };
    const facts = new Map([...given].map(([name, one]) => [name, { ...one, files: { ...one.files, ...files } }]));
    const inventory = role === 'standby' ? resolveClusterFromInventory(withoutApplicationRoles(cluster)) : resolved;
    const own = { ...inventory, deploymentRecord: deploymentRecordOf(inventory.cluster, facts) };
    const launched = filterComponents(own, expectedComponentFilter(own));
    const reads = new Map([...facts].map(([host, value]) => [host, { ok: true, value } as const]));
    const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, reads)]);
    const checks = evaluateChecks([hostService, ...applicationChecks], { evidence, ms: {} }, launched);
    return problemsInVerdict({ checks }).filter(({ id, target }) => id !== hostService.id || target.endsWith('app-totals'));
  }

  it.each<[string, Parameters<typeof problems>]>([
    ['a failover', [factsWith(absent), 'primary', 2]],
    ['a failback', [factsWith(stopped), 'primary', 3, {}]],
    ['a rebuild', [factsWith(absent), 'none', 0, { isCarried: true }]],
    ['a restore of its state', [factsWith(stopped, '/checkpoint\nid\nmoved\n'), 'none', 0, {}]],
  ])('needs a launch after %s, which does not concern provision', (_, situation) => {
    const found = problems(...situation);
    expect(found.map(({ id }) => id)).toContain('application.state');
    for (const one of found) expect(one).toMatchObject({ status: 'warn', tier: 'streaming', fix: 'Run "fams-ops launch".' });
  });

  it.each<[string, Parameters<typeof problems>]>([
    ['on a new cluster', [factsWith(absent)]],
    ['on a new primary', [factsWith(absent), 'primary', 1]],
    ['on a standby', [factsWith(stopped, '/checkpoint\nfailover\nmoved\n'), 'standby', 2, {}]],
    ['once it has finished', [factsWith({ ...stopped, isFinished: true }), 'primary', 2]],
  ])('is no problem %s', (_, situation) => expect(problems(...situation)).toEqual([]));

  it('needs only a start after an ordinary stop', () => {
    expect(problems(factsWith(stopped, '/checkpoint\nid\n'), 'none', 0, {}).map(({ fix }) => fix)).toEqual([
      expect.stringContaining('fams-ops start'),
    ]);
  });
});

it.each([
  [0, 'warn'],
  [1, 'crit'],
])('reports a start that does not become ready after %i restarts as %s', (restarts, status) => {
  const state = fileOf(JSON.stringify({ state: 'starting', pid: 7, at: NOW, unreadyMs: 130_000, reason: 'HTTP 503' }), 0o600);
  const reads = new Map(
    [...factsWith({ pid: 7, restarts })].map(([host, one]) => {
      return [host, { ok: true, value: { ...one, files: { [totalsOf(resolved).paths.state]: state } } } as const];
    }),
  );
  const evidence = buildCheckEvidence([perHostEvidenceEntry(factsSource, reads)]);
  expect(evaluateChecks(applicationChecks, { evidence, ms: {} }, resolved)).toContainEqual(
    expect.objectContaining({ id: 'application.state', status }),
  );
});

describe('a crash loop', () => {
  it.each(['running', 'starting'] as const)('is shown with its cause while the service is %s', (state) => {
    const applications = summarizeApplications(resolved, factsWith({ state, restarts: 3, lastExit: 'KeyError' }));
    expect(applications).toMatchObject([{ state: 'starting' }]);
    for (const text of [formatApplications({ applications }), applicationStatusLines(applications).join('\n')])
      expect(text).toMatch(/totals .* crashing .*\n +keeps crashing \(3 restarts\): KeyError/);
  });

  it('follows the limits of application.state', () => {
    const patient = { ...resolved, cluster: { ...cluster, thresholds: { 'application.state': { crashLoopRestarts: 4 } } } };
    expect(summarizeApplications(patient, factsWith({ restarts: 3 }))).toMatchObject([{ crashLoop: null }]);
  });
});
