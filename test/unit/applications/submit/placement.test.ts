// Choice of the driver host and cores for a submitted Spark application.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../../src/errors/app-error.js';
import {
  chooseSparkCoreCount,
  chooseDriverHost,
  requireDriverMemory,
  requireJavaVersion,
} from '../../../../src/features/applications/flows/submit/placement.js';
import { OutputTail } from '../../../../src/run/output-tail.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import type { SparkMasterStatus, SparkWorkerInfo } from '../../../../src/model/streaming.js';
import { JAVA_8 } from '../../../support/fixtures/cluster.js';
import { clusterFor, fresh, freshHost, provisioned } from '../../../support/fixtures/facts.js';

const refusal = (act: () => unknown): AppError => {
  try {
    act();
  } catch (error) {
    if (error instanceof AppError) return error;
    throw error;
  }
  throw new Error('expected an AppError');
};

const worker = (host: string, cores: number, used: number, change: Partial<SparkWorkerInfo> = {}): SparkWorkerInfo => ({
  host,
  port: 7078,
  cores,
  coresUsed: used,
  memoryMb: 1024,
  memoryUsedMb: used * 512,
  state: 'ALIVE',
  ...change,
});
const master = (...workers: readonly SparkWorkerInfo[]): SparkMasterStatus => ({
  url: 'spark://a:7077',
  status: 'ALIVE',
  workers,
  apps: [{ id: 'app-1', name: 'Popularity', state: 'RUNNING', coresAsked: 2, since: null }],
});
const request = { cores: null, executorMemory: '512m', usesReceiver: false };

describe('the cores of a submitted application', () => {
  it('default to all free cores of live workers with enough memory', () => {
    const full = worker('c', 4, 0, { memoryUsedMb: 600 });
    const dead = worker('d', 8, 0, { state: 'DEAD' });
    expect(chooseSparkCoreCount(master(worker('a', 4, 1), worker('b', 2, 0), full, dead), request)).toBe(5);
    expect(chooseSparkCoreCount(master(worker('a', 4, 1)), { ...request, cores: 2 })).toBe(2);
  });

  it('must be at least two if it has a receiver', () => {
    expect(chooseSparkCoreCount(master(worker('a', 2, 0)), { ...request, usesReceiver: true })).toBe(2);
    const one = refusal(() => chooseSparkCoreCount(master(worker('a', 2, 1)), { ...request, usesReceiver: true }));
    expect([one.code, one.exitCode]).toEqual(['NOT_READY', 1]);
    expect(one.message).toContain('needs 2 cores, but only 1 is free: "Popularity" (app-1, up to 2 cores)');
    expect(refusal(() => chooseSparkCoreCount(master(worker('a', 2, 0)), { ...request, cores: 1, usesReceiver: true })).exitCode).toBe(2);
    expect(refusal(() => chooseSparkCoreCount(master(worker('a', 1, 0)), { ...request, usesReceiver: true })).message).toContain(
      'the workers have 1 in total',
    );
  });

  it('are refused with a reason if none are free or no worker has enough memory', () => {
    const taken = refusal(() => chooseSparkCoreCount(master(worker('a', 2, 2)), request));
    expect([taken.code, taken.message]).toEqual(['NOT_READY', expect.stringContaining('no worker has 512m of free memory')]);
    const noCores = refusal(() => chooseSparkCoreCount(master(worker('a', 1, 1)), request));
    expect(noCores.message).toContain('none are free: "Popularity"');
    const memory = refusal(() => chooseSparkCoreCount(master(worker('a', 2, 0)), { ...request, executorMemory: '2g' }));
    expect([memory.exitCode, memory.message]).toEqual([1, expect.stringContaining('No worker has 2g of memory for an executor')]);
    expect(refusal(() => chooseSparkCoreCount(master(), request)).message).toContain('no live workers');
  });
});

describe('the driver host', () => {
  const resolved = clusterFor({
    hosts: [
      { address: 'm', roles: ['zookeeper', 'kafka', 'spark-master'] },
      { address: 'w', roles: ['spark-worker'] },
      { address: 'c', roles: ['calculator'] },
      { address: 'k', roles: ['kafka'] },
    ],
  });
  const facts = provisioned(resolved);
  const hostOf = (on: string | null, limit: readonly string[] = [], hostFacts = facts): string =>
    chooseDriverHost(resolved, hostFacts, { on, limit }).instance.host.name;

  it('is the requested host, or else a calculator host, or else another Spark host', () => {
    expect([hostOf(null), hostOf('m'), hostOf(null, ['w', 'm'])]).toEqual(['c', 'm', 'w']);
    const without = new Map([...facts].map(([name, one]) => [name, name === 'c' ? { ...one, bundles: {} } : one]));
    expect(hostOf(null, [], without)).toBe('w');
  });

  it('is refused if it has no Spark role or Spark is not installed', () => {
    expect(refusal(() => hostOf('k'))).toMatchObject({ code: 'USAGE', exitCode: 2 });
    expect(refusal(() => hostOf(null, [], fresh(resolved)))).toMatchObject({ code: 'NOT_READY', exitCode: 1 });
  });

  it('is the first provisioned host if none has a Spark role', () => {
    const bare = clusterFor({ hosts: ['a', 'b', 'c'] });
    const reachable = new Map([...provisioned(bare)].filter(([name]) => name !== 'a'));
    const choose = (on: string | null, known: typeof facts = reachable): string =>
      chooseDriverHost(bare, known, { on, limit: [] }).instance.host.name;
    expect([choose(null), choose('c')]).toEqual(['b', 'c']);
    expect(() => choose('a')).toThrow('a could not be inspected');
    expect(() => choose(null, fresh(bare))).toThrow('a is not provisioned');
  });

  it("and the workers need a Java version that can load the application's classes", () => {
    const old: ResolvedCluster = {
      ...resolved,
      placed: resolved.placed.map((one) =>
        one.instance.host.name === 'w' ? { ...one, instance: { ...one.instance, java: JAVA_8 } } : one,
      ),
    };
    const driver = chooseDriverHost(old, facts, { on: 'c', limit: [] });
    expect(() => requireJavaVersion(old, driver, 8)).not.toThrow();
    expect(refusal(() => requireJavaVersion(old, driver, 11))).toMatchObject({
      code: 'USAGE',
      message: expect.stringContaining('w has Java 1.8.0_412') as string,
    });
  });

  it('needs enough memory for the driver', () => {
    expect(() => requireDriverMemory(freshHost('c'), '4g')).not.toThrow();
    expect(refusal(() => requireDriverMemory(freshHost('c'), '8g'))).toMatchObject({ code: 'HOST_UNFIT' });
  });
});

it('keeps only the tail of long output, starting at a line boundary', () => {
  const tail = new OutputTail();
  for (let i = 0; i < 100_000; i += 1) tail.add(Buffer.from(`line ${i}\n`));
  const lines = tail.text().split('\n');
  expect([lines[0]?.startsWith('line '), lines.at(-2), tail.truncated]).toEqual([true, 'line 99999', true]);
  expect(tail.text().length).toBeLessThanOrEqual(64 * 1024);
  const short = new OutputTail();
  short.add(Buffer.from('no end of line'));
  expect([short.text(), short.truncated]).toEqual(['no end of line', false]);
});
