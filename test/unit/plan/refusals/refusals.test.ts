// Collecting all refusals of a run into a single error.
import { describe, expect, it } from 'vitest';
import { componentTierFilter, filterComponents } from '../../../../src/plan/component-filter.js';
import { specs } from '../../../support/fixtures/specs.js';
import { AppError, throwIfRefused } from '../../../../src/errors/app-error.js';
import { deployRefusals } from '../../../../src/plan/refusals/refusals.js';
import { resolveCluster } from '../../../../src/plan/resolve/resolve.js';
import { clusterFor, dirOf, fresh } from '../../../support/fixtures/facts.js';
import { absent, emptyDir, brokersStopped, changed, HOSTS, LOGS, logDirs, ZK, type Facts } from '../../../support/faults/moved-data.js';

const NEW = '/disk1/kafka';
const unknown = { ok: false, reason: 'no ZooKeeper server is running' } as const;

describe('deployRefusals', () => {
  const desired = clusterFor({ hosts: [HOSTS[0] ?? '', HOSTS[1] ?? '', { address: HOSTS[2] ?? '', ...logDirs([NEW]) }] });
  const refusalLocations = (facts: Facts): readonly string[] => {
    const resolved = resolveCluster(desired.cluster, desired.bundles, facts);
    const storage = filterComponents(resolved, componentTierFilter(specs, 'storage'));
    return deployRefusals(storage, { resolved, facts, metadata: unknown }).map(({ where }) => `${where.host ?? ''} ${where.file ?? ''}`);
  };

  it('reports every unmanaged directory, lost identity file and moved data directory', () => {
    const first = [...fresh(desired)].slice(0, 1);
    const unmanaged = changed(new Map(first), { dirs: { [ZK]: dirOf(['photos']), [LOGS]: dirOf(['music']) } });
    const facts = changed(changed(brokersStopped, { dirs: { [LOGS]: emptyDir } }, [HOSTS[1] ?? '']), { dirs: { [NEW]: absent } }, [
      HOSTS[2] ?? '',
    ]);
    expect(refusalLocations(new Map([...facts, ...unmanaged]))).toEqual([
      `${HOSTS[0] ?? ''} ${ZK}`,
      ...HOSTS.map((host) => `${host} ${LOGS}`),
    ]);
  });

  it('does not also report a broker as empty if its data directory changed', () => {
    expect(refusalLocations(changed(brokersStopped, { dirs: { [NEW]: absent } }, [HOSTS[2] ?? '']))).toEqual([`${HOSTS[2] ?? ''} ${LOGS}`]);
  });
});

describe('throwIfRefused', () => {
  const one = new AppError('DATA_REFUSED', 'One is lost.', { where: { host: 'a' }, todo: ['Find it.'] });
  const other = new AppError('IDENTITY_REFUSED', 'Another is swapped.', { where: { host: 'b' }, todo: ['Swap it.'] });

  it('throws one refusal as is and several as causes, and says once that nothing was changed', () => {
    expect(() => throwIfRefused([])).not.toThrow();
    expect(() => throwIfRefused([one])).toThrow(
      expect.objectContaining({
        code: 'DATA_REFUSED',
        message: 'One is lost. Nothing was changed.',
        where: { host: 'a' },
        todo: ['Find it.'],
      }),
    );
    expect(() => throwIfRefused([one, other])).toThrow(
      expect.objectContaining({
        code: 'DATA_REFUSED',
        message: 'Cannot continue because of 2 problems. Nothing was changed.',
        causes: [one, other],
      }),
    );
  });

  it('omits "Nothing was changed" if the run has made changes', () => {
    expect(() => throwIfRefused([one], true)).toThrow(expect.objectContaining({ message: 'One is lost.' }));
  });
});
