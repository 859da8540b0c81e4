// Kafka 4 stores min.insync.replicas in the cluster metadata, so an inventory change must be applied there.
import { describe, expect, it } from 'vitest';
import type { ClusterMetadata } from '../../../src/model/observed.js';
import { planProvision } from '../../../src/plan/plan.js';
import { clusterFor, provisioned } from '../../support/fixtures/facts.js';
import type { ClusterOptions } from '../../support/fixtures/cluster.js';
import { parse } from '../inventory/read.js';

const KEY = 'min.insync.replicas';
const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

interface Scenario {
  readonly settings?: ClusterOptions['settings'];
  readonly kafka?: string;
  /** Unreachable hosts. */
  readonly away?: readonly string[];
}

function summaries(current: string | undefined, { settings = {}, kafka = '4.4.0', away = [] }: Scenario = {}) {
  const resolved = clusterFor({ hosts: HOSTS, settings, ...(kafka !== '' && { kafka }) });
  const metadata: ClusterMetadata = {
    brokers: [],
    controller: null,
    controllerEpoch: null,
    topics: [],
    deleting: [],
    reassigning: [],
    electing: [],
    ...(kafka !== '' && { settings: current === undefined ? {} : { [KEY]: current } }),
  };
  const facts = new Map([...provisioned(resolved)].filter(([host]) => !away.includes(host)));
  const { stages } = planProvision(resolved, facts, { ok: true, value: metadata });
  return stages.flatMap(({ actions }) => actions).flatMap((action) => (action.kind === 'cluster-setting' ? [action.summary] : []));
}
const withMinIsr = (value: string) => ({ config: { [KEY]: value } });

describe('the cluster-wide topic default', () => {
  it('is changed on the running cluster if it differs from the inventory', () => {
    expect(summaries('2', { settings: { kafka: withMinIsr('1') } })).toEqual([expect.stringContaining(`${KEY}: 2 -> 1`)]);
    expect(summaries('1')).toEqual([expect.stringContaining(`${KEY}: 1 -> 2`)]);
    expect(summaries(undefined)).toEqual([expect.stringContaining(`${KEY}: (default) -> 2`)]);
  });

  it('is unchanged if it matches the broker or controller config, or the release has no such default', () => {
    expect(summaries('2')).toEqual([]);
    expect(summaries('1', { settings: { controller: withMinIsr('1') } })).toEqual([]);
    expect(summaries('3', { settings: { kafka: withMinIsr('3'), controller: withMinIsr('1') } })).toEqual([]);
    expect(summaries(undefined, { settings: { kafka: withMinIsr('1') }, kafka: '' })).toEqual([]);
  });
});

it('does not lower the default when a host is unreachable', () => {
  expect(summaries('2', { away: ['10.0.0.1'] })).toEqual([]);
});

describe('a topic with two replicas', () => {
  const config = (release: string) =>
    parse(
      `cluster: c\n${release}hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]\ntopics: [{ name: pair, replicationFactor: 2 }]\n`,
    ).cluster.topics.find(({ name }) => name === 'pair')?.config;

  it('overrides an inherited min.insync.replicas of 2, so that a broker restart does not block writes', () => {
    expect(config('kafka: { version: 4.4.0 }\n')).toEqual({ [KEY]: '1' });
    expect(config('')).toEqual({});
    expect(config(`kafka: { version: 4.4.0, config: { ${KEY}: 1 } }\n`)).toEqual({});
  });
});
