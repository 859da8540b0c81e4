// Planning `destroy` for one host of a running cluster.
import { describe, expect, it } from 'vitest';
import { destroyUnreachablePolicy, decideDestroy } from '../../../src/flows/destroy.js';
import type { ComponentName } from '../../../src/model/cluster.js';
import type { ClusterMetadata, ReadResult } from '../../../src/model/observed.js';
import type { Stage } from '../../../src/model/plan/action.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import { clusterFor, provisioned, runningService } from '../../support/fixtures/facts.js';

const ROLES: readonly ComponentName[] = ['zookeeper', 'kafka'];
const DEPARTING_HOST = '10.0.0.4';
const resolved = clusterFor({
  hosts: [
    ...['10.0.0.1', '10.0.0.2', '10.0.0.3'].map((address) => ({ address, roles: ROLES })),
    { address: DEPARTING_HOST, roles: ['kafka'] },
  ],
});
const EMPTY_METADATA: ClusterMetadata = {
  brokers: [],
  controller: null,
  controllerEpoch: null,
  topics: [],
  deleting: [],
  reassigning: [],
  electing: [],
};
const topic = {
  name: 'orders',
  config: {},
  partitions: [{ partition: 0, replicas: [3, 0], leader: 0, isr: [0] }],
};

const planStages = (metadata: ReadResult<ClusterMetadata>, withData: boolean, facts = provisioned(resolved)): readonly Stage[] =>
  decideDestroy({ limit: [DEPARTING_HOST], withData })({ resolved, facts, factErrors: new Map(), metadata }).stages;

const stageIds = (metadata: ReadResult<ClusterMetadata>): readonly string[] => planStages(metadata, false).map(({ id }) => id);

it('does not suggest destroying the other hosts when the selected host is unreachable', () => {
  expect(destroyUnreachablePolicy({ limit: [] }).skipHint([DEPARTING_HOST])).toContain(`--limit HOST,... and leave out ${DEPARTING_HOST}`);
  expect(destroyUnreachablePolicy({ limit: [DEPARTING_HOST] }).skipHint([DEPARTING_HOST])).toMatch(
    /Use "fams-ops replace" to swap in a new host/,
  );
});

it('unregisters a broker only if it is known to be drained, because its id may still be needed', () => {
  expect(stageIds({ ok: true, value: EMPTY_METADATA })).toEqual(['stop:kafka', 'remove', 'departure']);
  expect(stageIds({ ok: true, value: { ...EMPTY_METADATA, topics: [topic] } })).toEqual(['stop:kafka', 'remove']);
  expect(stageIds({ ok: false, reason: 'no ZooKeeper server is running' })).toEqual(['stop:kafka', 'remove']);
});

describe('deleting the data of one broker in a running cluster', () => {
  const onlyInSyncReplica: ReadResult<ClusterMetadata> = {
    ok: true,
    value: { ...EMPTY_METADATA, topics: [{ ...topic, partitions: [{ partition: 0, replicas: [3, 0], leader: 3, isr: [3] }] }] },
  };
  const kafka = runningService('', { state: 'stopped' });
  const brokerStopped: FactsByHost = new Map(
    [...provisioned(resolved)].map(([host, facts]) => [
      host,
      host === DEPARTING_HOST ? { ...facts, services: { ...facts.services, kafka } } : facts,
    ]),
  );
  const removal = (metadata: ReadResult<ClusterMetadata>, facts = brokerStopped) =>
    planStages(metadata, true, facts).find(({ id }) => id === 'remove');
  const risks = (metadata: ReadResult<ClusterMetadata>, facts = brokerStopped) =>
    removal(metadata, facts)?.actions.flatMap((action) => action.risks);

  it('is reassessed once the broker has stopped and the quorum is available, because other replicas may fall behind until then', () => {
    expect(removal(onlyInSyncReplica, provisioned(resolved))).toMatchObject({
      late: 'the broker on 10.0.0.4 is still running',
      before: [{ component: 'zookeeper', hosts: [] }],
    });
    expect(removal(onlyInSyncReplica)?.late).toBeUndefined();
  });

  it('is a data-loss risk if no other replica is in sync or the metadata is unavailable', () => {
    expect(risks({ ok: true, value: { ...EMPTY_METADATA, topics: [topic] } })).toEqual([]);
    const detail = 'the only in-sync replicas of 1 partition (orders/0) are on broker 3';
    const remedy = 'Wait until "fams-ops verify --only kafka.isr" exits with 0. Then run the same command again.';
    expect(risks(onlyInSyncReplica, provisioned(resolved))).toEqual([{ name: 'data-loss', lasting: true, detail, remedy }]);
    const start = 'Start the broker with "fams-ops start --limit 10.0.0.4".';
    expect(risks(onlyInSyncReplica)).toEqual([{ name: 'data-loss', lasting: true, detail, remedy: `${start} ${remedy}` }]);
    expect(risks({ ok: false, reason: 'no ZooKeeper server is serving requests' })).toMatchObject([{ name: 'data-loss', lasting: true }]);
  });

  it('suggests a drain if all replicas are on departing brokers', () => {
    const both = { ...topic, partitions: [{ partition: 0, replicas: [3], leader: 3, isr: [3] }] };
    const [risk] = risks({ ok: true, value: { ...EMPTY_METADATA, topics: [both] } }, provisioned(resolved)) ?? [];
    expect(risk?.remedy).toBe('Move the replicas to other brokers with "fams-ops drain 10.0.0.4". Then run the same command again.');
    const pair = { ...topic, partitions: [{ partition: 0, replicas: [3, 2], leader: 3, isr: [3, 2] }] };
    const [together] = decideDestroy({ limit: ['10.0.0.3', DEPARTING_HOST], withData: true })({
      resolved,
      facts: provisioned(resolved),
      factErrors: new Map(),
      metadata: { ok: true, value: { ...EMPTY_METADATA, topics: [pair] } },
    })
      .stages.flatMap(({ actions }) => actions)
      .flatMap((action) => action.risks);
    expect(together?.remedy).toContain('fams-ops drain 10.0.0.3');
  });
});
