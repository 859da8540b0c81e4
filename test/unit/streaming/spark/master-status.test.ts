import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseMasterStatus } from '../../../../src/features/streaming/spark/master-status.js';
import { summarizeSparkMasters } from '../../../../src/features/streaming/spark/live/masters.js';

/** A Spark 1.3.1 master status without the unused fields. */
const STATUS = {
  url: 'spark://10.0.0.1:7077',
  workers: [{ id: 'w', host: '10.0.0.1', port: 7078, cores: 2, coresused: 1, memory: 1024, memoryused: 512, state: 'ALIVE' }],
  activeapps: [{ id: 'app-1', name: 'Web Page Popularity Value Calculator', cores: 1, state: 'RUNNING' }],
  status: 'ALIVE',
};

describe('a master status', () => {
  it('is parsed', () => {
    expect(parseMasterStatus(STATUS)).toEqual({
      url: 'spark://10.0.0.1:7077',
      status: 'ALIVE',
      workers: [{ host: '10.0.0.1', port: 7078, cores: 2, coresUsed: 1, memoryMb: 1024, memoryUsedMb: 512, state: 'ALIVE' }],
      apps: [{ id: 'app-1', name: 'Web Page Popularity Value Calculator', state: 'RUNNING', coresAsked: 1, since: null }],
    });
  });

  it.each([
    ['healthy', 'ALIVE', ['ALIVE 2 of 2'], ['RUNNING 2']],
    ['begins', 'STANDBY', [], []],
    ['recovering', 'RECOVERING', ['UNKNOWN 0 of 2'], ['WAITING 2']],
    ['recovered', 'ALIVE', ['ALIVE 2 of 2'], ['WAITING 2']],
  ])('captured from Spark 1.3.1 is parsed: %s', (name, status, workers, apps) => {
    const answer = parseMasterStatus(JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), 'utf8')));
    expect(answer.status).toBe(status);
    expect(answer.workers.map((one) => `${one.state} ${one.coresUsed} of ${one.cores}`)).toEqual(workers);
    expect(answer.apps.map((one) => `${one.state} ${String(one.coresAsked)}`)).toEqual(apps);
  });

  it('is rejected when fields are missing', () => {
    expect(() => parseMasterStatus({ status: 'ALIVE' })).toThrow(/not a Spark master status/);
  });
});

it('finds the active master among standby and unresponsive ones', () => {
  const answer = parseMasterStatus(STATUS);
  const standby = { host: 'b', answer: { ...answer, status: 'STANDBY', workers: [] }, reason: '' };
  const unresponsive = { host: 'c', answer: null, reason: 'connection refused' };
  expect(summarizeSparkMasters([standby, { host: 'a', answer, reason: '' }, unresponsive])).toEqual({
    active: answer,
    detail: 'b STANDBY, a ALIVE, c did not respond (connection refused)',
  });
  expect(summarizeSparkMasters([standby, unresponsive]).active).toBeNull();
});
