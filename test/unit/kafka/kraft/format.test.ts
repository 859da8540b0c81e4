// Deciding whether controllers bootstrap a new quorum, join an existing one, or must not be formatted.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import { planStorageFormat, needsQuorumBootstrap, checkSafeToBootstrap } from '../../../../src/kafka/kraft/plan/format.js';
import { clusterFor, dirOf, freshHost } from '../../../support/fixtures/facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const cluster = clusterFor({ hosts: HOSTS, kafka: '4.4.0', access: 'closed' });
const [FORMATTED, STARTED] = [['meta.properties'], ['meta.properties', '.lock']];
/** Kafka deletes .lock on a clean shutdown. */
const STOPPED = ['meta.properties', 'fams-ops.started'];

/** Facts from the directory entries of the controllers and the brokers; null for a host that was not inspected. */
const factsWith = (controllers: readonly (readonly string[] | null)[], brokers: readonly string[] = []): ReadonlyMap<string, HostFacts> =>
  new Map(
    HOSTS.flatMap((host, i) => {
      const entries = controllers[i] ?? null;
      if (entries === null) return [];
      const dirs = { '/home/fams/kafka-controller': dirOf(entries), '/home/fams/kafka-logs': dirOf(brokers) };
      return [[host, freshHost(host, { dirs })] as const];
    }),
  );

describe('controllers', () => {
  it.each([
    ['all are empty', [[], [], []], [], true],
    ['a run was interrupted while formatting', [FORMATTED, [], []], [], true],
    ['only one was started, so nothing was committed', [STARTED, FORMATTED, []], [], true],
    ['two have run, and the third has lost its disk', [STARTED, STARTED, []], [], false],
    ['all were stopped cleanly, and the third has lost its disk', [STOPPED, STOPPED, []], [], false],
    ['brokers were started with only one controller and have no partitions', [STARTED, [], []], [...STARTED, '__cluster_metadata-0'], true],
    ['brokers have data that a new cluster would lose', [STARTED, [], []], [...STARTED, 'orders-0'], false],
  ])('bootstrap or join: %s', (_, controllers, brokers, bootstraps) => {
    expect(needsQuorumBootstrap(cluster, factsWith(controllers, brokers))).toBe(bootstraps);
  });

  it('get the same initial voters on all hosts, including in a resumed run', () => {
    const voters = (controllers: readonly (readonly string[])[]) =>
      planStorageFormat(cluster.placed, factsWith(controllers), true).flatMap((action) =>
        action.kind === 'format' && action.format.initialQuorum !== null ? [action.format.initialQuorum.voters] : [],
      );
    const [first, ...others] = voters([[], [], []]);
    expect(first?.split(',').map((voter) => voter.replace(/:[^:]+$/, ''))).toEqual(HOSTS.map((host, i) => `${3001 + i}@${host}:9095`));
    expect(others).toEqual([first, first]);
    expect(voters([FORMATTED, [], FORMATTED])).toEqual([first]);
  });

  it('are not formatted twice', () => {
    expect(planStorageFormat(cluster.placed, factsWith([STARTED, STARTED, STARTED], STARTED), false)).toEqual([]);
  });

  it('do not bootstrap while one of them cannot be inspected', () => {
    expect(checkSafeToBootstrap(cluster, factsWith([[], [], null])).map(({ code }) => code)).toEqual(['DATA_REFUSED']);
    expect(checkSafeToBootstrap(cluster, factsWith([STARTED, STARTED, null]))).toEqual([]);
    expect(checkSafeToBootstrap(cluster, factsWith([[], [], []]))).toEqual([]);
  });

  it('do not bootstrap after one was started while a broker cannot be inspected', () => {
    const withExtraBroker = clusterFor({ hosts: [...HOSTS, { address: '10.0.0.4', roles: ['kafka'] }], kafka: '4.4.0', access: 'closed' });
    expect(checkSafeToBootstrap(withExtraBroker, factsWith([STARTED, [], []])).map(({ code }) => code)).toEqual(['DATA_REFUSED']);
    expect(checkSafeToBootstrap(withExtraBroker, factsWith([[], [], []]))).toEqual([]);
  });
});
