// The changes that `verify --watch` reports between two runs.
import { describe, expect, it } from 'vitest';
import type { CheckReport, CheckStatus } from '../../../src/model/check.js';
import { diffCheckReports } from '../../../src/verify/changes.js';

const report = (status: CheckStatus, id = 'a.b', target = 'n1', message = `it is ${status}`): CheckReport => ({
  id,
  target,
  status,
  value: null,
  message,
  fix: '',
  commands: [],
  tier: 'storage',
  ms: 0,
});

const kinds = (before: readonly CheckReport[], after: readonly CheckReport[]): readonly string[] =>
  diffCheckReports(before, after).map(({ kind, id, target, from, to }) => `${kind} ${id} ${target} ${from ?? '-'} ${to ?? '-'}`);

describe('changes between two verify runs', () => {
  it('are empty while no problem changes its status', () => {
    const reports = [report('ok'), report('warn', 'a.c'), report('skip', 'a.d')];
    expect(kinds(reports, reports)).toEqual([]);
    expect(kinds([report('warn', 'a.b', 'n1', '90 % full')], [report('warn', 'a.b', 'n1', '91 % full')])).toEqual([]);
    expect(kinds([report('skip')], [report('ok')])).toEqual([]);
    expect(kinds([report('ok')], [])).toEqual([]);
  });

  it.each<[CheckStatus, CheckStatus, string]>([
    ['ok', 'warn', 'new'],
    ['ok', 'unknown', 'new'],
    ['skip', 'crit', 'new'],
    ['warn', 'crit', 'worse'],
    ['unknown', 'warn', 'worse'],
    ['crit', 'warn', 'better'],
    ['crit', 'unknown', 'better'],
    ['unknown', 'ok', 'gone'],
    ['crit', 'skip', 'gone'],
  ])('%s to %s is %s', (from, to, kind) => {
    expect(kinds([report(from)], [report(to)])).toEqual([`${kind} a.b n1 ${from} ${to}`]);
  });

  it('report a problem on an added target as new, and on a removed target as gone', () => {
    const partition = report('crit', 'kafka.leader', 't/0', 'has no leader');
    const fine = report('ok', 'kafka.leader', 'cluster');
    expect(kinds([fine], [partition])).toEqual(['new kafka.leader t/0 - crit']);
    const [gone] = diffCheckReports([partition], [fine]);
    expect(gone).toEqual({ kind: 'gone', id: 'kafka.leader', target: 't/0', from: 'crit', to: null, message: 'has no leader' });
  });

  it('use the latest message of a remaining problem, and list regressions first', () => {
    const before = [report('crit', 'a.a'), report('warn', 'a.b'), report('ok', 'a.c'), report('crit', 'a.d')];
    const after = [report('ok', 'a.a'), report('crit', 'a.b'), report('unknown', 'a.c'), report('warn', 'a.d')];
    expect(diffCheckReports(before, after).map(({ kind, message }) => `${kind}: ${message}`)).toEqual([
      'new: it is unknown',
      'worse: it is crit',
      'better: it is warn',
      'gone: it is crit',
    ]);
  });

  it('use the worst finding of a check for each target', () => {
    expect(kinds([report('ok'), report('warn')], [report('crit'), report('ok')])).toEqual(['worse a.b n1 warn crit']);
    expect(kinds([report('crit'), report('ok')], [report('ok'), report('crit')])).toEqual([]);
  });
});
