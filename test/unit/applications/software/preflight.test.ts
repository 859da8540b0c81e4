// The preflight checks of the hosts' Python and of the shared storage, and their scripts.
// @module-tag linux
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { hostPython, pythonSource } from '../../../../src/features/applications/checks/python.js';
import { hostSparkStorage, probeStorage, sharedStorageSource } from '../../../../src/features/applications/checks/storage.js';
import { parseHostPython, probePython } from '../../../../src/features/applications/live/software/host-python.js';
import type { WheelLock } from '../../../../src/features/applications/live/software/wheel-lock.js';
import type { Check } from '../../../../src/model/check.js';
import { buildCheckEvidence, clusterEvidenceEntry, type EvidenceEntry } from '../../../../src/model/checks/evidence.js';
import { resolvedCluster } from '../../../support/fixtures/evidence.js';
import { hostsAnswering, Project, runLocally } from './project.js';

const findingsOf = (check: Check, entry: EvidenceEntry): readonly string[] =>
  check
    .judge({ evidence: buildCheckEvidence([entry]), resolved: resolvedCluster(), hosts: [], placed: [] })
    .map(({ status, target, message }) => `${status} ${target}: ${message}`);

describe('host.python', () => {
  const DEBIAN = 'python 3.11.2 CPython cp311 x86_64 glibc 2.36';
  const lock: WheelLock = {
    requirements: '',
    target: { python: '3.11.2', implementation: 'CPython', abi: 'cp311', machine: 'x86_64', libc: 'glibc', libcVersion: '2.36' },
    wheels: [{ name: 'n', version: '1', file: 'n-1-cp311-cp311-manylinux_2_28_x86_64.whl', sha256: '', bytes: 1 }],
  };
  const judge = (...answers: readonly string[]): string | undefined => {
    const found = new Map(answers.map((answer, i) => [`n${i + 1}`, parseHostPython(answer)]));
    const use = { application: 'a', python: 'python3', spark: '4.3.0', hosts: [...found.keys()], lockFile: 'a.lock.json', found, lock };
    return findingsOf(hostPython, clusterEvidenceEntry(pythonSource, { ok: true, value: [use] })).at(-1);
  };

  it.each([
    [[DEBIAN, 'python 3.11.9 CPython cp311 x86_64 glibc 2.28'], 'ok n2/app-a: python3 is Python 3.11 on x86_64 with glibc 2.28'],
    [[DEBIAN, 'missing'], 'crit n2/app-a: python3 is not installed; the executors of a run on every Spark worker'],
    [['broken no libpython'], 'crit n1/app-a: python3 does not start: no libpython'],
    [['python 3.9.2 CPython cp39 x86_64 glibc 2.36'], 'PySpark needs 3.11 or later'],
    [[DEBIAN, 'python 3.13.5 CPython cp313 x86_64 glibc 2.41'], 'but the driver on n1 has 3.11.2'],
    [['python 3.13.5 CPython cp313 x86_64 glibc 2.41'], 'but the requirements were resolved for Python 3.11'],
    [['python 3.11.2 CPython cp311 aarch64 glibc 2.36'], 'but the lock file has n-1'],
    [['python 3.11.2 CPython cp311 x86_64 glibc 2.17'], 'but the lock file has n-1'],
    [['python 3.11.2 CPython cp311 x86_64 musl 1.2'], 'but the lock file has n-1'],
  ])('judges %j', (answers, expected) => {
    expect(judge(...answers)).toContain(expected);
  });

  it.each([
    ['3.8.0', /^ok/],
    ['3.7.9', /^crit.*3.8 or later/],
  ])('judges %s for a plain program', (version, expected) => {
    const found = new Map([['n1', parseHostPython(DEBIAN.replace('3.11.2', version))]]);
    const use = {
      application: 'a',
      python: 'python3',
      spark: null,
      searchPath: '/bin',
      hosts: ['n1'],
      lockFile: null,
      found,
      lock: undefined,
    };
    expect(findingsOf(hostPython, clusterEvidenceEntry(pythonSource, { ok: true, value: [use] })).join()).toMatch(expected);
  });

  it('describes a real interpreter', { tags: ['python3'] }, async () => {
    const live = hostsAnswering((_host, script, args) => runLocally(script, args));
    expect(await probePython(live, 'n1', 'python3')).toMatchObject({ target: { implementation: 'CPython' } });
    expect(await probePython(live, 'n1', '/no/python')).toEqual({ problem: 'is not installed' });
    expect(await probePython(live, 'n1', 'python3', '/no')).toEqual({ problem: 'is not installed' });
    expect(await probePython(live, 'n1', 'false')).toEqual({ problem: 'does not start: it prints nothing' });
  });
});

it(
  'host.spark-storage tells a shared directory from a private and a missing one, and leaves nothing behind',
  { timeout: 30_000 },
  async () => {
    const project = new Project({ 'shared/kept': '', 'private/kept': '' });
    const mounts: Readonly<Record<string, string>> = { n1: 'missing', n2: 'shared', n3: 'shared', n4: 'private' };
    const live = hostsAnswering((host, script, args) => runLocally(script, args.with(1, project.path(mounts[host] ?? ''))));
    const value = await probeStorage(live, Object.keys(mounts), '/mnt/spark');
    expect(findingsOf(hostSparkStorage, clusterEvidenceEntry(sharedStorageSource, { ok: true, value }))).toEqual([
      'crit n1: the directory /mnt/spark of spark.storage does not exist',
      'ok n2: /mnt/spark is writable, and shared with n3',
      'ok n3: /mnt/spark is writable, and shared with n2',
      'crit n4: /mnt/spark is not shared: what n2 wrote there is not visible on n4',
    ]);
    expect(['shared', 'private'].flatMap((dir) => readdirSync(project.path(dir)))).toEqual(['kept', 'kept']);
  },
);
