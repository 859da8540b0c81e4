// The check catalogue, and selection by --fast, --only and --skip.
import { describe, expect, it } from 'vitest';
import { allChecks, checksMatching, selectChecks, thresholdNamesByCheck } from '../../../src/verify/select-checks.js';
import { SOURCES } from '../../support/fixtures/evidence.js';

const ids = (checks: readonly { readonly id: string }[]): readonly string[] => checks.map(({ id }) => id);

describe('all checks', () => {
  it('have a unique id, a title and an explanation', () => {
    expect(new Set(ids(allChecks)).size).toBe(allChecks.length);
    for (const check of allChecks) {
      expect(check.id).toMatch(/^[a-z]+(\.[a-z-]+)+$/);
      expect(check.title).not.toBe('');
      expect(check.explain.length).toBeGreaterThan(60);
    }
  });

  it('are ordered hosts first, then by component start order, with addresses and certificates before the controllers', () => {
    const all = ids(allChecks);
    expect(all.indexOf('kafka.certificates')).toBe(all.indexOf('controller.quorum') - 1);
    expect([...new Set(all.filter((id) => id !== 'kafka.certificates' && id !== 'kafka.addresses').map((id) => id.split('.')[0]))]).toEqual(
      ['host', 'zookeeper', 'controller', 'kafka', 'connect', 'mirror', 'spark', 'producer', 'calculator', 'application'],
    );
  });
});

describe('selectChecks', () => {
  it('skips checks that start a JVM in fast mode, and reports them as skipped', () => {
    const { checks, skipped } = selectChecks(allChecks, { fast: true });
    expect(checks.every(({ slow }) => !slow)).toBe(true);
    expect(checks.some(({ needs }) => needs.includes(SOURCES.console))).toBe(false);
    expect(skipped.map(({ id, status }) => `${status} ${id}`)).toEqual(['skip kafka.console']);
  });

  it('skips checks that need extra reads in single-pass mode, and reports them as skipped', () => {
    const { checks, skipped } = selectChecks(allChecks, { fast: true, singlePass: true });
    expect(checks.some(({ needsExtraReads }) => needsExtraReads)).toBe(false);
    expect(ids(skipped)).toContain('kafka.cleaner');
    expect(ids(selectChecks(allChecks, { fast: true }).checks)).toContain('kafka.cleaner');
  });

  it('accepts ids and id prefixes', () => {
    const { checks, skipped } = selectChecks(allChecks, { fast: false, only: ['zookeeper', 'host.ssh'], skip: ['zookeeper.myid'] });
    const asked = allChecks.filter(({ id }) => id === 'host.ssh' || id.startsWith('zookeeper.'));
    expect(ids(checks)).toEqual(ids(asked).filter((id) => id !== 'zookeeper.myid'));
    expect(ids(checks)).toContain('zookeeper.quorum');
    expect(checks.length + skipped.length).toBe(allChecks.length);
  });

  it('rejects an unknown name and suggests the closest', () => {
    expect(() => selectChecks(allChecks, { fast: true, only: ['kafka.irs'] })).toThrow(/Unknown check "kafka.irs"/);
    expect(() => selectChecks(allChecks, { fast: true, skip: ['kafka.irs'] })).toThrow(
      expect.objectContaining({ todo: ['Did you mean "kafka.isr"?'] }),
    );
    // A prefix ends at a dot.
    expect(() => selectChecks(allChecks, { fast: true, only: ['kaf'] })).toThrow(/Unknown check/);
  });
});

describe('a name', () => {
  it('matches one check or all checks of a component', () => {
    expect(ids(checksMatching(allChecks, 'kafka.isr'))).toEqual(['kafka.isr']);
    expect(ids(checksMatching(allChecks, 'kafka'))).toEqual(ids(allChecks).filter((id) => id.startsWith('kafka.')));
  });

  it('that is close to a component gets a suggestion', () => {
    expect(() => checksMatching(allChecks, 'zookeper')).toThrow(expect.objectContaining({ todo: ['Did you mean "zookeeper"?'] }));
  });

  it('without a close match gets the list of all checks', () => {
    expect(() => checksMatching(allChecks, 'nonsense-of-a-name')).toThrow(
      expect.objectContaining({ code: 'USAGE', todo: [`Available checks: ${ids(allChecks).join(', ')}.`] }),
    );
  });
});

describe('the limits that an inventory can set', () => {
  it('come from the checks', () => {
    const known = thresholdNamesByCheck(allChecks);
    expect(Object.keys(known)).toEqual(ids(allChecks));
    expect(known['host.disk']).toEqual(expect.arrayContaining(['warnPercent', 'critPercent']));
    expect(known['kafka.controller']).toEqual([]);
  });
});
