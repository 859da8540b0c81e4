// What the checks report for a launched application that its host has lost, with the current inventory and with others.
import { expect, it } from 'vitest';
import { applicationChecks } from '../../../src/features/applications/checks/running.js';
import { codeRecordPath, formatCodeRecord } from '../../../src/features/applications/model/code-record.js';
import { facts as factsSource, findingKey } from '../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../src/model/checks/evidence.js';
import type { Cluster, Host } from '../../../src/model/cluster.js';
import type { HostFacts, ServiceFacts } from '../../../src/model/facts.js';
import { expectedComponentFilter, filterComponents } from '../../../src/plan/component-filter.js';
import { deploymentRecordPath, formatDeploymentRecord } from '../../../src/plan/deployment-record.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { declaredSoftwareVersions } from '../../../src/run/assumed.js';
import { hostDeployments } from '../../../src/verify/checks/deployments.js';
import { evaluateChecks } from '../../../src/verify/judge.js';
import { problemsInVerdict } from '../../../src/verify/tier.js';
import { clusterWith, HOSTS } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, runningService } from '../../support/fixtures/facts.js';

const [, HOST] = HOSTS;
const TARGET = `${HOST}/app-totals`;
const [declared, undeclared] = [clusterWith({ host: HOST }), clusterWith(null)];
const ABSENT = { state: 'absent', pid: null } as const;

type Files = (host: Host) => HostFacts['files'];

const recordText = (host: string, sequence = 1): string =>
  formatDeploymentRecord({ sequence, deployments: [{ component: 'app-totals', host }] });
const copies =
  (text: string): Files =>
  (host) =>
    host.name === HOST ? {} : { [deploymentRecordPath(declared, host)]: fileOf(text, 0o644) };

function problemsOf(cluster: Cluster, files: Files, service: Partial<ServiceFacts> = ABSENT): readonly string[] {
  const servicesOn = ({ name }: Host): HostFacts['services'] => ({ 'app-totals': runningService('', name === HOST ? service : ABSENT) });
  const facts = new Map(cluster.hosts.map((host) => [host.name, freshHost(host.name, { files: files(host), services: servicesOn(host) })]));
  const resolved = resolveCluster(cluster, declaredSoftwareVersions(cluster), facts);
  const reads = new Map([...facts].map(([host, value]) => [host, { ok: true, value } as const]));
  const gathered = { evidence: buildCheckEvidence([perHostEvidenceEntry(factsSource, reads)]), ms: {} };
  const checks = evaluateChecks(
    [hostDeployments, ...applicationChecks],
    gathered,
    filterComponents(resolved, expectedComponentFilter(resolved)),
  );
  return problemsInVerdict({ checks })
    .filter(({ causedBy }) => causedBy === undefined)
    .map((report) => `${report.status} ${findingKey(report)}`);
}

it('expects nothing before the first launch', () => {
  expect(problemsOf(declared, () => ({}))).toEqual([]);
});

it('misses the application, whether or not the inventory has it', () => {
  expect(problemsOf(declared, copies(recordText(HOST)))).toEqual([`crit application.state ${TARGET}`]);
  expect(problemsOf(undeclared, copies(recordText(HOST)))).toEqual([`crit host.deployments ${TARGET}`]);
});

it('misses one that a release without the record has launched', () => {
  const text = formatCodeRecord(new Map(), [{ name: 'totals', digest: '', by: '', checkout: '', git: null }]);
  expect(problemsOf(declared, (host) => ({ [codeRecordPath(declared, host)]: fileOf(text, 0o644) }))).toEqual([
    `crit application.state ${TARGET}`,
  ]);
});

it('accepts one that runs, but not one that is stopped and that only a launch has yet to remove', () => {
  expect(problemsOf(undeclared, copies(recordText(HOST)), {})).toEqual([]);
  const stopped = { state: 'stopped', pid: null, stoppedOnPurpose: true } as const;
  expect(problemsOf(undeclared, copies(recordText(HOST)), stopped)).toEqual([`warn host.deployments ${TARGET}`]);
});

it('cannot judge a host that the inventory lacks, or a record without a majority of intact copies', () => {
  expect(problemsOf(undeclared, copies(recordText('10.9.9.9')))).toEqual(['unknown host.deployments 10.9.9.9/app-totals']);
  expect(problemsOf(undeclared, copies('{"format":'))).toEqual(['unknown host.deployments cluster']);
});

it('follows the newest copy', () => {
  const removed = formatDeploymentRecord({ sequence: 2, deployments: [] });
  expect(problemsOf(undeclared, (host) => copies(host.name === HOSTS[0] ? recordText(HOST) : removed)(host))).toEqual([]);
});
