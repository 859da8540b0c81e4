// After a command that changes the cluster, findings about applications are shown but affect neither the exit code nor --quiet.
import { describe, expect, it } from 'vitest';
import type { DeployResult } from '../../../src/flows/provision/result.js';
import type { CheckReport } from '../../../src/model/check.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { verdictForTier } from '../../../src/verify/tier.js';
import { verdictSummary, healthVerdictOf } from '../../../src/verify/verdict.js';
import { reassignmentsText } from '../../../src/views/reassignments.js';
import { DEFAULT_PROVISION_OUTPUT, formatProvisionResult } from '../../../src/views/provision.js';
import { deployErrorLines, reassignmentErrorLines } from '../../../src/views/quiet-findings.js';
import { report } from './verify-outcomes.js';

const OK = report('ok', 'kafka.leader', 'cluster', 'all partitions have a leader');
const LAG = report('crit', 'kafka.lag', 'billing/orders', 'records were deleted', 'Run "fams-ops groups show billing".');
const ISR = report('warn', 'kafka.isr', 'orders/0', '2 of 3 replicas in sync', 'Run "fams-ops start kafka".');

const verified = (...reports: readonly CheckReport[]) => ({
  ...healthVerdictOf(reports),
  sentence: verdictSummary(healthVerdictOf(reports)),
});
const deployResult = (...reports: readonly CheckReport[]): DeployResult => ({
  changes: 0,
  actions: [],
  notes: [],
  unreachable: [],
  consoles: [],
  clients: null,
  aside: null,
  next: 'fams-ops hot',
  verify: verified(...reports),
});

describe.each(['storage', 'streaming'] as const)('the exit code of a command for the %s tier', (tier) => {
  const ids = allChecks.filter(({ subject }) => subject === 'applications').map(({ id }) => id);

  it('ignores all application checks, whatever their status', () => {
    expect(ids).toEqual(expect.arrayContaining(['kafka.lag', 'calculator.lag']));
    const found = ids.flatMap((id) => (['warn', 'crit', 'unknown'] as const).map((status) => report(status, id, 'cluster', 'lag')));
    expect(verdictForTier(tier, healthVerdictOf([OK, ...found])).status).toBe('ok');
  });

  it('still depends on the cluster', () => {
    expect(verdictForTier(tier, healthVerdictOf([OK, LAG, ISR])).status).toBe('warn');
  });
});

it('shows the lag, with a summary and a next command that agree with exit code 0', () => {
  const moved = reassignmentsText({ ...deployResult(), moves: [], movedBytes: 0, leastBytes: 0, verify: verified(OK, LAG) });
  const provisioned = formatProvisionResult(deployResult(OK, LAG), DEFAULT_PROVISION_OUTPUT);
  for (const text of [moved, provisioned]) {
    expect(text).toContain('billing/orders  records were deleted');
    expect(text).toContain('The cluster is healthy. The exit code ignores 1 finding about applications.');
  }
  expect([moved, provisioned].map((text) => text.match(/^Next: .*/gm))).toEqual([null, null]);
});

it('prints under --quiet only the findings that decided the exit code', () => {
  const errors = ['warn kafka.isr orders/0: 2 of 3 replicas in sync', '  do: Run "fams-ops start kafka".'];
  expect(deployErrorLines(deployResult(OK, LAG, ISR))).toEqual(errors);
  expect(reassignmentErrorLines(deployResult(OK, LAG, ISR))).toEqual(errors);
  expect(deployErrorLines({ verify: null, unreachable: ['n2'] })).toEqual(['error: n2 is unreachable and was skipped.']);
});

it('shows each risk of a planned reassignment once', () => {
  const risks = [{ name: 'data-loss', detail: 'a replica lacks records', lasting: true }] as const;
  const action = { id: 'a', host: 'h', component: 'kafka', kind: 'reassign', summary: '', risks } as const;
  const text = reassignmentsText({ ...deployResult(), actions: [action, action], moves: [], movedBytes: 0, leastBytes: 0, verify: null });
  expect(text.match(/^risk .*/gm)).toEqual(['risk data-loss: a replica lacks records']);
});
