// The Spark checks: masters, workers, cores, applications, executors, JVM options and the shared secret.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sparkApplication } from '../../../../src/features/streaming/spark/master/checks/application.js';
import { sparkCores } from '../../../../src/features/streaming/spark/master/checks/cores.js';
import { sparkMaster } from '../../../../src/features/streaming/spark/master/checks/master.js';
import { sparkExecutors } from '../../../../src/features/streaming/spark/worker/checks/executors.js';
import { sparkJavaOptions } from '../../../../src/features/streaming/spark/worker/checks/java-options.js';
import { sparkSecret } from '../../../../src/features/streaming/spark/worker/checks/secret.js';
import { sparkWorkers } from '../../../../src/features/streaming/spark/worker/checks/workers.js';
import { parseMasterStatus } from '../../../../src/features/streaming/spark/master-status.js';
import { JAVA_8 } from '../../../support/fixtures/cluster.js';
import { read, SOURCES, failedRead } from '../../../support/fixtures/evidence.js';
import {
  APP,
  COUNTING,
  executor,
  masterStatus,
  OPTIONS,
  reportLines,
  streamingCluster,
} from '../../../support/fixtures/evidence-streaming.js';

const CHECKS = [sparkMaster, sparkCores, sparkApplication, sparkWorkers, sparkExecutors, sparkJavaOptions, sparkSecret];
const STANDBY = read(masterStatus({ status: 'STANDBY', workers: [], apps: [] }));
const [workerA, workerB] = masterStatus().workers;
if (workerA === undefined || workerB === undefined) throw new Error('two workers');

it.each(CHECKS.map((check) => [check.id, check] as const))('%s is ok on a healthy cluster', (_id, check) => {
  const lines = reportLines(check);
  expect(lines.filter((line) => !line.startsWith('ok '))).toEqual([]);
  expect(lines.length).toBeGreaterThan(0);
});

it.each(CHECKS.filter(({ needs }) => needs.includes(SOURCES.master)).map((check) => [check.id, check] as const))(
  '%s is unknown when the master is running but does not respond',
  (_id, check) => {
    const lines = reportLines(check, { master: failedRead('timed out after 5 s') });
    expect(lines.some((line) => line.startsWith('unknown '))).toBe(true);
    expect(lines.every((line) => !line.startsWith('ok cluster'))).toBe(true);
  },
);

describe('spark.master', () => {
  it('is critical when no master is active or the only one is not running', () => {
    expect(reportLines(sparkMaster, { master: STANDBY })).toEqual([
      'crit a/spark-master is in state STANDBY, and no other master is active',
    ]);
    expect(reportLines(sparkMaster, { master: read(captured('recovering')) })[0]).toMatch(/^crit /);
    const services = { a: { 'spark-master': { state: 'stopped', pid: null } } } as const;
    expect(reportLines(sparkMaster, { master: failedRead('refused'), services })).toEqual([
      'crit a/spark-master is not running, and no other master is active: refused',
    ]);
  });

  it('warns of a master whose URL differs from the inventory', () => {
    expect(reportLines(sparkMaster, { master: read(masterStatus({ url: 'spark://a.lan:7077' })) })).toEqual([
      'warn a/spark-master is ALIVE, but its URL is spark://a.lan:7077; workers and jobs use spark://a:7077',
    ]);
  });
});

describe('spark.workers', () => {
  it('warns of a missing or unmanaged worker, and is critical when all are missing', () => {
    const lone = read(masterStatus({ workers: [workerA, { ...workerB, state: 'DEAD' }, { ...workerB, host: 'z' }] }));
    expect(reportLines(sparkWorkers, { master: lone })).toEqual([
      'ok a/spark-worker is registered',
      'warn b/spark-worker the master does not list this worker as ALIVE',
      'warn cluster the worker at z:7078 is registered but is not in the inventory',
    ]);
    expect(reportLines(sparkWorkers, { master: read(masterStatus({ workers: [] })) }).every((line) => line.startsWith('crit '))).toBe(true);
  });

  it('is unknown without an active master', () => {
    for (const check of [sparkWorkers, sparkCores, sparkApplication])
      expect(reportLines(check, { master: STANDBY })).toEqual(['unknown cluster could not check without an active Spark master']);
  });
});

describe('spark.cores', () => {
  const offered = (cores: number): readonly string[] =>
    reportLines(sparkCores, { master: read(masterStatus({ workers: [{ ...workerA, cores }] })) });

  it('warns when there are too few cores for the calculator or for a failover', () => {
    expect(offered(0)).toEqual(['crit cluster no worker cores are available']);
    expect(offered(1)[0]).toMatch(/^warn cluster 1 of 1 core in use by 1 application; the calculator requests 2$/);
    expect(offered(3)[0]).toMatch(/^warn cluster .*failover from a hung calculator needs 2 spare cores/);
    expect(offered(4)[0]).toMatch(/^ok /);
  });
});

const captured = (name: string) => parseMasterStatus(JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), 'utf8')));

describe('spark.application', () => {
  const other = { id: 'app-2', name: 'Other', state: 'WAITING', coresAsked: 1, since: null };
  const waiting = read(masterStatus({ apps: [{ id: APP, name: 'Calculator', state: 'WAITING', coresAsked: 2, since: null }] }));

  it('treats a WAITING application with executors as running after a master recovery', () => {
    expect(reportLines(sparkApplication, { master: waiting })).toEqual([
      `ok cluster ${APP} (Calculator) is running with 2 cores (shown as WAITING after a master recovery)`,
    ]);
  });

  it('warns of an application without executors, and is unknown while a worker is unreachable', () => {
    const services = { a: { 'spark-worker': { children: [] } }, b: { 'spark-worker': { children: [] } } };
    expect(reportLines(sparkApplication, { master: waiting, services })[0]).toBe(
      `warn cluster ${APP} (Calculator) is waiting for executors (requested cores: 2); 2 of 4 cores are in use`,
    );
    const lines = reportLines(sparkApplication, { master: waiting, services: { a: services.a }, blind: ['b'] });
    expect(lines).toContainEqual(expect.stringMatching(/^unknown cluster could not check whether .* has executors on b/));
  });

  it('names the applications that hold the cores', () => {
    const both = read(masterStatus({ apps: [...masterStatus().apps, other] }));
    expect(reportLines(sparkApplication, { master: both })[1]).toMatch(
      /^warn cluster app-2 \(Other\) is waiting for executors.*; other applications: app-20261123100000-0000$/,
    );
  });

  it('warns of a calculator that is not registered with the master', () => {
    expect(reportLines(sparkApplication, { master: read(masterStatus({ apps: [] })) })[0]).toMatch(
      /^warn a\/calculator is running as app-.* is not registered with the active master/,
    );
  });
});

describe('spark.executors', () => {
  const children = (b: readonly ReturnType<typeof executor>[]) => ({ b: { 'spark-worker': { children: b } } });

  it("counts the active calculator's cores, and warns of fewer than requested", () => {
    expect(reportLines(sparkExecutors)).toEqual(['ok a/calculator has 2 of 2 requested cores (a 1, b 1)']);
    expect(reportLines(sparkExecutors, { services: children([executor(1, { app: 'app-2' })]) })).toEqual([
      'warn a/calculator has 1 of 2 requested cores (a 1)',
    ]);
  });

  it('is unknown while a worker is unreachable', () => {
    expect(reportLines(sparkExecutors, { blind: ['b'] })).toContainEqual(
      expect.stringMatching(/^unknown a\/calculator .*could not check its executors on b/),
    );
  });

  it('defers to calculator.counts when no calculator is active', () => {
    expect(reportLines(sparkExecutors, { jobs: { a: { ...COUNTING, pid: 1 } } })[0]).toMatch(
      /^ok cluster nothing to check because no calculator is active/,
    );
  });
});

describe('spark.java-options', () => {
  it('checks masters, workers, drivers and executors', () => {
    expect(reportLines(sparkJavaOptions).map((line) => line.replace(/ \(pid.*/, ''))).toEqual([
      'ok a/spark-master the process',
      'ok a/spark-worker the process',
      `ok a/spark-worker the executor for ${APP}`,
      'ok b/spark-worker the process',
      `ok b/spark-worker the executor for ${APP}`,
      'ok a/calculator the process',
      'ok b/calculator the process',
    ]);
  });

  const bad = (services: Parameters<typeof reportLines>[1]) =>
    reportLines(sparkJavaOptions, services).filter((line) => !line.startsWith('ok '));

  it('is critical when a service or an executor lacks options, and unknown when they cannot be read', () => {
    expect(bad({ services: { a: { 'spark-master': { javaOptions: '' } } } })).toEqual([
      'crit a/spark-master the process (pid 101) is missing -XX:+IgnoreUnrecognizedVMOptions, --add-opens=java.base/java.lang=ALL-UNNAMED and 23 more'.replace(
        '23',
        String(OPTIONS.split(' ').length - 2),
      ),
    ]);
    const cut = OPTIONS.replace(' --add-opens=java.base/java.nio=ALL-UNNAMED', '');
    expect(bad({ services: { b: { 'spark-worker': { children: [executor(1, { javaOptions: cut })] } } } })).toEqual([
      `crit b/spark-worker the executor for ${APP} (pid 900) is missing --add-opens=java.base/java.nio=ALL-UNNAMED`,
    ]);
    expect(bad({ services: { a: { calculator: { javaOptions: null } } } })).toEqual([
      'unknown a/calculator could not read the environment of the process (pid 103)',
    ]);
    expect(bad({ services: { a: { calculator: { runtime: null } } } })[0]).toMatch(
      /^unknown a\/calculator could not determine the Java version/,
    );
    expect(bad({ blind: ['b'] })).toEqual(['unknown b could not read the host facts: it is gone']);
  });

  it('requires no options on Java 8', () => {
    const old = { runtime: { ...JAVA_8, replaced: false }, javaOptions: '', children: [executor(1, { javaOptions: '' })] };
    const services = { a: { 'spark-master': old, 'spark-worker': old, calculator: old } };
    expect(bad({ services })).toEqual([]);
  });
});

describe('spark.secret', () => {
  const bad = (changes: Parameters<typeof reportLines>[1]) => reportLines(sparkSecret, changes).filter((line) => !line.startsWith('ok '));

  it('is critical for a process without the secret, and unknown when its environment cannot be read', () => {
    expect(bad({ services: { b: { 'spark-worker': { javaOptions: OPTIONS } } } })).toEqual([
      'crit b/spark-worker is running without a secret: anyone who can reach its ports can run code on this cluster',
    ]);
    expect(bad({ services: { a: { 'spark-master': { javaOptions: null } } } })).toEqual([
      'unknown a/spark-master could not read the environment of the process (pid 101)',
    ]);
    expect(bad({ services: { a: { 'spark-master': { pid: null, javaOptions: null } } } })).toEqual([]);
  });

  it.each([
    ['crit', 'uses a different secret, so the other Spark processes reject it', { sha256: 'other' }],
    ['warn', 'other users on b can read the secret in', { mode: 0o644 }],
  ])('reports %s: %s', (status, message, change) => {
    const lines = bad({ secrets: { b: change } });
    expect(lines.length).toBeGreaterThan(0);
    for (const line of lines) expect(line).toMatch(new RegExp(`^${status} b/.*${message}`));
  });
});

it('a cluster without Spark is skipped', () => {
  const none = {
    ...streamingCluster,
    placed: streamingCluster.placed.filter(({ instance }) => ['zookeeper', 'kafka'].includes(instance.component)),
  };
  expect(reportLines(sparkJavaOptions, { want: none })).toEqual([
    'skip cluster no host has the spark-master or spark-worker or calculator role',
  ]);
});
