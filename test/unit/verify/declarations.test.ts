// Declarations of checks and sources: ids are unique, and a check can access only the sources that it declares.
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/model/checks/check.js';
import { preflightChecks } from '../../../src/verify/preflight/checks.js';
import { allChecks } from '../../../src/verify/select-checks.js';
import { brief, healthy, reportsOf, resolvedCluster, SOURCES } from '../../support/fixtures/evidence.js';

const { facts, metadata } = SOURCES;
const HEAD = { id: 'test.check', title: 'A check', phase: 'running', explain: '' } as const;
const duplicates = (ids: readonly string[]): readonly string[] => ids.filter((id, i) => ids.indexOf(id) !== i);

describe('ids', () => {
  const checks = [...allChecks, ...preflightChecks];

  it('of checks are unique across phases', () => {
    expect(duplicates(checks.map(({ id }) => id))).toEqual([]);
    expect(duplicates(['host.java', 'host.disk', 'host.java'])).toEqual(['host.java']);
  });

  it('of sources are unique', () => {
    expect(duplicates([...new Set(checks.flatMap(({ needs }) => needs))].map(({ id }) => id))).toEqual([]);
  });

  it('belong to checks of the expected phase', () => {
    expect(preflightChecks.filter(({ phase }) => phase !== 'before')).toEqual([]);
    expect(allChecks.filter(({ phase }) => phase === 'any').map(({ id }) => id)).toEqual([
      'host.ssh',
      'host.disk',
      'host.clock',
      'host.boot',
      'host.public',
    ]);
  });
});

describe('a check', () => {
  it('receives only its declared sources, with their types (verified by tsc)', () => {
    const declared = check({
      ...HEAD,
      needs: { facts, kept: metadata },
      limits: { warnMs: 5 },
      judge: (evidence, _resolved, _placed, limits) => {
        const cpus: number | undefined = evidence.facts.get('n1')?.cpus;
        const { topics } = evidence.kept;
        // @ts-expect-error it does not name this source
        const { metadata } = evidence;
        // @ts-expect-error it has no such limit
        const { critMs } = limits;
        return [
          {
            target: 'cluster',
            status: 'ok',
            value: limits.warnMs,
            message: String([cpus, topics.length, metadata, critMs]),
            fix: '',
            commands: [],
          },
        ];
      },
    });
    const resolved = resolvedCluster();
    expect(reportsOf(declared, healthy(resolved), resolved)).toMatchObject([{ status: 'ok', value: 5, message: '2,1,,' }]);
  });

  it('is unknown if a required cluster-wide source was not read', () => {
    const resolved = resolvedCluster();
    const declared = check({ ...HEAD, needs: { metadata }, limits: {}, judge: () => [] });
    expect(brief(reportsOf(declared, { ...healthy(resolved), metadata: { ok: false, reason: 'no quorum' } }, resolved))).toEqual([
      'unknown cluster',
    ]);
  });
});
