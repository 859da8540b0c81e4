// The overall status, exit code, order and summary of a verdict.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CheckReport, CheckStatus } from '../../../src/model/check.js';
import type { ReadResult } from '../../../src/model/observed.js';
import { verdictExitCode, verdictSummary, healthVerdictOf } from '../../../src/verify/verdict.js';

const report = (status: CheckStatus, target = 'n1', id = 'a.check'): CheckReport => ({
  id,
  target,
  status,
  value: null,
  message: '',
  fix: '',
  commands: [],
  tier: 'storage',
  ms: 0,
});
type Reached = ReadonlyMap<string, ReadResult<unknown>>;
const reached: Reached = new Map<string, ReadResult<unknown>>([
  ['n1', { ok: true, value: { ms: 1 } }],
  ['n2', { ok: false, reason: 'down' }],
]);
const nobody: Reached = new Map([['n1', { ok: false, reason: 'down' }]]);

describe('the overall status', () => {
  it.each<[CheckStatus[], string, number]>([
    [['ok', 'ok'], 'ok', 0],
    [['ok', 'skip'], 'ok', 0],
    [['ok', 'warn'], 'warn', 3],
    [['ok', 'unknown'], 'unknown', 3],
    [['warn', 'unknown'], 'warn', 3],
    [['ok', 'unknown', 'warn', 'crit'], 'crit', 1],
    [[], 'unknown', 3],
    [['skip'], 'unknown', 3],
  ])('of %j is %s, exit code %i', (statuses, word, code) => {
    const result = healthVerdictOf(statuses.map((status) => report(status)));
    expect(result.status).toBe(word);
    expect(verdictExitCode(result, reached)).toBe(code);
  });

  it('is unknown, not a warning, if a cluster-wide source could not be read', () => {
    const result = healthVerdictOf([report('warn'), report('unknown', 'cluster')]);
    expect(result.status).toBe('unknown');
    expect(verdictSummary(result)).toContain('is unknown');
    expect(verdictExitCode(result, reached)).toBe(3);
  });

  it('always has exit code 4 if no host is reachable', () => {
    expect(verdictExitCode(healthVerdictOf([report('crit')]), nobody)).toBe(4);
    expect(verdictExitCode(healthVerdictOf([report('ok')]), new Map())).toBe(4);
  });
});

describe('the order of findings', () => {
  it('is worst first, then check order', () => {
    const statuses: CheckStatus[] = ['ok', 'skip', 'unknown', 'crit', 'warn', 'crit'];
    const { checks } = healthVerdictOf(statuses.map((status, i) => report(status, String(i))));
    expect(checks.map(({ status, target }) => `${status}${target}`)).toEqual(['crit3', 'crit5', 'warn4', 'unknown2', 'ok0', 'skip1']);
  });

  it('puts an unreachable host before its consequences', () => {
    const { checks } = healthVerdictOf([
      report('crit', 't/0', 'kafka.leader'),
      report('ok', 'n2', 'host.ssh'),
      report('warn', 'n1', 'host.ssh'),
    ]);
    expect(checks.map(({ id, status }) => `${status} ${id}`)).toEqual(['warn host.ssh', 'crit kafka.leader', 'ok host.ssh']);
  });
});

describe('the summary', () => {
  it.each<[CheckStatus[], string]>([
    [['ok'], 'The cluster is healthy.'],
    [['warn', 'warn', 'unknown'], 'The cluster is degraded: 2 warnings, 1 unknown.'],
    [['crit', 'unknown'], 'The cluster is unhealthy: 1 critical finding, 1 unknown.'],
    [['unknown'], 'The health of the cluster is unknown: 1 unknown.'],
    [[], 'The health of the cluster is unknown: nothing was checked.'],
  ])('for %j', (statuses, text) => {
    expect(verdictSummary(healthVerdictOf(statuses.map((status) => report(status))))).toBe(text);
  });

  it.each<CheckStatus>(['ok', 'warn', 'crit', 'unknown'])('for %s is quoted verbatim in the manual', (status) => {
    const page = readFileSync(new URL('../../../docs/troubleshooting.md', import.meta.url), 'utf8');
    const [summary = ''] = verdictSummary(healthVerdictOf([report(status)])).split(':');
    expect(page).toContain(`\n| ${summary} `);
  });
});
